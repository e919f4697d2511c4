# SPDX-License-Identifier: Apache-2.0
# Changes nothing.
---
- name: Check the variables
  ansible.builtin.assert:
    that: not item.wrong
    fail_msg: "{{ item.rule }}: {{ item.wrong | join(', ') }}"
    quiet: true
  loop_control:
    label: "{{ item.rule }}"
  loop:
    - rule: The role has no such variable
      wrong: >-
        {{ query('varnames', '^corosync_exporter_')
           | difference((lookup('file', role_path ~ '/meta/argument_specs.yml') | from_yaml).argument_specs.main.options | list) }}
    - rule: corosync_exporter_flags takes only flags of the service, as --NAME=VALUE without spaces or quotes
      wrong: "{{ corosync_exporter_flags | reject('match', _corosync_exporter_flag_pattern) | list if corosync_exporter_flags is not string
        else ['a list of them'] }}"
    - rule: corosync_exporter_web_listen_address must be HOST:PORT or :PORT
      wrong: "{{ [corosync_exporter_web_listen_address | string] | reject('match', _corosync_exporter_address_pattern) | list }}"
    - rule: corosync_exporter_target must be HOST:PORT
      wrong: "{{ [corosync_exporter_target | default('a:1') | string] | reject('match', '[^/ ]+:[0-9]+$') | list }}"
    - rule: corosync_exporter_repository must begin with https:// or http://
      wrong: "{{ [corosync_exporter_repository] | select | reject('match', 'https?://') | list }}"
    - rule: corosync_exporter_basic_auth_users needs a bcrypt hash, not a password, for
      wrong: "{{ corosync_exporter_basic_auth_users | dict2items | rejectattr('value', 'match', '[$]2[aby][$].{56}$') | map(attribute='key') | list }}"
    - rule: corosync_exporter_tls_server_config needs absolute paths
      wrong: "{{ corosync_exporter_tls_server_config | dict2items | selectattr('key', 'search', '_file$') | map(attribute='value')
        | reject('match', '/') | list }}"

- name: Find out the node's system
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", distribution, pkg_mgr, python]

- name: Check that there is a package for the node
  ansible.builtin.assert:
    that:
      - _corosync_exporter_manager in _corosync_exporter_source_files
      - >-
        corosync_exporter_repository | length > 0
        or (corosync_exporter_package is file and corosync_exporter_package.endswith('.' ~ _corosync_exporter_format))
    fail_msg: >-
      The role needs apt, dnf or zypper, and a .{{ _corosync_exporter_format }} for this node. It has {{ _corosync_exporter_manager }}
      and corosync_exporter_package={{ corosync_exporter_package }}. Run deploy/deb, or set that variable or corosync_exporter_repository.
    quiet: true

# The module uri of ansible-core 2.14 fails for HTTPS with Python 3.12 and newer, and a node may lack curl.
- name: Fetch the file that adds corosync_exporter_repository
  ansible.builtin.command:
    argv:
      - "{{ ansible_facts.python.executable }}"
      - -c
      - |
        import sys, urllib.request
        try:
            sys.stdout.buffer.write(urllib.request.urlopen(sys.argv[1], timeout=30).read())
        except (OSError, ValueError) as error:
            sys.exit(f'{sys.argv[1]}: {error}')
      - "{{ _corosync_exporter_source_url }}"
    strip_empty_ends: false
  changed_when: false
  register: _corosync_exporter_source
  failed_when: _corosync_exporter_source.stdout | default('') is not search('(?m)^(Signed-By:|gpgcheck=1)')
  check_mode: false
  when: corosync_exporter_repository | length > 0

- name: Look for corosync and the exporter
  ansible.builtin.stat:
    path: "{{ item }}"
    get_checksum: false
  loop:
    - /etc/corosync/corosync.conf
    - /usr/bin/corosync-exporter
    - /etc/systemd/system/{{ _corosync_exporter_name }}.service
    - "{{ _corosync_exporter_defaults_file }}"
  register: _corosync_exporter_files

- name: Read the present flags
  ansible.builtin.slurp:
    src: "{{ _corosync_exporter_defaults_file }}"
  register: _corosync_exporter_defaults
  failed_when: _corosync_exporter_defaults.content is not defined and _corosync_exporter_files.results[3].stat.exists

- name: Check the node
  ansible.builtin.assert:
    that: item.holds | bool
    fail_msg: "{{ item.otherwise }}"
    quiet: true
  loop_control:
    label: "{{ item.rule }}"
  vars:
    _corosync_exporter_lost: >-
      {{ [] if _corosync_exporter_defaults_text.startswith(_corosync_exporter_header) else _corosync_exporter_present_args
         | difference(_corosync_exporter_args + ['--web.listen-address=' ~ corosync_exporter_web_listen_address]) }}
  loop:
    - rule: It has corosync
      holds: "{{ _corosync_exporter_files.results[0].stat.exists }}"
      otherwise: There is no /etc/corosync/corosync.conf. The group corosync is only for nodes of a cluster.
    - rule: The exporter is not from the archive
      holds: "{{ not _corosync_exporter_files.results[2].stat.isreg | default(false) }}"
      otherwise: "{{ _corosync_exporter_files.results[2].item }} would hide the package's unit. Run ./install --remove of the archive."
    - rule: No flag gets lost
      holds: "{{ _corosync_exporter_lost | length == 0 }}"
      otherwise: >-
        {{ _corosync_exporter_defaults_file }} has flags that the role would remove: {{ _corosync_exporter_lost | join(' ') }}.
        To keep them, list them in corosync_exporter_flags; otherwise delete them from that file.{{
        ' For --web.config.file, put the blocks of its file into corosync_exporter_tls_server_config,
        corosync_exporter_http_server_config and corosync_exporter_basic_auth_users, and delete the flag.'
        if _corosync_exporter_lost | select('match', '--web.config.file') | list else '' }}{{
        ' For --web.listen-address, set corosync_exporter_web_listen_address.'
        if _corosync_exporter_lost | select('match', '--web.listen-address') | list else '' }}

# If it has not, the program is there, but may lack its user and its access to corosync.
- name: Ask whether dpkg has finished with the package
  ansible.builtin.command: dpkg-query --status {{ _corosync_exporter_name }}
  register: _corosync_exporter_dpkg
  failed_when: false
  changed_when: false
  check_mode: false
  when: _corosync_exporter_format == 'deb'

- name: Remember the results
  ansible.builtin.set_fact:
    _corosync_exporter_checked: true
    _corosync_exporter_is_installed: >-
      {{ _corosync_exporter_files.results[1].stat.exists
         and _corosync_exporter_dpkg.stdout | default('') is not search('(?m)^Status: .* (half-|unpacked)') }}

- name: Let the installed program check its settings
  ansible.builtin.include_tasks: check_settings.yml
  when: _corosync_exporter_is_installed
