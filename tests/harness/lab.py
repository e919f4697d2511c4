# SPDX-License-Identifier: Apache-2.0
"""A temporary cluster, made by deploy/lab, and the state that corosync's own tools and log report."""

import atexit
import contextlib
import dataclasses
import datetime
import functools
import glob
import itertools
import os
import pathlib
import re
import shutil
import subprocess
import unittest

from waiting import run, wait_until

PROGRAM = pathlib.Path(__file__).resolve().parents[2] / 'deploy' / 'lab'

# The longest wait until a cluster is complete again. Usually that takes 5 s. If a node stops just after
# a ring was formed and restarts at once, its peers first form four rings without it, which takes 17 s.
SETTLE_SECONDS = 40


# For the section totem.
CLEAR_TEXT = {'crypto_cipher': 'none', 'crypto_hash': 'none'}
UDPU = {'transport': 'udpu'} | CLEAR_TEXT  # this transport cannot encrypt

# The token and the messages that form a ring are shorter than this, the first message of a sync is longer.
SYNC_BYTES = 400

# In corosync's log.
TOKEN_LOST = 'A processor failed'
NEW_RING = 'A new membership'
SYNCED = 'Completed service synchronization'


def _version_and_features():
    corosync = shutil.which('corosync', path=os.environ['PATH'] + ':/usr/sbin:/sbin')
    return subprocess.run([corosync, '-v'], capture_output=True, text=True).stdout if corosync else ''


_BUILD = _version_and_features()

# With `tests/versions --corosync DIR`. Its keys, its log and the output of its tools differ.
IS_COROSYNC_2 = "version '2." in _BUILD
LOGS_WHOLE_SECONDS = IS_COROSYNC_2 or os.environ.get('COROSYNC_LAB_TIMESTAMP') == 'on'

# The default build of corosync 3.2 has neither.
HAS_CLEAR_TEXT = 'enforce_encryption' not in _BUILD
HAS_UDPU = 'without_udpu' not in _BUILD  # and udp


