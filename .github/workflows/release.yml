# SPDX-License-Identifier: Apache-2.0
# Publishes a tag if its tests pass. HACKING.md has the steps of the owner.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

concurrency: release

jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions: {contents: read}

  addresses:
    runs-on: ubuntu-24.04
    permissions: {contents: read, pages: read}
    outputs:
      homepage: ${{ steps.find.outputs.homepage }}
      site: ${{ steps.find.outputs.site }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - id: find
        run: .github/publish addresses >>"$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}
          HAS_KEY: ${{ secrets.SIGNING_KEY != '' }}

  build:
    needs: addresses
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions: {contents: read}
    container:
      image: debian:12
      options: --privileged # for buildah
    steps:
      - run: |
          apt-get update && apt-get install --yes --no-install-recommends ca-certificates git python3
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with: {micromamba-version: 2.10.0-1, init-shell: none, generate-run-shell: false}
      - run: deploy/packages image && deploy/release "$GITHUB_REF_NAME" files
        env:
          COROSYNC_EXPORTER_CONTACT: ${{ vars.CONTACT }}
          COROSYNC_EXPORTER_HOMEPAGE: ${{ needs.addresses.outputs.homepage }}
          COROSYNC_EXPORTER_SITE: ${{ needs.addresses.outputs.site }}
          BUILDAH_ISOLATION: chroot
          STORAGE_DRIVER: vfs
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with: {name: files, path: files, if-no-files-found: error}

  files:
    needs: [addresses, build, test]
    runs-on: ubuntu-24.04
    permissions: {contents: write}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: {name: files, path: files}
      - run: .github/publish files "$GITHUB_REF_NAME" files
        env:
          GH_TOKEN: ${{ github.token }}
          COROSYNC_EXPORTER_SITE: ${{ needs.addresses.outputs.site }}

  image:
    needs: files
    runs-on: ubuntu-24.04
    permissions: {contents: read, packages: write}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: {name: files, path: files}
      - run: .github/publish image "$GITHUB_REF_NAME" files
        env:
          GH_TOKEN: ${{ github.token }}

  site:
    needs: [addresses, files]
    if: needs.addresses.outputs.site != ''
    runs-on: ubuntu-24.04
    permissions: {contents: read}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with: {micromamba-version: 2.10.0-1, init-shell: none, generate-run-shell: false} # for deploy/toolchain
      # An installer must not see the key, so this step gets all tools of the next one.
      - run: deploy/packages repository && deploy/toolchain cmake
      - run: .github/publish site _site
        env:
          GH_TOKEN: ${{ github.token }}
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          COROSYNC_EXPORTER_SITE: ${{ needs.addresses.outputs.site }}
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1

  pages:
    needs: site
    runs-on: ubuntu-24.04
    permissions: {pages: write, id-token: write}
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
