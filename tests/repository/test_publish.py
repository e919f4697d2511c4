#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
""".github/publish, with scripts in place of gh and docker, because no test can have GitHub."""

import os
import pathlib
import re
import shutil
import sys
import tempfile
import time
import unittest

import small_packages
from signed_site import ROOT, TOOLS, Keyring, Site, run

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

# Each directory in releases/ is a release.
GH = '''#!/bin/bash
cd "$(dirname "$0")"
case "$1 $2" in
  "api repos/Owner/exporter/pages") cat pages ;;
  "api --paginate") ls releases ;;
  "release create") mkdir -p "releases/$3" && cp "${10}" notes && cp "${@:11}" "releases/$3" ;;
  "release download") mkdir -p "${@: -1}" && cp "releases/$3"/*.{deb,rpm} "${@: -1}" ;;
  *) exit 9 ;;
esac
'''
DOCKER = '#!/bin/sh\necho "$*"\n'
INSTALLER = '#!/bin/sh\necho "${0##*/}${SIGNING_KEY:+ with the key}" >>"$INSTALLERS"\n'
FETCH_CMAKE = 'while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2/bin"; ln -s "$NEW_CMAKE" "$2/bin/cmake"\n'
HOMEPAGE = 'https://example.com/Owner/exporter'
SITE = 'https://example.com/site'
VERSION = '1.0.0'


class PublishTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.mock('gh', GH)
        self.mock('docker', DOCKER)

    def mock(self, name, text):
        (self.work / name).write_text(text)
        (self.work / name).chmod(0o755)

    def publish(self, *arguments, **variables):
        return self.on_github(ROOT / '.github/publish', *arguments, **variables)

    def on_github(self, *command, **variables):
        return run(*command, env={
            'PATH': f'{self.work}:{os.environ["PATH"]}', 'GITHUB_SERVER_URL': 'https://example.com',
            'GITHUB_REPOSITORY': 'Owner/exporter', 'GITHUB_ACTOR': 'owner', 'GH_TOKEN': 'secret', **variables}).stdout

    def release(self, version, **variables):
        files = self.work / version
        files.mkdir()
        for build in (small_packages.deb, small_packages.rpm):
            shutil.copy(build(self.work, version), files)
        self.publish('files', f'v{version}', files, **variables)
        return (self.work / 'notes').read_text()

    def test_without_a_key_the_release_has_its_files_and_says_that_the_site_is_left_out(self):
        self.assertEqual(self.publish('addresses', HAS_KEY='false'),
                         'homepage=https://example.com/Owner/exporter\nsite=\n')
        notes = self.release(VERSION, COROSYNC_EXPORTER_SITE='')
        self.assertIn('was left out', notes)
        self.assertIn(f'](https://example.com/Owner/exporter/blob/v{VERSION}/docs/', notes)
        self.assertTrue(list(self.work.glob(f'releases/v{VERSION}/*.deb')))

    def test_the_notes_name_the_image_and_link_to_the_table_for_an_upgrade(self):
        notes = self.release(VERSION)
        image = self.publish('image', f'v{VERSION}', self.work).split()[-1]
        self.assertIn(f'for amd64: `{image}`', notes)
        self.assertIn(f'`{image.partition("/")[0]}/', (ROOT / 'docs/container.md').read_text())
        self.assertIn(f']({HOMEPAGE}/blob/v{VERSION}/CHANGELOG.md#notes-for-an-upgrade-to-100)', notes)
        self.assertIn('\n### Notes for an upgrade to 1.0.0\n', (ROOT / 'CHANGELOG.md').read_text())
        self.assertNotRegex(notes, r'(?m)^\||\]\((?!https://)', 'a table, or a link that leads nowhere from there')

    def test_with_a_key_the_site_must_exist_and_have_https(self):
        with self.assertRaisesRegex(AssertionError, 'choose the source'):
            self.publish('addresses', HAS_KEY='true')
        (self.work / 'pages').write_text('http://example.com/site/\n')
        with self.assertRaisesRegex(AssertionError, 'enforce HTTPS'):
            self.publish('addresses', HAS_KEY='true')
        (self.work / 'pages').write_text(f'{SITE}/\n')
        self.assertIn(f'\nsite={SITE}\n', self.publish('addresses', HAS_KEY='true'))

    def serve(self):
        keyring = Keyring()
        self.addCleanup(keyring.close)
        site = Site(self.work / 'published', keyring, keyring.new_key('owner'))
        self.addCleanup(site.close)
        return site

    def deploy(self, site):
        """As on GitHub, the new site is made in an empty directory, and then replaces the old one."""
        new = pathlib.Path(tempfile.mkdtemp(dir=self.work))
        self.publish('site', new, SIGNING_KEY=site.keyring.gpg('--armor', '--export-secret-keys', site.key),
                     COROSYNC_EXPORTER_SITE=site.url)
        shutil.rmtree(site.directory, ignore_errors=True)
        new.rename(site.directory)
        return {name: content for name, content in site.files().items() if name.endswith(('.deb', '.rpm'))}

    def test_the_site_has_the_packages_of_all_releases_and_none_changes(self):
        site = self.serve()
        self.assertIn(site.url, self.release('1.0.0', COROSYNC_EXPORTER_SITE=site.url))
        first = self.deploy(site)
        time.sleep(1)  # the time in a signature counts seconds
        self.release('1.1.0', COROSYNC_EXPORTER_SITE=site.url)
        second = self.deploy(site)
        self.assertEqual((len(first), len(second)), (2, 4))
        self.assertEqual([name for name in first if first[name] != second[name]], [])
        index = (site.directory / 'apt/dists/stable/main/binary-amd64/Packages').read_text()
        self.assertEqual(re.findall(r'Version: (.*)', index), ['1.0.0', '1.1.0'])
        self.assertIn(f'URIs: {site.url}/apt\n', (site.directory / 'corosync-exporter.sources').read_text())

    def test_the_workflow_fetches_no_tool_while_it_holds_the_key(self):
        site = self.serve()
        self.release(VERSION)
        for part in ('.github', 'deploy', 'docs', 'exporter'):
            shutil.copytree(ROOT / part, self.work / 'clone' / part)
        runner = {'INSTALLERS': str(self.work / 'installers'),
                  'NEW_CMAKE': run('sh', '-c', 'PATH=$("$0" cmake 2>/dev/null); command -v cmake',
                                   ROOT / 'deploy/toolchain').stdout.strip()}
        self.mock('cmake', '#!/bin/sh\necho cmake version 3.31.0\n')
        self.mock('micromamba', INSTALLER + FETCH_CMAKE)
        for name in ('clone/deploy/packages', 'apt-get', 'npm', 'pip'):
            self.mock(name, INSTALLER)
        values = {'${{ secrets.SIGNING_KEY }}': site.keyring.gpg('--armor', '--export-secret-keys', site.key),
                  '${{ needs.addresses.outputs.site }}': site.url, '${{ github.token }}': 'secret'}

        workflow = yaml.safe_load((ROOT / '.github/workflows/release.yml').read_text())
        job = workflow['jobs']['site']
        for step in job['steps']:
            variables = workflow.get('env', {}) | job.get('env', {}) | step.get('env', {})
            if 'run' in step:
                self.on_github('env', '-C', self.work / 'clone', 'bash', '-ec', step['run'], **runner,
                               **{name: values[value] for name, value in variables.items()})
        self.assertEqual((self.work / 'installers').read_text().splitlines(), ['packages', 'micromamba'])
        self.assertLessEqual({'key.asc', 'runbook.html'}, set(os.listdir(self.work / 'clone/_site')))

    def test_the_page_of_the_site_ends_with_a_link_to_the_next_step(self):
        site = self.serve()
        self.release(VERSION)
        self.deploy(site)
        link, heading = re.findall(r'<a href="(.*?)">(.*?)</a>', (site.directory / 'index.html').read_text())[-1]
        self.assertEqual(link, f'{HOMEPAGE}#{heading.lower().replace(" ", "-")}')
        self.assertIn(f'# {heading}\n', (ROOT / 'README.md').read_text())

    def test_without_the_published_rpms_there_is_no_new_site(self):
        site = self.serve()
        self.release(VERSION)
        self.deploy(site)
        file, = site.directory.glob('rpm/*.rpm')
        for content, reason in ((file.read_bytes()[:-1], f'{file.name} is damaged'),
                                (small_packages.rpm(self.work, VERSION, 'other').read_bytes(), 'differs from')):
            file.write_bytes(content)
            with self.subTest(reason), self.assertRaisesRegex(AssertionError, reason):
                self.deploy(site)
        site.close()
        with self.assertRaisesRegex(AssertionError, f'cannot fetch the published {file.name}'):
            self.deploy(site)

    def test_the_image_gets_the_name_of_the_repository_and_no_command_shows_the_token(self):
        commands = self.publish('image', 'v1.0.0', self.work)
        self.assertRegex(commands, r'push \S+/owner/exporter:1.0.0\n$')
        self.assertNotIn('secret', commands)


if __name__ == '__main__':
    if not all(map(shutil.which, (*TOOLS, 'curl'))):
        print('skipped: needs deploy/packages repository')
        sys.exit(77)
    unittest.main()
