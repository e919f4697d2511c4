# SPDX-License-Identifier: Apache-2.0
"""An administrator's ordinary work on a lab. Each step does it to the end, or returns False if it does not fit."""

import copy
import re
import subprocess

import lab
import qdevice
from configurations import host_name, ipv4, ipv6, ipv6_name
from waiting import wait_until

NODES = (1, 2, 3, 4)
LINKS = (0, 1)

TIMEOUTS = {'token': (1000, 1500, None), 'token_coefficient': (125, None), 'join': (60, None),
            'max_messages': (20, None), 'token_retransmits_before_loss_const': (10, None)}


def prepare(cluster, work):
    """Gives each node IPv6, names, and a stranger's UDP socket on each address, as ntpd has."""
    hosts = work / 'hosts'
    hosts.write_text('127.0.0.1 localhost\n' + ''.join(
        f'{ipv4(node, link)} {host_name(node, link)}{"" if link else f" node{node}"}\n'
        f'{ipv6(node, link)} {ipv6_name(node, link)}\n'
        for node in NODES for link in LINKS))
    strangers = []
    for node in NODES:
        subprocess.run(cluster.command(node, 'mount', '--bind', hosts, '/etc/hosts'), check=True)
        for link in LINKS:
            subprocess.run(cluster.command(
                node, 'ip', 'address', 'add', f'{ipv6(node, link)}/64', 'dev', f'link{link}', 'nodad'), check=True)
            strangers += [subprocess.Popen(cluster.command(node, 'socat', '-u', listen, '/dev/null')) for listen in (
                f'UDP4-RECV:123,bind={ipv4(node, link)}', f'UDP6-RECV:123,bind=[{ipv6(node, link)}]')]
    return strangers


def _assert_it_only_corrects(advice):
    assert not re.search('(?i)reload|restart', ' '.join(advice.values())), advice


