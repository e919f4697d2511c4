# SPDX-License-Identifier: Apache-2.0
# Targets that get a new label while Prometheus restarts, and a Prometheus that is new.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  # The old series end at 5:00 without being marked as stale. Quorum is lost at 6:00.
  - name: a new label, then all nodes lose quorum
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="a:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="prod", node_id="2", node="node2"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="b:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="a:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="a:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", site="x", cluster_name="prod", node_id="1", node="node1"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", site="x"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", site="x"}', values: _x22 1x1 0x28}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", site="x"}', values: _x22 0x1 6+15x28}
      - {series: 'up{job="corosync", instance="b:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", site="x", cluster_name="prod", node_id="2", node="node2"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", site="x"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", site="x"}', values: _x22 1x1 0x28}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", site="x"}', values: _x22 0x1 6+15x28}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 5m45s}
      - expr: group by (alertname, cluster, instance) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{labels: '{alertname="CorosyncClusterQuorumLost", cluster="prod"}', value: 1}]

  - name: a new label, then a node is cut off
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="a:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="prod", node_id="2", node="node2"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="b:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="a:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="a:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", site="x", cluster_name="prod", node_id="1", node="node1"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", site="x"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", site="x"}', values: _x22 1x1 0x28}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", site="x"}', values: _x22 0x1 6+15x28}
      - {series: 'up{job="corosync", instance="b:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", site="x", cluster_name="prod", node_id="2", node="node2"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", site="x"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", site="x"}', values: _x22 1x30}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", site="x"}', values: _x22 0x30}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 6m15s}
      - expr: group by (alertname, cluster, instance) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 6m30s
        exp_samples: [{labels: '{alertname="CorosyncQuorumLost", cluster="prod", instance="a:1"}', value: 1}]

  - name: the new label is `cluster`, then a node is cut off
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="a:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="prod", node_id="2", node="node2"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="b:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="a:1", cluster="prod"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="prod"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="prod", cluster_name="prod", node_id="1", node="node1"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="prod"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="prod"}', values: _x22 1x1 0x28}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="prod"}', values: _x22 0x1 6+15x28}
      - {series: 'up{job="corosync", instance="b:1", cluster="prod"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="prod"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="prod", cluster_name="prod", node_id="2", node="node2"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="prod"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="prod"}', values: _x22 1x30}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="prod"}', values: _x22 0x30}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 6m15s}
      - expr: group by (alertname, cluster, instance) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 6m30s
        exp_samples: [{labels: '{alertname="CorosyncQuorumLost", cluster="prod", instance="a:1"}', value: 1}]

  - name: the new label is `cluster`, then all nodes lose quorum
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="a:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="prod", node_id="2", node="node2"}', values: 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="b:1"}', values: 2x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1"}', values: 0x20}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="prod", node_id="1", node="node1"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: _x22 1x1 0x28}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x22 0x1 6+15x28}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: _x22 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: _x22 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="prod", node_id="2", node="node2"}', values: _x22 1x30}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: _x22 2x30}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: _x22 1x1 0x28}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x22 0x1 6+15x28}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 5m45s}
      - expr: group by (alertname, cluster, instance) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{labels: '{alertname="CorosyncClusterQuorumLost", cluster="east"}', value: 1}]

  - name: a new Prometheus sees a node first that has just lost quorum
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x40}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="a:1"}', values: 2x40}
      - {series: 'corosync_quorate{job="corosync", instance="a:1"}', values: 0x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 6+15x40}
      - {series: 'up{job="corosync", instance="b:1"}', values: _x1 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1"}', values: _x1 1x40}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="prod", node_id="2", node="node2"}', values: _x1 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="b:1"}', values: _x1 2x40}
      - {series: 'corosync_quorate{job="corosync", instance="b:1"}', values: _x1 1x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1"}', values: _x1 0x40}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 0s}
      - expr: group by (alertname, cluster, instance) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 2m
        exp_samples: [{labels: '{alertname="CorosyncQuorumLost", cluster="prod", instance="a:1"}', value: 1}]
