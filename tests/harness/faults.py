# SPDX-License-Identifier: Apache-2.0
"""Faults of a cluster, and the alerts that each of them must raise.

A fault must cause exactly the listed notifications. Each must arrive after the time that its rule waits,
and not much later. The lists follow what a person on call wants: a page (critical) only if services stop
or data is in danger, no warning that only repeats another alert, and nothing for planned work.
"""

import dataclasses
import shutil
import subprocess
import time
from collections.abc import Callable

import exporter
import lab
import qdevice
import traffic
from waiting import wait_until
from wire import Wire

NOBODY = 65534  # a user without access to corosync

CHANGE_SECONDS = 30  # until a page shows it, with the default token timeout
OUTAGE_SECONDS = 5
ESCALATION_SECONDS = 60
NEXT_FAULT_SECONDS = 90
COMES_AND_GOES_SECONDS = 40
RESTART_SECONDS = 20
REBOOT_SECONDS = 45
WATCHDOG_SECONDS = 60
BOOT_SECONDS = 90
AGAIN_SECONDS = 120
OFF_SECONDS = 1020
SWITCH_SECONDS = 150
UPLINK_SECONDS = 90
SPLIT_SECONDS = 20
LOOK_SECONDS = 30  # before the next node: two scrapes show that all is well again
FLAPS = 6
DELAY_SECONDS = 0.02


@dataclasses.dataclass(frozen=True)
class Fault:
    name: str
    strike: Callable  # causes the fault in a WatchedCluster, and returns when it has happened
    told: dict = dataclasses.field(default_factory=dict)  # {(severity, alert): s that its rule waits}
    quiet: dict = dataclasses.field(default_factory=dict)  # the same, of alerts that are inhibited
    maybe: frozenset = frozenset()  # {(severity, alert)} that may be notified, or not
    over: frozenset = frozenset()  # {(severity, alert)} whose end must be notified, too
    rings: int = 1  # how often each critical alert must be notified
    # {(severity, alert): the longest time until its notification, in s since the fault begins}
    goals: dict = dataclasses.field(default_factory=dict)
    nodes: int = 3
    links: int = 1
    conf: dict = dataclasses.field(default_factory=dict)  # variations, see lab.corosync_conf
    prepare: Callable = lambda cluster: None  # runs before the exporters start
    history: Callable = lambda cluster: None  # runs before Prometheus scrapes them
    remembered: str = ''  # a metric that needs an hour of history in Prometheus
    relabelled: bool = False  # just before it, Prometheus restarts with a new label on the targets
    restarts: bool = False  # it calls cluster.restart_prometheus()
    lasts: frozenset = frozenset()  # {(severity, alert)} whose end must not be notified
    watched: int = 0  # the least time for which to watch it, in s


def critical(alert, seconds):
    return {('critical', alert): seconds}


def warning(alert, seconds):
    return {('warning', alert): seconds}


def info(alert, seconds):
    return {('info', alert): seconds}


# --- how to cause them ---------------------------------------------------------------------------


def _nothing(cluster):
    pass


def _switch_off_3(cluster):
    cluster.switch_off(3)


def _shut_down_3(cluster):
    cluster.shut_down(3)


def _cut_off_2(cluster):
    cluster.lab.cut(2)


def _cut_off_3(cluster):
    cluster.lab.cut(3)


def _switch_off_2_and_3(cluster):
    cluster.switch_off(2)
    cluster.switch_off(3)


def _cut_all_off(cluster):
    for node in cluster.lab.nodes:
        cluster.lab.cut(node)


def _cut_off_3_then_all(cluster):
    cluster.lab.cut(3)
    time.sleep(ESCALATION_SECONDS)
    cluster.lab.cut(1)
    cluster.lab.cut(2)


def _freeze_5_then_cut_off_4_then_all(cluster):
    cluster.lab.freeze(5)
    time.sleep(NEXT_FAULT_SECONDS)
    cluster.lab.cut(4)
    time.sleep(NEXT_FAULT_SECONDS)
    for node in (1, 2, 3):
        cluster.lab.cut(node)


def _lose_quorum_again_and_again(cluster):
    for _ in range(3):
        cluster.lab.cut(2)
        cluster.lab.cut(3)
        time.sleep(COMES_AND_GOES_SECONDS)
        cluster.lab.heal(2)
        cluster.lab.heal(3)
        time.sleep(COMES_AND_GOES_SECONDS)


