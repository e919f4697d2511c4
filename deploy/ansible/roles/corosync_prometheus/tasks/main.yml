# SPDX-License-Identifier: Apache-2.0
---
- name: Check the variables and Prometheus
  ansible.builtin.include_tasks: preflight.yml
  when: _corosync_prometheus_checked is not defined

- name: Create the directory for the rules and the targets
  ansible.builtin.file:
    path: "{{ _corosync_prometheus_directory }}"
    state: directory
    mode: "0755"

- name: Serve the runbook
  ansible.builtin.import_tasks: runbook.yml

- name: Make the rules
  ansible.builtin.import_tasks: make_rules.yml

- name: Write the rules
  ansible.builtin.copy:
    content: "{{ item.stdout }}"
    dest: "{{ _corosync_prometheus_directory }}/{{ item.item }}"
    mode: "0644"
    validate: "{{ corosync_prometheus_promtool | quote }} check rules %s"
  loop: "{{ _corosync_prometheus_rules.results }}"
  loop_control:
    label: "{{ item.item }}"
  notify: Check and reload Prometheus

- name: Write the targets
  ansible.builtin.template:
    src: targets.yml.j2
    dest: "{{ _corosync_prometheus_directory }}/targets.yml"
    mode: "0644"
  notify: Check and reload Prometheus

# Without a mode and an owner, the file keeps its own. No backup: the edit loses nothing, and Ansible's backup
# can fail on overlayfs.
- name: Add the rules and the job to the configuration  # noqa: risky-file-permissions
  ansible.builtin.copy:
    content: "{{ _corosync_prometheus_edit.text }}"
    dest: "{{ corosync_prometheus_config_file }}"
    follow: true
  when: _corosync_prometheus_edit.is_changed
  notify: Check and reload Prometheus

- name: Say what was replaced or left alone
  ansible.builtin.debug:
    msg: "{{ [corosync_prometheus_config_file ~ ':'] + _corosync_prometheus_edit.notes }}"
  when: _corosync_prometheus_edit.notes | length > 0
