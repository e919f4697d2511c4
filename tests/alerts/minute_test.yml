# SPDX-License-Identifier: Apache-2.0
# What must not ring if Prometheus scrapes and evaluates only once a minute. Each sample shows the worst moment,
# and stands for a whole minute.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 1m
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  # Each node is seen twice: while corosync is down, and when it has been alone for 40 s.
  - name: corosync is restarted on one node after the other
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x10 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x10 stale 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 stale 40 0x60}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x10 12 2x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x13 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x13 stale 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x13 stale 40 0x60}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x13 12 2x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x75}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 3x75}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x13 10 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x13 stale _ 0x59}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x16 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 1x16 stale 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x16 stale 40 0x60}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="c:1", cluster="east", source="cmap"}', values: 2x16 12 2x60}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x78}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: 3x78}
      - {series: 'corosync_down_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x16 10 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x16 stale _ 0x59}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x72}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x72}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 10 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 stale _ 0x59}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[55m])', eval_time: 55m}

  # The exporter starts anew, too, and before corosync.
  - name: the nodes are rebooted one after the other
    interval: 1m
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x10 0x2 1x60}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x10 stale _x1 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x10 stale _x2 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 stale _x2 40 0x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x15 0x2 1x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x15 stale _x1 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x15 stale _x2 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x15 stale _x2 40 0x60}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 3x15 stale _ 3x61}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x15 stale _ 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x15 stale _x3 0x59}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x20 0x2 1x60}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x20 stale _x1 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 1x20 stale _x2 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x20 stale _x2 40 0x60}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: 3x20 stale _ 3x61}
      - {series: 'corosync_down_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x20 stale _ 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x20 stale _x3 0x59}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x10 stale _ 3x61}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 stale _ 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x10 stale _x3 0x59}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[55m])', eval_time: 55m}

  # After a power failure.
  - name: all nodes start within some minutes
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: _x5 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: _x6 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x6 58 0x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: _x6 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: _x7 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x7 58 0x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: _x6 1x61}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: _x7 3x60}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x6 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x8 0x59}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: _x7 0 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: _x8 0 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: _x8 58 0x60}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: _x7 1x61}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: _x7 3x61}
      - {series: 'corosync_down_seconds{job="corosync", instance="c:1", cluster="east"}', values: _x7 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: _x9 0x59}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: _x5 1x61}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: _x7 3x59}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x5 3 0x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x7 0x59}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[55m])', eval_time: 55m}

  # The counterpart: the first sample that shows a real loss rings at once.
  - name: a node is cut off
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 3x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x60}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="c:1", cluster="east"}', values: 1x10 0x50}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x10 40+60x50}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: 3x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="c:1", cluster="east"}', values: 0x10 40+60x49}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x60}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 10m}
      - expr: ALERTS{severity="critical"}
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncQuorumLost", alertstate="firing", severity="critical", job="corosync", instance="c:1", cluster="east"}', value: 1}

  - name: the summary of a cluster in which b is cut off and corosync is down on c
    interval: 1m
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x70}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x70}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x70}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x70}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x70}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 0x70}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: 2x70}
      - {series: 'corosync_down_seconds{job="corosync", instance="c:1", cluster="east"}', values: 3+60x70}
      - {series: 'corosync_members{job="corosync", instance="a:1", cluster="east"}', values: 2x70}
      - {series: 'corosync_members{job="corosync", instance="b:1", cluster="east"}', values: 1x70}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x70}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 0x70}
      - {series: 'corosync_votequorum_margin_votes{job="corosync", instance="a:1", cluster="east"}', values: 0x70}
      - {series: 'corosync_votequorum_margin_votes{job="corosync", instance="b:1", cluster="east"}', values: -1x70}
      - {series: 'corosync_quorum_losses_total{job="corosync", instance="a:1", cluster="east"}', values: 0x70}
      - {series: 'corosync_quorum_losses_total{job="corosync", instance="b:1", cluster="east"}', values: 0+1x70}
      - {series: 'corosync_quorum_lost_seconds_total{job="corosync", instance="b:1", cluster="east"}', values: 0+2x70}
      - {series: 'corosync_link_enabled{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 1x70}
      - {series: 'corosync_link_connected{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 1x70}
      - {series: 'corosync_link_enabled{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="1"}', values: 1x70}
      - {series: 'corosync_link_connected{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="1"}', values: 0x70}
      - {series: 'corosync_link_latency_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 0.002x70}
      - {series: 'corosync_totem_retransmits_total{job="corosync", instance="a:1", cluster="east"}', values: 0+60x70}
      - {series: 'corosync_totem_retransmits_total{job="corosync", instance="b:1", cluster="east"}', values: 0+60x70}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x70}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: _x2 35+60x68}
      - {series: 'corosync_quorum_lost_since_start{job="corosync", instance="b:1", cluster="east"}', values: 0x70}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x70}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x70}
      - {series: 'corosync_quorum_lost_since_start{job="corosync", instance="a:1", cluster="east"}', values: 0x70}
    promql_expr_test:
      - expr: '{__name__=~"cluster:corosync_.+"}'
        eval_time: 65m
        exp_samples:
          - {labels: 'cluster:corosync_exporter:count{job="corosync", cluster="east"}', value: 3}
          - {labels: 'cluster:corosync_exporter_up:sum{job="corosync", cluster="east"}', value: 3}
          - {labels: 'cluster:corosync_up:count{job="corosync", cluster="east"}', value: 3}
          - {labels: 'cluster:corosync_up:sum{job="corosync", cluster="east"}', value: 2}
          - {labels: 'cluster:corosync_nodes:count{job="corosync", cluster="east"}', value: 2}
          - {labels: 'cluster:corosync_outage:seconds{job="corosync", cluster="east"}', value: 0}
          - {labels: 'cluster:corosync_members:max{job="corosync", cluster="east"}', value: 2}
          - {labels: 'cluster:corosync_quorate:max{job="corosync", cluster="east"}', value: 1}
          - {labels: 'cluster:corosync_quorate:min{job="corosync", cluster="east"}', value: 0}
          - {labels: 'cluster:corosync_votequorum_margin_votes:min{job="corosync", cluster="east"}', value: 0}
          - {labels: 'cluster:corosync_quorum_losses:increase1h{job="corosync", cluster="east"}', value: 60}
          - {labels: 'cluster:corosync_quorum_lost_seconds:increase1h{job="corosync", cluster="east"}', value: 120}
          - {labels: 'cluster:corosync_links_down:sum{job="corosync", cluster="east"}', value: 1}
          - {labels: 'cluster:corosync_link_latency_seconds:max{job="corosync", cluster="east"}', value: 0.002}
          - {labels: 'cluster:corosync_totem_retransmits:rate5m{job="corosync", cluster="east"}', value: 2}

  # It lasts from 2:50 to 4:50. At 4:00, the sample of b shows only 14 s of it; at 5:00, that of a shows its end.
  - name: a split brain of two minutes, which no evaluation sees on both nodes
    interval: 1s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: _x51 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: _x51 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: _x51 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: _x171 1 _x59 61 _x59 stale}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: _x4 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: _x4 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: _x4 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1 _x59 1}
      - {series: 'corosync_node_missing_seconds{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: _x184 14 _x59 74 _x59 stale}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="CorosyncSplitBrain"}', eval_time: 4m}
      - expr: count(ALERTS{alertname="CorosyncSplitBrain"})
        eval_time: 5m
        exp_samples:
          - {labels: '{}', value: 1}