class Lab:
    """One cluster, in its own directory. Node numbers start at 1.

    A fault returns once corosync has logged it: for the loss of a node, once the others have a membership without it.
    With `wait=False` it returns at once, and so do all faults of a lab with `waits=False`. Whether corosync notices
    lose(), narrow() or a block() of long packets depends on the traffic, so the test calls wait_for_log().
    """

    def __init__(self, directory, nodes=3, links=1, waits=True, **conf):
        self.directory = pathlib.Path(directory)
        self.nodes = range(1, nodes + 1)
        self.links = range(links)
        self._waits = waits
        self._conf = conf
        self._restore_conf = None  # reload() or restart(), if corosync has another configuration now
        self._off = set()  # nodes whose corosync was stopped or killed
        self._cut = set()
        self._frozen = set()
        self._deaf = set()  # pairs of nodes
        self._losing = set()
        self._blocked = {}  # {node: its rule}

    def up(self):
        self._conf_file.write_text(self.conf())
        # No corosync may outlive this process, not even if it is killed: then the pipe ends without a line.
        # The guardian is no child, because ctest kills these, too.
        atexit.register(self.down)
        self._guardian = subprocess.Popen(
            ['setsid', '--fork', 'sh', '-c', 'read _ || exec "$0" --dir "$1" down', PROGRAM, self.directory],
            stdin=subprocess.PIPE)
        self._lab('up', '--nodes', len(self.nodes), '--links', len(self.links),
                  '--conf', self._conf_file)

    def down(self):
        self._lab('down')
        self._guardian.communicate(b'\n')
        atexit.unregister(self.down)

    # --- faults ---

    def start(self, node, wait=True):
        """Corosync refuses clients until its first sync has ended."""
        since = self.log_ends()
        self._lab('start', node)
        self._off.discard(node)
        if self._waits and wait:
            wait_until(lambda: self.logged(node, SYNCED, since) or self._has_ended(node), SETTLE_SECONDS,
                       f"node {node}'s corosync completes its first sync, or ends")

    def stop(self, node, wait=True):
        self._lab('stop', node)
        self._off.add(node)
        self._wait_until_lost(node, wait)

    def kill(self, node, wait=True):
        self._lab('kill', node)
        self._off.add(node)
        self._frozen.discard(node)
        self._wait_until_lost(node, wait)

    def freeze(self, node, wait=True):
        self._lab('freeze', node)
        self._frozen.add(node)
        self._wait_until_lost(node, wait)

    def thaw(self, node):
        self._lab('thaw', node)
        self._frozen.discard(node)

    def cut(self, node, *link, wait=True):
        since = self.log_ends()
        self._lab('cut', node, *link)
        self._cut.add(node)
        if not link:
            self._wait_until_lost(node, wait)
        elif wait:
            self._wait_until_down(node, self._awake() - {node}, link, since)

    def heal(self, node, *link):
        self._lab('heal', node, *link)
        if not link:
            self._cut.discard(node)

    def deafen(self, node, *others):
        """The node and these others do not receive each other's packets; every other node receives all."""
        since = self.log_ends()
        for other in others:
            self._lab('deafen', node, other)
            self._deaf.add((node, other))
        self._wait_until_down(node, self._awake() & set(others), self.links, since)

    def hear(self, node, other):
        self._lab('hear', node, other)
        self._deaf -= {(node, other), (other, node)}

    def narrow(self, node, other, link):
        """The path from `other` to the node lets through no packet of 1000 bytes or more."""
        self.run(node, 'iptables', '-A', *_long_packets(other, link))

    def widen(self, node, other, link):
        self.run(node, 'iptables', '-D', *_long_packets(other, link))

    def block(self, node, least_bytes=0, most_bytes=65535):
        """A firewall drops corosync's packets of these sizes to the node, also its own."""
        since = self.log_ends()
        self._blocked[node] = ('INPUT', '-p', 'udp', '-m', 'length', '--length', f'{least_bytes}:{most_bytes}',
                               '-j', 'DROP')
        subprocess.run(self.command(node, 'iptables', '-A', *self._blocked[node]), check=True)
        if self._waits and not least_bytes:
            self.wait_for_log([node], TOKEN_LOST, since)

    def unblock(self, node):
        subprocess.run(self.command(node, 'iptables', '-D', *self._blocked.pop(node)), check=True)

    def lose(self, node, percent):
        """Drops this percentage of the packets to the node; 0 ends it."""
        self._lab('lose', node, percent)
        if percent:
            self._losing.add(node)
        else:
            self._losing.discard(node)

    def reload(self, conf, others=None, wait=True):
        """Replaces every node's corosync.conf, and makes corosync read it. `others` has the nodes that get
        a different one: {node: conf}."""
        self._configure(dict.fromkeys(self.nodes, conf) | (others or {}), self.reload)
        since = self.log_ends()
        # Corosync refuses it during a sync.
        wait_until(lambda: self.run(self.nodes[0], 'corosync-cfgtool', '-R') is not None, SETTLE_SECONDS,
                   'corosync-cfgtool -R succeeds')
        for node in self._awake() & self.logged_members(self.nodes[0]) if self._waits and wait else ():
            self.wait_for_log([node], 'Config reload requested', since)

    def restart(self, conf, kills=False):
        """Replaces every node's corosync.conf, and restarts all nodes.

        Encryption must change this way: if a busy node misses a step of a reload that changes it, the
        others cannot read its packets until it restarts. `kills` is for nodes that may hang, or have ended.
        """
        for node in set(self.nodes) - self._off:
            with contextlib.suppress(RuntimeError) if kills else contextlib.nullcontext():
                (self.kill if kills else self.stop)(node, wait=False)
        self._configure(dict.fromkeys(self.nodes, conf), self.restart)
        for node in self.nodes:
            self.start(node)
        self._wait_until_whole()

    def _configure(self, confs, way):
        self._restore_conf = way if set(confs.values()) != {self.conf()} else None
        for node, text in confs.items():
            (self.etc(node) / 'corosync.conf').write_text(text)

    def conf(self, **changes):
        """The cluster's original corosync.conf, with these changes."""
        return corosync_conf(len(self.nodes), len(self.links), **(self._conf | changes))

    def mend(self):
        """Undoes all faults, and waits until every node sees all others."""
        self.undo_faults()
        self._wait_until_whole()

    def undo_faults(self):
        for node in list(self._frozen):
            self.thaw(node)
        for node in list(self._cut):
            self.heal(node)
        for pair in list(self._deaf):
            self.hear(*pair)
        for node in list(self._losing):
            self.lose(node, 0)
        for node in list(self._blocked):
            self.unblock(node)
        for node in sorted(self._off):
            self.start(node)
        if self._restore_conf:
            self._restore_conf(self.conf())

    def _has_ended(self, node):
        pid = (self.directory / f'node{node}' / 'corosync.pid').read_text().strip()
        return not os.path.exists(f'/proc/{pid}')

    def _awake(self):
        return set(self.nodes) - self._off - self._frozen

    def _wait_until_lost(self, node, wait):
        def is_lost():
            return all(self.logged_members(other) <= {node} if other == node else node not in self.logged_members(other)
                       for other in self._awake())
        if self._waits and wait:
            wait_until(is_lost, SETTLE_SECONDS, f'each corosync logs the loss of node {node}')

    def _wait_until_down(self, node, others, links, since):
        if self._waits and 'transport: knet' in self._conf_file.read_text():  # no other one watches its links
            for other, link in itertools.product(others, links):
                self.wait_for_log([other], f'host: {node} link: {link} is down', since)

    def _wait_until_whole(self):
        # First by the log, because corosync spins if a tool asks during a sync.
        if self._waits:
            self.wait_for_all_members()
        for node in self.nodes:
            wait_until(lambda: self._is_whole(node), SETTLE_SECONDS,
                       f'node {node} sees the whole cluster', pause=0.25)  # each try starts a program

    def _is_whole(self, node):
        if self._conf.get('provider', True):
            status = self.status(node)
            if not (status.quorate and status.members == len(self.nodes)):
                return False
        elif members(self.cmap(node)) != set(self.nodes):
            return False
        if IS_COROSYNC_2:
            return not any(self.faulty_rings(node).values())
        # A membership needs only one link, so it does not show whether the others work.
        return len(self.links) == 1 or all(
            link in peer and peer[link].connected
            for peer in self.reachable(node).values() for link in self.links)

    # --- inside a node ---

    def command(self, node, *command):
        """The command line that runs a command inside a node."""
        # As `lab exec` does, which takes seven times the CPU; some tests do it hundreds of times.
        return _inside(self.holder(node), os.getcwd(), command)

    def switch_command(self, *command):
        """The same on the switch between the nodes. It also has its own /run."""
        return _inside((self.directory / 'switch' / 'holder.pid').read_text().strip(), '/', command)

    def run(self, node, *command):
        """Runs a command inside a node. Returns its output, or None if it failed."""
        done = run(self.command(node, *command))
        return done.stdout if done.returncode == 0 else None

    def runs(self, node):
        """Whether its corosync runs. Only knows what was done through this object."""
        return node not in self._off

    def pid(self, node):
        return int(self._lab('pid', node))

    def cpu_seconds(self, node):
        """The CPU time that the node's corosync has used."""
        # schedstat has nanoseconds, but only for each thread; the sum in the process's stat has steps
        # of 10 ms. Corosync's threads run as long as the process, so the sum misses none.
        return sum(int((task / 'schedstat').read_text().split()[0])
                   for task in pathlib.Path(f'/proc/{self.pid(node)}/task').iterdir()) * 1e-9

    def holder(self, node):
        """The process that holds the node's namespaces."""
        return int((self.directory / f'node{node}' / 'holder.pid').read_text())

    def etc(self, node):
        """The directory that the node sees as /etc/corosync."""
        return self.directory / f'node{node}' / 'etc'

    def shm_files(self, node):
        """The files of libqb's connections in /dev/shm, with their paths inside the node."""
        root = pathlib.Path(f'/proc/{self.holder(node)}/root')
        # Corosync's black box is directly in /dev/shm, and intentionally stays after corosync exits.
        # So are the files of libqb 1.0.3, which has no directory for each connection.
        # Path.glob would fail if a directory vanishes meanwhile.
        return {f'/{file}' for pattern in ('qb-*/*', 'qb-*-re*', 'qb-*-event-*', 'qb-*-control-*')
                for file in glob.glob(f'dev/shm/{pattern}', root_dir=root) if not (root / file).is_dir()}

    def shm_files_in_use(self, node):
        """Those of these files that the running corosync has mapped."""
        maps = pathlib.Path(f'/proc/{self.pid(node)}/maps').read_text()
        return set(re.findall(r'/dev/shm/qb-(?!\S*blackbox)\S+$', maps, re.MULTILINE))

    # --- the state that corosync reports ---

    def cmap(self, node):
        """Corosync's configuration map: {key: value as text}."""
        return self._cmap(node)

    def statistics(self, node, *prefixes, seconds=None):
        """The keys of corosync's statistics map that have one of the prefixes. Empty if it takes over `seconds`."""
        # Never read a single key with -g: that first asks for the type without a buffer for the value,
        # which crashes corosync. A listing already knows the types.
        return self._cmap(node, '-m', 'stats', *prefixes, seconds=seconds)

    def _cmap(self, node, *arguments, seconds=None):
        listing = self.run(node, *(('timeout', seconds) if seconds else ()), 'corosync-cmapctl', *arguments)
        if listing is None:
            return {}
        return dict(re.findall(r'^(\S+) \(\w+\) = (.*?) *$', listing, re.MULTILINE))

    def requests(self, node):
        """The number of each client's requests: {pid: {service: [requests of each connection]}}."""
        requests = {}
        for key, count in self.statistics(node, 'stats.ipcs.service').items():
            if match := re.fullmatch(r'stats\.ipcs\.service(\d+)\.(\d+)\.\w+\.requests', key):
                requests.setdefault(int(match[2]), {}).setdefault(int(match[1]), []).append(int(count))
        return requests

    def reachable(self, node):
        """The output of corosync-cfgtool -n: {node: {link: Link}} of the reachable nodes."""
        said = self.run(node, 'corosync-cfgtool', '-n') or ''
        return {int(other): {int(link): Link.of(words) for link, words
                             in re.findall(r'LINK: (\d+) \w+ \(.*?\)(.*)', links)}
                for other, links
                in re.findall(r'^nodeid: (\d+) reachable\n((?: +LINK: .*\n)*)', said, re.MULTILINE)}

    def link_status(self, node):
        """The output of corosync-cfgtool -s: {link: {node: status}}."""
        said = self.run(node, 'corosync-cfgtool', '-s') or ''
        return {int(link): {int(other): word for other, word
                            in re.findall(r'nodeid: *(\d+):\s*(.+?) *$', words, re.MULTILINE)}
                for link, words
                in re.findall(r'^LINK ID (\d+).*\n((?:\t.*\n)*)', said, re.MULTILINE)}

    def faulty_rings(self, node):
        """The output of corosync 2's corosync-cfgtool -s: {ring: whether it is faulty}."""
        # Its exit status is 1 if a ring is faulty.
        said = run(self.command(node, 'corosync-cfgtool', '-s')).stdout
        return {int(ring): 'FAULTY' in words for ring, words in re.findall(r'^RING ID (\d+)\n((?:\t.*\n)*)', said,
                                                                           re.MULTILINE)}

    def status(self, node):
        """The output of corosync-quorumtool. Without an answer, a test fails, and wait_until() asks again."""
        if status := self.find_status(node):
            return status
        raise AssertionError(f"node {node}'s corosync does not answer")

    def find_status(self, node):
        """The same, or None if corosync does not answer."""
        # Its exit status reports quorum, so only the output shows whether corosync answered.
        done = run(self.command(node, 'corosync-quorumtool', '-s', '-i'))
        return Status.of(done.stdout) if 'Flags:' in done.stdout else None

    def answers(self, node):
        """Whether corosync accepts connections."""
        return self.run(node, 'corosync-cmapctl', '-g', 'totem.version') is not None

    # --- corosync's log ---

    def log_end(self, node):
        """The present end of the log, for log(since=...)."""
        return self.log_file(node).stat().st_size

    def log_ends(self):
        """The same of all nodes, for logged() and wait_for_log()."""
        return {node: self.log_end(node) for node in self.nodes}

    def logged(self, node, words, since):
        """The lines with these words."""
        return [line.text for line in self.log(node, since[node], (words.encode(),))]

    def wait_for_log(self, nodes, words, since, times=1):
        """Waits until the corosync of one of the nodes has logged the words. Returns that node."""
        return wait_until(lambda: next((node for node in nodes if len(self.logged(node, words, since)) >= times), None),
                          SETTLE_SECONDS, f'the fault happens: a corosync of {nodes} logs "{words}"')

    def wait_for_all_members(self):
        wait_until(lambda: all(len(self.logged_members(node)) == len(self.nodes) for node in self.nodes),
                   SETTLE_SECONDS, 'each corosync logs a membership of all nodes')

    def last_words(self):
        """The end of the output of each corosync that has ended by itself: {node: text}."""
        return {node: self.log_file(node).with_name('corosync.out').read_text(errors='replace')[-500:]
                for node in self.nodes if self.runs(node) and self._has_ended(node)}

    def logged_members(self, node):
        """The members of the last ring whose sync has ended."""
        ring = synced = set()
        for line in self.log_file(node).read_text(errors='replace').splitlines():
            if 'Corosync Cluster Engine' in line:  # it starts or exits
                ring = synced = set()
            elif NEW_RING in line:
                ids = {what: set(map(int, nodes.split())) for what, nodes in re.findall(r'(joined|left):([ \d]+)', line)}
                ring = ring - ids.get('left', set()) | ids.get('joined', set())
            elif SYNCED in line:
                synced = ring
        return synced

    def log(self, node, since=0, containing=(b'',)):
        with open(self.log_file(node), 'rb') as file:
            file.seek(since)
            return [line for text in file.read().splitlines()
                    if any(words in text for words in containing) and (line := LogLine.of(text.decode()))]

    @property
    def _conf_file(self):
        return self.directory.with_suffix('.conf')

    def log_file(self, node):
        name = 'corosync.out' if self._conf.get('log_to_stderr', True) else 'corosync.log'
        return self.directory / f'node{node}' / 'log' / name

    def _lab(self, *arguments):
        done = run([PROGRAM, '--dir', self.directory, *map(str, arguments)])
        if done.returncode != 0:
            raise RuntimeError(f'lab {" ".join(map(str, arguments))}: {done.stderr.strip()}')
        return done.stdout


