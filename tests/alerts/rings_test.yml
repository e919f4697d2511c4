# SPDX-License-Identifier: Apache-2.0
# Corosync 2.4: redundant rings, and no series of links.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: ring 1 is faulty from 2:00, and ring 0 was for half a minute
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 1x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}', values: 1x60}
      - {series: 'corosync_rrp_ring_faulty{job="corosync", instance="a:1", cluster="east", ring="0"}', values: 0 1x2 0x56}
      - {series: 'corosync_rrp_ring_faulty{job="corosync", instance="a:1", cluster="east", ring="1"}', values: 0x7 1x52}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_rrp_ring_faulty{job="corosync", instance="b:1", cluster="east", ring="0"}', values: 0 1x2 0x56}
      - {series: 'corosync_rrp_ring_faulty{job="corosync", instance="b:1", cluster="east", ring="1"}', values: 0x7 1x52}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x60}
    alert_rule_test:
      - {alertname: CorosyncRingFaulty, eval_time: 1m15s}
      - {alertname: CorosyncRingFaulty, eval_time: 2m45s}
      - alertname: CorosyncRingFaulty
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, cluster: east, ring: "1"}
            exp_annotations:
              summary: A redundant ring is faulty, so the cluster depends on the other one.
              description: "Corosync has marked ring 1 of cluster east as faulty. Ping each node's address on that ring."
              runbook_url: /consoles/corosync-runbook.html#corosyncringfaulty
    promql_expr_test:
      # No other rule takes the missing links for broken ones, or their number for 0.
      - expr: group by (alertname) (last_over_time(ALERTS[15m]))
        eval_time: 15m
        exp_samples: [{labels: '{alertname="CorosyncRingFaulty"}', value: 1}]
      - {expr: 'cluster:corosync_links_down:sum', eval_time: 15m}
