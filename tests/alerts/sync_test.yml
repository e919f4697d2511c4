# SPDX-License-Identifier: Apache-2.0
# Membership syncs that do not end (tests/unit/settlement_test.cpp has their shapes). Each fault begins at 3:00.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: a sync is stuck until 10:00
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x120}
      - {series: 'corosync_membership_unsettled_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x11 2+15x27 0x80}
    alert_rule_test:
      - {alertname: CorosyncSyncStuck, eval_time: 4m45s}
      - &stuck
        alertname: CorosyncSyncStuck
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: corosync, cluster: east}
            exp_annotations:
              summary: Corosync cannot finish a change of the membership. Its clients wait, and the reported quorum is out of date.
              description: "Cluster east has been changing its membership for two minutes. Nodes that wait: 1. Look for lost packets or a hanging quorum device in journalctl -u corosync."
              runbook_url: /consoles/corosync-runbook.html#corosyncsyncstuck
      - {<<: *stuck, eval_time: 9m45s}
      - {alertname: CorosyncSyncStuck, eval_time: 11m30s}
      - {alertname: CorosyncSyncStuck, eval_time: 30m}

  - name: the same with one scrape a minute
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x120}
      - {series: 'corosync_membership_unsettled_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x2 2+60x12}
    alert_rule_test:
      - {<<: *stuck, eval_time: 5m}
      - {<<: *stuck, eval_time: 10m}

  - name: two syncs wait for the default sync_timeout, and the exporter restarts
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x120}
      - {series: 'corosync_membership_unsettled_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x11 10 25 0x2 10 25 0x4 stale 0x40}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSyncStuck"}[10m])', eval_time: 10m}
