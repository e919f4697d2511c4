# SPDX-License-Identifier: Apache-2.0
---
- name: Check the variables and Prometheus
  ansible.builtin.include_tasks: preflight.yml
  when: _corosync_prometheus_checked is not defined

# While the nodes were installed, a run with another inventory may have written its targets.
- name: Check the targets again
  ansible.builtin.import_tasks: check_targets.yml

- name: Create the directory for the rules and the targets
  ansible.builtin.file:
    path: "{{ _corosync_prometheus_directory }}"
    state: directory
    mode: "0755"

# First, because its first line shows the next run that the directory is the role's.
- name: Write the targets
  ansible.builtin.template:
    src: targets.yml.j2
    dest: "{{ _corosync_prometheus_targets_file }}"
    mode: "0644"
  notify: Check and reload Prometheus

- name: Serve the runbook
  ansible.builtin.import_tasks: runbook.yml

- name: Make the rules
  ansible.builtin.import_tasks: make_rules.yml

- name: Write the rules
  ansible.builtin.copy:
    content: "{{ item.stdout }}"
    dest: "{{ _corosync_prometheus_directory }}/{{ item.item }}"
    mode: "0644"
    validate: "{{ corosync_prometheus_promtool | quote }} check rules %s"
  loop: "{{ _corosync_prometheus_rules.results }}"
  loop_control:
    label: "{{ item.item }}"
  notify: Check and reload Prometheus

- name: Edit the configuration
  when: _corosync_prometheus_edit.is_changed
  block:
    # The installation on the nodes may have taken minutes.
    - name: Look at the configuration again
      ansible.builtin.stat:
        path: "{{ corosync_prometheus_config_file }}"
        follow: true
      register: _corosync_prometheus_now

    - name: Stop if somebody has changed it meanwhile
      ansible.builtin.fail:
        msg: "{{ corosync_prometheus_config_file }} has changed since the playbook read it. Run the playbook again."
      when: _corosync_prometheus_now.stat.checksum != _corosync_prometheus_present.content | b64decode | checksum

    - name: Note that Prometheus needs a reload
      ansible.builtin.file:
        path: "{{ _corosync_prometheus_reloaded }}"
        state: absent
      diff: false

    # Without a mode and an owner, the file keeps its own. No backup: the edit loses nothing, and Ansible's backup
    # can fail on overlayfs.
    - name: Add the rules and the job to the configuration  # noqa: risky-file-permissions
      ansible.builtin.copy:
        content: "{{ _corosync_prometheus_edit.text }}"
        dest: "{{ corosync_prometheus_config_file }}"
        follow: true
      notify: Check and reload Prometheus

# This does not look at the time of the configuration, because the user decides when their own edits take effect.
- name: Reload if an earlier run has ended before its reload
  ansible.builtin.command:
    argv: [find, "{{ _corosync_prometheus_directory }}/", -name, "*.yml", -newer, "{{ _corosync_prometheus_reloaded }}"]
  register: _corosync_prometheus_newer
  failed_when: false
  changed_when: _corosync_prometheus_newer.rc != 0 or _corosync_prometheus_newer.stdout | length > 0
  check_mode: false
  notify: Check and reload Prometheus

# systemd only sends a signal. So it reports success even if Prometheus cannot read a file, for example.
- name: Reload if Prometheus has rejected its last reload
  ansible.builtin.uri:
    url: http://localhost:9090/metrics
    return_content: true
    use_proxy: false
  register: _corosync_prometheus_metrics
  failed_when: false
  changed_when: _corosync_prometheus_metrics.content | default('') is search('(?m)^prometheus_config_last_reload_successful 0')
  check_mode: false
  notify: Check and reload Prometheus

- name: Say what was replaced or left alone
  ansible.builtin.debug:
    msg: "{{ [corosync_prometheus_config_file ~ ':'] + _corosync_prometheus_edit.notes }}"
  when: _corosync_prometheus_edit.notes | length > 0

- name: Find out whether Prometheus starts at boot  # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [systemctl, is-enabled, "{{ corosync_prometheus_service }}"]
  register: _corosync_prometheus_at_boot
  failed_when: false
  changed_when: false
  check_mode: false

- name: Say if it does not
  ansible.builtin.debug:
    msg: >-
      Prometheus runs, but does not start at boot, so you get no alerts after the next reboot.
      Unless Pacemaker or another program starts it, run: systemctl enable {{ corosync_prometheus_service | quote }}
  when: _corosync_prometheus_at_boot.stdout in ['disabled', 'enabled-runtime']
