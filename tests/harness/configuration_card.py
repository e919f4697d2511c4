# SPDX-License-Identifier: Apache-2.0
"""The card "Configuration" of an exporter, from its JSON."""


def card(exporter):
    """Empty while the configuration is unknown."""
    return exporter.status().get('configuration', {})


def findings(exporter):
    """{check: its message and its advice}"""
    return {one['check']: f'{one["message"]} {one["advice"]}' for one in card(exporter).get('findings', ())}
