# SPDX-License-Identifier: Apache-2.0
"""Exporters with and without HTTPS, for the tests with slow and faulty clients."""

import case
from certificates import Authority
from namespaces import Client
from waiting import every


class TortureCase(case.FakeCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.authority = Authority(cls.work / 'authority')
        pair = cls.authority.issue('server')
        cls.context = cls.authority.client_context()
        cls.config = cls.work / 'web.yml'
        cls.config.write_text(
            f'tls_server_config: {{cert_file: {pair.certificate}, key_file: {pair.key}}}\n')

    def start_secured_exporter(self, **how):
        return self.start_exporter(1, f'--web.config.file={self.config}',
                                   client=Client(tls=self.context), **how)

    def lasting_descriptors(self, exporter):
        """Their number once the exporter has made all its connections. One page may count a passing one, too."""
        exporter.wait_for_log('source=kernel')  # it is read last, and fails: the fake has no sockets
        exporter.fresh_page()
        return min(exporter.page().value('process_open_fds') for _ in every(0.05, 0.3))
