# SPDX-License-Identifier: Apache-2.0
---
- name: Configure HTTPS and passwords
  when: _corosync_exporter_web_config | length > 0
  block:
    - name: Create the exporter's group, as its package would
      ansible.builtin.group:
        name: corosync-exporter
        system: true

    - name: Find out who wrote the present web configuration
      ansible.builtin.command: head -n 1 {{ _corosync_exporter_web_file }}
      register: _corosync_exporter_web_author
      failed_when: false
      changed_when: false
      check_mode: false

    - name: Write the web configuration
      ansible.builtin.copy:
        content: "{{ _corosync_exporter_header }}\n{{ _corosync_exporter_web_text }}"
        dest: "{{ _corosync_exporter_web_file }}"
        group: corosync-exporter
        mode: "0640"
        backup: "{{ _corosync_exporter_web_author.stdout != _corosync_exporter_header }}"
      diff: false  # it may contain a key
      register: _corosync_exporter_web_written

# The other lines stay, so there is no backup.
- name: Write the flags
  ansible.builtin.copy:
    content: |
      {{ _corosync_exporter_header }}
      {% for line in (_corosync_exporter_defaults_text | regex_replace(_corosync_exporter_args_pattern, '')).splitlines()
         if line != _corosync_exporter_header %}
      {{ line }}
      {% endfor %}
      ARGS="{{ _corosync_exporter_args | join(' ') }}"
    dest: "{{ _corosync_exporter_defaults_file }}"
    mode: "0644"
  when: (_corosync_exporter_args + _corosync_exporter_present_args) | length > 0

- name: Note which run of the exporter has the old settings  # noqa: command-instead-of-module no-handler
  ansible.builtin.command: systemctl show --property=InvocationID {{ _corosync_exporter_name }}
  register: _corosync_exporter_old_run
  changed_when: false
  when: _corosync_exporter_web_written is changed or _corosync_exporter_args | sort != _corosync_exporter_present_args | sort
