# SPDX-License-Identifier: Apache-2.0
"""One corosync with any configuration, in a node of a lab that runs no other one."""

import contextlib
import pathlib
import shutil
import subprocess

import case
import exporter
from exposition import Page
from lab import Status, skip_unless_built_for
from waiting import wait_until

START_SECONDS = 20


@contextlib.contextmanager
def started(lab, node, conf, host_name=None):
    """Starts corosync. Yields its lab.Status once it answers, or its exit status if it refuses to start.

    Without `host_name`, it has that of this machine, and finds its entry of the node list by its address."""
    file = lab.etc(node) / 'corosync.conf'
    original = file.read_text()
    file.write_text(conf)
    named = ('unshare', '--uts', 'sh', '-c', 'hostname "$0" && exec "$@"', host_name)
    process = subprocess.Popen(lab.command(node, *(named if host_name else ()), 'corosync', '-f'),
                               stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        yield wait_until(lambda: process.poll() or lab.find_status(node), START_SECONDS,
                         'corosync answers or ends', pause=0.05)
    finally:
        process.kill()
        process.wait()
        file.write_text(original)
        # Each corosync leaves megabytes in the node's own /dev/shm. An exporter may be removing its share now.
        for left in pathlib.Path(f'/proc/{lab.holder(node)}/root/dev/shm').glob('qb-*'):
            if left.is_dir():
                shutil.rmtree(left, ignore_errors=True)
            else:
                left.unlink(missing_ok=True)


def findings(page):
    """{check: severity} of a page."""
    return {dict(labels)['check']: dict(labels)['severity'] for labels in page.series('corosync_config_finding')}


def findings_once(lab, node, *flags):
    """The findings that --once prints."""
    def page():
        said = lab.run(node, exporter.program(), '--once', *flags)
        return said if said and 'corosync_votequorum_flag' in said and 'corosync_cluster_info' in said else None
    return findings(Page(wait_until(page, START_SECONDS, '--once has read the votes and the configuration')))


class LoneCase(case.ClusterCase):
    """The other nodes of each configuration do not exist."""

    NODES = 1
    LINKS = 2

    def setUp(self):
        super().setUp()
        self.lab.stop(1)

    def found(self, text, *flags):
        skip_unless_built_for(text)
        with started(self.lab, 1, text) as status:
            self.assertIsInstance(status, Status, 'corosync must start')
            return findings_once(self.lab, 1, *flags)
