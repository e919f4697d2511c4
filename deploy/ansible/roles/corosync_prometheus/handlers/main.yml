# SPDX-License-Identifier: Apache-2.0
---
- name: Check the whole configuration
  ansible.builtin.command:
    argv: ["{{ corosync_prometheus_promtool }}", check, config, "{{ corosync_prometheus_config_file }}"]
  changed_when: false
  listen: Check and reload Prometheus

- name: Reload Prometheus
  ansible.builtin.systemd:
    name: "{{ corosync_prometheus_service }}"
    state: reloaded
  listen: Check and reload Prometheus

- name: Note the time of the reload
  ansible.builtin.file:
    path: "{{ _corosync_prometheus_reloaded }}"
    state: touch
    mode: "0644"
  diff: false
  listen: Check and reload Prometheus
