# SPDX-License-Identifier: Apache-2.0
# A clean reboot of the whole cluster. tests/incidents/test_reboots.py has the cases that look similar.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow, corosync-nodes]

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
