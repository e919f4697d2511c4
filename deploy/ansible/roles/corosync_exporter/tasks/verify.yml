# SPDX-License-Identifier: Apache-2.0
---
- name: Start the exporter, and wait until it is ready
  block:
    - name: Start the exporter, also at each boot
      ansible.builtin.systemd:
        name: "{{ _corosync_exporter_name }}"
        state: started
        enabled: true

    # The status has a number of members while /-/ready says yes, and needs no password and no certificate.
    - name: Wait until the exporter is connected to corosync
      ansible.builtin.command: systemctl show --property=StatusText {{ _corosync_exporter_name }}  # noqa: command-instead-of-module
      register: _corosync_exporter_status
      until: _corosync_exporter_status.stdout is search(', [0-9]+ member')
      retries: 15
      delay: 2
      changed_when: false
      when: not ansible_check_mode
  rescue:
    - name: Read the exporter's log
      ansible.builtin.command: journalctl --unit={{ _corosync_exporter_name }} --lines=10 --output=cat
      register: _corosync_exporter_log
      changed_when: false

    - name: Report that the exporter is not ready
      ansible.builtin.fail:
        msg: "{{ ['The exporter is not ready. Its log ends with:'] + _corosync_exporter_log.stdout_lines }}"
