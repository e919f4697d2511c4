# SPDX-License-Identifier: Apache-2.0
# Links to an exporter. tests/check-alerts shows that all alerts, also the full ones, make them in the same way.
rule_files:
  - ../../deploy/prometheus/basic.rules.yml
evaluation_interval: 1m

tests:
  - name: a link gets the default port if the instance has none
    interval: 1m
    input_series:
      - {series: 'corosync_down_seconds{job="corosync", instance="node1"}', values: 200x5}
      - {series: 'corosync_down_seconds{job="corosync", instance="10.0.0.1"}', values: 200x5}
      - {series: 'corosync_down_seconds{job="corosync", instance="[fd00::1]"}', values: 200x5}
      - {series: 'corosync_down_seconds{job="corosync", instance="node2:9100"}', values: 200x5}
      - {series: 'corosync_down_seconds{job="corosync", instance="[fd00::2]:9100"}', values: 200x5}
    alert_rule_test:
      - alertname: CorosyncDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "node1"}
            exp_annotations:
              summary: Corosync is not running on a node, or accepts no connection.
              description: "Corosync on node1 is stopped or has crashed. See systemctl status corosync."
              runbook_url: http://node1:10056/runbook#corosyncdown
          - exp_labels: {severity: warning, job: corosync, instance: "10.0.0.1"}
            exp_annotations:
              summary: Corosync is not running on a node, or accepts no connection.
              description: "Corosync on 10.0.0.1 is stopped or has crashed. See systemctl status corosync."
              runbook_url: http://10.0.0.1:10056/runbook#corosyncdown
          - exp_labels: {severity: warning, job: corosync, instance: "[fd00::1]"}
            exp_annotations:
              summary: Corosync is not running on a node, or accepts no connection.
              description: "Corosync on [fd00::1] is stopped or has crashed. See systemctl status corosync."
              runbook_url: http://[fd00::1]:10056/runbook#corosyncdown
          - exp_labels: {severity: warning, job: corosync, instance: "node2:9100"}
            exp_annotations:
              summary: Corosync is not running on a node, or accepts no connection.
              description: "Corosync on node2:9100 is stopped or has crashed. See systemctl status corosync."
              runbook_url: http://node2:9100/runbook#corosyncdown
          - exp_labels: {severity: warning, job: corosync, instance: "[fd00::2]:9100"}
            exp_annotations:
              summary: Corosync is not running on a node, or accepts no connection.
              description: "Corosync on [fd00::2]:9100 is stopped or has crashed. See systemctl status corosync."
              runbook_url: http://[fd00::2]:9100/runbook#corosyncdown
