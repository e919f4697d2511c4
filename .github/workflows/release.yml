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
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with: {init-shell: none, generate-run-shell: false}
      - run: deploy/packages image && deploy/release "$GITHUB_REF_NAME" files
        env:
          COROSYNC_EXPORTER_CONTACT: ${{ vars.CONTACT }}
          COROSYNC_EXPORTER_HOMEPAGE: ${{ needs.addresses.outputs.homepage }}
          COROSYNC_EXPORTER_SITE: ${{ needs.addresses.outputs.site }}
          BUILDAH_ISOLATION: chroot
          STORAGE_DRIVER: vfs
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: files, path: files, if-no-files-found: error}

  files:
    needs: [addresses, build, test]
    runs-on: ubuntu-24.04
    permissions: {contents: write}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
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
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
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
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with: {init-shell: none, generate-run-shell: false} # for deploy/toolchain
      - run: deploy/packages repository
      - run: .github/publish site _site
        env:
          GH_TOKEN: ${{ github.token }}
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          COROSYNC_EXPORTER_SITE: ${{ needs.addresses.outputs.site }}
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0

  pages:
    needs: site
    runs-on: ubuntu-24.04
    permissions: {pages: write, id-token: write}
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
