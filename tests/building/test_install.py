#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""cmake --install into a prefix, and with DESTDIR. tests/package starts the service from a prefix.

Usage: test_install.py BUILD-DIRECTORY [UNITTEST-ARGUMENT...]
"""

import http.server
import os
import pathlib
import subprocess
import sys
import tempfile
import threading
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PACKAGE = 'prometheus-corosync-exporter'
UNIT = f'lib/systemd/system/{PACKAGE}.service'


def run(*command, **keywords):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **keywords)


class Silent(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass


class InstallTest(unittest.TestCase):
    build = None

    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir='/tmp'))).resolve()
        self.prefix = self.work / 'my prefix'

    def install(self, prefix, status=0, **variables):
        done = run('cmake', '--install', self.build, '--prefix', prefix, cwd=self.work, env=os.environ | variables)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def test_all_files_are_in_the_prefix_and_in_the_manifest(self):
        self.install(self.prefix.name)  # a relative one
        manifest = {self.work / line for line in (self.build / 'install_manifest.txt').read_text().splitlines()}
        self.assertEqual(manifest, {path for path in self.work.rglob('*') if path.is_symlink() or path.is_file()})
        self.assertEqual([path for path in manifest if not path.exists() or self.prefix not in path.parents], [])
        self.assertIn('corosync-exporter, version', run(self.prefix / 'bin/corosync-exporter', '--version').stdout)

    def test_the_unit_names_the_files_in_the_prefix(self):
        self.install(self.prefix)
        lines = (self.prefix / UNIT).read_text().splitlines()
        for line in (f'ExecStart="{self.prefix}/bin/corosync-exporter" $ARGS',
                     f'EnvironmentFile=-{self.prefix}/etc/default/{PACKAGE}',
                     f'BindReadOnlyPaths="{self.prefix}/bin/corosync-exporter"'):
            self.assertIn(line, lines)

    def test_may_stop_reads_the_flags_in_the_prefix_and_an_upgrade_keeps_them(self):
        server = self.enterContext(http.server.HTTPServer(('127.0.0.1', 0), Silent))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        address = f'127.0.0.1:{server.server_port}'
        self.install(self.prefix)
        (self.prefix / 'etc/default' / PACKAGE).write_text(f'ARGS="--web.listen-address={address}"\n')
        self.install(self.prefix)
        (self.work / 'systemctl').symlink_to('/bin/false')  # this machine may run the service
        script = self.prefix / 'bin/corosync-exporter-may-stop'
        said = run(script, '--local', env={'PATH': f'{self.work}:{os.environ["PATH"]}'}).stdout
        self.assertEqual(said, f'http://{address}: answers with HTTP status 501\n')
        self.assertIn(f"readonly EXPORTER='{self.prefix}/bin/corosync-exporter'", script.read_text().splitlines())
        manual, = (line.split("'")[1] for line in script.read_text().splitlines() if 'readonly MANUAL=' in line)
        self.assertIn('## Notes', pathlib.Path(manual, 'docs/may-stop.md').read_text())

    def test_destdir_is_in_no_file_and_only_usr_has_its_flags_in_etc(self):
        for prefix, etc in (('/usr', '/etc'), ('/usr/local', '/usr/local/etc'), ('/opt/ha', '/opt/ha/etc')):
            with self.subTest(prefix):
                stage = self.work / prefix.replace('/', '-')
                self.install(prefix, DESTDIR=stage)
                self.assertEqual([str(path) for path in stage.rglob(f'default/{PACKAGE}')],
                                 [f'{stage}{etc}/default/{PACKAGE}'])
                unit = pathlib.Path(f'{stage}{prefix}', UNIT).read_text()
                self.assertRegex(unit, f'\nEnvironmentFile=-{etc}/default/{PACKAGE}\nExecStart="?{prefix}/bin/')
                self.assertIn('\nProtectHome=yes\n', unit)
        for installed, source in ((UNIT, f'systemd/{PACKAGE}.service'), ('bin/corosync-exporter-may-stop', 'may-stop')):
            self.assertEqual((self.work / '-usr/usr' / installed).read_text(), (ROOT / 'deploy' / source).read_text())

    def test_a_prefix_that_a_unit_cannot_name_is_refused(self):
        self.assertIn('the character %', ' '.join(self.install(self.work / '100%', status=1).split()))


if __name__ == '__main__':
    InstallTest.build = pathlib.Path(sys.argv.pop(1)).resolve()
    if not (InstallTest.build / 'exporter' / 'corosync-exporter').exists():
        print(f'skipped: {InstallTest.build} has no program')
        sys.exit(77)
    unittest.main(verbosity=2)
