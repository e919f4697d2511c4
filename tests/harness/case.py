# SPDX-License-Identifier: Apache-2.0
"""Shared by the tests on real clusters: one cluster for each class, exporters for each test, and the
comparison of a page with what corosync's own tools report at that moment."""

import atexit
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

import exporter
import lab
from exposition import labels
from stalls import Stalls
from waiting import TimeLimitMissed, wait_until

SKIPPED = 77  # ctest's SKIP_RETURN_CODE

FIRST_PORT = 10056

# A comparison runs corosync's tools before and after the scrape, which takes time on two cores.
AGREE_SECONDS = 3
COMPARE_SECONDS = 0.2  # between two comparisons

# The longest time until the exporter has read everything. It postpones readings while corosync is busy, and
# repeats them after 30 s if /dev/shm was full.
READ_SECONDS = 40

# Corosync forms a ring in about 2 s, and notices a dead node after about 4 s.
NOTICE_SECONDS = 10

# If a node stops just after a ring was formed and restarts at once, it returns after 17 s.
RETURN_SECONDS = 20

# The default --corosync.poll-interval: the delay of changes that corosync does not announce.
POLL_SECONDS = 5

# See ClusterCase.log_seconds().
LOG_SECONDS = 0.05

# The longest time for a scrape, and for the exporter to exit after SIGTERM, even if corosync hangs.
SCRAPE_SECONDS = 1
STOP_SECONDS = 1

# While corosync's state is unknown, a page has only these families.
KEPT_WHILE_UNKNOWN = {
    'corosync_up',
    'corosync_cluster_info',
    'corosync_local_node_id',
    'corosync_local_node_info',
    'corosync_nodes',
    'corosync_down_seconds',
    'corosync_quorum_overdue_seconds',
    'corosync_quorum_changes_total',
    'corosync_quorum_losses_total',
    'corosync_quorum_lost_seconds_total',
    'corosync_quorum_last_change_timestamp_seconds',
    'corosync_membership_changes_total',
    'corosync_membership_last_change_timestamp_seconds',
    'corosync_node_joins_total',
    'corosync_node_leaves_total',
    'corosync_scheduling_pauses_total',
}
# One family of each source with its own connection, except the quorum verdict: votequorum, both maps
# of cmap, and cfg.
ALL_SOURCES = {
    'corosync_votequorum_present_votes',
    'corosync_config_token_timeout_seconds',
    'corosync_link_ups_total',
    'corosync_link_connected',
}
if lab.IS_COROSYNC_2:  # it has no links
    ALL_SOURCES -= {'corosync_link_ups_total', 'corosync_link_connected'}
if lab.LOGS_WHOLE_SECONDS:
    LOG_SECONDS += 1
OF_THE_EXPORTER = ('corosync_exporter_', 'process_')

VOTES_FAMILIES = {
    'corosync_votequorum_expected_votes',
    'corosync_votequorum_highest_expected_votes',
    'corosync_votequorum_present_votes',
    'corosync_votequorum_required_votes',
    'corosync_votequorum_margin_votes',
    'corosync_votequorum_flag',
    'corosync_votequorum_waiting_for_all',
    'corosync_node_votes',
    'corosync_qdevice_registered',
    'corosync_qdevice_alive',
    'corosync_qdevice_casting_vote',
    'corosync_qdevice_master_wins',
    'corosync_qdevice_votes',
    'corosync_qdevice_info',
}

# The names in the output of corosync-quorumtool.
FLAGS = {
    'two_node': '2Node',
    'wait_for_all': 'WaitForAll',
    'last_man_standing': 'LastManStanding',
    'auto_tie_breaker': 'AutoTieBreaker',
    'allow_downscale': 'AllowDownscale',
}

# Its Qdevice column contains NR (not registered), or A (alive), V (votes) and MW (master wins).
DEVICE = {
    'corosync_qdevice_registered': lambda said: 'NR' not in said,
    'corosync_qdevice_alive': lambda said: 'A' in said,
    'corosync_qdevice_casting_vote': lambda said: 'V' in said,
    'corosync_qdevice_master_wins': lambda said: 'MW' in said,
}

TOOLS = ('corosync', 'corosync-quorumtool', 'corosync-cmapctl', 'corosync-cfgtool', 'ip',
         'nsenter', 'setpriv')


