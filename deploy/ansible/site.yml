# SPDX-License-Identifier: Apache-2.0
# Installs the exporter on the hosts of the group corosync, and adds them to the Prometheus of the group prometheus.
# Each role lists its variables in meta/argument_specs.yml.
---
- name: Check all hosts before any change
  hosts: corosync:prometheus
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the nodes
      ansible.builtin.include_role:
        name: corosync_exporter
        tasks_from: preflight
      when: "'corosync' in group_names"

    - name: Check Prometheus
      ansible.builtin.include_role:
        name: corosync_prometheus
        tasks_from: preflight
      when: "'prometheus' in group_names"

- name: Install the exporter
  hosts: corosync
  become: true
  gather_facts: false
  roles: [corosync_exporter]

- name: Configure Prometheus
  hosts: prometheus
  become: true
  gather_facts: false
  roles: [corosync_prometheus]
