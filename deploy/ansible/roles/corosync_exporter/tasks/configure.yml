# SPDX-License-Identifier: Apache-2.0
---
- name: Read the present web configuration
  ansible.builtin.slurp:
    src: "{{ _corosync_exporter_web_file }}"
  register: _corosync_exporter_present_web
  failed_when: false
  no_log: true  # it may contain a key
  when: _corosync_exporter_web_config | length > 0

# On the node, and before the settings change, so that the next run restarts it if this one does not get that far.
- name: Note that the exporter needs a restart
  ansible.builtin.file:
    path: "{{ _corosync_exporter_restart_due }}"
    state: touch
    mode: "0644"
  diff: false
  when: >-
    _corosync_exporter_args | sort != _corosync_exporter_present_args | sort
    or (_corosync_exporter_web_config | length > 0 and _corosync_exporter_present_web_text != _corosync_exporter_web_text)

- name: Configure HTTPS and passwords
  when: _corosync_exporter_web_config | length > 0
  block:
    - name: Create the exporter's group, as its package would
      ansible.builtin.group:
        name: corosync-exporter
        system: true

    - name: Write the web configuration
      ansible.builtin.copy:
        content: "{{ _corosync_exporter_web_text }}"
        dest: "{{ _corosync_exporter_web_file }}"
        group: corosync-exporter
        mode: "0640"
        backup: "{{ not _corosync_exporter_present_web_text.startswith(_corosync_exporter_header) }}"
      diff: false  # it may contain a key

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
    mode: "{{ omit if _corosync_exporter_defaults.content is defined else '0644' }}"
    follow: true
  when: (_corosync_exporter_args + _corosync_exporter_present_args) | length > 0

- name: Note which run of the exporter has the old settings  # noqa: command-instead-of-module
  ansible.builtin.command: systemctl show --property=InvocationID {{ _corosync_exporter_name }}
  register: _corosync_exporter_old_run
  changed_when: false
  check_mode: false
