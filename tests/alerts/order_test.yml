# SPDX-License-Identifier: Apache-2.0
# Prometheus evaluates groups at different times. Here, the names come last, so after a host has returned, the other
# rules do not know its cluster yet.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow, corosync-names]

tests:
  - name: all hosts of a cluster without quorum go down, and the first one returns
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x24 0x20 1x40}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x24 0x60}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x24 stale _x20 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x24 stale}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0x4 stale _x19 0x40}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x20 0x4 stale}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 6+15x4 stale _x19 1+15x40}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x20 6+15x4 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 6+15x3 stale _x27 16+15x33}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x20 6+15x3 stale}
    promql_expr_test:
      # The alert fires without a gap from 5:15 to 15:00.
      - expr: count_over_time(ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}[15m])
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CorosyncClusterQuorumLost", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 40}
