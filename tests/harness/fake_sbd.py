# SPDX-License-Identifier: Apache-2.0
"""Processes with the name and the titles of sbd's, which do nothing. The real sbd resets the kernel that it runs on."""

import contextlib
import pathlib
import shutil
import subprocess
import tempfile

from waiting import COMMAND_SECONDS, wait_until

DISKLESS = ('sbd: inquisitor', 'sbd: watcher: Pacemaker', 'sbd: watcher: Cluster')
DISK = 'sbd: watcher: /dev/disk/by-id/scsi-36001405 - slot: 0 - uuid: 5b1c0a52-7d0e-4c56-9a53-0c1d2e3f4a5b'


@contextlib.contextmanager
def running(prefix, *titles):
    """One process for each title. `prefix` is the command line that enters their namespaces."""
    with contextlib.ExitStack() as stack:
        directory = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        directory.chmod(0o755)
        (directory / 'sbd').symlink_to(shutil.which('cat'))  # it ends with its input, even if the test is killed
        for title in titles:
            process = stack.enter_context(subprocess.Popen(
                [*prefix, 'bash', '-c', 'exec -a "$0" "$1"', title, directory / 'sbd'], stdin=subprocess.PIPE))
            _wait_for_title(process.pid, title)
        yield


def _wait_for_title(pid, title):
    wait_until(lambda: pathlib.Path(f'/proc/{pid}/cmdline').read_text() == f'{title}\0', COMMAND_SECONDS,
               f'"{title}" runs')
