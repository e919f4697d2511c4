# SPDX-License-Identifier: Apache-2.0
"""A temporary machine: Debian with systemd and corosync, booted in namespaces; and the packages for it."""

import atexit
import functools
import os
import pathlib
import re
import shutil
import signal
import subprocess

import bootstrap
import namespaces
from exposition import Page
from waiting import wait_until

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = ROOT / 'build' / 'release'
PORTABLE = ROOT / 'build' / 'portable'
PACKAGE = 'prometheus-corosync-exporter'
SERVICE = f'{PACKAGE}.service'
TARGET = f'{PACKAGE}-order.target'
PORT = 10056

BOOT_SECONDS = 60


def why_not():
    """The reason why no such machine can run here, or an empty string."""
    if os.geteuid() != 0:
        return 'a machine needs root'
    missing = [tool for tool in ('mmdebstrap', 'unshare', 'nsenter', 'dpkg-deb', 'cpack')
               if not shutil.which(tool)]
    if missing:
        return f'{", ".join(missing)} missing: deploy/packages packaging'
    if 'cgroup2' not in pathlib.Path('/proc/mounts').read_text():
        return 'no cgroup2 is mounted here'
    if not all((ROOT / 'build' / source).exists() for source in ('civetweb', 'prometheus-cpp')):
        return 'a package needs the sources that deploy/civetweb fetches'
    return ''


def _checked(*command, **keywords):
    done = subprocess.run([*map(str, command)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, cwd=ROOT, **keywords)
    if done.returncode != 0:
        raise RuntimeError(f'{" ".join(map(str, command))} failed:\n{done.stdout}')
    return done.stdout


def build_package(directory, version=None):
    """Builds the release and its .deb. With `version`, only packages the last build, as that version."""
    if version is None:
        _checked('deploy/compile', 'release')
    directory.mkdir(parents=True)
    version = [] if version is None else ['-D', f'CPACK_PACKAGE_VERSION={version}']
    _checked('cpack', '--config', BUILD / 'CPackConfig.cmake', '-G', 'DEB', '-B', directory, *version)
    return next(directory.glob('*.deb'))


def build_portable():
    """Builds the portable program. Returns its RPM and its archive."""
    _checked('deploy/portable', '--packages')
    return next(PORTABLE.glob('*.rpm')), next(PORTABLE.glob('*.tar.gz'))


def build_portable_deb(directory, version):
    """Packages the last portable build as that version."""
    _checked('cpack', '--config', PORTABLE / 'cmake' / 'CPackConfig.cmake', '-G', 'DEB', '-B', directory,
             '-D', f'CPACK_DEBIAN_PACKAGE_VERSION={version}+portable')
    return next(directory.glob('*.deb'))


def build_rpm(directory, version):
    """Packages the last portable build as that version."""
    _checked('cpack', '--config', PORTABLE / 'cmake' / 'CPackConfig.cmake', '-G', 'RPM', '-B', directory,
             '-D', f'CPACK_PACKAGE_VERSION={version}')
    return next(directory.glob('*.rpm'))


def build_provider(directory, names):
    """Builds an RPM without files that provides these names, because rpm does not know Debian's packages."""
    directory.mkdir()
    spec = directory / 'provider.spec'
    spec.write_text('Name: provider\nVersion: 1\nRelease: 1\nSummary: -\nLicense: none\nBuildArch: noarch\n'
                    + ''.join(f'Provides: {name}\n' for name in names) + '%description\n%files\n')
    _checked('rpmbuild', '-bb', '--define', f'_topdir {directory}', spec)
    return next(directory.rglob('*.rpm'))


def field(package, name):
    return _checked('dpkg-deb', '--field', package, name).strip()


def dependencies(package):
    """The names of the package's dependencies; of alternatives, only the first."""
    return sorted({re.match(r'[^ (|:]+', item.strip())[0]
                   for item in field(package, 'Depends').split(',')} - {'systemd'})


def root_of(suite, packages):
    """A directory with the suite, systemd, corosync, curl, rpm and these packages. It is created once and then kept.

    Raises OSError if it cannot be created, for example without a network.
    """
    return bootstrap.kept(suite, ROOT / 'build' / 'machines' / suite,
                          ['systemd', 'systemd-sysv', 'dbus', 'corosync', 'curl', 'rpm', *packages])


class Machine:
    def __init__(self, root, log):
        self._log = log
        atexit.register(self.down)  # unittest cleans up nothing after Ctrl-C
        with open(log, 'wb') as file:
            self._boot = subprocess.Popen([pathlib.Path(__file__).with_name('boot'), root],
                                          stdin=subprocess.DEVNULL, stdout=file, stderr=file)
        try:
            wait_until(self._is_up, BOOT_SECONDS, 'the machine is up')
        except BaseException:
            self.down()
            raise

    @functools.cached_property
    def pid(self):
        """The process id of the machine's init process, as seen from outside."""
        unshare = self._child_of(self._boot.pid)
        return unshare and self._child_of(unshare)

    @staticmethod
    def _child_of(pid):
        children = pathlib.Path(f'/proc/{pid}/task/{pid}/children').read_text().split()
        return int(children[0]) if children else 0

    def _is_up(self):
        if self._boot.poll() is not None:
            raise RuntimeError(f'the machine does not boot:\n{self._log.read_text()}')
        if not self.pid:
            del self.pid  # too early: do not cache it
            return False
        state = self.run('systemctl', 'is-system-running', check=False).stdout.strip()
        return state in ('running', 'degraded')

    def down(self):
        if self._boot.poll() is None:
            if self.pid:
                os.kill(self.pid, signal.SIGRTMIN + 4)  # systemd then powers off
            else:
                self._boot.terminate()
            try:
                self._boot.wait(timeout=30)
            except subprocess.TimeoutExpired:
                os.kill(self.pid, signal.SIGKILL)
                self._boot.wait(timeout=30)

    def wait(self):
        """Until the machine is gone, after its init process was killed."""
        self._boot.wait(timeout=30)

    def run(self, *command, check=True):
        done = subprocess.run(
            ['nsenter', f'--target={self.pid}', '--all', '--wdns=/', 'env', '-i',
             'PATH=/usr/sbin:/usr/bin:/sbin:/bin', 'DEBIAN_FRONTEND=noninteractive', 'LC_ALL=C.UTF-8',
             *map(str, command)],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            timeout=180)
        if check and done.returncode != 0:
            raise AssertionError(f'{" ".join(map(str, command))}: {done.returncode}\n{done.stdout}')
        return done

    def read(self, *command):
        return self.run(*command).stdout.strip()

    def path(self, path):
        """The path of a file in the machine, as seen from outside."""
        return pathlib.Path(f'/proc/{self.pid}/root{path}')

    def give(self, package):
        """Copies the file into the machine. Returns its path there."""
        shutil.copy(package, self.path('/tmp'))
        return f'/tmp/{package.name}'

    def configure(self, service, text):
        """Adds a drop-in to the service's unit."""
        directory = self.path(f'/run/systemd/system/{service}.d')
        directory.mkdir(parents=True, exist_ok=True)
        (directory / 'test.conf').write_text(text)
        self.run('systemctl', 'daemon-reload')

    def property(self, name, service=SERVICE):
        return self.read('systemctl', 'show', '--property', name, '--value', service)

    def page(self):
        try:
            answer = namespaces.request(self.pid, PORT, '/metrics')
        except OSError as error:
            raise AssertionError(f'no answer: {error}') from None
        return Page(answer.body)
