# SPDX-License-Identifier: Apache-2.0
"""The service and may-stop after cmake --install into a prefix, with the commands of the manual."""

import os
import re
import subprocess

import machine
from machine import PACKAGE, SERVICE
from machine_case import PATIENCE_SECONDS, MachineCase
from waiting import wait_until


class PrefixTest(MachineCase):
    def test_they_work_from_usr_local_and_from_a_private_home(self):
        manual = (machine.ROOT / 'docs' / 'build.md').read_text()
        commands = re.search(r'```sh\n(cp "\$PREFIX".*?)```', manual, re.DOTALL)[1]
        self.run_in('install', '-d', '-m', '700', '/home/a user')
        for port, prefix in enumerate(('/usr/local', '/home/a user/.local'), 9998):
            with self.subTest(prefix):
                subprocess.run(['cmake', '--install', machine.BUILD, '--prefix', prefix], check=True,
                               stdout=subprocess.DEVNULL, env=os.environ | {'DESTDIR': self.machine.path('')})
                self.machine.path(f'{prefix}/etc/default/{PACKAGE}').write_text(
                    f'ARGS="--web.listen-address=127.0.0.1:{port}"\n')
                self.run_in('env', f'PREFIX={prefix}', 'sh', '-ec', commands)
                self.assertIn(f'{prefix}/bin/corosync-exporter --web.listen-address=127.0.0.1:{port}',
                              self.command_line())
                wait_until(lambda: self.machine.property('StatusText') == 'quorate, 1 member', PATIENCE_SECONDS,
                           'the service sees the quorum')
                self.assert_let_in()
                self.assert_may_stop_asks(prefix, port)
                self.run_in('systemctl', 'disable', '--now', SERVICE)
                self.run_in('rm', f'{prefix}/bin/corosync-exporter')

    def assert_may_stop_asks(self, prefix, port):
        """The machine is a cluster of one node, so no quorum remains without it."""
        def answer():
            done = self.machine.run(f'{prefix}/bin/corosync-exporter-may-stop', '--local', check=False)
            self.assertEqual(done.returncode, 1, done.stdout)
            return done.stdout
        self.assertIn(f':{port}: must not stop', wait_until(answer, PATIENCE_SECONDS, 'may-stop says no'))
        traced = self.machine.run('bash', '-x', f'{prefix}/bin/corosync-exporter-may-stop', '--local', check=False)
        self.assertIn("root_says='this node: ", traced.stdout, 'it must find the program')