class ClusterCase(unittest.TestCase):
    """A class of tests on one cluster. The cluster is repaired before each test."""

    NODES = 3
    LINKS = 1
    CONF = {}  # variations, see lab.corosync_conf

    # A test is repeated once if it has only missed time limits, and the machine stood still for this long during
    # the test. Corosync then forms new rings, and limits on time mean nothing.
    EXCUSED_SECONDS = 0.5

    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(tempfile.mkdtemp(prefix='corosync-exporter-test-'))
        atexit.register(shutil.rmtree, cls.work, ignore_errors=True)
        # Some tests start the program from here as another user.
        cls.work.chmod(0o755)
        cls.lab = lab.Lab(cls.work / 'lab', cls.NODES, cls.LINKS, **cls.CONF)
        cls.addClassCleanup(cls.lab.down)
        cls.lab.up()

    def setUp(self):
        self._exporters = []
        self.stalls = Stalls()
        self.addCleanup(self.stalls.stop)
        self.lab.mend()
        self._log_ends = {node: self.lab.log_end(node) for node in self.lab.nodes}

    def run(self, result=None):
        if not isinstance(result, Result):
            return super().run(result)
        failures, errors, late = len(result.failures), len(result.errors), len(result.late)

        def fails():
            super(ClusterCase, self).run(result)
            count = len(result.failures) - failures + len(result.errors) - errors
            if count:
                # First, because a viewer may cut the long logs, and unittest reports only after them.
                for _, traceback in result.failures[failures:] + result.errors[errors:]:
                    _tell('the failure', traceback)
                self.tell_what_was_logged()
            return count
        count = fails()
        if count and count == len(result.late) - late:
            longest = max((end - begin for begin, end in self.stalls.spans), default=0)
            if longest > self.EXCUSED_SECONDS:
                # tests/run repeats such a line at its end.
                print(f'\nnote: {self.id()} is repeated, because the machine stood still for {longest:.1f} s: '
                      + '; '.join(result.late[late:]), file=sys.stderr)
                del result.failures[failures:]
                fails()
        return result

    # --- exporters ---

    def start_exporter(self, node, *flags, **how):
        """Starts an exporter in the node. The end of the test stops it, and checks that it stops cleanly."""
        number = len(self._exporters)
        started = exporter.Exporter(
            self.lab, node, *flags, port=FIRST_PORT + number,
            stderr=self.work / f'exporter-{number}.log', **how)
        self._exporters.append(started)
        self.addCleanup(started.stop)
        started.wait_until_serving()
        return started

    def start_connected_exporter(self, node, *flags):
        """The same, and waits until its page agrees with corosync's tools."""
        started = self.start_exporter(node, *flags)
        self.wait_until_read(started)
        self.assert_agrees(started)
        return started

    def wait_for(self, exporter, family, value, seconds=RETURN_SECONDS, **labels):
        """Waits until the page has this value. The default is enough for any change of a cluster. Returns
        the page."""
        def wanted_page():
            page = exporter.page()
            return page if page.find(family, **labels) == value else None
        return wait_until(wanted_page, seconds,
                          f"node {exporter.node}'s page has {family} {labels or ''} {value}")

    def wait_until_read(self, exporter):
        """Waits until the last reading of each source has succeeded, since the exporter is connected, and it knows
        whether the membership is settled."""
        sources = 4 if self.CONF.get('provider', True) else 3  # votequorum, cmap, cfg and kernel

        def are_read():
            page = exporter.page()
            are_up = page.series('corosync_exporter_source_up').values()
            is_judged = sources == 3 or 'corosync_membership_unsettled_seconds' in page.families()
            return len(are_up) == sources and all(are_up) and is_judged
        wait_until(are_read, READ_SECONDS, f'the exporter of node {exporter.node} has read all sources')

    def wait_for_all_sources(self, exporter, seconds=NOTICE_SECONDS):
        """Waits until the exporter has made each connection to corosync. Returns the page."""
        def full_page():
            page = exporter.page()
            return page if ALL_SOURCES <= page.families() else None
        return wait_until(full_page, seconds, 'the page has values of every source')

    # --- claims about a page ---

    def assert_agrees(self, exporter, seconds=AGREE_SECONDS):
        """Waits until the page agrees with corosync's tools. Returns that page."""
        return wait_until(lambda: self._agreeing_page(exporter), seconds,
                          f"node {exporter.node}'s page agrees with corosync's tools",
                          pause=COMPARE_SECONDS)

    def _agreeing_page(self, exporter):
        before = self._expected(exporter.node)
        page = exporter.page()
        if differences := _differences(page, before):
            raise AssertionError('\n'.join(['they differ:', *differences]))
        if self._expected(exporter.node) != before:
            raise TimeLimitMissed("corosync's state changed during the scrape")
        return page

    def _expected(self, node):
        if self.CONF.get('provider', True):
            return votequorum_families(self.lab, node)
        return members_families(self.lab.cmap(node), node)

    def assert_in_time(self, seconds, limit, what):
        if seconds >= limit:
            raise TimeLimitMissed(f'{what} took {seconds:.2f} s; the limit is {limit:g} s')

    def assert_stops_at_once(self, exporter):
        self.assert_in_time(exporter.stop(), STOP_SECONDS, 'the end after SIGTERM')

    def assert_unknown(self, page):
        """Corosync does not answer, and the page has no current values."""
        self.assertEqual(page.value('corosync_up'), 0)
        present = {name for name in page.families() - KEPT_WHILE_UNKNOWN
                   if not name.startswith(OF_THE_EXPORTER)}
        self.assertEqual(present, set(), 'the state is unknown, but the page has these families')

    def assert_changes_are_as_logged(self, page, node, position):
        """The page's counters equal the events in the log of the node's corosync since `position`.

        The exporter must have started to count at that position.
        """
        log = self.lab.log(node, position)
        flips, memberships = lab.verdicts(log), lab.announcements(log)
        self.assertEqual(page.value('corosync_quorum_changes_total'), len(flips))
        self.assertEqual(page.value('corosync_quorum_losses_total'),
                         sum(not quorate for _, quorate in flips))
        self.assertEqual(page.value('corosync_membership_changes_total'), len(memberships))
        for other in self.lab.nodes:
            self.assertEqual(page.value('corosync_node_joins_total', node_id=str(other)),
                             sum(other in membership.joined for membership in memberships))
            self.assertEqual(page.value('corosync_node_leaves_total', node_id=str(other)),
                             sum(other in membership.left for membership in memberships))

    def log_seconds(self, node):
        """The largest difference between the times of one event in the log of the node's corosync and in its
        exporters."""
        waited = max(each.waited_seconds() for each in self._exporters if each.node == node)
        return LOG_SECONDS + self.stalls.seconds() + waited

    def assert_history_is_as_logged(self, page, node, position):
        """The same, and the page's times equal the log's: the last changes, and the time without quorum."""
        self.assert_changes_are_as_logged(page, node, position)
        log = self.lab.log(node, position)
        flips, memberships = lab.verdicts(log), lab.announcements(log)
        for family, logged in (
                ('corosync_quorum_lost_seconds_total', lab.seconds_not_quorate(flips)),
                ('corosync_quorum_last_change_timestamp_seconds', flips[-1][0]),
                ('corosync_membership_last_change_timestamp_seconds', memberships[-1].time)):
            self.assertAlmostEqual(page.value(family), logged, msg=family,
                                   delta=self.log_seconds(node))

    def tell_what_was_logged(self):
        for node, position in getattr(self, '_log_ends', {}).items():
            # Lines with an address (0x…) report that a client connects or disconnects. The test
            # itself causes many of them.
            _tell(f"node {node}'s corosync", '\n'.join(
                f'{line.time:.3f} [{line.subsystem}] {line.text}'
                for line in self.lab.log(node, position) if '0x' not in line.text))
        for started in getattr(self, '_exporters', []):
            name = f"node {started.node}'s exporter on port {started.port}"
            _tell(name, started.log())
            _tell(f'the last page of {name}', started.last_page)


