#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""node_listed_twice and loopback_address, and what corosync does with such node lists."""

import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lone_corosync
from lab import IS_COROSYNC_2, UDPU, corosync_conf, entry_of, skip_unless_built_for
from waiting import every, wait_until

OFTEN = '--corosync.poll-interval=200ms'
BAD_CONFIGURATION = 8  # corosync's exit status


def with_names(conf):
    return re.sub(r'ring0_addr: 10\.77\.0\.(\d)', r'ring0_addr: node\1', conf)


class NodeListCase(case.ClusterCase):
    def assert_says(self, exporter, check, words):
        """Waits until this is the only warning. Returns its sentences."""
        def said():
            findings = exporter.status().get('configuration', {}).get('findings', ())
            warnings = {each['check']: f"{each['message']} {each['advice']}"
                        for each in findings if each['severity'] == 'warning'}
            self.assertEqual(list(warnings), [check])
            self.assertIn(words, warnings[check])
            return warnings[check]
        sentences = wait_until(said, case.READ_SECONDS, f'it finds {check}')
        self.assertEqual(lone_corosync.findings(exporter.page())[check], 'warning')
        return sentences

    def write_hosts(self, node, **addresses):
        """Gives the node its own /etc/hosts."""
        file = self.lab.etc(node) / 'hosts'
        file.write_text(''.join(f'{address} {name}\n' for name, address in addresses.items()))
        self.assertIsNotNone(self.lab.run(node, 'mount', '--bind', file, '/etc/hosts'))
        self.addCleanup(self.lab.run, node, 'umount', '/etc/hosts')


class CopyCase(NodeListCase):
    NODES = 4

    def reload_with_copy(self, *changes):
        """Puts a changed copy of node4's entry before it."""
        conf = self.lab.conf()
        own = copy = entry_of(4, conf)
        for old, new in changes:
            copy = copy.replace(old, new)
        conf = conf.replace(own, copy + own)
        self.lab.reload(conf)
        return conf


class ListedTwice(CopyCase):
    def test_with_its_name_twice_a_node_comes_back_alone_with_the_other_id(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        self.assertNotIn('node_listed_twice', lone_corosync.findings(exporter.page()))
        conf = self.reload_with_copy(('nodeid: 4', 'nodeid: 5'), ('10.77.0.4', '10.77.0.5'))
        self.assert_says(exporter, 'node_listed_twice', 'the name node4 twice (ids 5 and 4)')
        self.lab.stop(4)
        with lone_corosync.started(self.lab, 4, conf, host_name='node4') as status:
            if not IS_COROSYNC_2:  # it finds its entry by the address
                self.assertEqual((status.node, status.members), (5, 1))
        self.lab.reload(self.lab.conf())
        wait_until(lambda: 'node_listed_twice' not in lone_corosync.findings(exporter.page()), case.READ_SECONDS,
                   'the finding ends')

    def test_with_an_address_twice(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        self.reload_with_copy(('nodeid: 4', 'nodeid: 5'), ('node4', 'node5'))
        self.assert_says(exporter, 'node_listed_twice', 'the address 10.77.0.4 twice (ids 5 and 4)')
        if not IS_COROSYNC_2:  # only knet reports the address of a node that never joined
            for node in self.lab.nodes:
                self.write_hosts(node, spare='10.77.0.4')
            self.reload_with_copy(('nodeid: 4', 'nodeid: 6'), ('node4', 'node5'), ('10.77.0.4', 'spare'))
            self.assert_says(exporter, 'node_listed_twice', 'the address 10.77.0.4 twice (ids 6 and 4)')
            without_file = self.start_connected_exporter(1, OFTEN, '--corosync.config-file=/none')
            self.assert_says(without_file, 'node_listed_twice', 'the address 10.77.0.4 twice (ids 4 and 6)')


class IdTwice(CopyCase):
    def test_no_node_starts_and_a_reload_is_no_way_back(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        conf = self.reload_with_copy()
        said = self.assert_says(exporter, 'node_listed_twice', 'not start again, because the node list has the id 4')
        self.assertIn('A reload may cut off node 4', said)
        self.lab.stop(2, wait=False)  # the others may form no ring any more
        with lone_corosync.started(self.lab, 2, conf) as status:
            self.assertEqual(status, BAD_CONFIGURATION)
        if not IS_COROSYNC_2:  # it hangs in that reload
            self.lab.reload(self.lab.conf(), wait=False)
            wait_until(lambda: self.lab.status(4).members == 1, case.RETURN_SECONDS, 'node 4 is alone', pause=0.25)


class Loopback(NodeListCase):
    NODES = 2
    # Corosync 2 does not start with an address that no interface has.
    ADDRESS = '127.0.0.1' if IS_COROSYNC_2 else '127.0.1.1'

    def setUp(self):
        super().setUp()
        self.lab.stop(1)

    def started(self, conf, address):
        self.write_hosts(1, node1=address, node2='10.77.0.2')
        return lone_corosync.started(self.lab, 1, with_names(conf), host_name='node1')

    def test_no_cluster_forms_until_etc_hosts_has_the_real_address(self):
        with self.started(self.lab.conf(), self.ADDRESS):
            for flags in ((), ('--no-collector.totem', '--no-collector.links')):
                said = self.assert_says(self.start_exporter(1, *flags), 'loopback_address',
                                        f'Link 0 of node1 has the loopback address {self.ADDRESS}')
                self.assertIn('/etc/hosts', said)
            for _ in every(1, 5):  # a ring forms in about 2 s
                self.assertEqual(self.lab.status(1).members, 1)
        with self.started(self.lab.conf(), '10.77.0.1'):
            wait_until(lambda: self.lab.status(1).members == 2, case.RETURN_SECONDS, 'the cluster forms', pause=0.25)
            self.assertNotIn('warning', lone_corosync.findings_once(self.lab, 1).values())

    def test_a_cluster_of_one_node_may_have_it(self):
        with self.started(corosync_conf(1), self.ADDRESS):
            self.assertEqual(lone_corosync.findings_once(self.lab, 1), {})

    def test_the_address_of_another_node(self):
        with lone_corosync.started(self.lab, 1, self.lab.conf().replace('10.77.0.2', '127.0.0.2')):
            self.assert_says(self.start_exporter(1), 'loopback_address', 'node2 has the loopback address 127.0.0.2')

    def test_without_knet(self):
        conf = self.lab.conf(totem=UDPU)
        skip_unless_built_for(conf)
        with self.started(conf, '127.0.0.1'):  # with 127.0.1.1, it never answers
            self.assert_says(self.start_exporter(1), 'loopback_address', 'Corosync got it for the name node1')


if __name__ == '__main__':
    case.main('hostname')
