#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""When a fault ends, no alert may outlast the one that inhibits it, or Alertmanager sends a new and false warning.

The nodes are scraped one after the other, so they show the end at different times.
"""

import shutil
import sys
import unittest
from pathlib import Path

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

import evaluation
import notifications
from incident import Scripted, Watch

EXAMPLES = Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'
CLUSTERS = 6  # for each story, with other times of their scrapes
AWAY, REPAIR = 480, 900
OFF, BOOT = [('stop', 3), ('stop_exporter', 3)], [('start_exporter', 3), ('start', 3)]


class EndingsTest(unittest.TestCase):
    INTERVAL = 15

    def groups_of(self, names):
        return evaluation.groups_of(EXAMPLES, alerts=names)

    def alerts(self, names, watch, series):
        """The names of the nodes are recorded last, so the alerts see them late."""
        groups = self.groups_of(names)
        firing = evaluation.firing(groups, [group['name'] for group in reversed(groups)], watch, series)
        inhibitions = yaml.safe_load((EXAMPLES / 'alertmanager.yml').read_text())['inhibit_rules']
        return notifications.alerts_of(firing, watch, inhibitions)

    def assert_outcome(self, alerts, told, inhibited=(), lasting=()):
        self.assertEqual((sorted(alert.name for alert in alerts if alert.told is not None),
                          {alert.name for alert in alerts if alert.told is None},
                          {alert.name for alert in alerts if alert.end == float('inf')}),
                         (sorted(told), set(inhibited), set(lasting)), '\n'.join(map(str, alerts)))

    def assert_story(self, steps, **outcome):
        watch = Watch(self.INTERVAL, 1680, range(0), self.INTERVAL)
        incidents = [Scripted(watch, number, f'cluster{number}', steps) for number in range(CLUSTERS)]
        alerts = self.alerts(('MemberMissing', 'ExporterDown', 'Down', 'QuorumLost'), watch,
                             {name: samples for one in incidents for name, samples in one.series().items()})
        for one in incidents:
            self.assert_outcome([alert for alert in alerts if alert.labels['cluster'] == one.name], **outcome)

    def assert_outlasts(self, source, target, page, end=1320):
        """`page(node, time)` has the series of two nodes. Node 2 is always one scrape behind."""
        series = {}
        for node in (1, 2):
            for time in range(0, end, self.INTERVAL):
                usual = {'up': 1, 'corosync_up': 1, f'corosync_local_node_info{{node_id="{node}"}}': 1}
                for key, value in (usual | page(node, time - (node - 1) * self.INTERVAL)).items():
                    name, _, labels = key.rstrip('}').partition('{')
                    name += f'{{job="corosync",cluster="east",instance="{node}:1",{labels}}}'
                    series.setdefault(name, {})[time] = value
        alerts = self.alerts((source, target), Watch(self.INTERVAL, end, range(0), self.INTERVAL), series)
        self.assert_outcome(alerts, told=[source], inhibited=[target])

    def test_a_machine_returns(self):
        self.assert_story([*OFF, AWAY, *BOOT], told=['MemberMissing'], inhibited=['ExporterDown'])

    def test_a_machine_returns_without_its_exporter(self):
        self.assert_story([*OFF, AWAY, ('start', 3)], told=['MemberMissing', 'ExporterDown'], lasting=['ExporterDown'])

    def test_a_short_absence_is_no_missing_member_although_the_exporter_stays_down(self):
        self.assert_story([*OFF, 100, ('start', 3)], told=['ExporterDown'], lasting=['ExporterDown'])

    def test_corosync_starts_again(self):
        self.assert_story([('stop', 3), AWAY, ('start', 3)], told=['Down'], inhibited=['MemberMissing'])

    def test_a_node_that_was_cut_off_returns(self):
        self.assert_story([('cut', 3), AWAY, ('heal', 3)], told=['QuorumLost'], inhibited=['MemberMissing'])

    def test_a_node_that_was_fenced_returns(self):
        self.assert_story([('cut', 3), 170, ('reset', 3), AWAY, ('heal', 3), *BOOT],
                          told=['QuorumLost'], inhibited=['MemberMissing', 'ExporterDown'])

    def test_a_new_version_mends_a_failed_reload(self):
        self.assert_outlasts('ReloadFailed', 'ConfigVersionsDiffer', lambda node, time: {
            'corosync_config_last_reload_successful': int(node == 2 or time >= REPAIR),
            'corosync_config_version': node if time < REPAIR else 3})

    def test_a_new_file_mends_the_expected_votes(self):
        self.assert_outlasts('ExpectedVotesDiffer', 'ConfigsDiffer', lambda node, time: {
            'corosync_ring_leader_node_id': 1,
            'corosync_votequorum_expected_votes': node if time < REPAIR else 2,
            'corosync_config_checksum': node if time < REPAIR else 3})

    def test_a_node_stops_flapping(self):
        self.assert_outlasts('MembershipFlapping', 'TokenLosses', lambda node, time: {
            'corosync_node_leaves_total' if node == 1 else 'corosync_totem_token_losses_total{phase="operational"}':
            4 * (time >= 120)}, end=2220)

    def test_a_node_with_a_quorum_device_stops_flapping(self):
        """It loses the device's vote a scrape before the other node sees it leave, or a scrape later."""
        for loses, counts in ((1, 2), (2, 1)):
            def page(node, time):
                return {loses: {'corosync_qdevice_casting_vote': int(time % 240 < 120 or time > 960)},
                        counts: {'corosync_node_leaves_total': min(4, (time + 120) // 240)}}[node]
            self.assert_outlasts('MembershipFlapping', 'QdeviceFlapping', page, end=2400)

    def test_the_readings_resume_only_after_a_sync(self):
        self.assert_outlasts('SyncStuck', 'ReadingFails', lambda node, time: {
            'corosync_membership_unsettled_seconds': time * (time < REPAIR),
            'corosync_exporter_source_age_seconds{source="cmap"}': time * (time < REPAIR + 75)})


class EachMinuteTest(EndingsTest):
    INTERVAL = 60


class VmalertTest(EndingsTest):
    def groups_of(self, names):
        return evaluation.late(super().groups_of(names))


if __name__ == '__main__':
    if not shutil.which('promtool'):
        print("skipped: promtool is not installed (Debian's package prometheus)")
        sys.exit(77)
    unittest.main()
