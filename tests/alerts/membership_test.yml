# SPDX-License-Identifier: Apache-2.0
# Missing nodes, and nodes that repeatedly leave and join.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  # node2 has no exporter; c is cut off and misses all others.
  - name: node2 is gone, as nodes with quorum see it
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 0x80}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: 1x80}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 1x20 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x80}
      - {series: 'corosync_node_member{job="corosync", instance="c:1", cluster="east", node_id="1", node="node1"}', values: 0x80}
      - {series: 'corosync_node_member{job="corosync", instance="c:1", cluster="east", node_id="3", node="node3"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: _x7 20+15x73}
    alert_rule_test:
      - {alertname: CorosyncMemberMissing, eval_time: 8m}
      - alertname: CorosyncMemberMissing
        eval_time: 8m30s
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, cluster: east, node_id: "2", node: node2}
            exp_annotations:
              summary: A configured node is not a member of the cluster.
              description: "node2 (id 2) is not a member of cluster east. Check that it is on, and that corosync runs there."
              runbook_url: /consoles/corosync-runbook.html#corosyncmembermissing

  # Prometheus may mark an old series as stale only two scrapes after the reload.
  - name: a reload adds the label cluster while node2 is gone
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20 _x2 stale}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 0x20 _x2 stale}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 900+15x20 stale}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: _x21 1x20}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: _x21 0x20}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: _x21 1215+15x20}
    promql_expr_test:
      - expr: group by (cluster, node, alertstate) (ALERTS{alertname="CorosyncMemberMissing"})
        eval_time: 8m15s
        exp_samples: [{labels: '{cluster="east", node="node2", alertstate="firing"}', value: 1}]

  # In west, a failed scrape follows. In north, the quorum is lost a scrape later.
  - name: node2 is gone, and is then deleted from corosync.conf
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 0x19 stale}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 900+15x19 stale}
      - {series: 'up{job="corosync", instance="b:1", cluster="west"}', values: 1x20 0 1x38}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="west"}', values: 1x20 stale 1x38}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="west", node_id="1", node="node1"}', values: 1x20 stale 1x38}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="west"}', values: 1x20 stale 1x38}
      - {series: 'corosync_node_member{job="corosync", instance="b:1", cluster="west", node_id="2", node="node2"}', values: 0x19 stale}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="b:1", cluster="west", node_id="2", node="node2"}', values: 900+15x19 stale}
      - {series: 'up{job="corosync", instance="c:1", cluster="north"}', values: 1x60}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="north"}', values: 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="c:1", cluster="north", node_id="1", node="node1"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="north"}', values: 1x20 0x39}
      - {series: 'corosync_node_member{job="corosync", instance="c:1", cluster="north", node_id="2", node="node2"}', values: 0x19 stale}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="c:1", cluster="north", node_id="2", node="node2"}', values: 900+15x19 stale}
    promql_expr_test:
      - expr: group by (cluster) (ALERTS{alertname="CorosyncMemberMissing", alertstate="firing"})
        eval_time: 4m45s
        exp_samples: [{labels: '{cluster="east"}', value: 1}, {labels: '{cluster="west"}', value: 1}, {labels: '{cluster="north"}', value: 1}]
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncMemberMissing", alertstate="firing"}[10m1s])', eval_time: 15m}

  - name: without a quorum provider there is no verdict, and members all the same
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 0x80}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncMemberMissing", alertstate="firing", severity="warning", job="corosync", cluster="east", node_id="2", node="node2"}', value: 1}

  - name: node3 comes and goes every six minutes
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: 0x5 1x5 2x5 3x5 4x5 5x40}
    alert_rule_test:
      - {alertname: CorosyncMembershipFlapping, eval_time: 17m}
      - alertname: CorosyncMembershipFlapping
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, cluster: east}
            exp_annotations:
              summary: A node leaves and joins the cluster again and again.
              description: "A node of cluster east has left about 5 times in half an hour. The status pages show which one. Check its load and its network."
              runbook_url: /consoles/corosync-runbook.html#corosyncmembershipflapping

  # A rolling restart of 16 nodes: many ring changes, but a has seen each node join only once or twice.
  - name: a rolling restart of a large cluster is no flapping
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_membership_changes_total{job="corosync", instance="a:1", cluster="east"}', values: 0+2x30 60x30}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x60}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 1h}

  # Between two samples, increase() returns more than the number of events.
  - name: three events in half an hour are not too many
    interval: 20s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x400}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 1x400}
      - {series: 'corosync_totem_token_losses_total{job="corosync", instance="a:1", cluster="east", phase="operational"}', values: 0x100 1x20 2x20 3x250}
      - {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 0x100 1x20 2x20 3x250}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 0x121 1x20 2x250}
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertname=~"Corosync(MembershipFlapping|LinkFlapping|TokenLosses)"}[2h]))
        eval_time: 80m