def _restart_one_after_the_other(cluster):
    for node in cluster.lab.nodes:
        cluster.lab.stop(node)
        time.sleep(RESTART_SECONDS)
        cluster.lab.start(node)
        cluster.exporters[node].wait_for('corosync_members', len(cluster.lab.nodes), CHANGE_SECONDS)
        time.sleep(RESTART_SECONDS)


def _lose_quorum_for_a_moment(cluster):
    cluster.lab.cut(2)
    cluster.lab.cut(3)
    cluster.exporters[1].wait_for('corosync_quorate', 0, CHANGE_SECONDS)
    time.sleep(OUTAGE_SECONDS / 2)  # the nodes need about the other half to form a ring again
    cluster.lab.heal(2)
    cluster.lab.heal(3)


def _cut_link_1_of_3(cluster):
    cluster.lab.cut(3, 1)


def _flap_link_1_of_3(cluster):
    for _ in range(FLAPS):
        cluster.lab.cut(3, 1)
        cluster.exporters[1].wait_for('corosync_link_connected', 0, CHANGE_SECONDS, node_id='3', link='1')
        cluster.lab.heal(3, 1)
        cluster.exporters[1].wait_for('corosync_link_connected', 1, CHANGE_SECONDS, node_id='3', link='1')


def _lengthen_the_link_of_2(cluster):
    cluster.cleanup.callback(Wire(cluster.lab, 2, 0, DELAY_SECONDS / 2).remove)


def _freeze_3(cluster):
    cluster.lab.freeze(3)


def _kill_3(cluster):
    cluster.lab.kill(3)


def _restart_3(cluster):
    cluster.lab.stop(3)
    cluster.lab.start(3)


def _restart_3_again_and_again(cluster):
    for _ in range(FLAPS):
        cluster.lab.stop(3)
        cluster.exporters[1].wait_for('corosync_link_connected', 0, CHANGE_SECONDS, node_id='3', link='0')
        cluster.lab.start(3)
        cluster.exporters[1].wait_for('corosync_members', 3, CHANGE_SECONDS)
        cluster.exporters[1].wait_for('corosync_link_connected', 1, CHANGE_SECONDS, node_id='3', link='0')


def _kill_exporter_3(cluster):
    cluster.exporters[3].kill()


def _restart_exporter_3_as_nobody(cluster):
    # The user may have no access to the build directory.
    program = cluster.work / 'corosync-exporter'
    shutil.copy(exporter.program(), program)
    program.chmod(0o755)
    cluster.exporters[3].kill()
    cluster.start_exporter(3, binary=program, run_as=(
        'setpriv', f'--reuid={NOBODY}', f'--regid={NOBODY}', '--clear-groups'))


def _fill_shm_and_restart_all_exporters(cluster):
    for node in cluster.lab.nodes:
        cluster.exporters[node].kill()
        cluster.lab.run(node, 'mount', '-o', 'remount,size=64m', '/dev/shm')
        time.sleep(1)  # corosync removes the files of the exporter's connections
        cluster.lab.run(node, 'dd', 'if=/dev/zero', 'of=/dev/shm/filler', 'bs=1M', 'count=64')
        cluster.start_exporter(node)


def _install_a_quorum_device(cluster):
    cluster.device = qdevice.Qdevice(cluster.lab, cluster.work)
    cluster.cleanup.callback(cluster.device.stop)
    cluster.device.start_arbiter()
    cluster.device.start_voting()


def _kill_the_quorum_devices_server(cluster):
    cluster.device.kill_arbiter()


def _configure_a_quorum_device(cluster):
    cluster.lab.reload(cluster.lab.conf(device=qdevice.CONF))


def _expect_4_votes(cluster):
    cluster.lab.run(3, 'corosync-quorumtool', '-e', 4)


def _reload_a_mistake_on_2_and_3(cluster):
    conf = cluster.lab.conf()
    mistaken = conf.replace('totem {\n', 'totem {\n    join: 10\n')  # corosync allows at least 30
    cluster.lab.reload(conf, {2: mistaken, 3: mistaken})


def _configure_two_node(cluster):
    cluster.lab.reload(cluster.lab.conf(quorum={'two_node': 1}))


def _begin_without_node_4(cluster):
    conf = cluster.lab.conf()
    conf = conf.replace(lab.entry_of(4, conf), '')
    for node in cluster.lab.nodes:
        cluster.lab.stop(node)
    for node in (1, 2, 3):
        (cluster.lab.etc(node) / 'corosync.conf').write_text(conf)
        cluster.lab.start(node)
    wait_until(lambda: cluster.lab.status(1).members == 3, 30, 'three nodes are one cluster')


