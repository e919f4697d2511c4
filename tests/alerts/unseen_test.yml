# SPDX-License-Identifier: Apache-2.0
# Clusters of which Prometheus reaches no exporter, or only those without a corosync.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: no exporter answers from 2:00 to 4:30
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 0x9 1x30}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x7 0x9 1x30}
    alert_rule_test:
      - {alertname: CorosyncExporterDown, eval_time: 3m}
      - alertname: CorosyncExporterDown
        eval_time: 3m15s
        exp_alerts:
          - exp_labels: {severity: critical, job: corosync, cluster: east}
            exp_annotations:
              summary: Prometheus has lost sight of the cluster, and has seen no node with quorum since.
              description: "Some or all exporters of cluster east stopped answering, and none reports quorum. Run corosync-quorumtool -s on a node: the network may have failed for corosync, too."
              runbook_url: /consoles/corosync-runbook.html#corosyncexporterdown

  - name: no exporter answers for a minute
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 0x4 1x30}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x7 0x4 1x30}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}[10m])
        eval_time: 10m

  - name: two machines reboot one after the other, without a pause
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 0x11 1x30}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x18 0x11 1x30}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 stale _x11 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x18 stale _x11 1x30}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}[10m])
        eval_time: 10m

  - name: Prometheus does not run for four minutes, and its first scrapes fail
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 _x16 0 0 1x30}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x7 _x16 0 0 1x30}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}[10m])
        eval_time: 10m

  - name: the only exporter of a cluster does not answer
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 0x40}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}[10m])
        eval_time: 10m

  # The alert fires without a gap from 3:15.
  - name: no exporter answers from 2:00, and the first returns at 4:30 without corosync
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 0x9 1x30}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x7 0x40}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x7 stale _x9 0x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x7 stale _x9 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x7 stale _x9 2x30}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x7 stale _x9 3+15x30}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: [{labels: '{alertname="CorosyncExporterDown", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 28}]

  - name: b is off, and corosync restarts on a for three minutes
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x48}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x3 0x44}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x11 0x11 1x24}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x48}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x48}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x11 3+15x11 0x24}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}[10m])
        eval_time: 10m
