# SPDX-License-Identifier: Apache-2.0
---
- name: Check the variables and the node
  ansible.builtin.include_tasks: preflight.yml
  when: _corosync_exporter_checked is not defined

# First, because the Debian package starts the service, which must not listen on all addresses or without a password
# even for a moment.
- name: Configure
  ansible.builtin.import_tasks: configure.yml

- name: Install, and apply the settings
  block:
    - name: Install
      ansible.builtin.import_tasks: install.yml
  always:
    - name: Restart the exporter for new settings, unless the package has done so
      ansible.builtin.command:
        argv:
          - sh
          - -c
          - test "$(systemctl show --property=InvocationID "$0")" != "$1" || systemctl try-restart "$0" && rm "$2"
          - "{{ _corosync_exporter_name }}"
          - "{{ _corosync_exporter_old_run.stdout }}"
          - "{{ _corosync_exporter_restart_due }}"
        removes: "{{ _corosync_exporter_restart_due }}"
      failed_when: false  # verify.yml reports a failure, with the log

# With --check, a new node lacks the program.
- name: Check the result
  when: _corosync_exporter_is_installed or not ansible_check_mode
  block:
    - name: Let the new program check its settings
      ansible.builtin.include_tasks: check_settings.yml
      when: not _corosync_exporter_is_installed

    - name: Verify
      ansible.builtin.include_tasks: verify.yml

    - name: Read the runbook of the installed version, for Prometheus  # noqa: run-once[task]
      ansible.builtin.slurp:
        src: /usr/share/{{ _corosync_exporter_name }}/prometheus/templates/corosync-runbook.html
      register: _corosync_exporter_runbook
      run_once: true
