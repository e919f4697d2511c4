# SPDX-License-Identifier: Apache-2.0
"""Runs a playbook of deploy/ansible."""

import json
import os
import pathlib
import re
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
ANSIBLE = ROOT / 'deploy' / 'ansible'
CTRL_C = 'kill -INT $PPID'
RETIRE = 'corosync_prometheus_retire_targets'


class Run:
    def __init__(self, inventory, *arguments, playbook='site.yml', prefix=(), disturb=None, **variables):
        """`disturb`: the name of a task, and a shell command that runs just before it."""
        plugin = {'ANSIBLE_CALLBACK_PLUGINS': str(ROOT / 'tests/ansible/callback_plugins'),
                  'DISTURB_BEFORE': disturb[0], 'DISTURB_WITH': disturb[1]} if disturb else {}
        home = inventory.parent / 'ansible'
        done = subprocess.run(
            [*prefix, 'env', '--default-signal=INT', 'ansible-playbook', '-i', inventory,
             '--extra-vars', json.dumps(variables), *arguments, ANSIBLE / playbook],
            env=os.environ | {'LC_ALL': 'C.UTF-8', 'ANSIBLE_HOME': str(home), 'ANSIBLE_NOCOLOR': '1',
                              'ANSIBLE_SSH_CONTROL_PATH_DIR': str(home / 'ssh')} | plugin,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.output, self.has_failed = done.stdout, done.returncode != 0
        self.changed = set(re.findall(r'^(\S+) +: ok=\d+ +changed=[1-9]', done.stdout, re.MULTILINE))