def _add_node_4(cluster):
    cluster.lab.reload(cluster.lab.conf().replace('config_version: 1', 'config_version: 2'))
    cluster.lab.start(4)
    cluster.start_exporter(4)


def _shrink_to_two(cluster):
    conf = cluster.lab.conf()
    for version, node in enumerate((4, 3), start=1):
        cluster.shut_down(node)
        del cluster.exporters[node]
        conf = conf.replace(lab.entry_of(node, conf), '').replace(
            f'config_version: {version}', f'config_version: {version + 1}')
        cluster.lab.reload(conf)
        for other in cluster.exporters:
            cluster.exporters[other].wait_for('corosync_node_member', None, CHANGE_SECONDS, node_id=str(node))


def _kill_1_and_2(cluster):
    cluster.lab.kill(1)
    cluster.lab.kill(2)


def _narrow_link_1_from_1_to_2(cluster):
    cluster.lab.narrow(2, 1, link=1)


def _restart_3_while_2_gets_no_long_packets(cluster):
    cluster.lab.stop(3)
    # The token and the messages that form a ring are shorter, the first message of the sync is longer.
    cluster.lab.run(2, 'iptables', '-A', 'INPUT', '-i', 'link0', '-m', 'length', '--length', '400:', '-j', 'DROP')
    cluster.lab.start(3, wait=False)


def _deafen_1_and_3(cluster):
    cluster.lab.deafen(1, 3)


def _stop_a_client_of_1(cluster):
    clients = traffic.Traffic(cluster.lab, [1, 2], 50, 2000)
    cluster.cleanup.callback(clients.stop)
    clients.wait_until_joined()
    clients.freeze_first()


def _keep_records(cluster):
    cluster.keep_records()


def _fail_the_switch_until_all_are_reset(cluster):
    begin = time.monotonic()
    for seconds, step in ((0, cluster.unplug), (WATCHDOG_SECONDS, cluster.reset),
                          (WATCHDOG_SECONDS + BOOT_SECONDS, cluster.boot)):
        time.sleep(max(0, begin + seconds - time.monotonic()))
        for node in cluster.lab.nodes:
            step(node)


def _fail_the_only_switch(cluster):
    cluster.cut_uplink()
    cluster.lab.cut(1)  # its guest still reaches it
    cluster.unplug(2)
    cluster.unplug(3)
    time.sleep(SWITCH_SECONDS)
    for node in cluster.lab.nodes:
        cluster.plug_in(node)
    time.sleep(UPLINK_SECONDS)
    cluster.heal_uplink()


def _split_out_of_sight(cluster):
    for node in cluster.lab.nodes:
        cluster.unplug(node)
    time.sleep(SPLIT_SECONDS)
    # The scrapes return last, so that none sees the split by chance.
    for node in cluster.lab.nodes:
        cluster.lab.heal(node)
    for node in cluster.lab.nodes:
        cluster.exporters[node].wait_for('corosync_members', 2, CHANGE_SECONDS)
        cluster.plug_in(node)


def _fence_all_then_boot_1(cluster):
    begin = time.monotonic()
    _cut_all_off(cluster)
    time.sleep(WATCHDOG_SECONDS)
    for node in cluster.lab.nodes:
        cluster.reset(node)
    time.sleep(OFF_SECONDS / 2)
    cluster.restart_prometheus()
    time.sleep(begin + WATCHDOG_SECONDS + OFF_SECONDS - time.monotonic())
    cluster.boot(1)


def _start_3_with_an_older_version(cluster):
    conf = cluster.lab.conf()
    cluster.lab.stop(3)
    cluster.lab.reload(conf.replace('config_version: 1', 'config_version: 2'), {3: conf})
    subprocess.run(cluster.lab.command(3, 'corosync', '-f'), capture_output=True, timeout=30)


def _reset_3(cluster):
    cluster.reset(3)
    time.sleep(REBOOT_SECONDS)
    cluster.boot(3)


def _reset_all_then_3_again(cluster):
    for node in cluster.lab.nodes:
        cluster.reset(node)
    time.sleep(REBOOT_SECONDS)
    for node in cluster.lab.nodes:
        cluster.boot(node)
    time.sleep(AGAIN_SECONDS)
    _reset_3(cluster)


def _restart_exporter_3_on_a_read_only_disk(cluster):
    cluster.exporters[3].stop()
    cluster.cleanup.enter_context(cluster.machines[3].read_only())
    cluster.start_exporter(3)


