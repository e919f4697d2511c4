# SPDX-License-Identifier: Apache-2.0
# The recording rules about single nodes. minute_test.yml has those about a cluster.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: a is cut off at 1:00, corosync ends on b, c is refused, and d stops answering
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x20}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x20}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x20}
      - {series: 'up{job="corosync", instance="d:1", cluster="east"}', values: 1x4 0x15}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x4 0x15}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 0x20}
      - {series: 'corosync_up{job="corosync", instance="d:1", cluster="east"}', values: 1x4 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="d:1", cluster="east", cluster_name="east", node_id="4", node="node4"}', values: 1x4 stale}
      - {series: 'corosync_ring_leader_node_id{job="corosync", instance="a:1", cluster="east"}', values: 3x4 1x15}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="c:1", cluster="east", reason="access"}', values: 1x20}
    promql_expr_test:
      - expr: sum by (instance) (instance:corosync_cluster:info{cluster="east"})
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}
          - {labels: '{instance="b:1"}', value: 1}
          - {labels: '{instance="c:1"}', value: 1}
      - expr: sum by (instance) (instance:corosync_node:info{node="node4"})
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="d:1"}', value: 1}
      - expr: sum by (instance) (instance:corosync_exporter:up)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}
          - {labels: '{instance="b:1"}', value: 1}
          - {labels: '{instance="c:1"}', value: 1}
          - {labels: '{instance="d:1"}', value: 0}
      - expr: sum by (instance) (instance:corosync_ring_leader:node_id)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}
      - expr: sum by (instance) (instance:corosync_access:refused{reason="access"})
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="c:1"}', value: 1}

  - name: a was reset, and one of its two links is down
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x8}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x8}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="a:1", cluster="east"}', values: 7100+15x8}
      - {series: 'corosync_host_last_reset_timestamp_seconds{job="corosync", instance="a:1", cluster="east", quorum="held"}', values: 3500x8}
      - {series: 'corosync_host_last_reset_detected_timestamp_seconds{job="corosync", instance="a:1", cluster="east"}', values: 3600x8}
      - {series: 'corosync_link_connected{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 1x8}
      - {series: 'corosync_link_mtu_bytes{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 1397x8}
      - {series: 'corosync_link_connected{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="1"}', values: 0x8}
      - {series: 'corosync_link_mtu_bytes{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="1"}', values: 469x8}
    promql_expr_test:
      - expr: sum by (instance) (instance:corosync_host_reset:timestamp_seconds{quorum="held"})
        eval_time: 1m30s
        exp_samples:
          - {labels: '{instance="a:1"}', value: 3500}
      - {expr: 'sum by (instance) (instance:corosync_host_reset:timestamp_seconds)', eval_time: 1m45s}
      - expr: sum by (instance) (link:corosync_link_mtu_bytes:connected{from="1"})
        eval_time: 1m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1397}
