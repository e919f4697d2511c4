# SPDX-License-Identifier: Apache-2.0
# Changes nothing. Status 2 means that a flag or the web configuration is wrong.
---
- name: Check the flags
  ansible.builtin.command:
    argv: "{{ ['corosync-exporter', '--healthy'] + _corosync_exporter_args }}"
  register: _corosync_exporter_verdict
  failed_when: _corosync_exporter_verdict.rc not in [0, 1]
  changed_when: false
  check_mode: false
  when: _corosync_exporter_args | length > 0

# Only an exporter that serves reads it. This one has the user of the service, and ends after two seconds.
- name: Check the web configuration
  ansible.builtin.command:
    argv:
      - runuser
      - --user=corosync-exporter
      - --
      - sh
      - -c
      - >-
        file=$(TMPDIR=/tmp mktemp) && trap 'rm "$file"' EXIT && cat >"$file" &&
        timeout 2 corosync-exporter --web.listen-address=127.0.0.1:0 --web.config.file="$file"
    stdin: "{{ _corosync_exporter_web_text }}"
  register: _corosync_exporter_verdict
  failed_when: _corosync_exporter_verdict.rc != 124
  changed_when: false
  check_mode: false
  when: _corosync_exporter_web_config | length > 0