def _inside(holder, directory, command):
    return ['nsenter', f'--target={holder}', '--mount', '--net', '--root', f'--wdns={directory}', '--',
            *map(str, command)]


def _long_packets(other, link):
    return ('INPUT', '-i', f'link{link}', '-s', f'10.77.{link}.{other}',
            '-m', 'length', '--length', '1000:', '-j', 'DROP')


@functools.cache
def _default_conf(nodes, links):
    return subprocess.run([PROGRAM, 'conf', '--nodes', str(nodes), '--links', str(links)],
                          capture_output=True, text=True, check=True).stdout


def corosync_conf(nodes, links=1, *, named=True, names=None, votes=None, provider=True,
                  totem=None, quorum=None, device=None, debug=(), system=None, log_to_stderr=True, log_to_file=False,
                  realtime=False):
    """The default corosync.conf of the lab, with changes for the test.

    A thread writes corosync's log file, and a reload drops the lines that wait for it. Stderr gets each at once.
    At realtime priority, two corosyncs that start or spin would stop all other processes on two cores.
    """
    conf = _default_conf(nodes, links)
    if not realtime and not IS_COROSYNC_2:
        system = {'sched_rr': 'no', 'priority': -5} | (system or {})
    if not named:
        conf = re.sub(r'^ *name: .*\n', '', conf, flags=re.MULTILINE)
    for node, name in (names or {}).items():
        conf = conf.replace(f' name: node{node}\n', f' name: {name}\n')
    for node, count in (votes or {}).items():
        conf = conf.replace(f' nodeid: {node}\n', f' nodeid: {node}\n        quorum_votes: {count}\n')
    if not provider:
        conf = re.sub(r'^ *provider: .*\n', '', conf, flags=re.MULTILINE)
    if system and IS_COROSYNC_2:
        conf += conf_lines({'qb': {key.removeprefix('qb_'): value for key, value in system.items()}}, '')
    elif system:
        conf += conf_lines({'system': system}, '')
    if log_to_stderr:
        conf = conf.replace('to_stderr: no', 'to_stderr: yes')
    if not log_to_file:
        conf = conf.replace('to_logfile: yes', 'to_logfile: no')
    for subsystem in debug:
        conf = conf.replace('logging {\n', 'logging {\n' + conf_lines(
            {'logger_subsys': {'subsys': subsystem, 'debug': 'on'}}, '    '))
    for key, value in (totem or {}).items():
        conf = re.sub(rf'^    {key}: .*\n', '', conf, flags=re.MULTILINE)
        if value is not None:
            conf = conf.replace('totem {\n', 'totem {\n' + conf_lines({key: value}, '    '))
    quorum = dict(quorum or {})
    if device:
        # Corosync itself does not check what the device is.
        quorum['device'] = {'model': 'net', **device}
    return conf.replace('quorum {\n', 'quorum {\n' + conf_lines(quorum, '    '))


