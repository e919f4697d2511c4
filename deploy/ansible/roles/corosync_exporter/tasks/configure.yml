# SPDX-License-Identifier: Apache-2.0
---
- name: Write the web configuration
  ansible.builtin.copy:
    content: "{{ _corosync_exporter_header }}\n{{ _corosync_exporter_web_text }}"
    dest: "{{ _corosync_exporter_web_file }}"
    group: corosync-exporter
    mode: "0640"
    backup: true
  diff: false  # it may contain a key
  notify: Restart corosync-exporter
  when: _corosync_exporter_web_config | length > 0

- name: Write the flags
  ansible.builtin.import_tasks: write_flags.yml
