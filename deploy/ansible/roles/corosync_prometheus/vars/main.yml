# SPDX-License-Identifier: Apache-2.0
---
_corosync_prometheus_directory: "{{ corosync_prometheus_config_file | dirname }}/corosync"
_corosync_prometheus_rule_files: [corosync.recording.rules.yml, corosync.alerts.rules.yml]
_corosync_prometheus_job:
  job_name: "{{ corosync_prometheus_job }}"
  scrape_interval: 15s
  file_sd_configs:
    - files: [corosync/targets.yml]