def entry_of(node, conf):
    """A named node's entry in the nodelist of a corosync.conf."""
    return re.search(rf'    node \{{[^}}]*name: node{node}\n[^}}]*\}}\n', conf)[0]


def skip_unless_built_for(conf):
    """Skips the class, test or subtest if this corosync.conf asks for clear text, udp or udpu, and corosync was built
    without it."""
    said = dict(re.findall(r'^\s*(\w+): (\w+)', conf, re.MULTILINE))
    if not HAS_UDPU and said.get('transport') in ('udp', 'udpu'):
        raise unittest.SkipTest(f'this corosync was built without {said["transport"]}')
    if not HAS_CLEAR_TEXT and said.get('crypto_cipher', said.get('secauth')) in ('none', 'off'):
        raise unittest.SkipTest('this corosync requires encryption')


def conf_lines(section, indent=''):
    return ''.join(
        f'{indent}{key} {{\n{conf_lines(value, indent + "    ")}{indent}}}\n'
        if isinstance(value, dict) else f'{indent}{key}: {value}\n'
        for key, value in section.items())


@dataclasses.dataclass(frozen=True)
class Status:
    """The output of corosync-quorumtool, parsed."""

    provider: str
    node: int
    ring: str  # as the tool prints it
    ring_leader: int
    ring_sequence: int
    quorate: bool
    members: int
    expected: int
    highest_expected: int
    total: int
    required: int
    flags: frozenset
    votes: tuple  # (node id, votes) of each member
    device: tuple  # (node id, its Qdevice column as a set: {'A', 'V', 'MW'}) of each member
    device_votes: int  # None on a node without a device

    @staticmethod
    def of(text):
        said = dict(re.findall(r'^(\w[\w ]*): *(.*?) *$', text, re.MULTILINE))
        base = 10 if '/' in said['Ring ID'] else 16  # corosync 2 prints 1/12 for 1.c
        leader, sequence = re.split('[./]', said['Ring ID'])
        rows = [(int(node), int(votes), rest) for node, votes, rest
                in re.findall(r'^ +(\d+) +(\d+) +(.*)', text, re.MULTILINE)]
        with_device = ' Qdevice Name' in text
        device_votes = None
        for node, cast, name in rows:
            # The device is listed as node 0, even if only another node has one. While it does not
            # vote, its votes are printed after its name.
            if node == 0 and not re.search(r' NR .*\(local\)', text):
                withheld = re.search(r'\(votes (\d+)\)', name)
                device_votes = int(withheld[1]) if withheld else cast
        return Status(
            provider=said['Quorum provider'], node=int(said['Node ID']), ring=said['Ring ID'],
            ring_leader=int(leader, base), ring_sequence=int(sequence, base),
            quorate=said['Quorate'] == 'Yes', members=int(said['Nodes']),
            expected=int(said['Expected votes']), highest_expected=int(said['Highest expected']),
            total=int(said['Total votes']), required=int(said['Quorum'].split()[0]),
            flags=frozenset(said['Flags'].split()),
            votes=tuple((node, votes) for node, votes, _ in rows if node),
            device=tuple((node, frozenset(rest.split()[0].split(',')) if with_device else {'NR'})
                         for node, _, rest in rows if node),
            device_votes=device_votes)


