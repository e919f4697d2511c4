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
    _corosync_prometheus_dropped: >-
      {{ _corosync_prometheus_targets.content | default('') | b64decode
         | corosync_prometheus_dropped(lookup('template', 'targets.yml.j2')) }}

- name: Stop if the clusters in that file are unknown
  ansible.builtin.fail:
    msg: "{{ _corosync_prometheus_targets_file }}: {{ _corosync_prometheus_dropped.problem }}. Correct it."
  when: _corosync_prometheus_dropped.problem | length > 0

- name: Stop if a whole cluster would no longer be monitored
  ansible.builtin.fail:
    msg: >-
      The inventory lacks these targets of {{ _corosync_prometheus_targets_file }}, so you would get no more alerts for them:
      {{ _corosync_prometheus_dropped.lines | join('; ') }}.
      If they are retired, or only get another address or port, delete their entries from that file, each with its labels.
      Keep its first line. Otherwise give all inventories, as in -i a -i b. Ansible merges their hosts and groups,
      so give each host its own name, and set corosync_exporter_cluster for the hosts, not in [corosync:vars].
  when: _corosync_prometheus_dropped.lines | length > 0
