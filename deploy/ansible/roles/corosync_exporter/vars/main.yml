# SPDX-License-Identifier: Apache-2.0
---
_corosync_exporter_name: prometheus-corosync-exporter
_corosync_exporter_manager: "{{ ansible_facts.pkg_mgr | replace('dnf5', 'dnf') | replace('yum', 'dnf') }}"
_corosync_exporter_format: "{{ 'deb' if _corosync_exporter_manager == 'apt' else 'rpm' }}"
_corosync_exporter_source_url: >-
  {{ corosync_exporter_repository | regex_replace('/$', '') }}/corosync-exporter{{
     '.repo' if _corosync_exporter_format == 'rpm'
     else '-ubuntu.sources' if ansible_facts.distribution == 'Ubuntu' else '.sources' }}
_corosync_exporter_source_files:
  apt: /etc/apt/sources.list.d/corosync-exporter.sources
  dnf: /etc/yum.repos.d/corosync-exporter.repo
  zypper: /etc/zypp/repos.d/corosync-exporter.repo

_corosync_exporter_header: "# Written by the Ansible role corosync_exporter, which undoes your changes."
_corosync_exporter_defaults_file: /etc/default/prometheus-corosync-exporter
_corosync_exporter_defaults_text: "{{ _corosync_exporter_defaults.content | default('') | b64decode }}"
_corosync_exporter_args_pattern: (?m)^[ \t]*ARGS=("[^"]*"|'[^']*'|.*).*\n?
# Without quotes, and each as --NAME=VALUE.
_corosync_exporter_present_args: >-
  {{ (([''] + _corosync_exporter_defaults_text | regex_findall(_corosync_exporter_args_pattern))
      | last | regex_replace(_corosync_exporter_quote_pattern, '')).split() | join(' ') | regex_replace(' (?!-)', '=') | split }}
_corosync_exporter_quote_pattern: '["''\\]'
_corosync_exporter_web_file: /etc/corosync-exporter.yml
_corosync_exporter_web_config: >-
  {{ {'tls_server_config': corosync_exporter_tls_server_config,
      'http_server_config': corosync_exporter_http_server_config,
      'basic_auth_users': corosync_exporter_basic_auth_users} | dict2items | selectattr('value') | list | items2dict }}
_corosync_exporter_web_text: "{{ _corosync_exporter_header }}\n{{ _corosync_exporter_web_config | default({}) | to_nice_yaml(indent=2) }}"
_corosync_exporter_present_web_text: "{{ _corosync_exporter_present_web.content | default('') | b64decode }}"
_corosync_exporter_restart_due: /run/prometheus-corosync-exporter.restart-due  # a boot restarts the exporter, too
_corosync_exporter_args: >-
  {{ (['--web.listen-address=' ~ corosync_exporter_web_listen_address]
      if corosync_exporter_web_listen_address != ':10056' else [])
     + (['--web.config.file=' ~ _corosync_exporter_web_file] if _corosync_exporter_web_config else [])
     + corosync_exporter_flags }}

_corosync_exporter_address_pattern: '([A-Za-z0-9_.-]*|\[[0-9A-Fa-f:.]+\]):[1-9][0-9]{0,4}$'
# The flags of the service, so that a misspelt one is noticed before the program is on the node.
_corosync_exporter_flag_pattern: "^--((no-)?collector[.](links|totem|process|client-queues)|corosync[.]config-file=|(web[.](listen-address|telemetry-path)\
  |corosync[.](poll-interval|stale-after|config-file)|fencing[.]watchdog-timeout|config[.]ignore-check|storage[.]path\
  |log[.](level|format))=[]A-Za-z0-9_.,:/@%+=[-]+)$"
