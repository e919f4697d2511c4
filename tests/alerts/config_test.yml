# SPDX-License-Identifier: Apache-2.0
# Findings of the checks of the configuration.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 1m
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: both nodes have one warning, b has a second one, and both restart corosync at 15:00
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x30}
      - {series: 'corosync_config_finding{job="corosync", instance="a:1", cluster="east", check="qnetd_on_a_node", severity="warning"}', values: 1x14 stale 1x4 stale}
      - {series: 'corosync_config_finding{job="corosync", instance="b:1", cluster="east", check="qnetd_on_a_node", severity="warning"}', values: 1x14 stale 1x4 stale}
      - {series: 'corosync_config_finding{job="corosync", instance="b:1", cluster="east", check="will_not_start", severity="warning"}', values: 1x14 stale 1x4 stale}
    alert_rule_test:
      - {alertname: CorosyncConfigUnsafe, eval_time: 9m}
      - &unsafe
        alertname: CorosyncConfigUnsafe
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, cluster: east, check: qnetd_on_a_node}
            exp_annotations:
              summary: The configuration of corosync works now, but may fail at the next restart or fault.
              description: "The check qnetd_on_a_node finds a problem in cluster east. The status page of each node says what to change."
              runbook_url: /consoles/corosync-runbook.html#corosyncconfigunsafe
          - exp_labels: {severity: warning, job: corosync, cluster: east, check: will_not_start}
            exp_annotations:
              summary: The configuration of corosync works now, but may fail at the next restart or fault.
              description: "The check will_not_start finds a problem in cluster east. The status page of each node says what to change."
              runbook_url: /consoles/corosync-runbook.html#corosyncconfigunsafe
      - {<<: *unsafe, eval_time: 17m}
      - {alertname: CorosyncConfigUnsafe, eval_time: 27m}

  - name: advice, and a warning between two steps of a change
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x30}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x30}
      - {series: 'corosync_config_finding{job="corosync", instance="a:1", cluster="east", check="single_link", severity="info"}', values: 1x30}
      - {series: 'corosync_config_finding{job="corosync", instance="a:1", cluster="east", check="will_not_start", severity="warning"}', values: _x3 1x7 stale}
    alert_rule_test:
      - {alertname: CorosyncConfigUnsafe, eval_time: 10m}
      - {alertname: CorosyncConfigUnsafe, eval_time: 14m}
