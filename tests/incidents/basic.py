# SPDX-License-Identifier: Apache-2.0
"""What basic.rules.yml promises: each lasting loss or split pages, and planned work does not."""

import stories
from cluster import DUE_AFTER_START
from judge import NODE, SPLIT

ALL_OFF_SECONDS = 120
SPLIT_SECONDS = 16 + 30


def faults(judge):
    incident = judge.incident
    for span in judge.outages:
        # Without the label `cluster`, a namesake that runs hides a cluster in which nothing does.
        if len(incident.twins) == 1 or all(second.running & second.watched for second in judge.seconds(span)):
            yield from judge.expect_outage_page(span, [NODE], ALL_OFF_SECONDS + DUE_AFTER_START + 31, 2)
    for span in judge.splits:
        yield from judge.expect_page(span, [SPLIT], SPLIT_SECONDS, 3, evaluations=0)
    for id, span, has_lost in judge.watched_losses():
        yield from judge.expect_page(span, [NODE], 31 + DUE_AFTER_START * (not has_lost), 2, id)
    if all(twin.story in stories.PLANNED for twin in incident.twins):
        yield from (f'planned work raises {alert}' for alert in judge.alerts)
    # Without that label, nothing tells apart two nodes with the same cluster name, id and node name.
    names = [node.name for twin in incident.twins for node in twin.cluster.nodes.values()]
    if len(set(names)) == len(names) and not any(second.is_split for twin in incident.twins for second in twin.truth):
        yield from (f'no split, but {alert}' for alert in judge.named(SPLIT))
