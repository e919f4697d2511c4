# SPDX-License-Identifier: Apache-2.0
# Installs _corosync_exporter_wanted, a name or a file. ansible-core has no module for zypper.
---
- name: Install with dnf or zypper
  environment:
    LC_ALL: C
  vars:
    _corosync_exporter_commands:
      dnf:
        dry_run: [dnf, --assumeyes, --refresh, --best, --setopt=tsflags=test, install]
        real: [dnf, --assumeyes, --refresh, --best, install]
      zypper:
        dry_run: [zypper, --non-interactive, --gpg-auto-import-keys, install, --dry-run]
        real: [zypper, --non-interactive, --gpg-auto-import-keys, install]
    _corosync_exporter_for_file: >-
      {{ ['--allow-unsigned-rpm', '--oldpackage'] if _corosync_exporter_manager == 'zypper' and not corosync_exporter_repository else [] }}
  block:
    - name: Update zypper's list of the exporter's packages
      ansible.builtin.command: zypper --non-interactive --gpg-auto-import-keys refresh corosync-exporter
      changed_when: false
      when: _corosync_exporter_manager == 'zypper' and corosync_exporter_repository | length > 0

    - name: Install the RPM
      ansible.builtin.command:
        argv: >-
          {{ _corosync_exporter_commands[_corosync_exporter_manager]['dry_run' if ansible_check_mode else 'real']
             + _corosync_exporter_for_file + [_corosync_exporter_wanted] }}
      register: _corosync_exporter_installation
      changed_when: "'Nothing to do' not in _corosync_exporter_installation.stdout"
      check_mode: false
