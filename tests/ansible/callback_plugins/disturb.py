# SPDX-License-Identifier: Apache-2.0
"""A plugin of Ansible that runs the shell command DISTURB_WITH just before the task DISTURB_BEFORE."""

import os
import subprocess

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0

    def v2_playbook_on_task_start(self, task, is_conditional):
        if task.name == os.environ['DISTURB_BEFORE']:
            subprocess.run(os.environ['DISTURB_WITH'], shell=True, check=True)
