#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Each way in which a cluster has quorum with fewer votes than its file expects: what the card "Configuration" says
about a reload, and what corosync then does. Also the runbook's way to a quorum device."""

import html
import pathlib
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import qdevice
from lab import corosync_conf, verdicts
from waiting import wait_until

RUNBOOK = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'runbook.md'

ENDS = 'A reload or a restart now ends the quorum.* First '
BRING_BACK = ENDS + r'bring the missing nodes back\.'
SILENT = '^$'
LONGER_TOKEN = {'token': 2000}


class ReloadCase(case.ClusterCase):
    HAS_MAY_STOP_METRIC = True

    def setUp(self):
        super().setUp()
        self.addCleanup(self.lab.reload, self.lab.conf())
        self.exporter = self.start_connected_exporter(1, '--corosync.poll-interval=200ms')

    def stop(self, *nodes):
        for node in nodes:
            self.lab.stop(node)

    def force(self, votes):
        wait_until(lambda: self.lab.run(1, 'corosync-quorumtool', '-e', votes) is not None, case.RETURN_SECONDS,
                   'corosync accepts the expected votes')
        self.wait_for_votes(votes)

    def wait_for_votes(self, expected):
        self.exporter.wait_for('corosync_votequorum_expected_votes', expected)

    def advice(self, check):
        def said():
            findings = self.exporter.status().get('configuration', {}).get('findings', ())
            return next((each['advice'] for each in findings if each['check'] == check), None)
        return wait_until(said, case.READ_SECONDS, f'it finds {check}')

    def assert_card_begins(self, pattern):
        """The card is also silent while it lacks facts. The metric of may-stop needs the same ones."""
        def begins():
            if self.HAS_MAY_STOP_METRIC:
                self.assertIn('corosync_quorate_without_node', self.exporter.page().families())
            first = re.search(r"<h2>Configuration</h2><ul>\s*<li class='warning'>.*?<p class='problem'>(.*?)</p>",
                              self.exporter.get('/').body)
            is_caution = first and first[1].startswith('A re')
            self.assertRegex(html.unescape(re.sub('<.*?>', '', first[1])) if is_caution else '', pattern)
            return True
        self.exporter.wait_for('corosync_quorate', 1)
        self.exporter.wait_for('corosync_membership_unsettled_seconds', 0)
        self.exporter.fresh_page()
        wait_until(begins, case.READ_SECONDS, 'the card knows what a reload does')

    def edit(self, conf, caution, advice=None):
        """Gives all nodes the file. The card must begin with the caution, and by default so must the advice on it."""
        for node in self.lab.nodes:
            (self.lab.etc(node) / 'corosync.conf').write_text(conf)
        self.advice('restart_changes')
        self.assert_card_begins(caution)
        self.assertRegex(self.advice('restart_changes'), advice or ('^Undo' if caution == SILENT else f'^{caution}'))

    def verdicts_of_reload(self, conf=None):
        """Each change of node 1's quorum."""
        since = self.lab.log_end(1)
        self.lab.reload(conf or (self.lab.etc(1) / 'corosync.conf').read_text())
        # The messages of a reload are ordered, so the first one's effects are complete when the second one arrives.
        self.lab.reload((self.lab.etc(1) / 'corosync.conf').read_text())
        return [quorate for _, quorate in verdicts(self.lab.log(1, since))]

    def assert_reload_keeps(self, conf, advice=None):
        self.edit(conf, SILENT, advice)
        self.assertEqual(self.verdicts_of_reload(), [])

    def assert_reload_ends(self, conf, caution=BRING_BACK, advice=None):
        self.edit(conf, caution, advice)
        self.assertEqual(self.verdicts_of_reload(), [False])


class LastManStanding(ReloadCase):
    NODES = 4
    CONF = {'quorum': {'wait_for_all': 1, 'last_man_standing': 1, 'last_man_standing_window': 500}}

    def test_a_reload_ends_the_quorum_of_two_nodes_but_not_of_three(self):
        self.stop(4)
        self.wait_for_votes(3)
        self.assert_card_begins(SILENT)
        self.stop(3)
        self.wait_for_votes(2)
        self.assert_card_begins(BRING_BACK)  # before the edit, because Proxmox VE would reload it at once
        self.assert_reload_ends(self.lab.conf(totem=LONGER_TOKEN))
        self.lab.start(3)
        self.lab.start(4)
        self.exporter.wait_for('corosync_quorate', 1)
        self.stop(4)
        self.wait_for_votes(3)
        self.assert_reload_keeps(self.lab.conf())


class OneExpectedVote(ReloadCase):
    NODES = 2
    CONF = {'quorum': {'expected_votes': 1}}

    def test_our_advice_ends_the_quorum_of_a_node_that_has_started_alone(self):
        self.stop(2, 1)
        self.lab.start(1)
        self.assert_card_begins(SILENT)
        self.assertRegex(self.advice('expected_votes_too_low'),
                         f'^With this change, a{BRING_BACK[1:]} Remove expected_votes.$')
        self.assert_reload_ends(self.lab.conf(quorum={}))


