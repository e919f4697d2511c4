# SPDX-License-Identifier: Apache-2.0
# Installs _corosync_exporter_wanted, a name or a file. Ansible's module for apt cannot tell what else it would upgrade.
---
- name: Install with apt
  environment:
    DEBIAN_FRONTEND: noninteractive
    NEEDRESTART_SUSPEND: "1"  # or it may restart corosync
    LC_ALL: C
  vars:
    _corosync_exporter_apt: [apt-get, --yes, --no-remove, -o, DPkg::Lock::Timeout=300, -o, Dpkg::Options::=--force-confold]
    _corosync_exporter_install: "{{ ['install', _corosync_exporter_wanted] + ([] if corosync_exporter_repository else ['--allow-downgrades']) }}"
  block:
    # Only the exporter's list must load. On Proxmox VE without a subscription, another one always fails.
    - name: Update the lists of packages
      ansible.builtin.command:
        argv: "{{ _corosync_exporter_apt + ['update'] }}"
      register: _corosync_exporter_update
      failed_when: >-
        corosync_exporter_repository | length > 0
        and corosync_exporter_repository | regex_replace('/$', '') ~ '/apt' in _corosync_exporter_update.stderr
      changed_when: false
      when: not ansible_check_mode and (corosync_exporter_repository | length > 0 or not _corosync_exporter_is_installed)

    - name: Ask apt what it would do
      ansible.builtin.command:
        argv: "{{ _corosync_exporter_apt + ['--simulate'] + _corosync_exporter_install }}"
      register: _corosync_exporter_plan
      changed_when: ansible_check_mode and _corosync_exporter_plan.stdout is search('(?m)^(Inst|Conf) ')
      check_mode: false

    - name: Check that apt leaves the cluster alone
      ansible.builtin.assert:
        that: _corosync_exporter_plan.stdout is not search('(?m)^(Inst|Conf) (corosync|pacemaker|pve-cluster)')
        fail_msg: "apt would restart the cluster's software. Upgrade that first, one node at a time: {{ _corosync_exporter_plan.stdout }}"
        quiet: true

    - name: Install the .deb
      ansible.builtin.command:
        argv: "{{ _corosync_exporter_apt + _corosync_exporter_install }}"
      changed_when: true
      when: not ansible_check_mode and _corosync_exporter_plan.stdout is search('(?m)^(Inst|Conf) ')
