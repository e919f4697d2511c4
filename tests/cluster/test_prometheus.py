#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Debian's Prometheus scrapes the exporter."""

import pathlib
import re
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from prometheus import WithPrometheus
from waiting import wait_until

README = (pathlib.Path(__file__).resolve().parents[2] / 'README.md').read_text(encoding='utf-8')
SAMPLE, ALERT = (re.search(rf'(?s)```{kind}\n(.*?)\n```', README)[1] for kind in ('text', 'promql'))

CONF = '''
global:
  scrape_interval: 1s
scrape_configs:
  - job_name: corosync
    static_configs:
      - targets: ['127.0.0.1:{port}']
'''


class PrometheusTest(WithPrometheus, case.ClusterCase):
    def test_promtool_accepts_a_real_page(self):
        page = self.start_connected_exporter(1).page()

        done = subprocess.run(['promtool', 'check', 'metrics'],
                              input=page.text, capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout, done.stderr), (0, '', ''))

    def test_prometheus_scrapes_no_verdict_after_corosync_has_ended(self):
        exporter = self.start_connected_exporter(1)
        self.start_prometheus(CONF.format(port=exporter.port))

        wait_until(lambda: self.query('up{job="corosync"}') == [1], 15, 'Prometheus scrapes')
        wait_until(lambda: self.query('corosync_quorate') == [1], 5, 'Prometheus has the verdict')
        wait_until(lambda: self.query('sum(corosync_node_member)') == [3], 5, 'Prometheus has the members')

        self.lab.kill(1)
        # All at the same time: Prometheus still scrapes the exporter, corosync_up is 0, and there is no
        # verdict rather than an old one.
        wait_until(lambda: self.query('corosync_up == 0 and up{job="corosync"} == 1 '
                                      'unless corosync_quorate') == [0], 5,
                   'corosync_up is 0, and corosync_quorate is absent')

    def test_the_readme_shows_real_metrics_and_an_alert_that_works(self):
        exporter = self.watch_calm_cluster()

        self.lab.kill(2)
        self.lab.kill(3)

        wait_until(lambda: self.query(ALERT), case.RETURN_SECONDS, 'the alert has a result')
        wait_until(lambda: set(SAMPLE.splitlines()) <= set(exporter.page().text.splitlines()), case.RETURN_SECONDS,
                   'the page has the lines of the README')

        exporter.kill()  # as if the node was fenced
        wait_until(lambda: self.query(ALERT) == [0], case.RETURN_SECONDS, 'the result stays when `up` is 0')

    def test_the_alert_of_the_readme_fires_when_corosync_is_killed_on_all_nodes(self):
        self.watch_calm_cluster()

        for node in (1, 2, 3):  # so node 1 never sees a loss of quorum
            self.lab.kill(node, wait=node == 1)

        wait_until(lambda: self.query(ALERT), case.RETURN_SECONDS, 'the alert has a result')

    def test_the_alert_of_the_readme_fires_when_corosync_hangs(self):
        self.watch_calm_cluster()

        self.lab.freeze(1)

        wait_until(lambda: self.query(ALERT), 15 + case.RETURN_SECONDS, 'the alert has a result')

    def watch_calm_cluster(self):
        exporter = self.start_connected_exporter(1)
        self.start_prometheus(CONF.format(port=exporter.port))
        wait_until(lambda: self.query('corosync_quorate') == [1], 30, 'Prometheus has the verdict')
        self.assertEqual(self.query(ALERT), [])
        return exporter


if __name__ == '__main__':
    case.main('promtool', 'prometheus')