class ExpectedVotes(ReloadCase):
    CONF = {'quorum': {'expected_votes': 3}}
    CORRECT = '^Do not apply this file, but correct it. Remove expected_votes.'

    def test_lost_nodes_leave_the_file_and_expected_votes_must_go_with_them(self):
        self.stop(3, 2)
        self.force(1)
        self.assert_reload_ends(corosync_conf(1, **self.CONF), ENDS + r'delete expected_votes in the same edit\.',
                                self.CORRECT)
        self.force(1)
        self.assert_reload_keeps(corosync_conf(1))

    def test_two_node_hides_a_third_expected_vote_until_both_nodes_restart(self):
        def restart():
            self.stop(2, 1)
            self.lab.start(1)
            self.lab.start(2)
            return self.exporter.wait_for('corosync_members', 2)
        self.stop(3)
        self.assert_reload_keeps(corosync_conf(2, quorum={'expected_votes': 3, 'two_node': 1}), self.CORRECT)
        self.assertEqual(self.advice('expected_votes_too_high'), 'Remove expected_votes.')
        restart()
        self.exporter.wait_for('corosync_votequorum_waiting_for_all', 1)
        self.assertEqual(self.advice('expected_votes_too_high'), 'Remove expected_votes.')
        self.assertFalse(self.lab.status(1).quorate)
        self.lab.reload(corosync_conf(2, quorum={'two_node': 1}))
        self.exporter.wait_for('corosync_quorate', 1)
        self.exporter.wait_for('corosync_config_finding', None, check='expected_votes_too_high', severity='warning')


class Plain(ReloadCase):
    def test_a_majority_keeps_its_quorum_and_a_forced_one_only_without_the_lost_nodes(self):
        self.stop(3)
        self.assert_reload_keeps(self.lab.conf(totem=LONGER_TOKEN))
        self.stop(2)
        self.force(1)
        self.assert_card_begins(BRING_BACK)
        self.assertEqual(self.verdicts_of_reload(), [False])
        self.force(1)
        self.edit(corosync_conf(1), SILENT)
        self.assertIn('without a reload, or apply it', self.advice('restart_changes'))
        self.assertEqual(self.verdicts_of_reload(), [])

    def test_votes_that_were_raised_by_hand_do_not_last(self):
        self.assertIsNotNone(self.lab.run(1, 'corosync-quorumtool', '-v', 3))
        self.wait_for_votes(5)
        self.stop(3, 2)
        self.assert_card_begins(BRING_BACK)
        self.assertEqual(self.verdicts_of_reload(), [False])


class FileOfTheStart(ReloadCase):
    NODES = 2

    def test_it_is_judged_if_it_is_put_back(self):
        self.stop(2)
        self.lab.reload(self.lab.conf(quorum={'expected_votes': 1}))
        self.assert_reload_ends(self.lab.conf())


class PlainPair(ReloadCase):
    NODES = 2

    def test_no_finding_puts_its_change_on_top_of_an_edit(self):
        def assert_keeps(conf):
            self.edit(conf, SILENT)
            self.assertRegex(self.advice('no_fault_tolerance'), '^Corosync has not loaded [^.]*.$')
            self.assertEqual(self.verdicts_of_reload(), [])
        assert_keeps(corosync_conf(3))
        self.lab.reload(self.lab.conf())
        wait_until(lambda: self.advice('no_fault_tolerance').startswith('Add a node'), case.READ_SECONDS,
                   'the advice is back')
        self.stop(2)
        self.force(1)
        assert_keeps(corosync_conf(1))


class TieBreaker(ReloadCase):
    NODES = 4
    CONF = {'quorum': {'auto_tie_breaker': 1}}

    def test_a_half_keeps_its_quorum_but_loses_it_for_a_moment_if_the_other_half_is_removed(self):
        self.stop(4, 3)
        self.assert_reload_keeps(self.lab.conf(totem=LONGER_TOKEN))
        half = corosync_conf(2, **self.CONF)
        self.edit(half, 'A reload now can cost the quorum for a moment.* First see "Changes"')
        self.assertEqual(self.verdicts_of_reload(), [False, True])
        self.assert_reload_keeps(self.lab.conf())
        self.force(2)
        self.assert_card_begins(SILENT)
        self.assert_reload_keeps(half)


class Downscale(ReloadCase):
    NODES = 4
    CONF = {'quorum': {'allow_downscale': 1}}

    def test_a_reload_expects_the_most_votes_since_the_start_whatever_the_file_says(self):
        pair = corosync_conf(2, **self.CONF)
        self.stop(4, 3, 2, 1)
        for node in (1, 2):
            (self.lab.etc(node) / 'corosync.conf').write_text(pair)
            self.lab.start(node)
        self.exporter.wait_for('corosync_members', 2)
        self.lab.reload(self.lab.conf())
        self.lab.mend()
        self.stop(4, 3)
        self.assert_reload_ends(pair, 'A reload now ends the quorum')


