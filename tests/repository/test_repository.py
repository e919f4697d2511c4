#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/repository, judged by the real apt, dnf and zypper. Each of them works in a temporary directory."""

import os
import pathlib
import re
import shutil
import sys
import tempfile
import unittest
from unittest import mock

import small_packages
from signed_site import ROOT, TOOLS, Keyring, Site, run
from small_packages import NAME


class Client:
    def __init__(self, directory, site):
        self.root, self.site = pathlib.Path(tempfile.mkdtemp(dir=directory)), site

    def take(self, file, directory):
        (self.root / directory).mkdir(parents=True, exist_ok=True)
        shutil.copy(self.site.directory / file, self.root / directory)


class Apt(Client):
    def fetch(self, wanted=NAME, sources='corosync-exporter.sources', architecture='amd64'):
        self.take(sources, 'etc/apt/sources.list.d')
        for directory in ('var/lib/apt/lists/partial', 'var/cache/apt/archives/partial'):
            (self.root / directory).mkdir(parents=True)
        (self.root / 'apt.conf').write_text(
            f'Dir "{self.root}"; Dir::State::status "/dev/null"; APT::Architecture "{architecture}";'
            'APT::Sandbox::User "root";\n')
        how = {'env': os.environ | {'APT_CONFIG': str(self.root / 'apt.conf')}, 'cwd': self.root}
        run('apt-get', 'update', '--error-on=any', **how)
        run('apt-get', 'download', wanted, **how)
        return next(self.root.glob('*.deb')).name.removeprefix(f'{NAME}_')


class Dnf(Client):
    def fetch(self, wanted=NAME):
        self.take('corosync-exporter.repo', 'etc/yum.repos.d')
        run('dnf', '--assumeyes', f'--installroot={self.root}', '--releasever=1', '--setopt=retries=1', 'install',
            wanted)
        return (self.root / 'content').read_text()


class Zypper(Client):
    def fetch(self, wanted=NAME):
        self.take('corosync-exporter.repo', 'etc/zypp/repos.d')
        run('zypper', '--non-interactive', '--gpg-auto-import-keys', '--root', self.root, 'install', wanted,
            env=os.environ | {'ZYPP_LOGFILE': str(self.root / 'log')})
        return (self.root / 'content').read_text()


class RepositoryTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.keyring = Keyring()
        cls.addClassCleanup(cls.keyring.close)
        cls.site = Site(cls.work / 'site', cls.keyring, cls.keyring.new_key('owner'))
        cls.addClassCleanup(cls.site.close)
        cls.first = [small_packages.deb(cls.work, '1.0.0'), small_packages.rpm(cls.work, '1.0.0', 'first')]
        cls.site.add(*cls.first)
        cls.first_files = cls.site.files()
        cls.site.add(small_packages.rpm(cls.work, '1.1.0', 'second'), small_packages.deb(cls.work, '1.1.0'),
                     *(small_packages.deb(cls.work, '1.1.0+portable', name) for name in ('amd64', 'arm64')))
        shutil.copytree(cls.site.directory, cls.work / 'original')

    def tearDown(self):
        shutil.rmtree(self.site.directory)
        shutil.copytree(self.work / 'original', self.site.directory)

    def fetch(self, client, *arguments, **keywords):
        return client(self.work, self.site).fetch(*arguments, **keywords)

    def change(self, path, old, new):
        file = self.site.directory / path
        self.assertIn(old, file.read_bytes())
        file.write_bytes(file.read_bytes().replace(old, new))

    def assert_refused(self, client, reason):
        with self.subTest(client.__name__), self.assertRaisesRegex(AssertionError, reason):
            self.fetch(client)

    def test_each_system_gets_its_build_of_the_newest_version(self):
        self.assertEqual(self.fetch(Apt), '1.1.0_amd64.deb')
        self.assertEqual(self.fetch(Apt, architecture='arm64'), '1.1.0+portable_arm64.deb')
        self.assertEqual(self.fetch(Apt, sources='corosync-exporter-ubuntu.sources'), '1.1.0+portable_amd64.deb')
        self.assertEqual([self.fetch(Dnf), self.fetch(Zypper)], ['second', 'second'])

    def test_older_versions_stay_unchanged(self):
        self.assertEqual(self.fetch(Apt, f'{NAME}=1.0.0'), '1.0.0_amd64.deb')
        self.assertEqual(self.fetch(Dnf, f'{NAME}-1.0.0'), 'first')
        self.site.add(*self.first)
        for name in (f'apt/pool/{NAME}_1.0.0_amd64.deb', f'rpm/{NAME}-1.0.0-1.noarch.rpm'):
            self.assertEqual(self.site.files()[name], self.first_files[name])

    def test_a_changed_package_is_refused(self):
        self.change(f'apt/pool/{NAME}_1.1.0_amd64.deb', b'right', b'wrong')
        self.change(f'rpm/{NAME}-1.1.0-1.noarch.rpm', b'none', b'NONE')
        self.assert_refused(Apt, 'Hash Sum mismatch')
        self.assert_refused(Dnf, "checksum doesn't match")
        self.assert_refused(Zypper, 'Signature does not verify')

    def test_a_changed_index_is_refused(self):
        self.change('apt/dists/stable/InRelease', b'Label: c', b'Label: C')
        self.change('rpm/repodata/repomd.xml', b'<revision>', b'<revision>1')
        self.assert_refused(Apt, 'BADSIG|Message has been manipulated')  # gpgv; sqv from Debian 13 on
        self.assert_refused(Dnf, 'Bad GPG signature')
        self.assert_refused(Zypper, 'Signature verification failed')

    def test_a_new_key_signs_the_older_packages_too(self):
        self.addCleanup(setattr, self.site, 'key', self.site.key)
        self.site.key = self.keyring.new_key('successor')
        self.site.add(self.first[0])
        self.assertEqual(self.fetch(Dnf, f'{NAME}-1.0.0'), 'first')

    def test_bad_input_is_named_and_leaves_the_site_as_it_was(self):
        before = self.site.files()
        for name in ('broken.deb', 'broken.rpm'):
            (self.work / name).write_text('text')
        for packages, reason in (([small_packages.deb(self.work, '1.0.0', content='other')], 'give it a new version'),
                                 ([small_packages.rpm(self.work, '1.0.0', 'other')], 'give it a new version'),
                                 ([small_packages.deb(self.work, '2', 's390x')], 'is not for amd64 arm64'),
                                 ([self.work / 'broken.deb'], 'broken.deb is no Debian package'),
                                 ([small_packages.deb(self.work, '2'), self.work / 'broken.rpm'], 'broken.rpm is no'),
                                 ([], 'there is no .deb')):
            with self.subTest(reason), self.assertRaisesRegex(AssertionError, reason):
                self.site.add(*packages)
        self.addCleanup(setattr, self.site, 'key', self.site.key)
        for self.site.key, reason in (('stranger', "no secret key 'stranger'"),
                                      (self.keyring.new_key('curve', 'ed25519'), 'does not sign with RSA')):
            with self.subTest(reason), self.assertRaisesRegex(AssertionError, reason):
                self.site.add(*self.first)
        self.assertEqual(self.site.files(), before)

    def test_without_a_home_page_the_next_step_is_in_the_manual_of_the_package(self):
        self.assertIn('/usr/share/doc/prometheus-corosync-exporter/README.md', self.site.files()['index.html'].decode())

    def test_a_home_page_that_is_no_address_is_refused(self):
        self.enterContext(mock.patch.dict(self.keyring.environment, COROSYNC_EXPORTER_HOMEPAGE='https://a"><b>'))
        with self.assertRaisesRegex(AssertionError, 'COROSYNC_EXPORTER_HOMEPAGE needs an address'):
            self.site.add(*self.first)

    def test_another_site_stays(self):
        for name in ('index.html', 'apt/dists/stable/Release'):
            shutil.rmtree(self.site.directory)
            (self.site.directory / name).parent.mkdir(parents=True)
            (self.site.directory / name).write_text('mine')
            with self.assertRaisesRegex(AssertionError, 'belongs to another site'):
                self.site.add(*self.first)
            self.assertEqual(self.site.files(), {name: b'mine'})

    def test_the_runbook_has_a_section_for_each_link_of_the_alerts(self):
        run(ROOT / 'deploy/prometheus/configure', '--runbook-url', f'{self.site.url}/runbook.html', self.work)
        rules = (self.work / 'corosync.alerts.rules.yml').read_text()
        links = re.findall(r'runbook_url: \S+/runbook.html#(\S+)', rules)
        page = (self.site.directory / 'runbook.html').read_text()
        self.assertTrue(links)
        self.assertLessEqual(set(links), set(re.findall(r'<h2 id="(\w+)">', page)))
        self.assertNotIn('{{', page)
        self.assertRegex(page, r'(?s)</nav>.*href="#checks".*<h2 id="checks">.*<h4 id="will_not_start">')


if __name__ == '__main__':
    missing = [tool for tool in (*TOOLS, 'dnf', 'zypper') if not shutil.which(tool)]
    if missing or os.geteuid() != 0:
        print('skipped: needs root, and deploy/packages repository clients')
        sys.exit(77)
    os.environ['LC_ALL'] = 'C.UTF-8'
    os.environ['no_proxy'] = '127.0.0.1'
    unittest.main()
