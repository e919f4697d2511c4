# SPDX-License-Identifier: Apache-2.0
# A clean reboot of the whole cluster. tests/incidents/test_reboots.py has more cases that look similar.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: both nodes are away for 45 s
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x11 0x2 1x60}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: &rebooted 1x11 stale _x2 1x60}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: *rebooted}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: *rebooted}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x11 stale _x2 2x60}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", cluster="east", message="token"}', values: 9000+30x11 stale _x2 10+30x60}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x11 0x2 1x60}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: *rebooted}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: *rebooted}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}', values: *rebooted}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x11 stale _x2 2x60}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", cluster="east", message="token"}', values: 9000+30x11 stale _x2 10+30x60}
    alert_rule_test:
      - {alertname: CorosyncQuorumLostBriefly, eval_time: 3m30s}
      - alertname: CorosyncQuorumLostBriefly
        eval_time: 3m45s
        exp_alerts:
          - exp_labels: {severity: warning, scope: cluster, job: corosync, cluster: east}
            exp_annotations:
              summary: Corosync restarted on most nodes of a cluster, and for a moment none showed quorum.
              description: Corosync has restarted on most nodes of cluster east, and for a moment none showed quorum. Check that all services run, and that the nodes do not reboot at the same time.
              runbook_url: /consoles/corosync-runbook.html#corosyncquorumlostbriefly
      - {alertname: CorosyncQuorumLostBriefly, eval_time: 15m}

  - name: a new cluster gets its first quorum, and then corosync restarts in turn
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 0x1 1x38}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x40}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", cluster="east", message="token"}', values: 10+30x11 10+30x28}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 0x1 1x38}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}', values: 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x40}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", cluster="east", message="token"}', values: 10+30x15 10+30x24}
    alert_rule_test:
      - {alertname: CorosyncQuorumLostBriefly, eval_time: 6m}

  # While b is down, the newest sight of quorum is an older one, but there still is one.
  # There is no scrape at the time 0, because that timestamp means no sight.
  - name: corosync restarts in turn, and one node is scraped only once a minute
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: &each_minute _ 1 _x3 1 _x3 1 _x3 1 _x3 1 _x3 1 _x3 1}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: *each_minute}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: *each_minute}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: *each_minute}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: _ 2 _x3 2 _x3 2 _x3 2 _x3 2 _x3 2 _x3 2}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", cluster="east", message="token"}', values: _ 9000 _x3 9120 _x3 10 _x3 130 _x3 250 _x3 370 _x3 490}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: _ 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: _ 1x14 0 1x24}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: _ 1x14 stale 1x24}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}', values: 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x40}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", cluster="east", message="token"}', values: _ 9000+30x14 stale 10+30x24}
    alert_rule_test:
      - {alertname: CorosyncQuorumLostBriefly, eval_time: 6m}

  - name: after restarts in turn, a node sees a brief loss itself, and only its own warning fires
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x19 0 1x19}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x40}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", cluster="east", message="token"}', values: 9000+30x11 10+30x28}
      - {series: 'corosync_exporter_time_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0+15x40}
      - {series: 'corosync_quorum_last_change_timestamp_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x20 299 301x19}
      - {series: 'corosync_quorum_lost_since_start{job="corosync", instance="a:1", cluster="east"}', values: 0x19 1x20}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x40}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x19 0 1x19}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}', values: 1x40}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x40}
      - {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", cluster="east", message="token"}', values: 9000+30x15 10+30x24}
    promql_expr_test:
      - expr: count by (instance, scope) (ALERTS{alertname="CorosyncQuorumLostBriefly"})
        eval_time: 6m
        exp_samples: [{labels: '{instance="a:1"}', value: 1}]