class DeviceCase(ReloadCase):
    FLAGS = ''

    def setUp(self):
        super().setUp()
        self.device = qdevice.Qdevice(self.lab, self.work, self.FLAGS)
        self.addCleanup(self.device.stop)
        self.device.start_arbiter()


class MasterWins(DeviceCase):
    CONF = {'device': qdevice.CONF | {'net': qdevice.CONF['net'] | {'algorithm': 'lms'}}}
    FLAGS = '-S master_wins=on'

    def test_one_node_keeps_its_quorum_as_long_as_the_device_stays(self):
        self.device.start_voting()
        self.stop(3, 2)
        self.exporter.wait_for('corosync_votequorum_margin_votes', -1)
        self.assert_reload_keeps(self.lab.conf(totem=LONGER_TOKEN))
        self.edit(self.lab.conf(device=None), BRING_BACK)
        self.verdicts_of_reload()
        self.device.leave(1)
        self.exporter.wait_for('corosync_quorate', 0)


class ConflictWithFfsplit(DeviceCase):
    NODES = 2
    CONF = {'device': qdevice.CONF}
    CONFLICT = {'quorum': {'expected_votes': 2}}

    def test_a_reload_ends_the_device_and_the_quorum_and_there_is_a_way_back(self):
        self.device.start_voting()
        self.stop(self.NODES)
        self.edit(self.lab.conf(**self.CONFLICT), 'A reload now ends the quorum.* or delete expected_votes in the same')
        self.verdicts_of_reload()
        self.exporter.wait_for('corosync_quorate', 0, qdevice.VOTE_SECONDS)
        self.lab.reload(self.lab.conf())
        self.device.start_voting(nodes=self.lab.nodes[:-1])
        self.exporter.wait_for('corosync_quorate', 1)


class ConflictWithLms(ConflictWithFfsplit):
    """The file names no votes for the device, and corosync goes on expecting the two that it had."""

    HAS_MAY_STOP_METRIC = False  # lms may vote for the missing node
    NODES = 3
    CONF = {'device': MasterWins.CONF['device'] | {'votes': 2}}
    CONFLICT = {'quorum': {'expected_votes': 3},
                'device': {key: value for key, value in CONF['device'].items() if key != 'votes'}}


class PairCase(DeviceCase):
    NODES = 2

    def add_device_as_the_runbook_says(self):
        """Returns each change of node 1's quorum on the way."""
        section = RUNBOOK.read_text().split('\n## Devices\n')[1].split('\n## ')[0]
        state, = re.findall(r'\*\*a node list, (.*?)\*\*', section)
        options = self.CONF.get('quorum', {})
        needed = {'quorum': {key: value for key, value in options.items() if f'`{key}`' not in state},
                  'votes': None if 'one vote for each node' in state else self.CONF.get('votes')}
        since = self.lab.log_end(1)
        self.edit(self.lab.conf(**needed), SILENT)
        apply = self.lab.reload if 'corosync-cfgtool -R' in self.advice('restart_changes') else self.lab.restart
        apply(self.lab.conf(**needed))
        self.lab.reload(self.lab.conf(**needed, device=qdevice.CONF))
        self.device.start_voting()
        changes = verdicts(self.lab.log(1, since))

        self.lab.cut(2)
        wait_until(lambda: sorted(self.lab.status(node).quorate for node in (1, 2)) == [False, True],
                   qdevice.VOTE_SECONDS, 'one part has quorum')
        self.lab.heal(2)
        self.device.stop_devices()
        self.stop(2, 1)
        self.lab.start(1)
        self.lab.start(2)
        self.device.start_voting()
        wait_until(lambda: self.lab.status(1).quorate, case.RETURN_SECONDS, 'the quorum is back')
        return changes


class TwoNode(PairCase):
    CONF = {'quorum': {'two_node': 1, 'expected_votes': 2, 'wait_for_all': 1}}

    def test_a_device_replaces_it_as_the_runbook_says(self):
        self.stop(2)
        self.assert_reload_keeps(self.lab.conf(totem=LONGER_TOKEN))
        self.assert_reload_ends(self.lab.conf(quorum={}))
        self.lab.mend()
        self.assertEqual(self.add_device_as_the_runbook_says(), [])


class TwoVotesAndOne(PairCase):
    CONF = {'votes': {1: 2}}

    def test_a_device_replaces_them_as_the_runbook_says(self):
        self.assertEqual(self.add_device_as_the_runbook_says(), [])


class OneVoteAndNone(PairCase):
    CONF = {'votes': {2: 0}}

    def test_a_device_replaces_them_as_the_runbook_says(self):
        self.add_device_as_the_runbook_says()
        self.assertEqual(self.lab.status(1).votes, ((1, 1), (2, 1)))


if __name__ == '__main__':
    case.main(*qdevice.TOOLS)
