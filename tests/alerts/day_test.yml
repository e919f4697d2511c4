# SPDX-License-Identifier: Apache-2.0
# Links compared with the day before. Evaluated once an hour, because each evaluation costs 8 ms of CPU time.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 1h
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: against the day before where there is one
    interval: 1h
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_link_latency_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 0.0004x20 0.0024x40}
    promql_expr_test:
      - expr: ALERTS{alertname="CorosyncLinkLatencyHigh"}
        eval_time: 30h
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncLinkLatencyHigh", alertstate="firing", severity="warning", job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', value: 1}
