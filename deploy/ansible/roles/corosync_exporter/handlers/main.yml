# SPDX-License-Identifier: Apache-2.0
---
- name: Restart corosync-exporter
  ansible.builtin.systemd:
    name: "{{ _corosync_exporter_name }}"
    state: restarted
  when: not ansible_check_mode
  # verify.yml reports a failure, with the log.
  failed_when: false
