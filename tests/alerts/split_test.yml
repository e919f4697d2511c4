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
      &peer_a {series: 'corosync_node_member{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 1x20},
      &leaves_a {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 0x3 1x16},
      &tokens_a {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", message="token"}', values: 9000+90x20},
      &up_b {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20},
      &node_b {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="east", node_id="2", node="node2"}', values: 1x20},
      &flag_b {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="two_node"}', values: 1x20},
      &members_b {series: 'corosync_members{job="corosync", instance="b:1"}', values: 2x20},
      &peer_b {series: 'corosync_node_member{job="corosync", instance="b:1", node_id="1", node="node1"}', values: 1x20},
      &leaves_b {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="1", node="node1"}', values: 0x3 1x16},
      &tokens_b {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x20}]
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

  - name: the scrapes fail for seven minutes, and once more after the merge
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a,
      {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 0x3 stale _x6 1 stale 1x7},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", message="token"}', values: 9000+90x3 stale _x6 9990 stale 10170+90x7},
      *up_b, *node_b, *flag_b, *members_b, *peer_b,
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="1", node="node1"}', values: 0x3 stale _x6 1 stale 1x7},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x3 stale _x6 9990 stale 10170+90x7}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 11m, exp_alerts: *warning}
      - {alertname: CorosyncSplitBriefly, eval_time: 12m, exp_alerts: *warning}

  - name: the warning waits for the merge
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *leaves_a, *tokens_a,
      {series: 'corosync_members{job="corosync", instance="a:1"}', values: 2x3 1x2 2x13},
      {series: 'corosync_node_member{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 1x3 0x2 1x13},
      *up_b, *node_b, *flag_b, *leaves_b, *tokens_b,
      {series: 'corosync_members{job="corosync", instance="b:1"}', values: 2x3 1x2 2x13},
      {series: 'corosync_node_member{job="corosync", instance="b:1", node_id="1", node="node1"}', values: 1x3 0x2 1x13}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 6m}
      - {alertname: CorosyncSplitBriefly, eval_time: 7m, exp_alerts: *warning}

  # A pause costs the exporter no connection. Corosync had restarted on a long before, and b's exporter just before.
  - name: a node is paused until the other one has dropped it
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *leaves_a, *tokens_a,
      {series: 'corosync_exporter_connects_total{job="corosync", instance="a:1"}', values: 2x20},
      *up_b, *node_b, *flag_b, *members_b, *peer_b, *leaves_b, *tokens_b,
      {series: 'corosync_exporter_connects_total{job="corosync", instance="b:1"}', values: 2x1 1x18}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 4m, exp_alerts: *warning}

  - name: one node is scraped twice
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *leaves_a, *tokens_a,
      *up_b, *node_b, *flag_b, *members_b, *peer_b, *leaves_b, *tokens_b,
      &up_c {series: 'corosync_up{job="corosync", instance="c:1"}', values: 1x20},
      &node_c {series: 'corosync_local_node_info{job="corosync", instance="c:1", cluster_name="east", node_id="1", node="node1"}', values: 1x20},
      &flag_c {series: 'corosync_votequorum_flag{job="corosync", instance="c:1", flag="two_node"}', values: 1x20},
      &members_c {series: 'corosync_members{job="corosync", instance="c:1"}', values: 2x20},
      &peer_c {series: 'corosync_node_member{job="corosync", instance="c:1", node_id="2", node="node2"}', values: 1x20},
      &leaves_c {series: 'corosync_node_leaves_total{job="corosync", instance="c:1", node_id="2", node="node2"}', values: 0x3 1x16},
      &tokens_c {series: 'corosync_totem_messages_received_total{job="corosync", instance="c:1", message="token"}', values: 9000+90x20}]
    alert_rule_test:
      - {alertname: CorosyncSplitBriefly, eval_time: 4m, exp_alerts: *warning}

  - name: one of two clusters of one name splits
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *leaves_a, *tokens_a,
      *up_b, *node_b, *flag_b, *members_b, *peer_b, *leaves_b, *tokens_b,
      *up_c, *node_c, *flag_c, *members_c, *peer_c, *tokens_c,
      {series: 'corosync_node_leaves_total{job="corosync", instance="c:1", node_id="2", node="node2"}', values: 0x20},
      &up_d {series: 'corosync_up{job="corosync", instance="d:1"}', values: 1x20},
      &node_d {series: 'corosync_local_node_info{job="corosync", instance="d:1", cluster_name="east", node_id="2", node="node2"}', values: 1x20},
      &flag_d {series: 'corosync_votequorum_flag{job="corosync", instance="d:1", flag="two_node"}', values: 1x20},
      &members_d {series: 'corosync_members{job="corosync", instance="d:1"}', values: 2x20},
      &peer_d {series: 'corosync_node_member{job="corosync", instance="d:1", node_id="1", node="node1"}', values: 1x20},
      {series: 'corosync_node_leaves_total{job="corosync", instance="d:1", node_id="1", node="node1"}', values: 0x20},
      &tokens_d {series: 'corosync_totem_messages_received_total{job="corosync", instance="d:1", message="token"}', values: 9000+90x20},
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
        eval_time: 4m
        exp_alerts:
          - {exp_labels: {severity: warning, job: corosync, cluster: east, checksum: "7"}, exp_annotations: *message}

  - name: a node reboots or is fenced, and the other one is scraped twice
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *leaves_a, *tokens_a,
      *up_c, *node_c, *flag_c, *members_c, *peer_c, *leaves_c, *tokens_c,
      *up_b, *node_b, *flag_b, *members_b, *peer_b,
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="1", node="node1"}', values: 0x20},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x3 10+90x16}]
    promql_expr_test: &never
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncSplitBriefly"}[20m])', eval_time: 20m}

  - name: a node reboots in each of two clusters that nothing tells apart
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *leaves_a, *tokens_a,
      *up_b, *node_b, *flag_b, *members_b, *peer_b,
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="1", node="node1"}', values: 0x20},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x3 10+90x16},
      *up_c, *node_c, *flag_c, *members_c, *peer_c,
      {series: 'corosync_node_leaves_total{job="corosync", instance="c:1", node_id="2", node="node2"}', values: 0x20},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="c:1", message="token"}', values: 9000+90x3 10+90x16},
      *up_d, *node_d, *flag_d, *members_d, *peer_d, *tokens_d,
      {series: 'corosync_node_leaves_total{job="corosync", instance="d:1", node_id="1", node="node1"}', values: 0x3 1x16}]
    promql_expr_test: *never

  - name: corosync restarts in turn, while it is not read
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a,
      {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="2", node="node2"}', values: 0x4 1x15},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", message="token"}', values: 9000+90x1 stale _x2 10+90x15},
      *up_b, *node_b, *flag_b, *members_b, *peer_b, *leaves_b,
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x1 stale _x2 10+90x15},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", message="join"}', values: 4x20},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="join"}', values: 4x20}]
    promql_expr_test: *never

  # Before its restart, each corosync had counted fewer tokens than it does at the next scrape.
  - name: corosync restarts in turn just after its start
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *leaves_a,
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", message="token"}', values: _x3 20 60+90x16},
      {series: 'corosync_exporter_connects_total{job="corosync", instance="a:1"}', values: _x3 1 2x16},
      *up_b, *node_b, *flag_b, *members_b, *peer_b, *leaves_b,
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: _x3 20 40+90x16},
      {series: 'corosync_exporter_connects_total{job="corosync", instance="b:1"}', values: _x3 1 2x16}]
    promql_expr_test: *never

  - name: the targets get a label, and then corosync restarts in turn
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a,
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", message="token"}', values: 9000+90x1 stale},
      {series: 'corosync_node_member{job="corosync", instance="a:1", site="new", node_id="2", node="node2"}', values: _x2 1x18},
      {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", site="new", node_id="2", node="node2"}', values: _x2 0x2 1x15},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="a:1", site="new", message="token"}', values: _x2 9180+90x1 10+90x16},
      *up_b, *node_b, *flag_b, *members_b,
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", message="token"}', values: 9000+90x1 stale},
      {series: 'corosync_node_member{job="corosync", instance="b:1", site="new", node_id="1", node="node1"}', values: _x2 1x18},
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", site="new", node_id="1", node="node1"}', values: _x2 0x1 1x16},
      {series: 'corosync_totem_messages_received_total{job="corosync", instance="b:1", site="new", message="token"}', values: _x2 9180+90x2 10+90x15}]
    promql_expr_test: *never

  - name: the first scrapes show old departures
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *members_a, *peer_a, *tokens_a,
      {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="2", node="node2"}', values: _x3 1x17},
      *up_b, *node_b, *flag_b, *members_b, *peer_b, *tokens_b,
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="1", node="node1"}', values: _x3 1x17}]
    promql_expr_test: *never

  - name: a pair without two_node is cut
    interval: 1m
    input_series: [
      *up_a, *node_a, *members_a, *peer_a, *leaves_a, *tokens_a,
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="two_node"}', values: 0x20},
      *up_b, *node_b, *members_b, *peer_b, *leaves_b, *tokens_b,
      {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="two_node"}', values: 0x20},
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="wait_for_all"}', values: 1x20},
      {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="wait_for_all"}', values: 1x20}]
    promql_expr_test: *never

  - name: three nodes shrink to two_node
    interval: 1m
    input_series: [
      *up_a, *node_a, *tokens_a,
      {series: 'corosync_votequorum_flag{job="corosync", instance="a:1", flag="two_node"}', values: 0x5 1x14},
      {series: 'corosync_members{job="corosync", instance="a:1"}', values: 3x3 2x16},
      {series: 'corosync_node_member{job="corosync", instance="a:1", node_id="3", node="node3"}', values: 1x3 0x16},
      {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="3", node="node3"}', values: 0x3 1x16},
      *up_b, *node_b, *tokens_b,
      {series: 'corosync_votequorum_flag{job="corosync", instance="b:1", flag="two_node"}', values: 0x5 1x14},
      {series: 'corosync_members{job="corosync", instance="b:1"}', values: 3x3 2x16},
      {series: 'corosync_node_member{job="corosync", instance="b:1", node_id="3", node="node3"}', values: 1x3 0x16},
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="3", node="node3"}', values: 0x3 1x16},
      *peer_a, *peer_b]
    promql_expr_test: *never

  - name: one of three nodes with two_node reboots
    interval: 1m
    input_series: [
      *up_a, *node_a, *flag_a, *tokens_a,
      {series: 'corosync_members{job="corosync", instance="a:1"}', values: 3x20},
      {series: 'corosync_node_member{job="corosync", instance="a:1", node_id="3", node="node3"}', values: 1x20},
      {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="3", node="node3"}', values: 0x3 1x16},
      *up_b, *node_b, *flag_b, *tokens_b,
      {series: 'corosync_members{job="corosync", instance="b:1"}', values: 3x20},
      {series: 'corosync_node_member{job="corosync", instance="b:1", node_id="3", node="node3"}', values: 1x20},
      {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", node_id="3", node="node3"}', values: 0x3 1x16}]
    promql_expr_test: *never
