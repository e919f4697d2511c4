# SPDX-License-Identifier: Apache-2.0
"""What Grafana shows on a tile, by the rules of getDisplayProcessor in @grafana/data."""

GOOD, UNKNOWN = '#0072B2', '#CC79A7'  # see dashboards/words.ts


def shown(panel, value):
    """The text and the colour for a value, or with None for an empty result. A number keeps no unit."""
    config = panel['fieldConfig']['defaults']
    colour = [step['color'] for step in config['thresholds']['steps']
              if step['value'] is None or (value is not None and value >= step['value'])][-1]
    text = config.get('noValue', 'No data') if value is None else f'{value:g}'
    for mapping in config.get('mappings', []):
        options = mapping['options']
        if value is None:
            result = options['result'] if options.get('match') == 'null' else None
        elif mapping['type'] == 'range':
            result = options['result'] if options['from'] <= value <= options['to'] else None
        else:
            result = options.get(text)
        if result:
            return result['text'], result['color']
    return text, colour
