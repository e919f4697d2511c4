#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The link in an alert about a whole cluster, with the console that deploy/compose.yaml gives to Prometheus."""

import pathlib
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import prometheus
from page_case import PageCase, main
from waiting import wait_until

CONSOLES = pathlib.Path(__file__).resolve().parents[2] / 'deploy' / 'compose' / 'consoles'
CONF = '''
scrape_configs:
  - job_name: corosync
    scrape_interval: 1s
    static_configs:
      - targets: ['127.0.0.1:1', '127.0.0.1:{port}']
'''


class ComposeRunbookTest(prometheus.WithPrometheus, PageCase):
    def test_it_opens_the_section_on_an_exporter_that_answers(self):
        exporter = self.start_connected_exporter(1)
        self.start_prometheus(CONF.format(port=exporter.port), f'--web.console.templates={CONSOLES}')
        wait_until(lambda: self.query('corosync_up') == [1], 30, 'Prometheus scrapes')

        self.browser.open(f'http://127.0.0.1:{prometheus.PORT}/consoles/corosync-runbook.html#corosyncsplitbrain')

        self.wait_for_page(lambda: self.browser.count(':target') == 1, 'is at a section')
        self.assertEqual(self.browser.text(':target'), 'CorosyncSplitBrain')


if __name__ == '__main__':
    main('prometheus')
