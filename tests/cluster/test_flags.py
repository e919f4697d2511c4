#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Each flag reaches each part of the real program that it controls. Other tests show what these parts do."""

import json
import pathlib
import re
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter
from exposition import Page
from waiting import run, wait_until

# These need a stuck client, or have nothing to reach.
ELSEWHERE = {'--collector.client-queues': 'test_client_queues.py', '--help': 'test_endpoints.py',
             '--version': 'test_endpoints.py'}

STALE_SECONDS = 15  # the default

# For each check, its words on the status page.
CHECKS = {'single_link': 'have one link', 'slower_than_watchdog': 'a new membership takes'}


class FlagsTest(case.ClusterCase):
    NODES = 2

    def program(self, *flags):
        return run(self.lab.command(1, exporter.program(), *flags))

    def once(self, *flags):
        def page():
            done = self.program('--once', *flags)
            return 'corosync_config_finding{' in done.stdout and Page(done.stdout)
        return wait_until(page, case.READ_SECONDS, '--once has read the configuration')

    def test_each_flag_has_a_test(self):
        here = pathlib.Path(__file__)
        flags = re.findall(r'^  (?:-h,)?--(?:\[no-\])?([-\w.]+)', self.program('--help').stdout, re.MULTILINE)
        self.assertIn('log.level', flags)
        for flag in flags:
            tests = here.with_name(ELSEWHERE.get(f'--{flag}', here.name))
            self.assertTrue(re.search(rf"'--(no-)?{re.escape(flag)}['=]", tests.read_text()), f'--{flag} has no test')

    def test_of_the_server(self):
        web = self.home / 'web.yml'
        web.write_text('http_server_config: {headers: {X-Frame-Options: deny}}\n')
        started = self.start_exporter(1, '--web.listen-address=127.0.0.1:9999', '--web.telemetry-path=/elsewhere',
                                      f'--web.config.file={web}')
        answer = started.get('/elsewhere')
        self.assertIn('corosync_up', Page(answer.body).families())
        self.assertEqual(answer.headers['X-Frame-Options'], 'deny')
        self.assertEqual(started.get('/metrics').status, 404)
        self.assertIn("href='./elsewhere'", started.get('/').body)
        for port, status in ((9999, 0), (started.port, 0), (9998, 1)):
            self.assertEqual(self.program('--healthy', f'--web.listen-address=127.0.0.1:{port}').returncode, status)

    def test_of_the_collectors(self):
        families = {'--no-collector.links': 'corosync_node_reachable',
                    '--no-collector.totem': 'corosync_totem_token_losses_total',
                    '--no-collector.process': 'process_start_time_seconds'}
        for flag, family in families.items():
            with self.subTest(flag):
                started = self.start_connected_exporter(1, flag)
                others = set(families.values()) - {family}
                wait_until(lambda: started.page().families() >= others, case.READ_SECONDS, f'it has {others}')
                self.assertNotIn(family, started.page().families())
                self.assertEqual(self.once(flag).families() & set(families.values()),
                                 others - {'process_start_time_seconds'})

    def test_of_the_checks(self):
        for flags, found in (((), {'single_link'}),
                             (('--fencing.watchdog-timeout=1s',), set(CHECKS)),
                             (('--fencing.watchdog-timeout=1s', '--config.ignore-check=single_link'),
                              {'slower_than_watchdog'})):
            with self.subTest(flags):
                started = self.start_connected_exporter(1, *flags)
                for page in (started.page(), self.once(*flags)):
                    self.assertEqual({check for check in CHECKS for severity in ('info', 'warning')
                                      if page.find('corosync_config_finding', check=check, severity=severity)}, found)
                findings = started.status()['configuration']['findings']
                self.assertEqual({finding['check'] for finding in findings} & set(CHECKS), found)
                html = started.get('/').body
                self.assertEqual({check for check, words in CHECKS.items() if words in html}, found)

    def test_of_the_file_of_corosync(self):
        broken = self.home / 'broken.conf'
        broken.write_text('totem {\n')
        flag = f'--corosync.config-file={broken}'
        finding = {'check': 'will_not_start', 'severity': 'warning'}
        started = self.start_connected_exporter(1, flag)
        started.wait_for('corosync_config_finding', 1, **finding)
        self.assertEqual(started.status()['configuration']['file'], str(broken))
        self.assertEqual(self.once(flag).find('corosync_config_finding', **finding), 1)
        wait_until(lambda: f'its file is {broken}' in self.program('--may-stop', flag).stdout, case.READ_SECONDS,
                   '--may-stop names the file')

    def test_of_the_record(self):
        flag = f'--storage.path={self.home / "record"}'
        started = self.start_exporter(1, flag)
        started.wait_for('corosync_exporter_storage_up', 1)
        self.assertIn('storage', started.status())
        wait_until(lambda: 'started' in started.get('/api/v1/report').body, case.READ_SECONDS, 'it has a report')
        self.assertIn('started', self.program('--report', flag).stdout)

    def test_of_the_log(self):
        for level, levels in (('debug', {'debug', 'info'}), ('info', {'info'}), ('warn', set())):
            with self.subTest(level):
                started = self.start_connected_exporter(1, f'--log.level={level}', '--log.format=json')
                started.stop()
                logged = {json.loads(line)['level'].lower() for line in started.log().splitlines()}
                self.assertEqual(logged - {'warn'}, levels)
        self.lab.stop(1)
        for action in ('--once', '--may-stop'):
            with self.subTest(action):
                warning = self.program(action, '--log.format=json').stderr.splitlines()[0]
                self.assertEqual(json.loads(warning)['level'].lower(), 'warn')
                self.assertEqual(self.program(action, '--log.level=error').stderr, '')

    def test_of_the_times(self):
        """Each time is much longer than its default, so the test only has to outwait the default."""
        patient = ('--corosync.poll-interval=1h', '--corosync.stale-after=2h')
        unfrozen, frozen = self.start_connected_exporter(2, *patient), self.start_connected_exporter(1, *patient)
        self.lab.freeze(1, wait=False)
        once = self.enterContext(subprocess.Popen(self.lab.command(1, exporter.program(), '--once', *patient),
                                                  stdout=subprocess.DEVNULL))
        self.addCleanup(once.kill)

        def has_passed(started, seconds, family, **labels):
            return started.page().value(family, **labels) > seconds
        wait_until(lambda: has_passed(frozen, STALE_SECONDS + 2, 'corosync_exporter_silence_seconds'),
                   case.READ_SECONDS, 'corosync has been silent for longer than the default allows')
        self.assertEqual(frozen.page().value('corosync_up'), 1)
        wait_until(lambda: has_passed(unfrozen, case.POLL_SECONDS + 2, 'corosync_exporter_source_age_seconds',
                                      source='votequorum'), case.READ_SECONDS, 'the default time of a poll has passed')
        self.assertIsNone(once.poll(), '--once has not waited')


if __name__ == '__main__':
    case.main()
