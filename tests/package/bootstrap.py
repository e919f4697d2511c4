#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Installs Debian into a directory, with packages from the mirrors of this machine.

Usage: bootstrap.py [--foreign ARCHITECTURE] SUITE DIRECTORY PACKAGE...
       creates DIRECTORY, unless it already has these packages
"""

import argparse
import pathlib
import shutil
import subprocess
import sys

# Other names that apt's sources may use for the suite of this machine.
_NICKNAMES = ('stable', 'oldstable', 'testing')


def mirrors():
    """The mirrors from which this machine's apt gets Debian's packages, in the order of its sources."""
    os_release = pathlib.Path('/etc/os-release').read_text()
    codename = next((line.partition('=')[2].strip('"') for line in os_release.splitlines()
                     if line.startswith('VERSION_CODENAME=')), '')
    try:
        # Do not read Release files, because they only exist after apt-get update.
        targets = subprocess.run(
            ['apt-get', 'indextargets', '--no-release-info', '--format',
             '$(REPO_URI) $(RELEASE) $(COMPONENT)', 'Identifier: Packages'],
            capture_output=True, text=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError) as error:
        raise OSError(f"cannot get this machine's package sources from apt: {error}") from None
    found = []
    for line in targets.splitlines():
        uri, _, rest = line.partition(' ')
        suite, _, component = rest.partition(' ')
        if component == 'main' and suite in (codename, *_NICKNAMES) and uri not in found:
            found.append(uri)
    if not found:
        raise OSError('apt has no source of Debian packages: see /etc/apt')
    return found


def make(suite, target, packages, *options):
    """Installs the suite into `target`, a directory or an archive. Raises OSError if that fails.

    mmdebstrap checks the signature of Debian's archive.
    """
    for mirror in mirrors():
        done = subprocess.run(
            ['mmdebstrap', '--quiet', '--variant=minbase',
             *([f'--include={",".join(packages)}'] if packages else []),
             *options, suite, target, mirror], capture_output=True, text=True)
        if done.returncode == 0:
            return
        if pathlib.Path(target).is_dir():
            shutil.rmtree(target)
    raise OSError(f'mmdebstrap cannot install {suite}: {done.stderr.strip()}')


def unpack(suite, work, *packages):
    """Fetches only these packages into the directory `work`, and returns the directory of their programs.

    It uses this machine's settings for apt, but does not change its sources and lists.
    """
    (work / 'lists' / 'partial').mkdir(parents=True)
    (work / 'sources.list').write_text(
        f'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] {mirrors()[0]} {suite} main\n')
    settings = {'Dir::Etc::SourceList': work / 'sources.list', 'Dir::Etc::SourceParts': '/dev/null', 'Dir::Cache': work,
                'Dir::State::Lists': work / 'lists', 'Dir::State::Status': '/dev/null', 'APT::Sandbox::User': 'root'}
    (work / 'apt.conf').write_text(''.join(f'{name} "{value}";\n' for name, value in settings.items())
                                   + "#clear APT::Update; // hooks, which are for the machine's own lists\n")
    apt = ['apt-get', '-qq', '--config-file', work / 'apt.conf']
    subprocess.run([*apt, 'update'], check=True)
    subprocess.run([*apt, 'download', *packages], cwd=work, check=True)
    for package in work.glob('*.deb'):
        subprocess.run(['dpkg-deb', '--extract', package, work], check=True)
    return work / 'usr' / 'bin'


def kept(suite, directory, packages, *options):
    """Installs the suite into `directory`, unless it already has these packages. Returns `directory`."""
    stamp = directory / '.packages'
    wanted = [*packages, *options]
    if not stamp.exists() or not set(wanted) <= set(stamp.read_text().split('\n')):
        shutil.rmtree(directory, ignore_errors=True)
        directory.parent.mkdir(parents=True, exist_ok=True)
        make(suite, directory, packages, *options)
        stamp.write_text('\n'.join(wanted))
    return directory


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('--foreign', metavar='ARCHITECTURE',
                        help='also allow packages of this architecture, as NAME:ARCHITECTURE')
    parser.add_argument('suite')
    parser.add_argument('directory', type=pathlib.Path)
    parser.add_argument('packages', nargs='*', metavar='PACKAGE')
    chosen = parser.parse_args()
    options = []
    if chosen.foreign:
        native = subprocess.run(['dpkg', '--print-architecture'], capture_output=True, text=True,
                                check=True).stdout.strip()
        options.append(f'--architectures={native},{chosen.foreign}')
    try:
        kept(chosen.suite, chosen.directory, chosen.packages, *options)
    except OSError as error:
        sys.exit(str(error))


if __name__ == '__main__':
    main()
