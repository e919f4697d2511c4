# SPDX-License-Identifier: Apache-2.0
"""Makes a node of a lab a machine that can be reset: it gets its own boot id, and a disk that loses what was not
synced. Both are mounted only inside the node, so they end with the lab."""

import contextlib
import json
import pathlib
import shutil
import subprocess
import tempfile
import unittest
import uuid

TOOLS = ('mkfs.ext4', 'fsfreeze', 'mount', 'umount')

_BOOT_ID = '/proc/sys/kernel/random/boot_id'
_DISK_BYTES = 16 * 2**20


class Machine:
    def __init__(self, lab, node):
        if subprocess.run(['losetup', '--find'], capture_output=True).returncode != 0:
            raise unittest.SkipTest('this machine has no loop device for a disk')
        self._lab = lab
        self._node = node
        self._work = pathlib.Path(tempfile.mkdtemp(prefix=f'machine{node}-', dir=lab.directory.parent))
        self._image = self._work / 'disk.img'
        self._disk = self._work / 'disk'
        self._boot_id = self._work / 'boot_id'
        self.path = self._disk / 'record'  # as the node sees it
        self.flag = f'--storage.path={self.path}'

        self._disk.mkdir()
        with open(self._image, 'wb') as image:
            image.truncate(_DISK_BYTES)
        subprocess.run(['mkfs.ext4', '-q', self._image], check=True)
        self._mount()
        self.boot()
        self._run('mount', '--bind', self._boot_id, _BOOT_ID)

    def close(self):
        """End its exporters first."""
        self._run('umount', _BOOT_ID, self._disk)
        shutil.rmtree(self._work)

    def boot(self):
        """A new boot id, and nothing else: after a clean stop of the exporter, this is a reboot."""
        self._boot_id.write_text(f'{uuid.uuid4()}\n')

    def reset(self, exporter):
        """Cuts the power, and boots again. Starts neither corosync nor an exporter."""
        exporter.kill()
        # The image has only what the file system has handed to its disk.
        copy = shutil.copy(self._image, self._work / 'copy.img')
        if self._lab.runs(self._node):
            self._lab.kill(self._node)
        self._run('umount', self._disk)
        copy.replace(self._image)
        self._mount()
        self.boot()

    def outside(self, path):
        """The path under which this process finds a file of the node."""
        return pathlib.Path(f'/proc/{self._lab.holder(self._node)}/root{path}')

    def entries(self):
        """The record, read as ordinary tools would."""
        return [json.loads(line) for file in sorted(self.outside(self.path).glob('*.jsonl'))
                for line in file.read_text().splitlines(keepends=True) if line.endswith('\n')]

    @contextlib.contextmanager
    def stalled(self):
        self._run('fsfreeze', '--freeze', self._disk)
        try:
            yield
        finally:
            self._run('fsfreeze', '--unfreeze', self._disk)

    @contextlib.contextmanager
    def read_only(self):
        """Only while no exporter has a file open."""
        self._run('mount', '-o', 'remount,ro', self._disk)
        try:
            yield
        finally:
            self._run('mount', '-o', 'remount,rw', self._disk)

    def abort(self):
        """ext4 turns read-only for good, as after an error of its disk."""
        self._run('mount', '-o', 'remount,errors=remount-ro,abort', self._disk)

    @contextlib.contextmanager
    def holding_the_ring_id(self):
        """Corosync keeps its state on this disk, too."""
        self._run('mount', '--bind', self._disk, '/var/lib/corosync')
        try:
            yield
        finally:
            self._run('umount', '/var/lib/corosync')

    @contextlib.contextmanager
    def full(self):
        filler = self.outside(self._disk / 'filler')
        with open(filler, 'wb', buffering=0) as file, contextlib.suppress(OSError):
            while True:
                file.write(bytes(1024))
        try:
            yield
        finally:
            filler.unlink()

    @contextlib.contextmanager
    def watchdog(self, bootstatus):
        """The driver of a watchdog is loaded. Its bit 32 says that it has reset the machine."""
        classes = self._work / 'class'
        device = classes / 'watchdog' / 'watchdog0'
        device.mkdir(parents=True, exist_ok=True)
        (device / 'bootstatus').write_text(f'{bootstatus}\n')
        self._run('mount', '--bind', classes, '/sys/class')
        try:
            yield
        finally:
            self._run('umount', '--lazy', '/sys/class')

    def _mount(self):
        # Otherwise ext4 syncs by itself every 5 s.
        self._run('mount', '-o', 'loop,commit=600', self._image, self._disk)

    def _run(self, *command):
        subprocess.run(self._lab.command(self._node, *command), check=True)
