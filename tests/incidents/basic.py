# SPDX-License-Identifier: Apache-2.0
"""Holds the basic alerts against what was true, and against the full rules.

docs/basic-alerts.md states these promises and their exceptions.
"""

import stories
from cluster import DUE_AFTER_START
from judge import CLUSTER, NODE, SPLIT, Judge

BRIEFLY = 'QuorumLostBriefly'
ALL_OFF_SECONDS = 120
SPLIT_SECONDS = 16 + 30
LINGER_SECONDS = 75  # a page looks back this far
WAIT_SECONDS = 60  # the `for` of the page about a whole cluster


def _is_about_cluster(alert):
    return alert.labels.get('scope') == 'cluster'


class BasicJudge(Judge):
    def faults_beside(self, full):
        """`full` judges the full rules in the same incident."""
        yield from (f'each_loss_is_told: {fault}' for fault in self.each_loss_is_told(full))
        for check in (self.long_faults_page, self.pages_last_as_long_as_their_faults, self.each_reset_is_told,
                      self.alerts_are_true, self.warnings_last_as_long_as_their_faults,
                      self.planned_work_is_silent):
            yield from (f'{check.__name__}: {fault}' for fault in check())

    def _is_known_to_end(self, alert):
        return False

    def _has_namesake(self):
        """Without the label `cluster`, a namesake with quorum hides a cluster that has none."""
        return len(self.incident.twins) > 1

    def _is_paused(self, start, end):
        pause = self.incident.watch.pause
        return bool(pause) and pause.start <= end and start <= pause.stop

    def _faults_of(self, alert):
        """A node whose exporter does not run shows no quorum."""
        ids = set(self.incident.cluster.nodes) if _is_about_cluster(alert) else {self._node(alert)}
        return self._spans(lambda second: not ids & second.quorate & second.watched)

    # --- the properties: each yields its violations ---

    def each_loss_is_told(self, full):
        for alert in [*full.named(CLUSTER, NODE), *full.named(BRIEFLY, severity='warning')]:
            id = self._node(alert)
            if not full.is_true(alert) or id is None and self._has_namesake():
                continue
            if alert.name == BRIEFLY and any(full.is_same_loss(page, alert) for page in full.named(CLUSTER)):
                continue  # that page stands for it
            *_, loss = (span for span in (self.outages if id is None else self._losses(id))
                        if span.start <= alert.start)
            due = self._after(min(loss.end, self.incident.watch.end), 0, 2)
            own = [*self.named(NODE, id=id), *self.named(BRIEFLY, severity='warning', id=id)]
            if not any(loss.start < other.end and other.start <= due for other in own):
                yield f'{loss}, which the full rules tell with {alert}'

    def long_faults_page(self):
        for span in self.outages:
            if not self._has_namesake() or all(second.running & second.watched for second in self.seconds(span)):
                yield from self.expect_outage_page(span, [NODE], ALL_OFF_SECONDS + DUE_AFTER_START + 31, 2)
        for span in self.splits:
            yield from self.expect_page(span, [SPLIT], SPLIT_SECONDS, 3, evaluations=0)
        for id, span, has_lost in self.watched_losses():
            yield from self.expect_page(span, [NODE], 31 + DUE_AFTER_START * (not has_lost), 2, id)

    def pages_last_as_long_as_their_faults(self):
        watch = self.incident.watch
        for alert in self.named(NODE):
            if _is_about_cluster(alert) and self._has_namesake():
                continue
            spans = [span for span in self._faults_of(alert) if span.start <= alert.end]
            was_paused = self._is_paused(alert.end - 240, alert.end)  # Alertmanager ends what it no longer gets
            for span in spans:
                if span.start + 30 <= alert.start < alert.end < span.end:  # a sooner one reports an earlier loss
                    if not self._has_vanished(alert) and not (was_paused and len(watch.pause) > 60):
                        yield f'{alert} ends during {span}'
            for span in spans[-1:]:
                due = self._after(min(span.end, watch.end), LINGER_SECONDS, 1)
                if alert.end > due and due < watch.end and not was_paused:
                    yield f'{alert} outlasts {span}'

    def _shows_no_quorum(self, time):
        """For two minutes, and for over a minute after the monitor's boot."""
        pause = self.incident.watch.pause
        return (not any(time - ALL_OFF_SECONDS <= shown <= time for shown in self.incident.quorum_shown())
                and not (pause and pause.stop <= time < pause.stop + WAIT_SECONDS))

    def is_true(self, alert, intervals=2):
        if alert.name == SPLIT:
            # Without the label `cluster`, nothing tells apart two nodes with the same cluster name, id and node name.
            names = [node.name for twin in self.incident.twins for node in twin.cluster.nodes.values()]
            return len(set(names)) < len(names) or bool(self.splits)
        if alert.name == NODE and _is_about_cluster(alert):
            return self._shows_no_quorum(alert.start)
        if alert.name == NODE:
            return any(span.start + 30 <= min(alert.start, span.end)
                       and alert.start <= self._after(span.end, LINGER_SECONDS, 0)
                       for span in self._losses(self._node(alert)))
        if alert.name == BRIEFLY:
            spans = self.outages if _is_about_cluster(alert) else self._losses(self._node(alert))
            return any(span.end <= alert.start <= self._after(span.end, 600, intervals) for span in spans)
        return super().is_true(alert, intervals)

    def planned_work_is_silent(self):
        if all(twin.story in stories.PLANNED for twin in self.incident.twins):
            yield from (alert for alert in self.alerts
                        if not (alert.name == NODE and self._shows_no_quorum(alert.start)))

    def later_than(self, other):
        """The alerts of other basic rules that these lack one interval later, although the fault has lasted."""
        for alert in other.alerts:
            due = self._after(alert.start, 0, 1)
            if alert.end > due and not any(
                    (own.name, self._node(own)) == (alert.name, self._node(alert))
                    and own.start <= due and own.end > alert.start for own in self.alerts):
                yield alert