def members_families(cmap, node):
    """The expected families about members, from corosync-cmapctl: {family: {labels: value}}."""
    if not cmap:
        raise AssertionError(f"node {node}'s corosync does not answer")
    members = lab.members(cmap)
    return {
        'corosync_up': {(): 1},
        'corosync_cluster_info': {labels(
            cluster_name=cmap.get('totem.cluster_name', ''),
            transport=cmap['totem.transport'],
            provider=cmap.get('quorum.provider', '')): 1},
        'corosync_local_node_id': {(): node},
        'corosync_members': {(): len(members)},
        'corosync_node_member': {
            labels(node_id=other, node=name): float(other in members)
            for other, name in lab.node_names(cmap).items()},
    }


def votequorum_families(cluster, node):
    """The same, and the families about votequorum, from corosync-quorumtool."""
    status = cluster.status(node)
    cmap = cluster.cmap(node)
    if not status or not cmap:
        raise AssertionError(f"node {node}'s corosync does not answer")
    names = lab.node_names(cmap)
    device = device_families(status, cmap)
    for ours, theirs in DEVICE.items():
        device[ours] = {labels(node_id=member, node=names[member]): float(theirs(said))
                        for member, said in status.device}
    return device | members_families(cmap, node) | {
        'corosync_quorate': {(): float(status.quorate)},
        'corosync_local_node_id': {(): status.node},
        'corosync_members': {(): status.members},
        'corosync_ring_leader_node_id': {(): status.ring_leader},
        'corosync_ring_sequence': {(): status.ring_sequence},
        'corosync_sync_in_progress': {(): 0},
        'corosync_votequorum_expected_votes': {(): status.expected},
        'corosync_votequorum_highest_expected_votes': {(): status.highest_expected},
        'corosync_votequorum_present_votes': {(): status.total},
        'corosync_votequorum_required_votes': {(): status.required},
        'corosync_votequorum_margin_votes': {(): status.total - status.required},
        'corosync_votequorum_flag': {
            labels(flag=ours): float(theirs in status.flags) for ours, theirs in FLAGS.items()},
        'corosync_votequorum_waiting_for_all': {
            (): float(cmap.get('runtime.votequorum.wait_for_all_status') == '1' and not status.quorate
                      and status.total >= status.required)},
        'corosync_node_votes': {
            labels(node_id=member, node=names[member]): votes for member, votes in status.votes},
    }


