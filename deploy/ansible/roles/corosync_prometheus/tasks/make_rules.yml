# SPDX-License-Identifier: Apache-2.0
# Changes nothing.
---
- name: Make the rules for the job, the runbook and the labels to keep
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', _corosync_prometheus_script, item, role_path ~ '/../../../prometheus/configure',
          '--job=' ~ corosync_prometheus_job,
          '--runbook-url=' ~ (corosync_prometheus_runbook_url or (_corosync_prometheus_console if _corosync_prometheus_address else ''))]
         + ['--keep-label'] | product(corosync_prometheus_keep_labels) | flatten }}
    strip_empty_ends: false
  loop: "{{ _corosync_prometheus_rule_files }}"
  register: _corosync_prometheus_rules
  delegate_to: localhost
  become: false
  vars:
    _corosync_prometheus_script: directory=$(mktemp -d) && trap 'rm -r "$directory"' EXIT && "$@" "$directory" && cat "$directory/$0"
    ansible_become: false  # the inventory may set it for all hosts
  changed_when: false
  check_mode: false
