# SPDX-License-Identifier: Apache-2.0
"""Builds the Dockerfile's image without Docker and without a registry, and runs it like "docker run
--network host --ipc host --read-only --cap-drop all --security-opt no-new-privileges".

The base image is a Debian that is bootstrapped here, without the files that debian:bookworm-slim omits. It
is not identical to that image. In place of micromamba's image, there is one with only this machine's micromamba."""

import json
import os
import pathlib
import shutil
import subprocess
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / 'tests' / 'package'))

import bootstrap  # noqa: E402

WORK = SOURCE / 'build' / 'image'
BASE = 'docker.io/library/debian:bookworm-slim'
MICROMAMBA = 'docker.io/mambaorg/micromamba:2'
IMAGE = 'localhost/corosync-exporter'
AUTHORITIES = '/usr/local/share/ca-certificates'  # this machine's own, such as that of a proxy
TOOLS = ('buildah', 'mmdebstrap', 'micromamba')

# The files that slim images omit.
SLIM = [f'--dpkgopt=path-exclude=/usr/share/{directory}/*'
        for directory in ('doc', 'info', 'locale', 'man')]

# ROOT USER GROUP VOLUME MOUNT-POINT COMMAND...
CONTAINER = '''
root=$1 user=$2 group=$3 volume=$4 target=$5
shift 5
mount --bind "$root" "$root"
mount -o remount,bind,ro "$root"
if [[ ! -e $volume ]]; then
  cp --archive "$root$target" "$volume" # as Docker creates a volume
fi
mount --bind "$volume" "$root$target"
mount -t proc proc "$root/proc"
mount -t tmpfs tmpfs "$root/dev"
mkdir "$root/dev/shm"
mount --bind /dev/shm "$root/dev/shm"
exec chroot "$root" setpriv --reuid "$user" --regid "$group" --clear-groups --no-new-privs \
  --inh-caps=-all --bounding-set=-all "$@"
'''


def missing():
    """The reason why this machine cannot build an image, or None."""
    if os.geteuid() != 0:
        return 'needs root'
    absent = [tool for tool in TOOLS if not shutil.which(tool)]
    return f'needs {", ".join(absent)}: deploy/packages image' if absent else None


def build():
    """Builds the image again. The base image is kept in build/image."""
    WORK.mkdir(parents=True, exist_ok=True)
    base = WORK / 'base.tar'
    if not base.exists():
        partial = WORK / 'base.partial.tar'
        bootstrap.make('bookworm', partial, [], *SLIM,
                       '--customize-hook=rm -rf "$1"/var/lib/apt/lists/* "$1"/var/cache/apt/*')
        partial.rename(base)
    shutil.rmtree(WORK / 'store', ignore_errors=True)
    container = _buildah('from', 'scratch')
    _buildah('add', '--quiet', container, base, '/')
    _buildah('add', '--quiet', container, AUTHORITIES, AUTHORITIES)
    _buildah('commit', '--quiet', '--rm', container, BASE)
    container = _buildah('from', 'scratch')
    _buildah('add', '--quiet', container, os.path.realpath(shutil.which('micromamba')), '/bin/micromamba')
    _buildah('commit', '--quiet', '--rm', container, MICROMAMBA)
    # Docker's format, because OCI's has no HEALTHCHECK.
    _buildah('build', '--pull-never', '--format', 'docker', '--build-arg', 'REVISION=tested',
             '--tag', IMAGE, SOURCE)


def sizes():
    """The size in bytes of the files in the image, and in its base image."""
    return tuple(int(_run('du', '--summarize', '--bytes', _mounted(name)).split()[0])
                 for name in (IMAGE, BASE))


def read(path):
    """The text of a file in the image, as the image's user reads it."""
    return _run('chroot', f'--userspec={config()["User"]}', _mounted(IMAGE), 'cat', path)


def dynamic_section(path):
    return _run('readelf', '--dynamic', _mounted(IMAGE) + path)


def config():
    """The configuration in the image: user, entry point, health check and labels."""
    return json.loads(_buildah('inspect', '--type', 'image', IMAGE))['Docker']['config']


def command(volume, arguments=(), user=None):
    """The command line that runs a container as its only child. The container uses the network and
    /dev/shm of the process that runs this command, and the directory `volume` as its volume."""
    said = config()
    user, group = (user or said['User']).split(':')
    target, = said['Volumes']
    return ['unshare', '--mount', '--propagation', 'private', '--pid', '--fork',
            'bash', '-euc', CONTAINER, 'container', _mounted(IMAGE), user, group, volume, target,
            'env', *said['Env'], *said['Entrypoint'], *arguments]


def _mounted(name):
    return _buildah('mount', _buildah('from', '--pull-never', name))


def _buildah(*arguments):
    return _run('buildah', '--root', WORK / 'store', '--runroot', WORK / 'store.run',
                '--storage-driver', 'vfs', *arguments,
                env={**os.environ, 'BUILDAH_ISOLATION': 'chroot'})


def _run(*command, **how):
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True, **how)
    if done.returncode:
        raise RuntimeError(f'{command[0]} failed:\n{done.stdout[-4000:]}{done.stderr[-4000:]}')
    return done.stdout.strip()
