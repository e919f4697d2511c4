# SPDX-License-Identifier: Apache-2.0
# A split of two nodes that has healed, and what only looks like one. The first case has the series of a split;
# the others write out only those that differ. tests/prometheus/long_other_programs.py runs these cases, too.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 1m
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: the nodes split and merge between two scrapes
    interval: 1m
    input_series: [
      &up_a {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20},
      &node_a {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="east", node_id="1", node="node1"}', values: 1x20},
      &flag_a {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="two_node"}', values: 1x20},
      &members_a {series: 'corosync_members{job="corosync", instance="a:1"}', values: 2x20},
      &rejoin_a {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", node_id="2", node="node2"}', values: _x4 40x9 stale},
      &up_b {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20},
      &node_b {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="east", node_id="2", node="node2"}', values: 1x20},
      &flag_b {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="two_node"}', values: 1x20},
      &members_b {series: 'corosync_members{job="corosync", instance="b:1"}', values: 2x20},
      &rejoin_b {series: 'corosync_node_rejoin_ring{job="corosync", instance="b:1", node_id="1", node="node1"}', values: _x4 40x9 stale}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 3m}
      - alertname: CorosyncSplitBriefly
        eval_time: 4m
        exp_alerts: &warning
          - exp_labels: {severity: warning, job: corosync, cluster: east}
            exp_annotations: &message
              summary: The two nodes of a cluster were apart, and are together again.
              description: The two nodes of cluster east were apart, and each may have run the services alone. They are together again. If a service runs twice, stop one copy at once. Check the data.
              runbook_url: /consoles/corosync-runbook.html#corosyncsplitbriefly
      - {alertname: CorosyncSplitBriefly, eval_time: 17m}

  - name: only one scrape works in the ten minutes after the merge
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b,
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", node_id="2", node="node2"}', values: _x13 40 stale},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="b:1", node_id="1", node="node1"}', values: _x13 40 stale}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 13m, exp_alerts: *warning}
      - {alertname: CorosyncSplitBriefly, eval_time: 14m, exp_alerts: *warning}

  - name: the nodes split two minutes after a reboot of b
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b,
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", node_id="2", node="node2"}', values: _x2 32x1 40x9 stale},
      *rejoin_b,
      {series: 'corosync_exporter_connects_total{job="corosync", instance="b:1"}', values: 2x1 1x18},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x1 10+90x18}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 3m}
      - {alertname: CorosyncSplitBriefly, eval_time: 4m, exp_alerts: *warning}

  - name: one node is scraped under two addresses
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b,
      *rejoin_a, *rejoin_b,
      &up_c {series: 'corosync_up{job="corosync", instance="c:1"}', values: 1x20},
      &node_c {series: 'corosync_local_node_info{job="corosync", instance="c:1", cluster_name="east", node_id="1", node="node1"}', values: 1x20},
      &flag_c {series: 'corosync_votequorum_flag{job="corosync", instance="c:1", flag="two_node"}', values: 1x20},
      &members_c {series: 'corosync_members{job="corosync", instance="c:1"}', values: 2x20},
      &rejoin_c {series: 'corosync_node_rejoin_ring{job="corosync", instance="c:1", node_id="2", node="node2"}', values: _x4 40x9 stale}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 4m, exp_alerts: *warning}

  # In vmalert, the label `checksum` needs six evaluations.
  - name: one of two clusters of one name splits
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b, *up_c, *node_c, *flag_c, *members_c,
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", node_id="2", node="node2"}', values: _x8 40x9 stale},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="b:1", node_id="1", node="node1"}', values: _x8 40x9 stale},
      &up_d {series: 'corosync_up{job="corosync", instance="d:1"}', values: 1x20},
      &node_d {series: 'corosync_local_node_info{job="corosync", instance="d:1", cluster_name="east", node_id="2", node="node2"}', values: 1x20},
      &flag_d {series: 'corosync_votequorum_flag{job="corosync", instance="d:1", flag="two_node"}', values: 1x20},
      &members_d {series: 'corosync_members{job="corosync", instance="d:1"}', values: 2x20},
      {series: 'corosync_config_checksum{job="corosync", instance="a:1"}', values: 7x20},
      {series: 'corosync_config_checksum{job="corosync", instance="b:1"}', values: 7x20},
      {series: 'corosync_config_checksum{job="corosync", instance="c:1"}', values: 8x20},
      {series: 'corosync_config_checksum{job="corosync", instance="d:1"}', values: 8x20},
      {series: 'up{job="corosync", instance="a:1"}', values: 1x20},
      {series: 'up{job="corosync", instance="b:1"}', values: 1x20},
      {series: 'up{job="corosync", instance="c:1"}', values: 1x20},
      {series: 'up{job="corosync", instance="d:1"}', values: 1x20}]
    alert_rule_test:
      - alertname: CorosyncSplitBriefly
        eval_time: 8m
        exp_alerts:
          - {exp_labels: {severity: warning, job: corosync, cluster: east, checksum: "7"}, exp_annotations: *message}

  - name: one of two clusters that nothing tells apart splits, and a node of the other reboots
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b, *up_c, *node_c, *flag_c, *members_c, *up_d, *node_d, *flag_d, *members_d,
      *rejoin_a, *rejoin_b,
      &other_ring_d {series: 'corosync_node_rejoin_ring{job="corosync", instance="d:1", node_id="1", node="node1"}', values: _x4 72x9 stale}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 4m, exp_alerts: *warning}

  - name: a node reboots or is fenced, and the other one is scraped under two addresses
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b, *up_c, *node_c, *flag_c, *members_c,
      *rejoin_a, *rejoin_c]
    promql_expr_test: &never
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSplitBriefly"}[20m])', eval_time: 20m}

  - name: a node reboots, and the target of the other one is listed twice
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b,
      *rejoin_a,
      {series: 'corosync_up{job="corosync", instance="a:1", site="new"}', values: 1x20},
      {series: 'corosync_local_node_info{job="corosync", instance="a:1", site="new", cluster_name="east", node_id="1", node="node1"}', values: 1x20},
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", site="new", flag="two_node"}', values: 1x20},
      {series: 'corosync_members{job="corosync", instance="a:1", site="new"}', values: 2x20},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", site="new", node_id="2", node="node2"}', values: 40x9 stale}]
    promql_expr_test: *never

  - name: a node reboots in each of two clusters that nothing tells apart
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b, *up_c, *node_c, *flag_c, *members_c, *up_d, *node_d, *flag_d, *members_d,
      *rejoin_a, *other_ring_d]
    promql_expr_test: *never

  - name: corosync restarts in turn, and one old series remains
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *up_b, *node_b, *flag_b, *members_b,
      *rejoin_a,
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="b:1", node_id="1", node="node1"}', values: _x5 48x9 stale}]
    promql_expr_test: *never

  - name: a pair without two_node is cut
    interval: 1m
    input_series: [
      *up_a, *node_a, *members_a, *up_b, *node_b, *members_b,
      *rejoin_a, *rejoin_b,
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="two_node"}', values: 0x20},
      {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="two_node"}', values: 0x20},
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="wait_for_all"}', values: 1x20},
      {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="wait_for_all"}', values: 1x20}]
    promql_expr_test: *never

  # Both others see it return in the same ring.
  - name: one of three nodes with two_node reboots
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *up_b, *node_b, *flag_b,
      {series: 'corosync_members{job="corosync", instance="a:1"}', values: 3x20},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", node_id="3", node="node3"}', values: _x4 40x9 stale},
      {series: 'corosync_members{job="corosync", instance="b:1"}', values: 3x20},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="b:1", node_id="3", node="node3"}', values: _x4 40x9 stale}]
    promql_expr_test: *never

  - name: one of three nodes reboots, and is then removed
    interval: 1m
    input_series: [
      *up_a, *node_a, *up_b, *node_b,
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="two_node"}', values: 0x8 1x11},
      {series: 'corosync_members{job="corosync", instance="a:1"}', values: 3x6 2x13},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="a:1", node_id="3", node="node3"}', values: _x4 40x2 stale},
      {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="two_node"}', values: 0x8 1x11},
      {series: 'corosync_members{job="corosync", instance="b:1"}', values: 3x6 2x13},
      {series: 'corosync_node_rejoin_ring{job="corosync", instance="b:1", node_id="3", node="node3"}', values: _x4 40x2 stale}]
    promql_expr_test: *never