def device_families(status, cmap):
    """The expected families about the quorum device in corosync.conf, even if it is not registered."""
    if not cmap.get('quorum.device.model'):
        return {'corosync_qdevice_info': {}, 'corosync_qdevice_votes': {}}
    # On a node where the device is not registered, the tool does not show it.
    votes = (int(cmap['quorum.device.votes']) if status.device_votes is None
             else status.device_votes)
    said = {'model': cmap['quorum.device.model'], 'host': cmap.get('quorum.device.net.host', ''),
            'algorithm': cmap.get('quorum.device.net.algorithm', '')}
    return {'corosync_qdevice_info': {labels(**said): 1}, 'corosync_qdevice_votes': {(): votes}}


def _differences(page, expected):
    differences = []
    for family, series in expected.items():
        have = page.series(family)
        if family == 'corosync_node_votes':
            # The tools report only the votes of members.
            have = {key: value for key, value in have.items() if key in series}
        if have != series:
            differences.append(f'  {family}: the page has {have}, corosync {series}')
    return differences


def _tell(who, text):
    print(f'--- {who}:\n{text.rstrip()}', file=sys.stderr)


class Result(unittest.TextTestResult):
    """Prints the time of each test, and knows which failures are missed time limits."""

    def __init__(self, *arguments, **options):
        super().__init__(*arguments, **options)
        self.late = []  # the messages of these failures

    def addFailure(self, test, err):
        super().addFailure(test, err)
        self._note(err)

    def addSubTest(self, test, subtest, err):
        super().addSubTest(test, subtest, err)
        if err:
            self._note(err)

    def _note(self, err):
        if isinstance(err[1], TimeLimitMissed):
            self.late.append(str(err[1]).partition('\n')[0])

    def startTest(self, test):
        self._start = time.monotonic()
        super().startTest(test)

    def stopTest(self, test):
        super().stopTest(test)
        if self.showAll:
            self.stream.writeln(f'    {time.monotonic() - self._start:.1f} s')


def skip_without_lab():
    probe = subprocess.run([lab.PROGRAM, 'probe'], capture_output=True, text=True)
    if probe.returncode != 0:
        skip(probe.stderr.strip().removeprefix('lab: '))


def skip(reason):
    print(f'skipped: {reason}')
    sys.exit(SKIPPED)


def main(*tools, https=False, built=()):
    """Runs the tests of the calling file. `tools` are the programs that it needs in addition to corosync's
    tools, `built` the compiled programs of tests/harness."""
    os.environ['PATH'] += ':/usr/sbin:/sbin'
    skip_without_lab()
    for tool in (*TOOLS, *tools):
        if not shutil.which(tool):
            skip(f'{tool} is not installed')
    if not exporter.program().exists():
        sys.exit(f'{exporter.program()} is missing; COROSYNC_EXPORTER can name another program to test')
    for name in built:
        if not exporter.built(name).exists():
            skip(f'{name} was not built; deploy/packages test installs what it needs')
    if https and not exporter.serves_https():
        skip(f"{exporter.program()} has the system's HTTP library, without TLS; deploy/civetweb "
              'fetches one to build')

    # SIGTERM then acts like Ctrl-C, so the cleanup takes the clusters down.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    unittest.main(testRunner=unittest.TextTestRunner(resultclass=Result, verbosity=2))
