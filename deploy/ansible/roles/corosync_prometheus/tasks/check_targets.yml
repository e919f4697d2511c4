# SPDX-License-Identifier: Apache-2.0
# Changes nothing.
---
- name: Look for the present targets
  ansible.builtin.stat:
    path: "{{ _corosync_prometheus_targets_file }}"
    follow: true
  register: _corosync_prometheus_targets_stat

- name: Read them
  ansible.builtin.slurp:
    src: "{{ _corosync_prometheus_targets_file }}"
  register: _corosync_prometheus_targets
  when: _corosync_prometheus_targets_stat.stat.exists

- name: Compare them with the inventory
  ansible.builtin.set_fact:
    _corosync_prometheus_leaving: >-
      {{ _corosync_prometheus_targets.content | default('') | b64decode
         | corosync_prometheus_leaving(lookup('template', 'targets.yml.j2')) }}

- name: Stop if the targets in that file are unknown
  ansible.builtin.fail:
    msg: >-
      {{ _corosync_prometheus_targets_file }} is no valid list of targets, so the playbook cannot tell which would leave it.
      Give all inventories, as in -i a -i b, and run once with -e corosync_prometheus_retire_targets=true.
      That replaces the file, and only the targets of these inventories stay.
  when: not _corosync_prometheus_leaving.is_known and not corosync_prometheus_retire_targets | bool  # -e gives a string

- name: Stop if a target would no longer be monitored
  ansible.builtin.fail:
    msg: >-
      These targets would leave {{ _corosync_prometheus_targets_file }}, so you would get no more alerts for them:
      {{ _corosync_prometheus_leaving.targets | join(', ') }}.
      To keep them, give all inventories, as in -i a -i b. Ansible merges their hosts and groups,
      so give each host its own name, and set corosync_exporter_cluster for the hosts, not in [corosync:vars].
      If all of these targets are retired, or get another address or port, run once with -e corosync_prometheus_retire_targets=true.
  when: _corosync_prometheus_leaving.targets | length > 0 and not corosync_prometheus_retire_targets | bool

- name: Name the targets that are retired
  ansible.builtin.debug:
    msg: "You will get no more alerts for these targets: {{ _corosync_prometheus_leaving.targets | join(', ') }}."
  when: _corosync_prometheus_leaving.targets | length > 0
