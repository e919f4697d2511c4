# SPDX-License-Identifier: Apache-2.0
# meta/argument_specs.yml explains them.
---
corosync_prometheus_config_file: /etc/prometheus/prometheus.yml
corosync_prometheus_service: prometheus
corosync_prometheus_promtool: promtool
corosync_prometheus_job: corosync
corosync_prometheus_scrape_options: {}
corosync_prometheus_runbook_url: ""
corosync_prometheus_keep_labels: []
corosync_prometheus_retire_targets: false
