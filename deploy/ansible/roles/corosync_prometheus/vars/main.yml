# SPDX-License-Identifier: Apache-2.0
---
_corosync_prometheus_directory: "{{ corosync_prometheus_config_file | dirname }}/corosync"
_corosync_prometheus_targets_file: "{{ _corosync_prometheus_directory }}/targets.yml"
_corosync_prometheus_reloaded: "{{ _corosync_prometheus_directory }}/.reloaded"  # has the time of the last reload
_corosync_prometheus_rule_files: [corosync.recording.rules.yml, corosync.alerts.rules.yml]
# Checks a copy of the configuration in the next argument. The copy lies beside the original, which may have relative paths.
# In the role's own job, it leaves out targets.yml, which the role replaces: if that is damaged, promtool would check nothing else.
_corosync_prometheus_check:
  - sh
  - -c
  - >-
    copy=$(mktemp "$1/.corosync.XXXXXX") && trap 'rm "$copy"' EXIT &&
    sed '/# BEGIN corosync-exporter/,/# END corosync-exporter/ s|corosync/targets[.]yml|.corosync.none.yml|' "$2" >"$copy" && "$0" check config "$copy"
  - "{{ corosync_prometheus_promtool }}"
  - "{{ corosync_prometheus_config_file | dirname }}"
_corosync_prometheus_loaded_files: "{{ _corosync_prometheus_loaded.stdout | default('') | regex_findall('(?m)^Checking (.*)') }}"
_corosync_prometheus_job:
  job_name: "{{ corosync_prometheus_job }}"
  scrape_interval: 15s
  file_sd_configs:
    - files: [corosync/targets.yml]
# The targets' labels must not replace those of the exporter, so this follows the user's own steps.
_corosync_prometheus_label_drop:
  action: labeldrop
  regex: check|cluster_name|flag|link|message|node|node_id|phase|quorum|reason|ring|severity|source
_corosync_prometheus_options: >-
  {{ corosync_prometheus_scrape_options | combine({'relabel_configs':
       corosync_prometheus_scrape_options.relabel_configs | default([], true) + [_corosync_prometheus_label_drop]}) }}
_corosync_prometheus_console: /consoles/corosync-runbook.html
# Prometheus's --web.external-url, as the runbook shows it; empty while it does not serve the runbook.
_corosync_prometheus_address: >-
  {{ _corosync_prometheus_served.content | default('') | regex_findall('<a href="(http[^"]*)/">Prometheus</a>') | join }}
