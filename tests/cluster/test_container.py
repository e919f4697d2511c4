#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What the exporter says in a container that lacks an option, and the address that the manual gives to compose."""

import html
import pathlib
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from maintenance import MaintenanceCase
from waiting import wait_until

ROOT = pathlib.Path(__file__).resolve().parents[2]

NEEDS_NETWORK = "corosync is stopped, or the container needs the host's network: --network host"
NEEDS_SHM = "the container needs the host's /dev/shm: --ipc host"
NOT_RUNNING = 'corosync is not running on this node'

IMAGE_VARIABLE, = re.findall(r'^ENV (container=.+)$', (ROOT / 'Dockerfile').read_text(), re.MULTILINE)


def container(*own_directories):
    """A prefix for a command. Like the image, it has no program corosync."""
    mounts = ''.join(f'mount -t tmpfs own {directory} && ' for directory in (*own_directories, '/usr/sbin'))
    return ('env', IMAGE_VARIABLE, 'unshare', '--mount', '--propagation', 'unchanged',
            'sh', '-c', f'{mounts}exec "$@"', 'sh')


class ContainerTest(MaintenanceCase):
    def start_in_own_network(self, *flags, **how):
        network = case.EmptyNetwork()
        self.addCleanup(network.down)
        return self.start_exporter(1, *flags, network=network, **how)

    def assert_says(self, exporter, words):
        wait_until(lambda: exporter.get('/-/ready').body.startswith(f'Not ready: {words}.\n'), case.NOTICE_SECONDS,
                   f'/-/ready says: {words}')
        self.assertEqual(exporter.get('/-/ready').status, 503)
        self.assertIn(f"<p class='reason'>{words}</p>",
                      html.unescape(re.sub('</?span[^>]*>', '', exporter.get('/').body)))

    def test_without_the_hosts_network(self):
        storage = f'--storage.path={self.home}/record'
        isolated = self.start_in_own_network(storage, run_as=container('/dev/shm'))
        self.assert_says(isolated, NEEDS_NETWORK)
        isolated.wait_for_log(NEEDS_NETWORK)
        self.assertNotIn(NOT_RUNNING, isolated.get('/').body)
        self.assertIn('corosync_down_seconds', isolated.page().families())
        isolated.stop()

        mended = self.start_connected_exporter(1, storage, run_as=container())
        wait_until(lambda: NEEDS_NETWORK in mended.get('/api/v1/report').body, case.READ_SECONDS,
                   'the record has the same words')

    def test_without_the_hosts_shared_memory(self):
        isolated = self.start_exporter(1, run_as=container('/dev/shm'))
        self.assert_says(isolated, NEEDS_SHM)
        isolated.wait_for_log(NEEDS_SHM)
        isolated.wait_for('corosync_exporter_connect_blocked', 1, reason='shm_not_shared')

    def test_a_container_that_has_reached_corosync_is_not_blamed(self):
        exporter = self.start_connected_exporter(1, run_as=container())
        self.lab.stop(1)
        self.assert_says(exporter, NOT_RUNNING)
        exporter.wait_for_log('reason="Connection refused"\n')

    def test_nor_is_a_node_with_corosync_even_if_it_is_a_container(self):
        for environment in ('--unset=container', 'container=lxc'):
            with self.subTest(environment):
                exporter = self.start_in_own_network(run_as=('env', environment))
                self.assert_says(exporter, NOT_RUNNING)
                exporter.wait_for_log('reason="Connection refused"\n')

    def test_each_node_may_stop_with_the_address_for_compose(self):
        steps = (ROOT / 'docs/container.md').read_text() + (ROOT / 'deploy/compose.yaml').read_text()
        (host, port), = set(re.findall(r'COROSYNC_EXPORTER_LISTEN=(\S*):(\d+)', steps))
        for node in self.lab.nodes:
            self.start_exporter(node, host=host, port=int(port), run_as=container()).wait_until_ready()
        for node in self.lab.nodes:
            self.wait_for_script(node, ['--local'], 0)


if __name__ == '__main__':
    case.main()
