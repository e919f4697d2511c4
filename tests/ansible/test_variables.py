#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The playbook names each wrong variable. It runs with --check, and ends before it looks at any host."""

import pathlib
import re
import shutil
import sys
import tempfile
import unittest

import yaml
from playbook import ANSIBLE, ROOT, Run

# Each host has one mistake: (variable, value, what the error says).
MISTAKES = {
    'name': ('corosync_exporter_flag', ['--log.level=warn'], 'no such variable: corosync_exporter_flag"'),
    'flag': ('corosync_exporter_flags', ['--log.levle=warn', '--log.level=warn'], 'or quotes: --log.levle=warn"'),
    'quote': ('corosync_exporter_flags', ['--storage.path=/a b'], 'or quotes: --storage.path=/a b"'),
    'address': ('corosync_exporter_web_listen_address', '10056', 'or :PORT: 10056"'),
    'repository': ('corosync_exporter_repository', 'example.com', 'or http://: example.com"'),
    'password': ('corosync_exporter_basic_auth_users', {'ann': 'plain'}, 'not a password, for: ann"'),
    'path': ('corosync_exporter_tls_server_config', {'key_file': 'a.key'}, 'absolute paths: a.key"'),
}


class VariablesTest(unittest.TestCase):
    def assert_named(self, group, mistakes):
        with tempfile.TemporaryDirectory() as directory:
            inventory = pathlib.Path(directory, 'inventory.yml')
            inventory.write_text(yaml.safe_dump(
                {group: {'hosts': {host: {name: value} for host, (name, value, _) in mistakes.items()}}}))
            run = Run(inventory, '--check', '--connection=local', ansible_become=False)
        self.assertTrue(run.has_failed)
        for host, (_, _, said) in mistakes.items():
            self.assertRegex(run.output, rf'(failed|fatal): \[{host}\].*{re.escape(said)}')
        self.assertNotIn('PLAY [Install', run.output)

    def test_wrong_values_for_the_nodes(self):
        self.assert_named('corosync', MISTAKES)

    def test_a_wrong_choice(self):
        self.assert_named('corosync', {'state': ('corosync_exporter_state', 'newest', 'one of: present, latest')})

    def test_prometheus_without_nodes(self):
        self.assert_named('prometheus', {'job': ('corosync_prometheus_job', 'ha', 'hosts in the group: corosync"')})

    def test_labels_that_are_no_list(self):
        self.assert_named('prometheus', {'labels': ('corosync_prometheus_keep_labels', 'env', 'a list, not: env"')})

    def test_the_role_knows_each_documented_flag_of_the_service(self):
        pattern = yaml.safe_load((ANSIBLE / 'roles/corosync_exporter/vars/main.yml').read_text())[
            '_corosync_exporter_flag_pattern']
        rows = re.findall(r'^\| (`--.*?) \|', (ROOT / 'docs/configuration.md').read_text(), re.MULTILINE)
        flags = {name + ('=x' if value else '')
                 for name, value in re.findall(r'`(--[\w.-]+)( \w+)?`', ' '.join(rows).replace('[no-]', 'no-'))}
        self.assertIn('--no-collector.links', flags)
        self.assertEqual({flag for flag in flags if not re.match(pattern, flag)},
                         {'--once', '--healthy', '--report', '--version', '--help', '--web.config.file=x'})


if __name__ == '__main__':
    if not shutil.which('ansible-playbook'):
        print('skipped: needs deploy/packages ansible')
        sys.exit(77)
    unittest.main()
