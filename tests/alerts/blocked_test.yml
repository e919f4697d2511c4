# SPDX-License-Identifier: Apache-2.0
# Exporters that cannot connect to a corosync that runs.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 1m
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: corosync has no descriptors left on all nodes
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x2 0x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x2 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x2 40+60x20}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="a:1", cluster="east", reason="descriptors"}', values: _x3 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x2 0x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x2 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x2 40+60x20}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="b:1", cluster="east", reason="descriptors"}', values: _x3 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x23}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x2 stale}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x23}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x2 stale}
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[12m]))
        eval_time: 12m
        exp_samples: [{labels: '{alertname="CorosyncReadingFails"}', value: 1}]

  - name: corosync is down on all nodes, which gives the same error
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x2 0x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x2 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x2 40+60x20}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x2 0x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x2 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x2 40+60x20}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x23}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x23}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x2 38+60x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x2 28+60x20}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x23}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x23}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x2 38+60x20}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x2 28+60x20}
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[12m]))
        eval_time: 12m
        exp_samples: [{labels: '{alertname="CorosyncClusterQuorumLost"}', value: 1}, {labels: '{alertname="CorosyncDown"}', value: 1}]

  - name: /dev/shm is full on all nodes
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x2 0x20}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x2 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x2 40+60x20}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x2 0x20}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x2 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x2 40+60x20}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="b:1", cluster="east", reason="shm_full"}', values: _x3 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x23}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x2 stale}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="a:1", cluster="east", reason="shm_full"}', values: _x3 1x20}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x23}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x2 stale}
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[12m]))
        eval_time: 12m
        exp_samples: [{labels: '{alertname="CorosyncReadingFails"}', value: 1}]

  - name: the warning names each reason
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 0x9}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="a:1", cluster="east", reason="access"}', values: 1x9}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 0x9}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="b:1", cluster="east", reason="shm_full"}', values: 1x9}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 0x9}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="c:1", cluster="east", reason="shm_not_shared"}', values: 1x9}
      - {series: 'corosync_up{job="corosync", instance="d:1", cluster="east"}', values: 0x9}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="d:1", cluster="east", reason="memory"}', values: 1x9}
      - {series: 'corosync_up{job="corosync", instance="e:1", cluster="east"}', values: 0x9}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="e:1", cluster="east", reason="descriptors"}', values: 1x9}
      - {series: 'corosync_up{job="corosync", instance="f:1", cluster="east"}', values: 0x9}
      - {series: 'corosync_exporter_connect_blocked{job="corosync", instance="f:1", cluster="east", reason="version"}', values: 1x9}
    alert_rule_test:
      - {alertname: CorosyncReadingFails, eval_time: 4m}
      - {alertname: CorosyncDown, eval_time: 8m}
      - alertname: CorosyncReadingFails
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: east, reason: access}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "Corosync refuses the exporter on a:1. Its log says what to do."
              runbook_url: http://a:1/runbook#corosyncreadingfails
          - exp_labels: {severity: warning, job: corosync, instance: "b:1", cluster: east, reason: shm_full}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "/dev/shm is full on b:1, so the exporter cannot connect to corosync. Its log says what to do."
              runbook_url: http://b:1/runbook#corosyncreadingfails
          - exp_labels: {severity: warning, job: corosync, instance: "c:1", cluster: east, reason: shm_not_shared}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "The exporter on c:1 has another /dev/shm than corosync. Its log says what to do."
              runbook_url: http://c:1/runbook#corosyncreadingfails
          - exp_labels: {severity: warning, job: corosync, instance: "d:1", cluster: east, reason: memory}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "The exporter on d:1 lacks the memory to connect to corosync. Its log says what to do."
              runbook_url: http://d:1/runbook#corosyncreadingfails
          - exp_labels: {severity: warning, job: corosync, instance: "e:1", cluster: east, reason: descriptors}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "The exporter on e:1 or its corosync has no file descriptors left. Its log says what to do."
              runbook_url: http://e:1/runbook#corosyncreadingfails
          - exp_labels: {severity: warning, job: corosync, instance: "f:1", cluster: east, reason: version}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "Corosync on f:1 is too old for the exporter. Its log says what to do."
              runbook_url: http://f:1/runbook#corosyncreadingfails
