# SPDX-License-Identifier: Apache-2.0
# Links that are down, flap, or are the last one.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  # One of two links to node2 is down.
  - name: a link to a member is down
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_member_link_down{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: _x21 1x60}
      - {series: 'corosync_member_last_link{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="1"}', values: _x21 1x60}
    alert_rule_test:
      - {alertname: CorosyncLinkDown, eval_time: 6m}
      - {alertname: CorosyncLastLink, eval_time: 6m}
      - alertname: CorosyncLinkDown
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: east, node_id: "2", node: node2, link: "0"}
            exp_annotations:
              summary: A link between two members is down.
              description: "a:1 of cluster east has lost link 0 to node2. Check its cable, interface and firewall on both ends."
              runbook_url: http://a:1/runbook#corosynclinkdown
      - alertname: CorosyncLastLink
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: east, node_id: "2", node: node2, link: "1"}
            exp_annotations:
              summary: Only one of several links between two members still works.
              description: "a:1 of cluster east reaches node2 only over link 1. Leave that network alone, and repair what corosync-cfgtool -n shows as down."
              runbook_url: http://a:1/runbook#corosynclastlink

  - name: one link is all there is, and two of three are left
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_member_link_down{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3", link="2"}', values: 1x80}
    alert_rule_test:
      - {alertname: CorosyncLastLink, eval_time: 15m}

  # Both counters are reset when corosync restarts, and then start at 1. Link 0 flaps, link 1 does not.
  - name: a link flaps
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 3x4 stale 0+1x4 4x49}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="1"}', values: 8x4 stale 0x6 1x50}
    alert_rule_test:
      - {alertname: CorosyncLinkFlapping, eval_time: 6m}
      - alertname: CorosyncLinkFlapping
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: east, node_id: "2", node: node2, link: "0"}
            exp_annotations:
              summary: A link goes down and comes up again and again.
              description: "Link 0 from a:1 of cluster east to node2 went down about 4 times in half an hour. Look for errors with ip -s link on both ends."
              runbook_url: http://a:1/runbook#corosynclinkflapping

  - name: node3 has an older config_version, and exits five times; the link to node2 flaps, too
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x50}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x50}
      - {series: 'corosync_local_node_info{job="corosync", instance="c:1", cluster="east", cluster_name="east", node_id="3", node="node3"}', values: 1x50}
      - {series: 'corosync_node_config_outdated{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3"}', values: _x2 1x6 stale}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", cluster="east", node_id="3", node="node3", link="0"}', values: 0 0+1x5 5x44}
      - {series: 'corosync_link_failures_total{job="corosync", instance="c:1", cluster="east", node_id="1", node="node1", link="0"}', values: 0 0+1x5 5x44}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2", link="0"}', values: 0 0+1x5 5x44}
    promql_expr_test:
      - expr: group by (instance, node) (count_over_time(ALERTS{alertname="CorosyncLinkFlapping"}[50m]))
        eval_time: 50m
        exp_samples:
          - {labels: '{instance="a:1", node="node2"}', value: 1}
