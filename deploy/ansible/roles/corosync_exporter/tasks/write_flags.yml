# SPDX-License-Identifier: Apache-2.0
---
- name: Write the flags
  ansible.builtin.copy:
    content: |
      {{ _corosync_exporter_header }}
      ARGS="{{ _corosync_exporter_args | join(' ') }}"
    dest: "{{ _corosync_exporter_defaults_file }}"
    mode: "0644"
    backup: true
  notify: Restart corosync-exporter
