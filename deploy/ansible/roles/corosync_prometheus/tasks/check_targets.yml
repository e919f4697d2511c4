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
      To keep them, give all inventories, as in -i a -i b. Ansible merges these, so each host needs its own name,
      and [corosync:vars] applies to all of them.
      If the targets are retired, or have new addresses, delete their entries from that file, but keep its first line.
  when: _corosync_prometheus_dropped.lines | length > 0
