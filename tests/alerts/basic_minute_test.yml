# SPDX-License-Identifier: Apache-2.0
# The pages of the basic alerts, with scrapes every 15 s and Prometheus's default for rules. Each check counts the
# evaluations at which one fires.
rule_files:
  - ../../deploy/prometheus/basic.rules.yml
evaluation_interval: 1m

tests:
  - name: a loss of 58 s lies between two evaluations
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x7 10+15x3 0x28}
    promql_expr_test:
      # At 3m, after the loss.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])) or vector(0)
        eval_time: 3m
        exp_samples: [{labels: "{}", value: 1}]

  - name: a node without quorum is fenced and stays off, until its target is removed
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x12 0x228 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x7 10+15x4 stale}
    promql_expr_test:
      # From 3m to 60m.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[2h])) or vector(0)
        eval_time: 70m
        exp_samples: [{labels: "{}", value: 58}]

  - name: it boots, and has no quorum for five more minutes
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x12 0x11 1x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x7 10+15x4 stale _x17 10+15x14 0x40}
      - {series: 'corosync_quorum_lost_since_start{job="corosync", instance="a:1"}', values: 0x7 1x4 stale _x11 0x60}
    promql_expr_test:
      # From 3m to 12m, also at 8m, when the metric says 25 s.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])) or vector(0)
        eval_time: 20m
        exp_samples: [{labels: "{}", value: 10}]

  - name: after a boot, a node needs 115 s to find the others
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x7 stale _x7 10 25 0x20}
      - {series: 'corosync_quorum_lost_since_start{job="corosync", instance="a:1"}', values: 0x40}
    promql_expr_test:
      # Never.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])) or vector(0)
        eval_time: 10m
        exp_samples: [{labels: "{}", value: 0}]

  - name: the monitor reboots, and its scrapes fail for 30 s
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x10 _x12 0 0 1x20}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x10 _x14 1x20}
      - {series: 'corosync_cluster_info{job="corosync", instance="a:1", cluster_name="east"}', values: 1x10 _x14 1x20}
    promql_expr_test:
      # Never.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])) or vector(0)
        eval_time: 10m
        exp_samples: [{labels: "{}", value: 0}]

  - name: the monitor reboots, and its scrapes fail for good
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x10 _x12 0x22}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x10}
      - {series: 'corosync_cluster_info{job="corosync", instance="a:1", cluster_name="east"}', values: 1x10}
    promql_expr_test:
      # From 7m on.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])) or vector(0)
        eval_time: 10m
        exp_samples: [{labels: "{}", value: 4}]

  - name: corosync ends on the only node, and then the node goes off
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x23 0x20}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x8 0x14 stale}
      - {series: 'corosync_cluster_info{job="corosync", instance="a:1", cluster_name="east"}', values: 1x23 stale}
    promql_expr_test:
      # From 5m to 10m, without a gap at 6m.
      - expr: sum(count_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])) or vector(0)
        eval_time: 10m
        exp_samples: [{labels: "{}", value: 6}]
