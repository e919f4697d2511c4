# SPDX-License-Identifier: Apache-2.0
"""Writes measured sections into a document. One line of the document says when, with which version and on which machine
its figures were measured, so a run must write all of them."""

import dataclasses
import datetime
import fcntl
import os
import pathlib
import re
import textwrap

WIDTH = 130
_ORIGIN = re.compile(r'^Measured on \d{4}-\d\d-\d\d with (?:version|a build before) .+$', re.MULTILINE)


@dataclasses.dataclass(frozen=True)
class Origin:
    date: str
    version: str
    machine: str

    @staticmethod
    def now(repository):
        # Not the commit, because a reader of the package cannot look that up.
        version = re.search(r'project\([^)]*VERSION (\d[.\d]*)', (repository / 'CMakeLists.txt').read_text())[1]
        # The words go into the package, so they must stay true after the release.
        is_released = f'## {version} (unreleased)' not in (repository / 'CHANGELOG.md').read_text()
        processor = re.search(r'^model name\s*: (.*)|\Z', pathlib.Path('/proc/cpuinfo').read_text(), re.MULTILINE)[1]
        return Origin(
            f'{datetime.datetime.now(datetime.timezone.utc):%Y-%m-%d}',
            f'version {version}' if is_released else f'a build before {version}',
            f"{os.cpu_count()} cores ({processor or 'unknown processor'}) with Linux "
            + '.'.join(os.uname().release.split('.')[:2]))

    def __str__(self):
        return f'Measured on {self.date} with {self.version}, on {self.machine}.'


def section(title, text):
    """`text` has paragraphs and tables, with empty lines between them."""
    blocks = [block if block.startswith('|') else textwrap.fill(block, WIDTH, break_on_hyphens=False)
              for block in text.split('\n\n')]
    return '\n\n'.join([f'## {title}', *blocks]) + '\n'


def missing(path, titles):
    """The titles for which the document has no section."""
    return sorted(set(titles) - set(re.findall(r'^## (.*)$', path.read_text(), re.MULTILINE)))


def update(path, origin, title, text):
    """Replaces the section `title`. Several processes may do that at once."""
    with open(path, 'r+') as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        new = _updated(file.read(), origin, title, text)
        file.seek(0)
        file.write(new)
        file.truncate()


def _updated(document, origin, title, text):
    head, *rest = re.split(r'^## (.*)\n', document, flags=re.MULTILINE)
    bodies = {name: body.strip() for name, body in zip(rest[::2], rest[1::2])}
    line = _ORIGIN.search(head)
    if not line or title not in bodies:
        raise ValueError(f'the document needs a line "{origin}" before its first section, and a section "{title}"')
    head = head.replace(line[0], str(origin))
    return head + '\n'.join(section(title, text) if name == title else f'## {name}\n\n{body}\n'
                            for name, body in bodies.items())
