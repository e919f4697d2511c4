# SPDX-License-Identifier: Apache-2.0
# The recording rules about single nodes. minute_test.yml has those about a cluster.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow, corosync-nodes]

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
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x4 0x15}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x4 stale}
      - {series: 'corosync_quorate{job="corosync", instance="d:1", cluster="east"}', values: 1x4 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x4 8+15x15}
      - {series: 'corosync_ring_leader_node_id{job="corosync", instance="a:1", cluster="east"}', values: 3x4 1x15}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x4 10+15x15}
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
      - expr: sum by (instance) (instance:corosync_quorum_loss:seconds)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 53}
      - {expr: 'sum by (instance) (instance:corosync_down:proven)', eval_time: 1m15s}
      - expr: sum by (instance) (instance:corosync_down:proven)
        eval_time: 1m30s
        exp_samples:
          - {labels: '{instance="b:1"}', value: 0}
      - expr: sum by (instance) (instance:corosync_quorate:known)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 0}
          - {labels: '{instance="d:1"}', value: 1}
      - expr: sum by (instance) (instance:corosync_quorate:known)
        eval_time: 3m15s
        exp_samples:
          - {labels: '{instance="a:1"}', value: 0}
      - expr: sum by (instance) (instance:corosync_ring_leader:node_id)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}
      - expr: sum by (instance) (instance:corosync_access:refused{reason="access"})
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="c:1"}', value: 1}

  - name: a had no quorum for 10 s, and b for 45 s
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x4 0x2 1x52}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x4 8+15x2 0x52}
      - {series: 'corosync_quorum_losses_total{job="corosync", instance="a:1", cluster="east"}', values: 0x4 1x55}
      - {series: 'corosync_quorum_losses_total{job="corosync", instance="b:1", cluster="east"}', values: 0x4 1x55}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0+15x60}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0+15x60}
      - {series: 'corosync_quorum_last_change_timestamp_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x5 72x55}
      - {series: 'corosync_quorum_last_change_timestamp_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x5 67x2 112x52}
    promql_expr_test:
      - expr: sum by (instance) (instance:corosync_quorum_losses:recent)
        eval_time: 5m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}
      - {expr: 'sum by (instance) (instance:corosync_quorum_losses:recent)', eval_time: 11m15s}

  - name: a and b both have quorum without the other
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x20}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: _x5 5+15x15}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0+15x20}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x5 70x15}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: 1x20}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: _x5 5+15x15}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0+15x20}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x5 71x15}
    promql_expr_test:
      - {expr: 'sum by (instance) (instance:corosync_quorate_and_missed:timestamp_seconds)', eval_time: 1m}
      - expr: sum by (instance) (instance:corosync_quorate_and_missed:timestamp_seconds)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 120}
          - {labels: '{instance="b:1"}', value: 120}
      - expr: sum by (instance) (instance:corosync_quorate_and_missed:ring_age_seconds)
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 50}
          - {labels: '{instance="b:1"}', value: 49}

  # Corosync had formed seven rings before its exporter started.
  - name: totem forms two rings that are not announced, from 1:00 to 2:30
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_totem_phase_entries_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 7x4 8x2 9x12}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 0x10 1x9}
      - {series: 'corosync_membership_unsettled_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x4 10+15x5 0x9}
    promql_expr_test:
      - expr: sum by (instance) (instance:corosync_unannounced_rings:count)
        eval_time: 1m
        exp_samples:
          - {labels: '{instance="a:1"}', value: 0}
      - expr: sum by (instance) (instance:corosync_unannounced_rings:count)
        eval_time: 1m15s
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}
      - expr: sum by (instance) (instance:corosync_unannounced_rings:count)
        eval_time: 2m30s
        exp_samples:
          - {labels: '{instance="a:1"}', value: 2}
      - expr: sum by (instance) (instance:corosync_unannounced_rings:count)
        eval_time: 2m45s
        exp_samples:
          - {labels: '{instance="a:1"}', value: 0}
      - {expr: 'sum by (instance) (instance:corosync_members:outdated)', eval_time: 1m15s}
      - expr: sum by (instance) (instance:corosync_members:outdated)
        eval_time: 1m30s
        exp_samples:
          - {labels: '{instance="a:1"}', value: 1}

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
