#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The container image with a real cluster: its size, its privileges, and its values."""

import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / 'harness'))

import case  # noqa: E402
import clients  # noqa: E402
import image  # noqa: E402
import namespaces  # noqa: E402
from exposition import Page  # noqa: E402
from waiting import wait_until  # noqa: E402

# debian:bookworm-slim has about 75 MB, and the whole image must stay below 110 MB.
ADDED_BYTES = 30e6

# Without access to corosync, the exporter tries again every 30 s.
GRANTED_SECONDS = 40


class ImageTest(clients.Clients, case.ClusterCase):
    _process = None

    @classmethod
    def setUpClass(cls):
        why = image.missing()
        if why:
            print(f'skipped: {why}')
            sys.exit(case.SKIPPED)
        image.build()
        super().setUpClass()

    def test_the_image_is_small(self):
        whole, base = image.sizes()
        print(f'{whole / 1e6:.1f} MB, including {base / 1e6:.1f} MB for the base image')
        self.assertLess(whole - base, ADDED_BYTES)

    def test_the_image_has_the_licence_notices_of_the_package(self):
        notices = (image.SOURCE / 'deploy/package/copyright').read_text().strip()
        self.assertEqual(image.read('/usr/share/doc/prometheus-corosync-exporter/copyright'), notices)
        self.assertIn('Apache License', image.read('/usr/share/common-licenses/Apache-2.0'))  # they refer to it

    def test_the_program_has_no_library_path_of_the_build(self):
        self.assertNotRegex(image.dynamic_section('/usr/bin/corosync-exporter'), r'RPATH|RUNPATH|libstdc\+\+|libgcc')

    def test_the_labels_have_the_name_and_the_revision(self):
        labels = image.config()['Labels']
        self.assertEqual(labels['org.opencontainers.image.title'], 'corosync-exporter')
        self.assertEqual(labels['org.opencontainers.image.revision'], 'tested')

    def test_an_image_without_a_version_claims_none(self):
        self.start_container()
        self.assertEqual(self.page().value('corosync_exporter_build_info', version='unknown', revision='tested'), 1)

    def test_the_unprivileged_container_shows_the_cluster_once_it_has_access(self):
        self.start_container()
        wait_until(lambda: self.page().total('corosync_exporter_connect_errors_total'), 10,
                   'corosync refuses access to the exporter')
        ready = self.request('/-/ready')
        self.assertEqual(ready.status, 503)
        self.assertIn('CS_ERR_ACCESS', ready.body)

        user = image.config()['User'].split(':')[0]
        self.assertIsNotNone(
            self.lab.run(1, 'corosync-cmapctl', '-s', f'uidgid.uid.{user}', 'u8', '1'))
        page = wait_until(self.whole_page, GRANTED_SECONDS, 'the page has three members')
        self.assertEqual(page.value('corosync_quorate'), 1)

        status = self.of_process('status')
        self.assertEqual(status['Uid'].split(), [user] * 4)
        self.assertEqual(int(status['CapEff'], 16), 0)
        self.assertEqual(int(status['CapBnd'], 16), 0)
        self.assertEqual(status['NoNewPrivs'], '1')
        root = next(line for line in self.read('mounts').splitlines() if line.split()[1] == '/')
        self.assertIn('ro', root.split()[3].split(','))

    def test_the_container_sees_a_frozen_client_of_the_host(self):
        self.assertIsNotNone(self.lab.run(1, 'corosync-cmapctl', '-s', 'uidgid.uid.30056', 'u8', '1'))
        self.script(1, clients.DEAF)
        self.start_container(user='30056:30056')
        wait_until(lambda: self.page().find('corosync_ipc_clients', service='cpg') == 1, case.READ_SECONDS,
                   'the page counts the client')
        self.assertEqual(self.page().value('corosync_ipc_unread_seconds', service='cpg'), 0)
        self.script(2, clients.DEAF)
        wait_until(lambda: 'client_stuck' in [each['kind'] for each in self.status()['warnings']],
                   case.READ_SECONDS, 'the page warns')

    def test_the_health_check_fails_if_the_exporter_hangs(self):
        kind, *command = image.config()['Healthcheck']['Test']
        self.assertEqual(kind, 'CMD')
        other = f'--web.listen-address=127.0.0.2:{case.FIRST_PORT}'
        for flags in ((), (other, '--web.listen-address=[::1]:10057')):
            with self.subTest(flags):
                self.start_container(*flags)
                wait_until(lambda: self.exec(*command) == 0, 10, 'the container is healthy')
                os.kill(self.pid, signal.SIGSTOP)
                self.assertEqual(self.exec(*command), 1)
                self.end_container()

    def test_any_user_can_write_the_record_into_the_volume(self):
        for user in (None, '20056:20056'):
            with self.subTest(user):
                self.start_container(user=user)
                wait_until(lambda: any(file.stat().st_size for file in self.volume.glob('*.jsonl')), 10,
                           'the volume has a record')
                wait_until(lambda: self.page().find('corosync_exporter_storage_up') == 1, case.READ_SECONDS,
                           'the record is synced')
                self.end_container()

    # --- the container ---

    def start_container(self, *flags, user=None):
        self.end_container()  # that of a subtest that has failed
        self.volume = self.work / f'volume-{user}'
        log = open(self.work / 'log', 'wb')
        self.addCleanup(log.close)
        self._process = subprocess.Popen(
            self.lab.command(1, *image.command(self.volume, flags, user)),
            stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.addCleanup(self.end_container)
        self.pid = None
        self.pid = wait_until(self.first_process, 10, 'the container runs')

    def first_process(self):
        """The pid of the child that is process 1 of the container."""
        children = pathlib.Path(f'/proc/{self._process.pid}/task/{self._process.pid}/children').read_text()
        for child in children.split():
            with contextlib.suppress(OSError):  # it has ended
                status = pathlib.Path(f'/proc/{child}/status').read_text()
                if re.search(r'^NSpid:\t.*\t1$', status, re.MULTILINE):
                    return int(child)
        return None

    def end_container(self):
        # `unshare --kill-child` has no effect after setpriv.
        if self._process and self._process.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.pid or self._process.pid, signal.SIGKILL)
            self._process.wait()

    def exec(self, *command):
        return subprocess.run(
            ['nsenter', '--target', str(self.pid), '--mount', '--net', '--pid', '--root', *command],
            capture_output=True, check=False, timeout=30).returncode

    def request(self, path):
        return namespaces.request(self.lab.holder(1), case.FIRST_PORT, path)

    def answers(self):
        try:
            return self.request('/-/healthy').status == 200
        except OSError:
            return False

    def page(self):
        wait_until(self.answers, 10, 'the exporter listens')
        return Page(self.request('/metrics').body)

    def status(self):
        return json.loads(self.request('/api/v1/status').body)

    def whole_page(self):
        page = self.page()
        return page if page.find('corosync_members') == 3 else None

    def read(self, file):
        return pathlib.Path(f'/proc/{self.pid}/{file}').read_text()

    def of_process(self, file):
        return dict(line.split(':\t', 1) for line in self.read(file).splitlines() if ':\t' in line)


if __name__ == '__main__':
    case.main()
