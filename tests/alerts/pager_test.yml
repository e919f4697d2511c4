# SPDX-License-Identifier: Apache-2.0
# The critical alerts without `for`: when they must fire at once, and when they must not fire at all.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  # Each corosync is scraped when it has been alone for 4 s. The switch blocks the traffic of the third one
  # for 40 s.
  - name: all nodes are restarted one after the other, for 20 s each
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0 1x100}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x30 0 1x100}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x40 0 1x100}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 stale 0 1x100}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x30 stale 0 1x100}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 1x40 stale 0x2 1x100}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 stale 4 0x100}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x30 stale 4 0x100}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x40 stale 10+15x2 0x100}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x132}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 3x132}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x30 3 0x100}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x30 stale _ 0x99}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x142}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: 3x142}
      - {series: 'corosync_down_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x40 3 0x100}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x40 stale _x3 0x97}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x122}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x122}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 3 0x100}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 stale _ 0x99}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[30m])', eval_time: 30m}

  # After a power failure, no node answers. Then the exporters start before corosync does, and each node is
  # alone until the next one starts.
  - name: a cluster starts, at one scrape a minute, node after node within a minute and a half
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: _x5 0 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: _x6 0 1x30}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: _x6 0 1x30}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: _x7 1x30}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x6 58 0x30}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x7 0x30}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: _x6 1x31}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: _x6 2x31}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x6 3 0x30}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x7 0x30}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: _x5 1x31}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: _x6 2x30}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x5 3 0x30}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x7 0x29}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[30m])', eval_time: 30m}

  - name: a node starts and stays alone, without wait_for_all
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 0 1x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: _ 0x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: _ 5+15x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x60}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x61}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x8 20+15x53}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x60}
    alert_rule_test:
      - {alertname: CorosyncQuorumLost, eval_time: 2m}
      - alertname: CorosyncQuorumLost
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: {severity: critical, job: corosync, instance: "a:1", cluster: east}
            exp_annotations:
              summary: A node has no quorum. Its HA services stop, or it is fenced.
              description: "a:1 ( of cluster east) has had no quorum since 1970-01-01 00:01:40 +0000 UTC or earlier. Check its links with corosync-cfgtool -s. Do not lower its expected votes."
              runbook_url: /consoles/corosync-runbook.html#corosyncquorumlost

  # First c is cut off, and a minute later all nodes are. Then corosync restarts on a, and the exporter
  # restarts on b.
  - name: a node is cut off, then all, and nothing that restarts meanwhile ends it
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40 0 1x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x100}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x100}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x24 0x15 stale 0x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x24 0x76}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 1x20 0x80}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x24 6+15x15 stale 231+15x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x24 6+15x24 2+15x50}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x20 6+15x80}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x102}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x40 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x24 6+15x16 stale _x5 15+15x54}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x100}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x24 6+15x24 stale _x6 17+15x43}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x100}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x20 6+15x79}
    promql_expr_test:
      # The first sample of the loss on the last two nodes is at 6:15. The alert fires without a gap until
      # 25:00.
      - expr: count_over_time(ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}[25m])
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="CorosyncClusterQuorumLost", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 76}
      # The alert of c, from 5:45 on, stays, because c still has no quorum.
      - expr: count_over_time(ALERTS{alertname="CorosyncQuorumLost", alertstate="firing", instance="c:1"}[25m])
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="CorosyncQuorumLost", alertstate="firing", severity="critical", job="corosync", instance="c:1", cluster="east"}', value: 78}
      # For the other nodes, only the alert of the cluster fires.
      - {expr: 'ALERTS{alertname="CorosyncQuorumLost", instance!="c:1"}', eval_time: 15m}
    alert_rule_test:
      - {alertname: CorosyncClusterQuorumLost, eval_time: 6m}

  # While quorum is new, the time of the restart does not count in favour of a node that has had it since.
  - name: corosync restarts on a node, and a minute after the node has quorum again, it is lost
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 stale 0 1x4 0x50}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 stale 4 0x4 6+15x50}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x82}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 stale _ 0x4 6+15x50 stale}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 6m45s}
      - expr: ALERTS{severity="critical"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 1}

  - name: quorum comes and goes, each time for 40 s
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x10 0x2 1x2 0x1 1x20}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 10+15x2 0x2 5.1+15x1 0x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 10+15x2 0x2 5.1 20.1 0x20 stale}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="CorosyncClusterQuorumLost"}', eval_time: 2m30s}
      - &rings
        expr: ALERTS{alertname="CorosyncClusterQuorumLost"}
        eval_time: 2m45s
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 1}
      - {expr: 'ALERTS{alertname="CorosyncClusterQuorumLost"}', eval_time: 3m30s}
      - {<<: *rings, eval_time: 4m15s}

  # The page of b is old: it had no quorum for 40 s then. Only c is without quorum permanently.
  - name: the cluster has quorum again, which not all pages show yet
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 10+15x1 0x30}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x10 10+15x2 0x30}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x10 10+15x30}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x10 0x1 1x27}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 10 25 0x27}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x10 0x2 1x26}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x10 10+15x2 0x26}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 1x10 0x29}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x10 10+15x29}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CorosyncClusterQuorumLost", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 2}
      - expr: group by (instance) (last_over_time(ALERTS{alertname="CorosyncQuorumLost"}[10m]))
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="c:1"}', value: 1}

  # A sync with a quorum device takes 30 s. The second corosync is frozen permanently.
  - name: corosync says nothing, for 33 s and for longer, at one scrape a minute
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x5 0 1x20}
      - {series: 'corosync_exporter_silence_seconds{job="corosync", instance="a:1", cluster="east"}', values: 1x5 33 1x20}
      - {series: 'corosync_exporter_call_in_flight_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x5 33 0x20}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x27}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x5 0x20}
      - {series: 'corosync_exporter_silence_seconds{job="corosync", instance="b:1", cluster="east"}', values: 1x5 36+60x20}
      - {series: 'corosync_exporter_call_in_flight_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x20}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x26}
    promql_expr_test:
      - expr: group by (alertname, instance, severity) (ALERTS{severity="critical", alertname="CorosyncHung"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="CorosyncHung", severity="critical", instance="b:1"}', value: 1}

  # Corosync is killed on two of three nodes, and the third node does not answer. The exporter on b has just
  # started, so it looks like a boot at first.
  - name: corosync is down where most votes are
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x8 0x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: _x12 0x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: _x12 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: _x12 3x60}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x12 3+15x60}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x8 9+15x60}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x69}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x69}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x8 7+15x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x69}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: _x12 1x60}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="CorosyncClusterQuorumLost"}', eval_time: 3m}
      - {<<: *rings, eval_time: 3m15s}

  # In this two_node cluster without wait_for_all, a corosync that starts is alone and quorate for 2 s. The
  # page of b is from that time, and that of a is from when b was down. The exporter on b has also just
  # started, and has seen no ring change yet.
  - name: a host comes back as its peer's page is a minute old
    interval: 10s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x10 stale _x12 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x10 stale _x12 1x60}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0+10x80}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0+10x10 stale _x12 240+10x60}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="a:1", cluster="east"}', values: -600x10 108x14 241x60}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="b:1", cluster="east"}', values: -600x10 stale _x12 _ 241x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 1x10 0x14 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x80}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: _x11 2+10x14 stale}
      - {series: 'corosync_node_member{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: 1x10 stale _x12 0 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: 1x10 stale _x12 1x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x10 stale _x12 0x60}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: _x24 5 stale}
      # Here, d has already seen a ring change before.
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="west"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="d:1", cluster="west"}', values: 1x10 stale _x12 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="west"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="d:1", cluster="west"}', values: 1x10 stale _x12 1x60}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="c:1", cluster="west"}', values: 0+10x80}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="d:1", cluster="west"}', values: 0+10x10 stale _x12 240+10x60}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="c:1", cluster="west"}', values: -600x10 108x14 241x60}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="d:1", cluster="west"}', values: -600x10 stale _x12 238 241x60}
      - {series: 'corosync_node_member{job="corosync", instance="c:1", cluster="west", node_id="2", node="node2"}', values: 1x10 0x14 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="c:1", cluster="west", cluster_name="west", node_id="1", node="node1"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="west"}', values: 0x80}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="c:1", cluster="west", node_id="2", node="node2"}', values: _x11 2+10x14 stale}
      - {series: 'corosync_node_member{job="corosync", instance="d:1", cluster="west", node_id="1", node="node1"}', values: 1x10 stale _x12 0 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="d:1", cluster="west", cluster_name="west", node_id="2", node="node2"}', values: 1x10 stale _x12 1x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="d:1", cluster="west"}', values: 0x10 stale _x12 0x60}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="d:1", cluster="west", node_id="1", node="node1"}', values: _x24 2 stale}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSplitBrain"}[13m])', eval_time: 13m}

  # The exporters restart one after the other, and have seen no ring change since then.
  - name: a split brain that lasts while the exporters restart
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x59 stale 1x20}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0+15x80}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0+15x80}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="a:1", cluster="east"}', values: -600x20 308x24 stale}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="b:1", cluster="east"}', values: -600x20 309x40 stale}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: 1x20 0x60}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x80}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: _x21 7+15x24 5+15x34}
      - {series: 'corosync_node_member{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: 1x20 0x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x59 stale 0x19}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: _x21 6+15x38 stale 606 5+15x18}
    promql_expr_test:
      # The alert fires without a gap from 5:30 to 20:00.
      - expr: count_over_time(ALERTS{alertname="CorosyncSplitBrain", alertstate="firing"}[20m])
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="CorosyncSplitBrain", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 59}

  # The last samples of these hosts are "quorate" until a scrape of each has failed; on the page of a, both
  # are already missing.
  - name: two hosts of five die together, between two scrapes, one a minute
    interval: 10s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="d:1", cluster="east"}', values: 1x31 stale}
      - {series: 'corosync_up{job="corosync", instance="e:1", cluster="east"}', values: 1x31 stale}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="d:1", cluster="east"}', values: 1x31 stale}
      - {series: 'corosync_quorate{job="corosync", instance="e:1", cluster="east"}', values: 1x31 stale}
      - {series: 'corosync_ring_leader_node_id{job="corosync", instance="d:1", cluster="east"}', values: 1x31 stale}
      - {series: 'corosync_ring_leader_node_id{job="corosync", instance="e:1", cluster="east"}', values: 1x31 stale}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="d:1", cluster="east"}', values: 0+10x31 stale}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="e:1", cluster="east"}', values: 0+10x31 stale}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="d:1", cluster="east"}', values: -6000x31 stale}
      - {series: 'corosync_membership_last_change_timestamp_seconds{job="corosync", instance="e:1", cluster="east"}', values: -6000x31 stale}
      - {series: 'corosync_local_node_id{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_local_node_info{job="corosync", instance="d:1", cluster="east", cluster_name="east", node_id="4", node="node4"}', values: 1x31 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="d:1", cluster="east"}', values: 0x31 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="e:1", cluster="east", cluster_name="east", node_id="5", node="node5"}', values: 1x31 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="e:1", cluster="east"}', values: 0x31 stale}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="4", node="node4"}', values: 1x24 0x60}
      - {series: 'corosync_node_member{job="corosync", instance="a:1", cluster="east", node_id="5", node="node5"}', values: 1x24 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x80}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="4", node="node4"}', values: _x25 5+10x55}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="5", node="node5"}', values: _x25 5+10x55}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSplitBrain"}[13m])', eval_time: 13m}

  # Both nodes fence themselves a minute after they have lost quorum, so their exporters end, too. In the
  # cluster west, only c loses quorum.
  - name: a cluster loses quorum, and then all of its hosts go down
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x24 0x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x24 0x60}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x24 stale}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x24 stale}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0x4 stale}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x20 0x4 stale}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 6+15x4 stale}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x20 6+15x4 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 6+15x3 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x20 6+15x3 stale}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="west"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="d:1", cluster="west"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="west"}', values: 1x20 0x60}
      - {series: 'corosync_quorate{job="corosync", instance="d:1", cluster="west"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="d:1", cluster="west"}', values: 0x80}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="west"}', values: 0x20 6+15x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="west"}', values: 0x20 6+15x59}
    promql_expr_test:
      # The alert fires without a gap from 5:15 to 15:00.
      - expr: count_over_time(ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}[15m])
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CorosyncClusterQuorumLost", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 40}

  # The file that gives the exporter's user access is missing. This takes effect when each corosync restarts.
  - name: corosync refuses access on all nodes, and the cluster has quorum
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x8 0x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x20 0x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x8 stale}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x20 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x8 9+15x60}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x20 9+15x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x81}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="b:1", cluster="east", reason="access"}', values: _x21 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x81}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x20 stale}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x69}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="a:1", cluster="east", reason="access"}', values: _x9 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x69}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x8 stale}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncClusterQuorumLost"}[15m])', eval_time: 15m}
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncDown"}[15m])', eval_time: 15m}
    alert_rule_test:
      - {alertname: CorosyncReadingFails, eval_time: 7m}
      - alertname: CorosyncReadingFails
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: east, reason: access}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "Corosync refuses the exporter on a:1. Its log says what to do."
              runbook_url: http://a:1/runbook#corosyncreadingfails

  # Until 20:00, corosync refuses the exporter. Then attempts to connect fail in another way.
  - name: corosync dies on a node whose exporter it has refused since the start
    interval: 30s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="b:1", cluster="east", reason="access"}', values: 1x40 stale}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x41 3+30x19}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncDown"}[20m])', eval_time: 20m}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncDown", alertstate="firing", severity="warning", job="corosync", instance="b:1", cluster="east"}', value: 1}

  # b was read at 5:24, after the sample that shows a as down.
  - name: both of two nodes restart in turn, and the newest sample of each is from its stop
    interval: 10s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x29 0 _x5 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x27 _x6 0 _x5 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x29 stale _x5 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x27 _x6 stale _x5 1x40}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x29 20 _x5 2x40}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x27 _x6 16 _x5 2x40}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x27 _x6 1 _x5 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x27 _x6 2 _x5 2x40}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x27 _x6 14 _x5 0x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x27 _x6 4 _x5 0x40}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x30 _x5 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x30 _x5 2x40}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x29 10 _x5 0x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x29 stale _x5 0x40}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[10m])', eval_time: 10m}