def _reboot_one_after_the_other(cluster):
    for node in cluster.lab.nodes:
        cluster.shut_down(node)
        time.sleep(REBOOT_SECONDS)
        cluster.boot(node)
        cluster.exporters[node].wait_for('corosync_members', len(cluster.lab.nodes), CHANGE_SECONDS)
        time.sleep(LOOK_SECONDS)


def _reboot_all_twice(cluster):
    _reboot_one_after_the_other(cluster)
    _reboot_one_after_the_other(cluster)


# --- the faults and their alerts -----------------------------------------------------------------

NOTHING = Fault('no fault', _nothing)

MAJORITY_LOST = Fault(
    'two of three machines lose power', _switch_off_2_and_3,
    critical('CorosyncClusterQuorumLost', 5), quiet=warning('CorosyncExporterDown', 300),
    goals=critical('CorosyncClusterQuorumLost', 60))

ALL_APART = Fault(
    'all nodes are cut off from each other', _cut_all_off,
    critical('CorosyncClusterQuorumLost', 5), goals=critical('CorosyncClusterQuorumLost', 45))

ALL_FENCED = Fault(
    f'all nodes lose quorum, are fenced, and stay off; Prometheus restarts; one boots after {OFF_SECONDS // 60} minutes',
    _fence_all_then_boot_1,
    critical('CorosyncClusterQuorumLost', 5) | warning('CorosyncHostReset', WATCHDOG_SECONDS + OFF_SECONDS + 60),
    quiet=warning('CorosyncExporterDown', WATCHDOG_SECONDS + 300),
    lasts=frozenset(critical('CorosyncClusterQuorumLost', 0)), prepare=_keep_records, restarts=True)

ONLY_SWITCH = Fault(
    f'Prometheus is a guest of a node; the only switch is off for {SWITCH_SECONDS} s, '
    f'and notifications fail for {UPLINK_SECONDS} s more', _fail_the_only_switch,
    warning('CorosyncQuorumLostBriefly', SWITCH_SECONDS + UPLINK_SECONDS),
    quiet=critical('CorosyncClusterQuorumLost', 5))

FROZEN = Fault(
    'corosync freezes on one node', _freeze_3,
    critical('CorosyncHung', 35) | warning('CorosyncQuorumAtRisk', 120),
    quiet=warning('CorosyncMemberMissing', 180), goals=critical('CorosyncHung', 75))

QUORUM_LOST_BRIEFLY = Fault(
    f'no quorum for about {OUTAGE_SECONDS} s', _lose_quorum_for_a_moment,
    warning('CorosyncQuorumLostBriefly', OUTAGE_SECONDS))

SPLIT_BRIEFLY = Fault(
    f'the switch of two nodes and of their scrapes is off for {SPLIT_SECONDS} s (two_node)', _split_out_of_sight,
    warning('CorosyncSplitBriefly', SPLIT_SECONDS), nodes=2, conf={'quorum': {'two_node': 1}})

ONE_OF_TWO_LINKS_CUT = Fault(
    'one of two links of a node is cut', _cut_link_1_of_3,
    warning('CorosyncLastLink', 60), quiet=warning('CorosyncLinkDown', 60), links=2)

STUCK_SYNC = Fault(
    'a node joins while long packets to another one get lost', _restart_3_while_2_gets_no_long_packets,
    critical('CorosyncSyncStuck', 120) | critical('CorosyncQuorumLost', 120) | warning('CorosyncQuorumAtRisk', 120),
    quiet=warning('CorosyncMemberMissing', 180))

ENDLESS_SYNCS = Fault(
    'two nodes do not hear each other, but both hear the third', _deafen_1_and_3,
    critical('CorosyncQuorumLost', 30) | warning('CorosyncQuorumAtRisk', 120),
    # Now and then, corosync completes one of its syncs. That decides which of these fire, and when.
    maybe=frozenset(critical('CorosyncSyncStuck', 0) | warning('CorosyncLinkDown', 0)
                    | warning('CorosyncMemberMissing', 0)))

