# SPDX-License-Identifier: Apache-2.0
---
- name: Check the variables and the node
  ansible.builtin.include_tasks: preflight.yml
  when: _corosync_exporter_checked is not defined

- name: Install
  ansible.builtin.import_tasks: install.yml

# With --check, a new node lacks the program and its group.
- name: Configure, start and verify
  when: _corosync_exporter_program.stat.exists or not ansible_check_mode
  block:
    - name: Let the new program check its settings
      ansible.builtin.include_tasks: check_settings.yml
      when: not _corosync_exporter_program.stat.exists

    - name: Configure
      ansible.builtin.import_tasks: configure.yml

- name: Restart the exporter if its settings have changed
  ansible.builtin.meta: flush_handlers

- name: Verify
  ansible.builtin.include_tasks: verify.yml
  when: _corosync_exporter_program.stat.exists or not ansible_check_mode