class Administrator:
    """`watcher` has start_exporter_on(node), and advice(): what the exporters say to do about the present file."""

    def __init__(self, cluster, device, watcher, work):
        self.lab = cluster
        self.device = device
        self.watcher = watcher
        self.hosts = work / 'hosts'
        self.conf = None
        self.random = None
        self.has_lost_lines = False  # cmap may lack a line of the file

    def steps(self):
        return (self.add_node, self.remove_node, self.add_link, self.remove_link, self.change_votes,
                self.add_or_remove_device, self.change_timeout, self.write_a_default, self.remove_a_dead_line,
                self.reload, self.restart_node, self.restart_exporter, self.change_what_needs_a_restart,
                self.forget_the_reload, self.spoil_the_file, self.change_the_transport, self.give_a_name_ipv6,
                self.remove_a_line_and_put_it_back)

    # --- steps ---

    def add_node(self):
        absent = [node for node in NODES if node not in self.conf.nodes]
        if not absent or self._has_only_members():
            return False
        node = self.random.choice(absent)
        self.device.stop_devices()
        self.conf.nodes = tuple(sorted(self.conf.nodes + (node,)))
        self.conf.commented = tuple(set(self.conf.commented) - {node})
        self.reload()
        self._start(node)

    def remove_node(self):
        if len(self.conf.nodes) <= 1 + self.conf.has_device or self._has_only_members():
            return False
        node = self.random.choice(self.conf.nodes[1:])
        self.device.stop_devices()
        self._stop(node)
        self.conf.nodes = tuple(each for each in self.conf.nodes if each != node)
        had_votes = self.conf.votes.pop(node, None)
        # Corosync refuses an empty entry in version 2, and with several links.
        if not lab.IS_COROSYNC_2 and len(self.conf.links) == 1 and self.random.random() < 0.7:
            self.conf.commented += (node,)
        self.reload()
        if not self.conf.has_ids:  # corosync then keeps a key of the last entry for one reload, and expects its vote
            self.reload()
        if had_votes:
            self._give_back_last_man_standing()
        self._settle()

    def add_link(self):
        if self.conf.transport != 'knet' or len(self.conf.links) == 2:
            return False
        self.conf.links, self.conf.commented = LINKS, ()
        self.reload()
        self._settle()

    def remove_link(self):
        if self.conf.transport != 'knet' or len(self.conf.links) == 1:
            return False
        self.conf.links = (self.random.choice(LINKS),)
        self.reload()
        self._settle()

    def change_votes(self):
        if self.conf.has_device or not self.conf.has_node_list:
            return False
        self.conf.votes = {} if self.conf.votes else {self.random.choice(self.conf.nodes): 2}
        self.reload()
        if not self.conf.votes:
            self._give_back_last_man_standing()

    def add_or_remove_device(self):
        conf = self.conf
        # The other options and different votes do not go with the device.
        if len(conf.nodes) < 2 or conf.votes or not (conf.has_ids and conf.has_node_list) or 'last_man_standing' in (
                conf.quorum):
            return False
        self.device.stop_devices()
        conf.has_device = not conf.has_device
        self.reload()
        self._settle()

    def change_timeout(self):
        name = self.random.choice(sorted(TIMEOUTS))
        self.conf.totem[name] = self.random.choice(TIMEOUTS[name])
        self.reload()

    def write_a_default(self):
        """That needs no reload, so sometimes a node restarts without one."""
        conf = self.conf
        is_new = not lab.IS_COROSYNC_2
        defaults = {'ip_version': 'ipv6-4' if is_new and conf.transport != 'udp' else 'ipv4', 'merge': 200,
                    'netmtu': 65536 if conf.transport == 'knet' else 1500, 'transport': conf.transport,
                    'rrp_mode': 'none', 'link_mode': 'passive', 'secauth': 'off' if is_new else 'on'}
        for name in self.random.sample(sorted(defaults), 3):
            conf.totem.setdefault(name, defaults[name])
        if conf.totem.get('token', 1000) is None:
            conf.totem['token'] = 3000 if is_new else 1000
        self._write()
        self.random.choice((self.reload, self.restart_node))()

    def remove_a_dead_line(self):
        dead = [name for name in ('rrp_mode', 'nodeid', 'threads', 'vsftype') if name in self.conf.totem]
        if lab.IS_COROSYNC_2 or not dead:
            return False
        del self.conf.totem[self.random.choice(dead)]
        self.reload()

    def reload(self):
        if self._has_only_members():
            return self.start_cluster(self.conf)
        if 'config_version' in self.conf.totem:
            self.conf.totem['config_version'] += 1
        self._write()
        self._reload()

    def restart_node(self):
        node = self.random.choice(self.conf.nodes)
        self.device.stop_devices()
        self._stop(node)
        self._start(node)

    def restart_exporter(self):
        self.watcher.start_exporter_on(self.random.choice(self.conf.nodes))

    # --- steps that lead to a finding, and do what it advises ---

    def change_what_needs_a_restart(self):
        if len(self.conf.nodes) == 1:  # then knet takes a new port
            return False
        before = copy.deepcopy(self.conf)
        conf = self.conf
        option = self.random.choice(['cluster_name', 'wait_for_all', 'mcastport', 'netmtu']
                                    + ['last_man_standing'] * (not conf.has_device))
        if option == 'cluster_name':
            conf.totem[option] = conf.totem.get(option, 'lab') + 's'
        elif option == 'netmtu':
            conf.totem[option] = min(conf.totem.get(option, 1500), 1500) - 8
        elif option == 'mcastport':
            interface = conf.interfaces.setdefault(conf.links[0], {})
            interface[option] = interface.get(option, 5500) + 100
        elif option == 'wait_for_all':
            conf.quorum[option] = 1 - conf.quorum.get(option, conf.has_two_node)
        elif conf.quorum.pop(option, None) is None:
            conf.quorum[option] = 1
        self._write()
        if self.random.random() < 0.7 and not self._has_only_members():
            self._reload()
        self._follow_the_advice(option, before)

    def forget_the_reload(self):
        if self._has_only_members():
            return False
        before = copy.deepcopy(self.conf)
        self.conf.totem['window_size'] = self.conf.totem.get('window_size', 50) + 1
        self._write()
        self._follow_the_advice('window_size', before)

    def spoil_the_file(self):
        before = copy.deepcopy(self.conf)
        mistakes = {'closing brace': 'logging {\n', 'quorum.provider': 'quorum {\nprovider: votequorum\n}\n',
                    'two_node and a quorum device': 'quorum {\ntwo_node: 1\ndevice {\nmodel: net\n}\n}\n'}
        if not lab.IS_COROSYNC_2:
            mistakes['system.priority'] = 'system {\npriority: high\n}\n'
        words = self.random.choice(sorted(mistakes))
        self.conf.appendix = mistakes[words]
        self._write()
        self._follow_the_advice(words, before)

    def change_the_transport(self):
        """To knet with a cipher, perhaps before there is a key; or to udpu, which allows no cipher."""
        if lab.IS_COROSYNC_2:
            return False
        before = copy.deepcopy(self.conf)
        self.conf.totem |= {'transport': 'udpu' if before.transport == 'knet' else 'knet',
                            'crypto_cipher': 'aes256', 'crypto_hash': 'sha256'}
        lacks_key = before.transport != 'knet' and self.random.random() < 0.5
        keyless = [self.lab.etc(self.random.choice(before.nodes))] * lacks_key
        for etc in keyless:
            (etc / 'authkey').rename(etc / 'no-key')
        self._write()
        self._follow_the_advice('totem.transport', before)
        for etc in keyless:
            (etc / 'no-key').rename(etc / 'authkey')

    def give_a_name_ipv6(self):
        conf = self.conf
        if (lab.IS_COROSYNC_2 or conf.address is not host_name or len(conf.nodes) == 1
                or conf.totem.get('ip_version', 'ipv6-4') != 'ipv6-4'):
            return False
        hosts, node, link = self.hosts.read_text(), self.random.choice(conf.nodes), conf.links[0]
        self.hosts.write_text(f'{hosts}{ipv6(node, link)} {host_name(node, link)}\n')
        advice = self.watcher.advice('mixes IPv4 and IPv6')
        _assert_it_only_corrects(advice)
        assert 'Correct the addresses of that name' in advice['will_not_start'], advice
        self.hosts.write_text(hosts)

    def remove_a_line_and_put_it_back(self):
        """An exporter may miss the mistake, so this waits for no finding."""
        if self._has_only_members():
            return False
        lines = ['cluster_name'] + [name for name in ('netmtu', 'ip_version', 'transport') if name in self.conf.totem]
        before = copy.deepcopy(self.conf)
        self.conf.totem[self.random.choice(lines)] = None
        self._write()
        self.lab.run(1, 'corosync-cfgtool', '-R')  # corosync may reject that file
        self.conf, self.has_lost_lines = before, True
        self.reload()

    def _follow_the_advice(self, words, before):
        """`words` are a part of the finding, and `before` is the file without the change."""
        advice = self.watcher.advice(words)
        if 'will_not_start' in advice:
            _assert_it_only_corrects(advice)
            self.conf = before
            return self._write()
        advice = advice['restart_changes']
        assert re.match(r'Undo the change on all nodes \(.*, and reload if it passes\), or apply it', advice), advice
        if self.random.random() < 0.6:
            if 'reload it with corosync-cfgtool -R' in advice:
                return self.reload()  # the finding of these steps does not stay
            assert re.search('corosync -t, as root on every node. Only if it passes.* restart the', advice), advice
            if all(self.lab.run(node, 'corosync', '-t') is not None for node in self.conf.nodes):
                return self.start_cluster(self.conf)
        self.conf = before
        self.reload()

    # --- their parts ---

    def start_cluster(self, conf):
        self.stop_cluster()
        self.conf, self.has_lost_lines = conf, False
        self._write()
        for node in conf.nodes:
            self.lab.start(node)
        self._settle()

    def stop_cluster(self):
        self.device.stop_devices()
        for node in filter(self.lab.runs, NODES):
            self.lab.stop(node, wait=False)

    def _give_back_last_man_standing(self):
        """A node with more than one vote has turned it off until a restart."""
        if 'last_man_standing' in self.conf.quorum:
            self.start_cluster(self.conf)

    def _has_only_members(self):
        """Corosync 2 then drops all members at any reload."""
        return self.conf.has_members and not self.conf.has_node_list

    def _running(self):
        return list(filter(self.lab.runs, NODES))

    def _write(self):
        for node in NODES:
            (self.lab.etc(node) / 'corosync.conf').write_text(self.conf.text())

    def _reload(self):
        since = {node: self.lab.log_end(node) for node in NODES}
        wait_until(lambda: self.lab.run(1, 'corosync-cfgtool', '-R') is not None, lab.SETTLE_SECONDS,
                   'corosync-cfgtool -R succeeds')
        for node in self._running():
            self.lab.wait_for_log([node], 'Config reload requested', since)

    def _stop(self, node):
        self.lab.stop(node, wait=False)
        self._wait_for_members()

    def _start(self, node):
        self.lab.start(node)
        self._settle()

    def _wait_for_members(self):
        running = self._running()
        wait_until(lambda: all(len(self.lab.logged_members(node)) == len(running) for node in running),
                   lab.SETTLE_SECONDS, f'the nodes {running} have a membership')

    def _settle(self):
        self._wait_for_members()
        if self.conf.transport == 'knet':
            wait_until(lambda: all(link in peer and peer[link].connected for node in self.conf.nodes
                                   for peer in self.lab.reachable(node).values() for link in self.conf.links),
                       lab.SETTLE_SECONDS, 'all links are up', pause=0.25)
        if self.conf.has_device and any('totem.cluster_name' not in self.lab.cmap(node) for node in self.conf.nodes):
            self.start_cluster(self.conf)  # the device does not start without that line; see docs/corosync-conf.md
        elif self.conf.has_device:
            self.device.start_arbiter()
            self.device.start_voting(2 * qdevice.VOTE_SECONDS, self.conf.nodes)
