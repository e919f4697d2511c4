# SPDX-License-Identifier: Apache-2.0
# Changes nothing.
---
- name: Check the variables
  ansible.builtin.assert:
    that: not item.wrong
    fail_msg: "{{ item.rule }}: {{ item.wrong | join(', ') }}"
    quiet: true
  loop_control:
    label: "{{ item.rule }}"
  loop:
    - rule: The role has no such variable
      wrong: >-
        {{ query('varnames', '^corosync_prometheus_')
           | difference((lookup('file', role_path ~ '/meta/argument_specs.yml') | from_yaml).argument_specs.main.options | list) }}
    - rule: The inventory needs hosts in the group
      wrong: "{{ [] if groups.corosync | default([]) else ['corosync'] }}"
    - rule: corosync_prometheus_config_file must be an absolute path
      wrong: "{{ [corosync_prometheus_config_file] | reject('match', '/') | list }}"
    - rule: corosync_prometheus_keep_labels must be a list, not
      wrong: "{{ [corosync_prometheus_keep_labels] | select('string') | list }}"
    - rule: corosync_prometheus_scrape_options must not set
      wrong: "{{ corosync_prometheus_scrape_options | list | intersect(['job_name', 'file_sd_configs']) }}"

- name: Check the settings of the rules
  ansible.builtin.import_tasks: make_rules.yml

- name: Check that corosync_prometheus_service runs and can be reloaded  # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [systemctl, show, --property=ActiveState, --property=CanReload, "{{ corosync_prometheus_service }}"]
  register: _corosync_prometheus_unit
  failed_when: _corosync_prometheus_unit.stdout_lines | sort != ['ActiveState=active', 'CanReload=yes']
  changed_when: false
  check_mode: false

- name: Look for the user's own files in the places of the role's
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', 'cd "$0" && ! grep -q "Written by the Ansible role corosync_prometheus" targets.yml && ls "$@"',
          _corosync_prometheus_directory, 'targets.yml'] + _corosync_prometheus_rule_files }}
  register: _corosync_prometheus_foreign
  failed_when: false
  changed_when: false
  check_mode: false

- name: Stop if the role would replace them
  ansible.builtin.fail:
    msg: >-
      {{ _corosync_prometheus_directory }} has files that the playbook would replace, and may not have written:
      {{ _corosync_prometheus_foreign.stdout_lines | join(', ') }}. Move them elsewhere.
      Then run the playbook with all inventories, as in -i a -i b, and give each host its own name in them.
      Only their targets go into the new targets.yml, and the playbook cannot warn you if others are missing.
  when: _corosync_prometheus_foreign.stdout | length > 0

- name: Check that no target leaves
  ansible.builtin.import_tasks: check_targets.yml

- name: Read corosync_prometheus_config_file
  ansible.builtin.slurp:
    src: "{{ corosync_prometheus_config_file }}"
  register: _corosync_prometheus_present

- name: Ask promtool which files that loads
  ansible.builtin.command:
    argv: "{{ _corosync_prometheus_check + [corosync_prometheus_config_file] }}"
  register: _corosync_prometheus_loaded
  failed_when: false  # the check of the copy reports that
  changed_when: false
  check_mode: false

- name: Look for the basic alerts among them
  ansible.builtin.command:
    argv: "{{ ['grep', '--files-with-matches', 'name: corosync-basic', '/dev/null'] + _corosync_prometheus_loaded_files }}"
  register: _corosync_prometheus_basic
  failed_when: false
  changed_when: false
  check_mode: false

- name: Look for the rules of the README's steps
  ansible.builtin.stat:
    path: "{{ corosync_prometheus_config_file | dirname }}/{{ item }}"
  loop: "{{ _corosync_prometheus_rule_files }}"
  register: _corosync_prometheus_copies

- name: Add the rules and the job to a copy
  vars:
    _corosync_prometheus_originals: >-
      {{ query('file', *([role_path ~ '/../../../prometheus/'] | product(_corosync_prometheus_rule_files) | map('join')), rstrip=false) }}
  ansible.builtin.set_fact:
    _corosync_prometheus_edit: >-
      {{ _corosync_prometheus_present.content | b64decode | corosync_prometheus_edit(
           corosync_prometheus_config_file | dirname, _corosync_prometheus_job | combine(_corosync_prometheus_options),
           lookup('template', 'targets.yml.j2') | from_yaml,
           _corosync_prometheus_loaded_files, _corosync_prometheus_basic.stdout_lines,
           _corosync_prometheus_copies.results | map(attribute='stat.checksum', default='') | list
           == _corosync_prometheus_originals | map('checksum') | list) }}
  no_log: true  # the file may contain passwords

- name: Stop if that is not safe
  ansible.builtin.fail:
    msg: "{{ [corosync_prometheus_config_file ~ ': ' ~ _corosync_prometheus_edit.problem] + _corosync_prometheus_edit.lines }}"
  when: _corosync_prometheus_edit.problem | length > 0

- name: Check the copy with promtool
  ansible.builtin.command:
    argv: "{{ _corosync_prometheus_check + ['-'] }}"
    stdin: "{{ _corosync_prometheus_edit.text }}"
  changed_when: false
  check_mode: false

- name: Remember that all is checked
  ansible.builtin.set_fact:
    _corosync_prometheus_checked: true
