# SPDX-License-Identifier: Apache-2.0
# Lets Prometheus serve the runbook. If no node of this run has one, the present file stays.
---
- name: Give Prometheus the runbook of the nodes' package
  vars:
    _corosync_prometheus_file: "{{ corosync_prometheus_config_file | dirname }}{{ _corosync_prometheus_console }}"
    _corosync_prometheus_runbooks: >-
      {{ (groups.corosync | map('extract', hostvars) | map(attribute='_corosync_exporter_runbook.content', default='') | select | list)[:1] }}
  when: _corosync_prometheus_runbooks | length > 0
  block:
    - name: Create the directory for consoles
      ansible.builtin.file:
        path: "{{ _corosync_prometheus_file | dirname }}"
        state: directory
        mode: a+rx  # also if it exists: curl --create-dirs makes one that Prometheus cannot read

    - name: Write the runbook
      ansible.builtin.copy:
        content: "{{ _corosync_prometheus_runbooks[0] | b64decode }}"
        dest: "{{ _corosync_prometheus_file }}"
        mode: "0644"
      diff: false

# A link that leads nowhere would be worse than that to the exporter.
- name: Find out whether Prometheus serves the runbook
  ansible.builtin.uri:
    url: http://localhost:9090{{ _corosync_prometheus_console }}
    return_content: true
    use_proxy: false
  register: _corosync_prometheus_served
  failed_when: false
  check_mode: false
  when: corosync_prometheus_runbook_url | length == 0

- name: Say where the alerts link to
  ansible.builtin.debug:
    msg: "{{ _corosync_prometheus_served_text if _corosync_prometheus_address else _corosync_prometheus_missing_text }}"
  vars:
    _corosync_prometheus_served_text: >-
      The alerts link to {{ _corosync_prometheus_address }}{{ _corosync_prometheus_console }}. If the people on call cannot open that,
      start Prometheus with --web.external-url=ADDRESS.
    _corosync_prometheus_missing_text: >-
      http://localhost:9090{{ _corosync_prometheus_console }} does not show the runbook, so the links of the critical alerts and of some warnings do not open.
      Include a node in the run, and start Prometheus with --web.console.templates={{ corosync_prometheus_config_file | dirname }}/consoles.
      If it has another address or a password, set corosync_prometheus_runbook_url={{ _corosync_prometheus_console }}.
  when: corosync_prometheus_runbook_url | length == 0 and not ansible_check_mode
