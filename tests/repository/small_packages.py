# SPDX-License-Identifier: Apache-2.0
"""Packages with the exporter's name and one file, which take no time to build."""

import pathlib
import tempfile

from signed_site import run

NAME = 'prometheus-corosync-exporter'


def deb(directory, version, architecture='amd64', content='right', name=NAME):
    root = pathlib.Path(tempfile.mkdtemp(dir=directory))
    (root / 'DEBIAN').mkdir(mode=0o755)
    (root / 'DEBIAN/control').write_text(f'Package: {name}\nVersion: {version}\nArchitecture: {architecture}\n'
                                         'Maintainer: Nobody <nobody@example.com>\nDescription: test\n')
    (root / 'content').write_text(content)
    run('dpkg-deb', '-Znone', '--build', root, f'{root}.deb')
    return pathlib.Path(f'{root}.deb')


def rpm(directory, version, content='right'):
    top = pathlib.Path(tempfile.mkdtemp(dir=directory))
    (top / 'spec').write_text(f'Name: {NAME}\nVersion: {version}\nRelease: 1\nSummary: -\nLicense: none\n'
                              f'BuildArch: noarch\nAutoReqProv: no\n%description\n%install\nmkdir -p %buildroot\n'
                              f'printf {content} >%buildroot/content\n%files\n/content\n')
    run('rpmbuild', '-bb', '--define', f'_topdir {top}', '--define', '__os_install_post %{nil}', top / 'spec')
    return next(top.rglob('*.rpm'))