@dataclasses.dataclass(frozen=True)
class Link:
    """A link to another node, from corosync-cfgtool -n."""

    enabled: bool
    connected: bool
    mtu: int

    @staticmethod
    def of(words):
        return Link('enabled' in words.split(), 'connected' in words.split(),
                    int(re.search(r'mtu: (\d+)', words)[1]))


def members(cmap):
    """The node ids of the current members. Nodes that left stay in the map, with the status "left"."""
    joined = re.compile(r'runtime\.(?:totem\.pg\.mrp\.srp\.)?members\.(\d+)\.status')
    return {int(match[1]) for key, value in cmap.items()
            if value == 'joined' and (match := joined.fullmatch(key))}


def node_names(cmap):
    """The name of each configured node, or its first address if it has no name: {node id: name}."""
    names = {}
    for key, value in cmap.items():
        if key.startswith('nodelist.node.') and key.endswith('.nodeid'):
            prefix = key.removesuffix('nodeid')
            names[int(value)] = cmap.get(prefix + 'name') or cmap[prefix + 'ring0_addr']
    return names


def link_addresses(cmap):
    """{(node id, link): the node's address on that link}"""
    addresses = {}
    for key, address in cmap.items():
        if match := re.fullmatch(r'(nodelist\.node\.\d+\.)ring(\d)_addr', key):
            addresses[int(cmap[match[1] + 'nodeid']), int(match[2])] = address
    return addresses


