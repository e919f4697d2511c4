#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The scripts that fetch and install, on other systems than Debian: one like Ubuntu, and one without apt.

The real apt gets a local repository with its own key and the component universe, and installs into a directory.
"""

import functools
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SOURCES = ('civetweb', 'prometheus-cpp')

# Runs the program of its name. While the file `busy` exists, it holds dpkg's lock meanwhile, as another program would.
# That program ends after it has held up one `dpkg --configure`.
RIVAL = '''#!/usr/bin/python3
import fcntl, os, pathlib, subprocess, sys
directory, name = pathlib.Path(os.environ['DPKG_ADMINDIR']), os.path.basename(sys.argv[0])
if (directory / 'busy').exists():
    lock = open(directory / 'lock-frontend', 'w')
    fcntl.lockf(lock, fcntl.LOCK_EX)
    if '--configure' in sys.argv:
        (directory / 'busy').unlink()
sys.exit(subprocess.call([f'/usr/bin/{name}', *sys.argv[1:]]))
'''


def run(*command, **keywords):
    return subprocess.run([*map(str, command)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          stdin=subprocess.DEVNULL, **keywords)


def write(path, text, mode=0o644):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(mode)


def path_without(directory, *names):
    """A PATH with all programs of the system but these."""
    directory.mkdir()
    for program in pathlib.Path('/usr/bin').iterdir():
        if program.name not in names:
            (directory / program.name).symlink_to(program)
    return str(directory)


class Case(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.work.chmod(0o755)  # apt reads as a user of its own
        self.clone = self.work / 'clone'
        for script in ('deploy/civetweb', 'deploy/deb', 'deploy/packages', 'deploy/quickstart', 'deploy/stack.sh',
                       'deploy/toolchain', 'tests/run'):
            write(self.clone / script, (ROOT / script).read_text(), 0o755)


class WithoutAptTest(Case):
    def test_each_command_points_to_the_manual_at_once(self):
        path = path_without(self.work / 'bin', 'apt-get', 'sudo')
        for script in ('deploy/quickstart', 'tests/run', 'deploy/deb', 'deploy/civetweb'):
            done = run(self.clone / script, env={'PATH': path})
            self.assertEqual(done.returncode, 1, script)
            self.assertRegex(done.stdout, r'\A\w+: this system has no apt: see docs/build\.md\n\Z')


class LikeUbuntuTest(Case):
    @classmethod
    def setUpClass(cls):
        cls.shared = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.shared.chmod(0o755)
        cls.repository = cls.shared / 'repository'
        universe = cls.repository / 'dists' / 'noble' / 'universe'
        (cls.repository / 'pool').mkdir(parents=True)
        do = functools.partial(run, check=True, cwd=cls.repository)

        for name in SOURCES:
            source = cls.shared / name
            write(source / 'README', f'{name} from universe\n')
            write(source / 'debian/source/format', '3.0 (native)\n')
            write(source / 'debian/control', f'Source: {name}\nMaintainer: a <a@example.com>\n\n'
                                             f'Package: {name}\nArchitecture: all\n')
            write(source / 'debian/changelog', f'{name} (1) noble; urgency=low\n\n  * x\n\n'
                                               ' -- a <a@example.com>  Thu, 01 Jan 2026 00:00:00 +0000\n')
            do('dpkg-source', '--build', source, cwd=cls.repository / 'pool')
        write(cls.shared / 'wget/etc/wgetrc', 'of the package')
        write(cls.shared / 'wget/DEBIAN/conffiles', '/etc/wgetrc\n')
        for name, more in (('wget', 'Version: 1'), ('curl', 'Version: 1\nConflicts: procps'),
                           ('chromium-browser', 'Version: 2:1snap1\nProvides: chromium')):
            write(cls.shared / name / 'DEBIAN/control',
                  f'Package: {name}\n{more}\nArchitecture: all\nMaintainer: a <a@example.com>\nDescription: x\n')
            (cls.shared / name / 'DEBIAN').chmod(0o755)
            do('dpkg-deb', '--build', cls.shared / name, 'pool')
        index = functools.partial(subprocess.check_output, text=True, cwd=cls.repository)
        architecture = index(['dpkg', '--print-architecture']).strip()
        write(universe / 'source/Sources', index(['apt-ftparchive', '-qq', 'sources', 'pool']))
        write(universe / f'binary-{architecture}/Packages', index(['apt-ftparchive', '-qq', 'packages', 'pool']))
        write(universe.parent / 'Release', 'Suite: noble\n' + index(['apt-ftparchive', 'release', universe.parent]))

        home = cls.shared / 'gnupg'
        home.mkdir(mode=0o700)
        cls.addClassCleanup(run, 'gpgconf', '--homedir', home, '--kill', 'all')
        gpg = functools.partial(do, 'gpg', '--homedir', home, '--batch', '--passphrase', '')
        for name in ('archive', 'stranger'):
            gpg('--quick-generate-key', name, 'ed25519', 'sign', 'never')
            gpg('--output', cls.shared / f'{name}.gpg', '--export', name)
            (cls.shared / f'{name}.gpg').chmod(0o644)
        gpg('--local-user', 'archive', '--output', universe.parent / 'InRelease', '--clearsign',
            universe.parent / 'Release')

    def setUp(self):
        super().setUp()
        self.root = self.work / 'root'
        self.etc = self.root / 'etc' / 'apt'
        self.status = self.root / 'var/lib/dpkg/status'
        for directory in ('etc/apt/apt.conf.d', 'etc/apt/preferences.d', 'etc/apt/trusted.gpg.d', 'var/log/apt',
                          'var/lib/apt/lists/partial', 'var/cache/apt/archives/partial', 'var/lib/dpkg/updates'):
            (self.root / directory).mkdir(parents=True)
        write(self.status, '')
        write(self.work / 'apt.conf', f'Dir "{self.root}";\nDir::State::status "{self.status}";\n'
              f'DPkg::Options {{"--root={self.root}"; "--log=/dev/null"; "--refuse-confold,confdef";}};\n')
        self.environment = {'APT_CONFIG': self.work / 'apt.conf', 'DPKG_ADMINDIR': self.status.parent,
                            'PATH': path_without(self.work / 'bin')}
        self.mark = self.root / 'var/lib/corosync-exporter-packages.unfinished'
        packages = self.clone / 'deploy/packages'
        packages.write_text(packages.read_text().replace('=/var/lib/', f'={self.root}/var/lib/'))
        self.ctrl_c = f"/bin/kill -INT -- -$(pgrep --oldest -f '{self.clone}/deploy/[p]ackages')"

    def name_the_repository(self, key='archive'):
        write(self.etc / 'sources.list.d' / 'ubuntu.sources',
              f'Types: deb\nURIs: file:{self.repository}\nSuites: noble\nComponents: universe\n'
              f'Signed-By: {self.shared / key}.gpg\n')

    def script(self, name, *arguments):
        return run('env', '--default-signal=INT', self.clone / 'deploy' / name, *arguments, env=self.environment,
                   start_new_session=True)

    def assert_fetches(self):
        done = self.script('civetweb')
        self.assertEqual(done.returncode, 0, done.stdout)
        for name in SOURCES:
            self.assertEqual((self.clone / 'build' / name / 'README').read_text(), f'{name} from universe\n')

    def test_the_sources_come_with_the_key_that_the_machine_names(self):
        self.name_the_repository()
        self.assert_fetches()

    def test_the_sources_come_with_the_older_format_and_the_keys_of_all_repositories(self):
        write(self.etc / 'sources.list',
              f'deb cdrom:[Ubuntu]/ noble main\n# deb-src file:/none noble main\ndeb file:/none noble main\n'
              f'deb file:{self.repository} noble universe\n')
        shutil.copy(self.shared / 'archive.gpg', self.etc / 'trusted.gpg.d')
        self.assert_fetches()

    def test_sources_with_another_key_are_refused(self):
        self.name_the_repository(key='stranger')
        done = self.script('civetweb')
        self.assertEqual(done.returncode, 1)
        self.assertIn('is not signed', done.stdout)
        self.assertEqual(list((self.clone / 'build').iterdir()), [])

    def install(self, group, lacking):
        """Runs deploy/packages on a machine that has all others of the group. Returns its output and what it adds."""
        if os.geteuid():
            self.skipTest('deploy/packages needs root')
        self.name_the_repository()
        present = set(self.script('packages', '--list', group).stdout.split()) - lacking
        write(self.status, ''.join(f'Package: {name}\nStatus: install ok installed\nVersion: 1\nArchitecture: all\n'
                                   'Maintainer: a\nDescription: x\n\n' for name in present))
        done = self.script('packages', group)
        return done, set(re.findall(r'^Package: (\S+)', self.status.read_text(), re.MULTILINE)) - present

    def test_the_snap_of_chromium_is_left_out(self):
        done, added = self.install('test', lacking={'chromium', 'wget'})
        self.assertEqual((done.returncode, added), (0, {'wget'}), done.stdout)
        (self.work / 'bin' / 'apt-get').unlink()
        write(self.work / 'bin' / 'apt-get', '#!/bin/sh\nexit 1\n', 0o755)
        self.assertEqual(self.script('packages', 'test').stdout, '', 'the next run must not ask apt-get again')

    def test_a_file_of_the_user_stays_without_a_question(self):
        write(self.root / 'etc/wgetrc', 'mine')
        done, added = self.install('test', lacking={'wget'})
        self.assertEqual((done.returncode, added), (0, {'wget'}), done.stdout)
        self.assertEqual((self.root / 'etc/wgetrc').read_text(), 'mine')

    def test_no_package_is_removed(self):
        done, added = self.install('page', lacking={'curl'})
        self.assertEqual((done.returncode, added), (1, set()), done.stdout)
        self.assertRegex(done.stdout, r'(?s)REMOVED:\s+procps.*apt would have to remove a package')

    def test_ctrl_c_stops_a_download_but_lets_an_installation_finish(self):
        for hook, wanted in ((f'APT::Update::Pre-Invoke {{"{self.ctrl_c}; sleep infinity";}};', set()),
                             (f'DPkg::Pre-Invoke {{"{self.ctrl_c}";}};', {'wget'})):
            write(self.etc / 'apt.conf.d/ctrl-c', hook)
            done, added = self.install('test', lacking={'wget'})
            self.assertEqual((done.returncode, added), (130, wanted), done.stdout)

    def add_rival(self, program):
        (self.work / 'bin' / program).unlink()
        write(self.work / 'bin' / program, RIVAL, 0o755)
        return self.status.with_name('busy')

    def test_no_mark_stays_if_another_program_takes_the_lock_as_apt_ends(self):
        busy = self.add_rival('apt-get')
        for meanwhile, status in (('true', 0), (self.ctrl_c, 130)):
            with self.subTest(status=status):
                write(self.etc / 'apt.conf.d/rival', f'DPkg::Post-Invoke {{"cp {self.mark} {busy}; {meanwhile}";}};')
                done, added = self.install('test', lacking={'wget'})
                busy.unlink()
                self.assertEqual((done.returncode, added, self.mark.exists()), (status, {'wget'}, False), done.stdout)

    def test_it_waits_for_the_lock_to_finish_an_interrupted_installation(self):
        busy = self.add_rival('dpkg')
        for file in (busy, self.mark, self.status.parent / 'updates/0000'):
            file.touch()
        done, added = self.install('test', lacking={'wget'})
        self.assertEqual((done.returncode, added), (0, {'wget'}), done.stdout)
        self.assertEqual((busy.exists(), self.mark.exists()), (False, False))


if __name__ == '__main__':
    for tool in ('apt-ftparchive', 'dpkg-source', 'gpg'):
        if not shutil.which(tool):
            print(f'skipped: {tool} is missing: deploy/packages build repository')
            sys.exit(77)
    unittest.main(verbosity=2)
