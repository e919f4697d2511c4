# SPDX-License-Identifier: Apache-2.0
# A quorum device that comes and goes. Each exporter reports the vote of both nodes.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  # The losses begin at 1m, 3m30s, 6m, 8m30s and 11m.
  - name: qnetd is away for 90 s of every 150 s, five times
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x160}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x160}
      - series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: &flapping 1x3 0x5 1x3 0x5 1x3 0x5 1x3 0x5 1x3 0x5 1x110
      - {series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: *flapping}
      - {series: 'corosync_qdevice_casting_vote{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: *flapping}
      - {series: 'corosync_qdevice_casting_vote{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}', values: *flapping}
      - series: 'corosync_qdevice_registered{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: 1x160
    alert_rule_test:
      - {alertname: CorosyncQdeviceFlapping, eval_time: 9m15s}
      - alertname: CorosyncQdeviceFlapping
        eval_time: 9m30s
        exp_alerts: &four_times
          - exp_labels: {severity: warning, job: corosync, cluster: east}
            exp_annotations:
              summary: The quorum device's vote is lost again and again.
              description: "A node of cluster east has lost the quorum device's vote 4 times in half an hour. Postpone reboots, and check the host of qnetd and the network to it."
              runbook_url: /consoles/corosync-runbook.html#corosyncqdeviceflapping
      - {alertname: CorosyncQdeviceFlapping, eval_time: 34m}

  # A node loses its vote when corosync-qdevice stops, has no series while it is away, and returns without the vote.
  - name: two rounds of reboots, and between them a reboot of the host of qnetd
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x4 stale _x3 1x31 stale _x3 1x80}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x16 stale _x3 1x31 stale _x3 1x68}
      - series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: &first 1x3 0 stale _x3 0 1x17 0x5 1x5 0 stale _x3 0 1x79
      - series: 'corosync_qdevice_casting_vote{job="corosync", instance="b:1", cluster="east", node_id="2", node="node2"}'
        values: &second 1x15 0 stale _x3 0 1x5 0x5 1x17 0 stale _x3 0 1x67
      - {series: 'corosync_qdevice_casting_vote{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: *first}
      - {series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="2", node="node2"}', values: *second}
    promql_expr_test:
      - {expr: 'min(resets(corosync_qdevice_casting_vote[30m]))', eval_time: 20m, exp_samples: [{labels: '{}', value: 3}]}
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncQdeviceFlapping"}[30m])', eval_time: 30m}

  # The update and the reboot of the node each stop corosync-qdevice. Those of the other host each stop qnetd.
  - name: a patch day
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - series: 'corosync_qdevice_registered{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: 1x3 0x1 1x3 0 stale _x3 0 1x64
      - series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: 1x3 0x1 1x3 0 stale _x3 0 1x19 0 1x3 0x3 1x35
    promql_expr_test:
      - {expr: 'min(resets(corosync_qdevice_casting_vote[30m]))', eval_time: 20m, exp_samples: [{labels: '{}', value: 4}]}
      - {expr: 'count_over_time(ALERTS{alertname="CorosyncQdeviceFlapping"}[30m])', eval_time: 20m}

  - name: corosync-qdevice of one node stops four times
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - series: 'corosync_qdevice_registered{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: &stopping 1x7 0x1 1x7 0x1 1x7 0x1 1x7 0x1 1x40
      - series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}'
        values: *stopping
    alert_rule_test:
      - {alertname: CorosyncQdeviceFlapping, eval_time: 9m}
      - {alertname: CorosyncQdeviceFlapping, eval_time: 11m, exp_alerts: *four_times}

  - name: qnetd is away for good, which is one loss
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20}
      - {series: 'corosync_qdevice_casting_vote{job="corosync", instance="a:1", cluster="east", node_id="1", node="node1"}', values: 1x3 0x16}
    alert_rule_test:
      - {alertname: CorosyncQdeviceFlapping, eval_time: 20m}
