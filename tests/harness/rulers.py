# SPDX-License-Identifier: Apache-2.0
"""Programs that evaluate the rules on samples that agents push: vmalert with VictoriaMetrics, and Prometheus.

Debian 12's vmalert lacks keep_firing_for, so the programs of VictoriaMetrics come from a root directory of Debian 13.
"""

import contextlib
import json
import pathlib
import subprocess

import namespaces
import tower
from alertmanager import Alertmanager, Receivers
from waiting import wait_until

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = REPOSITORY / 'deploy' / 'prometheus'
ROOT = REPOSITORY / 'build' / 'roots' / 'victoria-metrics'
PROGRAMS = ROOT / 'usr' / 'bin'


def install():
    subprocess.run([REPOSITORY / 'tests/package/bootstrap.py', 'trixie', ROOT, 'victoria-metrics'], check=True)


def _start(cleanup, command, log):
    with open(log, 'ab') as file:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file)
    cleanup.callback(process.wait)
    cleanup.callback(process.kill)
    return process


def start_agent(cleanup, command, work, targets, rulers):
    """A vmagent that scrapes {cluster's name: its targets} every 15 s, and pushes to each ruler."""
    work.mkdir(exist_ok=True)
    (work / 'scrape.yml').write_text(json.dumps({'scrape_configs': [{
        'job_name': 'corosync', 'scrape_interval': '15s',
        'static_configs': [{'targets': own, 'labels': {'cluster': name}} for name, own in targets.items()]}]}))
    return _start(cleanup, command(
        PROGRAMS / 'vmagent', f'-promscrape.config={work / "scrape.yml"}', f'-remoteWrite.tmpDataPath={work / "queue"}',
        '-httpListenAddr=127.0.0.1:8429', *(f'-remoteWrite.url={ruler.url}/api/v1/write' for ruler in rulers)),
        work / 'log')


class Ruler:
    """A storage, a program that evaluates `files`, and an Alertmanager. `port` is the first of three."""

    def __init__(self, name, files, port):
        self.name, self.url = name, f'http://{tower.ADDRESS}:{port}'
        self._files, self._port = files, port

    def start(self, cleanup, network, work):
        work.mkdir()
        self._network, self._log = network, work / 'ruler.log'
        self.receivers = Receivers(network.listen())
        cleanup.callback(self.receivers.stop)
        alerts = Alertmanager(network.command, EXAMPLES / 'alertmanager.yml', work, self.receivers, self._port + 1)
        cleanup.callback(alerts.stop)
        self._start(cleanup, work, f'127.0.0.1:{self._port + 1}')

    def failures(self):
        """Its log's lines about rules that have failed."""
        return [line for line in self._log.read_text().splitlines()
                if 'failed to execute' in line or 'Evaluating rule failed' in line]


class Vmalert(Ruler):
    def __init__(self, name, files, port, *flags):
        super().__init__(name, files, port)
        self._flags = flags

    def _is_listening(self):
        with contextlib.suppress(ConnectionRefusedError):
            return namespaces.request(self._network.holder, self._port, '/health').status == 200

    def _start(self, cleanup, work, alertmanager):
        _start(cleanup, self._network.command(
            PROGRAMS / 'victoria-metrics', f'-storageDataPath={work / "data"}', f'-httpListenAddr=:{self._port}'),
            work / 'storage.log')
        wait_until(self._is_listening, 60, 'VictoriaMetrics listens')
        _start(cleanup, self._network.command(
            PROGRAMS / 'vmalert', *(f'-rule={file}' for file in self._files), f'-datasource.url={self.url}',
            f'-remoteWrite.url={self.url}', f'-notifier.url=http://{alertmanager}',
            f'-httpListenAddr=127.0.0.1:{self._port + 2}', *self._flags), self._log)


class Receiver(Ruler):
    """A Prometheus that scrapes nothing itself."""

    def _start(self, cleanup, work, alertmanager):
        (work / 'prometheus.yml').write_text(json.dumps({
            'global': {'evaluation_interval': '15s'}, 'rule_files': [str(file) for file in self._files],
            'alerting': {'alertmanagers': [{'static_configs': [{'targets': [alertmanager]}]}]}}))
        _start(cleanup, self._network.command(
            'prometheus', f'--config.file={work / "prometheus.yml"}', f'--storage.tsdb.path={work / "data"}',
            f'--web.listen-address=:{self._port}', '--web.enable-remote-write-receiver'), self._log)
