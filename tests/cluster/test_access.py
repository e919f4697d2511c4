#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The exporter runs as a user without access to corosync, and gets access later."""

import os
import shutil
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter
from waiting import run, wait_until

# A standard account without access to corosync.
NOBODY = 65534

# A user without any process.
LONER = 60_000 + os.getpid() % 5_000

# The exporter retries only every 30 s, because each refused attempt writes into corosync's log.
GRANTED_SECONDS = 35

# The mounts of a node are private already. In a chroot, unshare would fail to make them so.
WITH_OWN_MOUNTS = 'unshare', '--mount', '--propagation', 'unchanged'


class AccessTest(case.ClusterCase):
    NODES = 1

    def test_an_exporter_without_access_reports_it_and_recovers_once_it_has_access(self):
        refused = self.start_exporter(1, **self._as_nobody())
        wait_until(lambda: self._refusals(refused), 5, 'the refusal is counted')

        self.assert_unknown(refused.page())
        self.assertEqual(refused.page().value('corosync_exporter_connect_blocked', reason='access'), 1)
        ready = refused.get('/-/ready')
        self.assertEqual(ready.status, 503)
        words, call = ready.body.splitlines()
        self.assertEqual(words, 'Not ready: corosync refuses access to the exporter.')
        self.assertIn('CS_ERR_ACCESS', call)
        self.assertEqual(self._refusals(refused), 1, 'it does not retry at once')

        advice = refused.wait_for_log('run as root: (.*)"')[1]
        self.assertIsNotNone(self.lab.run(1, 'sh', '-c', advice), advice)
        refused.wait_for('corosync_up', 1, GRANTED_SECONDS)
        page = self.assert_agrees(refused)
        self.assertLessEqual(self._refusals(refused), 2)
        self.assertEqual(page.value('corosync_exporter_connects_total'), 1)

    def test_a_full_dev_shm_is_named_as_the_reason(self):
        self.addCleanup(self.lab.run, 1, 'mount', '-o', 'remount,size=50%', '/dev/shm')
        self.addCleanup(self.lab.run, 1, 'rm', '/dev/shm/filler')
        self.assertIsNotNone(self.lab.run(1, 'mount', '-o', 'remount,size=32m', '/dev/shm'))
        self.assertIsNone(self.lab.run(1, 'dd', 'if=/dev/zero', 'of=/dev/shm/filler', 'bs=1M', 'count=32'))
        self._assert_blocked(self.start_exporter(1), 'shm_full')

    def test_another_dev_shm_is_named_as_the_reason(self):
        own_shm = *WITH_OWN_MOUNTS, 'sh', '-c', 'mount -t tmpfs own /dev/shm && exec "$@"', 'sh'
        self._assert_blocked(self.start_exporter(1, run_as=own_shm), 'shm_not_shared')

    def test_a_missing_socket_file_means_that_corosync_is_down(self):
        etc = self.work / 'etc'
        (etc / 'libqb').mkdir(parents=True)
        (etc / 'libqb' / 'force-filesystem-sockets').touch()
        started = self.start_exporter(
            1, run_as=(*WITH_OWN_MOUNTS, 'sh', '-c', 'mount --bind "$0" /etc && exec "$@"', etc))
        wait_until(lambda: started.page().total('corosync_exporter_connect_errors_total', error='CS_ERR_NOT_EXIST'),
                   5, 'the failure is counted')
        self.assertNotIn('corosync_exporter_connect_blocked', started.page().families())

    def _assert_blocked(self, blocked, reason):
        blocked.wait_for('corosync_exporter_connect_blocked', 1, reason=reason)
        self.assert_unknown(blocked.page())
        self.assertIn('runbook#corosyncreadingfails', blocked.get('/').body)

    def test_an_exporter_that_cannot_start_its_threads_exits_with_an_error(self):
        program = self._program_for_all()
        for threads, error in ((1, 'cannot start a thread: '),
                               (10, 'the thread that accepts connections does not start')):
            with self.subTest(threads=threads):
                done = run(
                    ['prlimit', f'--nproc={threads}', 'setpriv', f'--reuid={LONER}', '--clear-groups',
                     program, '--web.listen-address=127.0.0.1:0'])
                self.assertEqual(done.returncode, 1, done.stderr)
                self.assertIn(error, done.stderr)

    def _program_for_all(self):
        # Other users may have no access to the build directory.
        program = self.work / 'corosync-exporter'
        shutil.copy(exporter.program(), program)
        program.chmod(0o755)
        return program

    def _as_nobody(self):
        return {'binary': self._program_for_all(),
                'run_as': ('setpriv', f'--reuid={NOBODY}', f'--regid={NOBODY}', '--clear-groups')}

    def _refusals(self, exporter):
        return exporter.page().total('corosync_exporter_connect_errors_total',
                                     error='CS_ERR_ACCESS')


if __name__ == '__main__':
    case.main()
