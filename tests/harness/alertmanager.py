# SPDX-License-Identifier: Apache-2.0
"""Debian's Alertmanager with the example configuration, and receivers that record its notifications."""

import dataclasses
import http.server
import json
import subprocess
import sys
import threading
import time

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

PORT = 9093  # where prometheus.yml looks for it


@dataclasses.dataclass(frozen=True)
class Bell:
    """The first notification to a receiver that an alert fires, or that it is resolved. If the alert fires again
    later, that is another one."""

    time: float  # seconds since the epoch
    receiver: str
    labels: dict


class Receivers(http.server.ThreadingHTTPServer):
    """All receivers in one HTTP server, on the given listening socket. The path of a webhook is the
    receiver's name. Call stop() at the end."""

    daemon_threads = True

    def __init__(self, listening):
        super().__init__(listening.getsockname(), _Webhook, bind_and_activate=False)
        self.socket.close()
        self.socket = listening
        self.offline = set()  # the names of the clusters whose notifications fail
        self._lock = threading.Lock()
        self._told = {'firing': {}, 'resolved': {}}  # a notification repeats alerts that still fire
        self._thread = threading.Thread(target=self.serve_forever)
        self._thread.start()

    def stop(self):
        self.shutdown()
        self._thread.join()
        self.server_close()

    @property
    def port(self):
        return self.socket.getsockname()[1]

    def bells(self, status='firing'):
        """The notifications, ordered by time."""
        with self._lock:
            return sorted(self._told[status].values(), key=lambda bell: bell.time)

    def told(self, receiver, notification):
        now = time.time()
        with self._lock:
            for alert in notification['alerts']:
                key = receiver, alert['startsAt'], tuple(sorted(alert['labels'].items()))
                self._told[alert['status']].setdefault(key, Bell(now, receiver, alert['labels']))


class _Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        notification = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        if notification['groupLabels'].get('cluster') in self.server.offline:
            self.send_error(503)
            return
        self.server.told(self.path.removeprefix('/'), notification)
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class Alertmanager:
    """Runs with the example configuration, but sends all notifications to `receivers`, also those of the
    receiver "nobody". Call stop() at the end."""

    def __init__(self, command, example, directory, receivers, port=PORT):
        configuration = yaml.safe_load(example.read_text(encoding='utf-8'))
        for receiver in configuration['receivers']:
            url = f'http://127.0.0.1:{receivers.port}/{receiver["name"]}'
            hooks = receiver.setdefault('webhook_configs', [{'send_resolved': False}])
            for hook in hooks:
                hook['url'] = url
        file = directory / 'alertmanager.yml'
        file.write_text(yaml.safe_dump(configuration), encoding='utf-8')
        with open(directory / 'alertmanager.log', 'wb') as log:
            self._process = subprocess.Popen(
                command('prometheus-alertmanager', f'--config.file={file}',
                        f'--storage.path={directory / "alertmanager"}', '--log.level=warn',
                        f'--web.listen-address=127.0.0.1:{port}', '--cluster.listen-address='),
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def stop(self):
        self._process.kill()
        self._process.wait()