ALL = [
    ALL_APART,
    dataclasses.replace(ALL_APART, name='the same, just after a restart of Prometheus with a new label on the targets',
                        relabelled=True),
    MAJORITY_LOST,
    ALL_FENCED,
    ONLY_SWITCH,
    Fault(f'the switch of corosync and of the scrapes fails; all machines are reset after {WATCHDOG_SECONDS} s '
          f'and are back {BOOT_SECONDS} s later', _fail_the_switch_until_all_are_reset,
          critical('CorosyncExporterDown', 75) | critical('CorosyncClusterReset', WATCHDOG_SECONDS + BOOT_SECONDS),
          quiet=warning('CorosyncHostReset', WATCHDOG_SECONDS + BOOT_SECONDS + 60),
          over=frozenset(critical('CorosyncExporterDown', 0)), prepare=_keep_records,
          goals=critical('CorosyncExporterDown', 130)
          | critical('CorosyncClusterReset', WATCHDOG_SECONDS + BOOT_SECONDS + 75)),
    Fault(f'all machines are reset and are back {REBOOT_SECONDS} s later; {AGAIN_SECONDS} s after that, one is reset again',
          _reset_all_then_3_again,
          critical('CorosyncClusterReset', REBOOT_SECONDS) | warning('CorosyncHostReset', 2 * REBOOT_SECONDS + AGAIN_SECONDS),
          prepare=_keep_records),
    Fault('one node is cut off', _cut_off_3,
          critical('CorosyncQuorumLost', 30) | warning('CorosyncQuorumAtRisk', 120),
          quiet=warning('CorosyncMemberMissing', 180), goals=critical('CorosyncQuorumLost', 75)),
    Fault(f'one node is cut off, the others {ESCALATION_SECONDS} s later', _cut_off_3_then_all,
          critical('CorosyncQuorumLost', 30)
          | critical('CorosyncClusterQuorumLost', ESCALATION_SECONDS + 5),
          goals=critical('CorosyncQuorumLost', 75)
          | critical('CorosyncClusterQuorumLost', ESCALATION_SECONDS + 45)),
    FROZEN,
    Fault(f'corosync freezes on one of five nodes, {NEXT_FAULT_SECONDS} s later another one is cut off, '
          f'and {NEXT_FAULT_SECONDS} s later all others', _freeze_5_then_cut_off_4_then_all,
          critical('CorosyncHung', 35)
          | critical('CorosyncQuorumLost', NEXT_FAULT_SECONDS + 30)
          | critical('CorosyncClusterQuorumLost', 2 * NEXT_FAULT_SECONDS + 5),
          maybe=frozenset(warning('CorosyncMemberMissing', 0) | warning('CorosyncTokenLosses', 0)), nodes=5,
          goals=critical('CorosyncHung', 75)
          | critical('CorosyncQuorumLost', NEXT_FAULT_SECONDS + 75)
          # With five nodes, corosync needs 3 s longer to notice than with three: 2.2 times 2 * 0.65 s.
          | critical('CorosyncClusterQuorumLost', 2 * NEXT_FAULT_SECONDS + 45 + 3)),
    Fault('the only link between two nodes is cut (two_node)', _cut_off_2,
          critical('CorosyncSplitBrain', 15), quiet=warning('CorosyncMemberMissing', 180),
          nodes=2, conf={'quorum': {'two_node': 1}}, goals=critical('CorosyncSplitBrain', 75)),
    Fault(f'no quorum for {COMES_AND_GOES_SECONDS} s, three times', _lose_quorum_again_and_again,
          critical('CorosyncClusterQuorumLost', 5),
          maybe=frozenset(warning('CorosyncLinkFlapping', 0) | warning('CorosyncTokenLosses', 0)
                          | warning('CorosyncMembershipFlapping', 0)),
          over=frozenset(critical('CorosyncClusterQuorumLost', 0)), rings=3,
          goals=critical('CorosyncClusterQuorumLost', 45)),
    STUCK_SYNC,
    ENDLESS_SYNCS,
    QUORUM_LOST_BRIEFLY,
    SPLIT_BRIEFLY,
    Fault('one machine loses power', _switch_off_3,
          warning('CorosyncMemberMissing', 180) | warning('CorosyncQuorumAtRisk', 120),
          quiet=warning('CorosyncExporterDown', 300)),
    Fault('one machine is shut down', _shut_down_3,
          warning('CorosyncMemberMissing', 180) | warning('CorosyncQuorumAtRisk', 120),
          quiet=warning('CorosyncExporterDown', 300)),
    Fault(f'one machine is reset and is back {REBOOT_SECONDS} s later', _reset_3,
          warning('CorosyncHostReset', REBOOT_SECONDS + 60), prepare=_keep_records),
    ONE_OF_TWO_LINKS_CUT,
    Fault(f'one of two links of a node goes down and up {FLAPS} times', _flap_link_1_of_3,
          warning('CorosyncLinkFlapping', 10), links=2),
    Fault(f'the latency of a link rises to {DELAY_SECONDS * 1000:g} ms', _lengthen_the_link_of_2,
          warning('CorosyncLinkLatencyHigh', 300),
          remembered='corosync_link_latency_seconds'),
    Fault('the path from one node to another lets through only short packets', _narrow_link_1_from_1_to_2,
          warning('CorosyncLinkMtuLow', 300), links=2,
          # knet takes minutes to notice if it encrypts, and looks every 30 s if it does not.
          conf={'totem': {'token': 3000, 'config_version': 1, 'knet_pmtud_interval': 1,
                          'crypto_cipher': 'none', 'crypto_hash': 'none'}}),
    Fault('corosync is killed on one node', _kill_3,
          warning('CorosyncDown', 120) | warning('CorosyncQuorumAtRisk', 120),
          quiet=warning('CorosyncMemberMissing', 180)),
    Fault('corosync is restarted on one node', _restart_3,
          info('CorosyncQuorumLostBriefly', 0)),
    Fault(f'corosync is restarted on one node {FLAPS} times', _restart_3_again_and_again,
          warning('CorosyncMembershipFlapping', 0) | warning('CorosyncLinkFlapping', 0)
          | info('CorosyncQuorumLostBriefly', 0)),
    # It often exits in the middle of its first sync, so the others need not announce that it has joined or left.
    Fault('a node with an older config_version starts, and exits', _start_3_with_an_older_version,
          warning('CorosyncDown', 120) | warning('CorosyncQuorumAtRisk', 120),
          quiet=warning('CorosyncMemberMissing', 180)),
    Fault('two of four nodes are removed, and corosync is then killed on the other two', _kill_1_and_2,
          critical('CorosyncClusterQuorumLost', 15) | warning('CorosyncDown', 120),
          nodes=4, history=_shrink_to_two, goals=critical('CorosyncClusterQuorumLost', 75)),
    Fault('a client of corosync stops reading while another one sends', _stop_a_client_of_1,
          warning('CorosyncClientStuck', 30), goals=warning('CorosyncClientStuck', 120), watched=300),
    Fault('the exporter ends on one node, and is not restarted', _kill_exporter_3,
          warning('CorosyncExporterDown', 300)),
    Fault('corosync refuses the exporter of a node', _restart_exporter_3_as_nobody,
          warning('CorosyncReadingFails', 300)),
    Fault('/dev/shm is full on all nodes when the exporters restart', _fill_shm_and_restart_all_exporters,
          warning('CorosyncReadingFails', 300)),
    Fault("the disk of a node's record is read-only", _restart_exporter_3_on_a_read_only_disk,
          warning('CorosyncStorageFails', 300), prepare=_keep_records),
    Fault('the quorum device of two nodes loses its server', _kill_the_quorum_devices_server,
          warning('CorosyncQuorumAtRisk', 120) | warning('CorosyncQdeviceNotVoting', 300),
          nodes=2, conf={'device': qdevice.CONF}, prepare=_install_a_quorum_device),
    Fault('two nodes are given a quorum device whose daemon is never started', _configure_a_quorum_device,
          warning('CorosyncQuorumAtRisk', 120) | warning('CorosyncQdeviceNotVoting', 300), nodes=2),
    Fault('one node expects a vote too many (corosync-quorumtool -e 4)',
          _expect_4_votes, warning('CorosyncQuorumAtRisk', 120)),
    Fault('two of three nodes cannot apply a new corosync.conf', _reload_a_mistake_on_2_and_3,
          warning('CorosyncReloadFailed', 300)),
    Fault('three nodes are configured with two_node', _configure_two_node, warning('CorosyncConfigUnsafe', 600)),
    Fault('a fourth node is added', _add_node_4, nodes=4, prepare=_begin_without_node_4),
    Fault(f'corosync is restarted on all nodes one after the other, for {RESTART_SECONDS} s each',
          _restart_one_after_the_other, info('CorosyncQuorumLostBriefly', RESTART_SECONDS)),
    Fault(f'all machines are rebooted one after the other, for {REBOOT_SECONDS} s each and '
          f'{LOOK_SECONDS} s apart', _reboot_one_after_the_other, prepare=_keep_records),
    Fault('all machines are rebooted one after the other, twice', _reboot_all_twice, prepare=_keep_records),
    NOTHING,
]
