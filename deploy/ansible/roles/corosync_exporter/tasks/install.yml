# SPDX-License-Identifier: Apache-2.0
---
- name: Add the repository
  ansible.builtin.copy:
    content: "{{ _corosync_exporter_source.stdout }}"
    dest: "{{ _corosync_exporter_source_files[_corosync_exporter_manager] }}"
    mode: "0644"
    backup: true  # the user may have written it
  register: _corosync_exporter_added
  when: corosync_exporter_repository | length > 0

- name: Install from the repository
  ansible.builtin.include_tasks: install_{{ _corosync_exporter_format }}.yml
  vars:
    _corosync_exporter_wanted: "{{ _corosync_exporter_name }}"
  when:
    - corosync_exporter_repository | length > 0
    - corosync_exporter_state == 'latest' or not _corosync_exporter_is_installed
    - not (ansible_check_mode and _corosync_exporter_added is changed)

- name: Install from the file
  when: corosync_exporter_repository | length == 0
  block:
    - name: Create a temporary directory
      ansible.builtin.tempfile:
        state: directory
      register: _corosync_exporter_temporary
      changed_when: false
      check_mode: false

    - name: Copy the package
      ansible.builtin.copy:
        src: "{{ corosync_exporter_package | realpath }}"
        dest: "{{ _corosync_exporter_temporary.path }}/exporter.{{ _corosync_exporter_format }}"
        mode: "0644"
      changed_when: false
      check_mode: false
      diff: false

    - name: Install the package
      ansible.builtin.include_tasks: install_{{ _corosync_exporter_format }}.yml
      vars:
        _corosync_exporter_wanted: "{{ _corosync_exporter_temporary.path }}/exporter.{{ _corosync_exporter_format }}"
  always:
    - name: Remove the temporary directory
      ansible.builtin.file:
        path: "{{ _corosync_exporter_temporary.path }}"
        state: absent
      changed_when: false
      check_mode: false
      diff: false
      when: _corosync_exporter_temporary.path is defined

- name: Remove the sample of the flags that rpm puts beside those of the role
  ansible.builtin.file:
    path: "{{ _corosync_exporter_defaults_file }}.rpmnew"
    state: absent
  when: _corosync_exporter_format == 'rpm' and not _corosync_exporter_is_installed
