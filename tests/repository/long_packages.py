#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The real packages in a site: the commands of its index.html on a booted Debian 12; and the .deb of the portable
program on Debian 11, which is older than Ubuntu 22.04."""

import html
import pathlib
import re
import shutil
import signal
import sys
import tempfile
import unittest

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ('harness', 'package')]

import machine
import namespaces
from machine import PACKAGE
from machine_case import FORMER, MachineCase
from signed_site import Keyring, Site


class SiteTest(MachineCase):
    def assert_installs_and_upgrades(self, system, former, newer):
        self.run_in('dpkg', '--purge', PACKAGE)
        self.machine.path('/etc/apt/sources.list').write_text('')  # the machine has no network
        keyring = Keyring()
        self.addCleanup(keyring.close)
        key = keyring.new_key('owner')
        with namespaces.network_of(self.machine.pid):
            site = Site(self.directory / system, keyring, key)
        self.addCleanup(site.close)
        corosync = self.main_pid('corosync')

        site.add(former)
        page = (site.directory / 'index.html').read_text()
        self.run_in('sh', '-ec', html.unescape(re.search(f'(?s)<h2>{system}.*?<pre>(.*?)</pre>', page)[1]))
        self.wait_for_quorate()
        self.assertIn(FORMER, self.run_in('dpkg-query', '--show', PACKAGE))
        written = self.wait_for_record()

        site.add(*self.packages)
        self.run_in('apt-get', 'update')
        file, = site.directory.glob(f'apt/pool/{newer.name}')
        file.write_bytes(newer.read_bytes()[:-1] + b'?')
        self.assertIn('Hash Sum mismatch', self.machine.run('apt-get', '--yes', 'upgrade', check=False).stdout)
        shutil.copy(newer, file)
        self.run_in('apt-get', '--yes', 'upgrade')
        self.assertEqual(self.run_in('dpkg-query', '--show', PACKAGE).split()[1], machine.field(newer, 'Version'))
        self.wait_for_quorate()
        self.assert_record_has_grown_from(written)
        self.assertEqual(self.main_pid('corosync'), corosync)

    def test_the_commands_for_debian(self):
        self.assert_installs_and_upgrades('Debian', machine.build_package(self.directory / 'former', FORMER),
                                          self.packages[0])

    def test_the_commands_for_ubuntu(self):
        self.assert_installs_and_upgrades('Ubuntu', machine.build_portable_deb(self.directory / 'portable', FORMER),
                                          self.packages[1])


class OlderSystemTest(MachineCase):
    def test_the_portable_package_is_installed(self):
        self.run_in('dpkg', '--install', self.machine.give(self.packages[1]))
        self.wait_for_quorate()
        self.assert_let_in()


def main():
    missing = [tool for tool in ('createrepo_c', 'micromamba') if not shutil.which(tool)]
    if reason := machine.why_not() or (missing and f'{", ".join(missing)} missing'):
        print(f'skipped: {reason}')
        sys.exit(77)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machine
    with tempfile.TemporaryDirectory() as directory:
        MachineCase.directory = pathlib.Path(directory)
        machine.build_portable()
        MachineCase.packages = machine.build_package(MachineCase.directory / 'deb'), *machine.PORTABLE.glob('*.deb')
        SiteTest.root = machine.root_of('bookworm', machine.dependencies(MachineCase.packages[0]))
        OlderSystemTest.root = machine.root_of('bullseye', ['procps'])
        unittest.main()


if __name__ == '__main__':
    main()