@dataclasses.dataclass(frozen=True)
class LogLine:
    time: float  # seconds since the epoch; corosync's timestamps have steps of 4 ms
    level: str
    subsystem: str
    text: str

    @staticmethod
    def of(text):
        match = re.match(
            r'(\w{3} +\d+ [\d:]+(?:\.\d+)?) (?:\[\d+\] \S+ corosync )?(\w+) *\[(\w+) *\] (.*)', text)
        if not match:
            return None
        stamp, level, subsystem, words = match.groups()
        stamp += '' if '.' in stamp else '.5'  # see LOGS_WHOLE_SECONDS
        # The timestamp has no year. It is this year, except if the test runs over New Year.
        now = datetime.datetime.now()
        moment = datetime.datetime.strptime(f'{now.year} {stamp}', '%Y %b %d %H:%M:%S.%f')
        if moment > now + datetime.timedelta(days=1):
            moment = moment.replace(year=now.year - 1)
        return LogLine(moment.timestamp(), level, subsystem, words)


def verdicts(lines):
    """The changes of quorum in a log: [(time, quorate)]."""
    return [(line.time, 'non-primary' not in line.text) for line in lines
            if line.subsystem == 'QUORUM' and line.text.startswith('This node is within the ')]


@dataclasses.dataclass
class Announcement:
    """A new membership that corosync announced to its subscribers."""

    time: float = 0.0
    joined: tuple = ()
    left: tuple = ()


def announcements(lines):
    """The memberships that were announced, in order.

    Corosync logs "Sync" lines when a sync begins. If a sync is aborted, corosync starts another one,
    and announces only the last.
    """
    announced = []
    for line in lines:
        if line.text.startswith('Sync members'):
            begun = Announcement()
        elif match := re.match(r'Sync (joined|left)\[\d+\]: (.*)', line.text):
            setattr(begun, match[1], tuple(map(int, match[2].split())))
        elif line.text.startswith('sending nodelist notification to (nil)'):
            begun.time = line.time
            announced.append(begun)
        elif IS_COROSYNC_2 and line.text.startswith('A new membership'):
            begun = Announcement(**{what: tuple(map(int, nodes.split()))
                                    for what, nodes in re.findall(r'(joined|left):([ \d]+)', line.text)})
        elif IS_COROSYNC_2 and line.text.startswith('Completed service synchronization'):
            begun.time = line.time
            announced.append(begun)
    return announced


def seconds_not_quorate(flips):
    """The time between each loss and the recovery after it."""
    return sum(end - start for (start, lost), (end, found) in zip(flips, flips[1:])
               if not lost and found)
