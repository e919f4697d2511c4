# SPDX-License-Identifier: Apache-2.0
# .ci/run on a fresh Debian. release.yml calls this for its tag.
name: Test

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      options: --privileged --init --shm-size=4g # real clusters, in network namespaces
    env:
      LANG: C.UTF-8
    steps:
      # .ci/run installs the rest. The workspace belongs to another user than the container's.
      - run: |
          apt-get update && apt-get install --yes --no-install-recommends ca-certificates git python3
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false, fetch-depth: 0} # a test compares the version with the tags
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with: {micromamba-version: 2.10.0-1, init-shell: none, generate-run-shell: false} # for deploy/toolchain and actionlint
      # The container has a fixed copy of /dev, so it lacks the loop devices that the kernel adds. The tests may hold ten.
      - run: for n in $(seq 0 63); do [ -e "/dev/loop$n" ] || mknod "/dev/loop$n" b 7 "$n"; done
      - run: .ci/run
