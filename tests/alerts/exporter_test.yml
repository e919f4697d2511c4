# SPDX-License-Identifier: Apache-2.0
# Exporters and corosyncs that are down, hung or partly unreadable, and clusters with the same name.
rule_files:
  - ../../deploy/prometheus/corosync.recording.rules.yml
  - ../../deploy/prometheus/corosync.alerts.rules.yml
evaluation_interval: 15s
group_eval_order:
  [corosync-names, corosync-clusters, corosync-quorum, corosync-split-brain, corosync-exporter, corosync-configuration,
   corosync-resets, corosync-membership, corosync-links, corosync-totem, corosync-slow]

tests:
  - name: a host dies, and its exporter with it; the names that it had are remembered
    interval: 15s
    input_series:
      - series: up{job="corosync", instance="a:1"}
        values: 1x20 0x100
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x20 stale
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x20 stale}
      - {series: 'corosync_nodes{job="corosync", instance="a:1"}', values: 2x20 stale}
      - series: up{job="corosync", instance="b:1"}
        values: 1x120
      - series: corosync_up{job="corosync", instance="b:1"}
        values: 1x120
      - series: corosync_cluster_info{job="corosync", instance="b:1", cluster_name="prod", transport="knet", provider="corosync_votequorum"}
        values: 1x120
      - {series: 'corosync_nodes{job="corosync", instance="b:1"}', values: 2x120}
    promql_expr_test:
      - expr: instance:corosync_node:info
        eval_time: 4m
        exp_samples:
          - {labels: 'instance:corosync_node:info{job="corosync", instance="a:1", cluster="prod", node_id="1", node="node1"}', value: 1}
          - {labels: 'instance:corosync_node:info{job="corosync", instance="b:1", cluster="prod"}', value: 1}
    alert_rule_test:
      - {alertname: CorosyncExporterDown, eval_time: 10m}
      - alertname: CorosyncExporterDown
        eval_time: 28m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: prod, node_id: "1", node: node1}
            exp_annotations:
              summary: An exporter does not answer, so corosync on its node is not monitored.
              description: "a:1 of cluster prod has not answered Prometheus for five minutes. Check that the host is up, then the service prometheus-corosync-exporter."
              runbook_url: /consoles/corosync-runbook.html#corosyncexporterdown

  - name: a host that reboots within five minutes, and targets of other kinds
    interval: 15s
    input_series:
      - series: up{job="corosync", instance="a:1"}
        values: 1x20 0x18 1x60
      - series: up{job="node", instance="a:9100"}
        values: 0x100
    alert_rule_test:
      - {alertname: CorosyncExporterDown, eval_time: 9m45s}
      - {alertname: CorosyncExporterDown, eval_time: 20m}

  - name: a job of another name, once it has been an exporter; and cluster as a target label
    interval: 1m
    input_series:
      - series: up{job="ha", instance="a:1", cluster="east"}
        values: 1x5 0x20
      - series: corosync_up{job="ha", instance="a:1", cluster="east"}
        values: 1x5 stale
    alert_rule_test:
      - alertname: CorosyncExporterDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: ha, instance: "a:1", cluster: east}
            exp_annotations:
              summary: An exporter does not answer, so corosync on its node is not monitored.
              description: "a:1 of cluster east has not answered Prometheus for five minutes. Check that the host is up, then the service prometheus-corosync-exporter."
              runbook_url: /consoles/corosync-runbook.html#corosyncexporterdown

  - name: a whole cluster out of sight
    interval: 1m
    input_series:
      - series: up{job="corosync", instance="a:1", cluster="east"}
        values: 0x20
      - series: up{job="corosync", instance="b:1", cluster="east"}
        values: 0x20
      - series: up{job="corosync", instance="c:1", cluster="west"}
        values: 0x20
      - series: up{job="corosync", instance="d:1", cluster="west"}
        values: 1x20
      - {series: 'corosync_up{job="corosync", instance="d:1", cluster="west"}', values: 1x20}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing", severity="critical"}', eval_time: 1m}
      - expr: ALERTS{alertstate="firing", severity="critical"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncExporterDown", alertstate="firing", severity="critical", job="corosync", cluster="east"}', value: 1}

  - name: corosync is stopped on node1, on purpose or not
    interval: 15s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x20 0x60
      - series: corosync_exporter_call_in_flight_seconds{job="corosync", instance="a:1"}
        values: 0x80
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x81}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1"}', values: 0x20 3+15x60}
    alert_rule_test:
      - {alertname: CorosyncDown, eval_time: 5m}
      - {alertname: CorosyncDown, eval_time: 7m}
      - {alertname: CorosyncHung, eval_time: 15m}
      - alertname: CorosyncDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", cluster: prod, node_id: "1", node: node1}
            exp_annotations:
              summary: Corosync is not running on a node, or accepts no connection.
              description: "Corosync on a:1 (node1 of cluster prod) is stopped or has crashed. See systemctl status corosync."
              runbook_url: http://a:1/runbook#corosyncdown

  # Node a is down from 5:17, for good. Node b restarts twice, and is down for 100 s each time.
  - name: the exporter shows for how long corosync has been down
    interval: 20s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x15 0x30
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1"}', values: 0x15 21+20x30}
      - series: corosync_up{job="corosync", instance="b:1"}
        values: 1x15 0x4 1 0x4 1x30
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1"}', values: 0x15 20+20x4 0+20x5 0x30}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncDown", alertstate="pending"}[10m])
        eval_time: 10m
      - expr: ALERTS{alertname="CorosyncDown"}
        eval_time: 6m
      - expr: ALERTS{alertname="CorosyncDown"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="CorosyncDown", alertstate="firing", severity="warning", job="corosync", instance="a:1"}', value: 1}

  # The last reading was five minutes ago, by --corosync.poll-interval or because corosync was busy.
  - name: corosync restarts long after the last reading
    interval: 15s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x20 0 1x40
      - series: corosync_exporter_source_age_seconds{job="corosync", instance="a:1", source="cmap"}
        values: 0+15x21 2x40
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1"}', values: 0x20 15 0x40}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncDown"}[15m])
        eval_time: 15m

  # The exporter has read nothing since it started. From 5:15, Prometheus gets no answer for a minute.
  - name: corosync is down all the while, and some scrapes fail
    interval: 15s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 0x20 stale _x3 0x40
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1"}', values: 3+15x20 stale _x3 3+15x40}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="CorosyncDown", alertstate="firing"}[8m40s])
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CorosyncDown", alertstate="firing", severity="warning", job="corosync", instance="a:1"}', value: 35}

  - name: corosync hangs; the exporter cancels its calls, and hears nothing
    interval: 15s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x20 0x60
      - series: corosync_exporter_silence_seconds{job="corosync", instance="a:1"}
        values: 1x19 13 28+15x60
      - series: corosync_exporter_call_in_flight_seconds{job="corosync", instance="a:1"}
        values: 0x19 0 0.2 0 0.1 0x60
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x81}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x81}
    alert_rule_test:
      - {alertname: CorosyncDown, eval_time: 15m}
      - alertname: CorosyncHung
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {severity: critical, job: corosync, instance: "a:1", cluster: prod, node_id: "1", node: node1}
            exp_annotations:
              summary: Corosync is running on a node but does not answer.
              description: "Corosync on a:1 (node1 of cluster prod) hangs. Its services may still run while other nodes start them, too. Check on another node whether it was fenced."
              runbook_url: /consoles/corosync-runbook.html#corosynchung

  - name: corosync hangs as the exporter starts, which waits for its connection
    interval: 15s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 0x80
      - series: corosync_exporter_call_in_flight_seconds{job="corosync", instance="a:1"}
        values: 5+15x80
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x80}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1"}', values: 3 stale}
    alert_rule_test:
      - {alertname: CorosyncDown, eval_time: 15m}
      - alertname: CorosyncHung
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: {severity: critical, job: corosync, instance: "a:1"}
            exp_annotations:
              summary: Corosync is running on a node but does not answer.
              description: "Corosync on a:1 ( of cluster ) hangs. Its services may still run while other nodes start them, too. Check on another node whether it was fenced."
              runbook_url: /consoles/corosync-runbook.html#corosynchung

  - name: corosync is busy, as in a partition that is not transitive, and says a word now and then
    interval: 15s
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x80
      - series: corosync_exporter_silence_seconds{job="corosync", instance="a:1"}
        values: 1x20 14x20 1x40
      - series: corosync_exporter_call_in_flight_seconds{job="corosync", instance="a:1"}
        values: 0x20 14+15x20 0x40
    alert_rule_test:
      - {alertname: CorosyncHung, eval_time: 10m}
      - {alertname: CorosyncDown, eval_time: 10m}

  - name: cmap cannot be read; elsewhere all sources are down because corosync is
    interval: 1m
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x20
      - series: corosync_exporter_source_up{job="corosync", instance="a:1", source="cmap"}
        values: 1x2 0x20
      - series: corosync_exporter_source_up{job="corosync", instance="a:1", source="cfg"}
        values: 1x20
      - series: corosync_up{job="corosync", instance="b:1"}
        values: 0x20
      - series: corosync_exporter_source_up{job="corosync", instance="b:1", source="cmap"}
        values: 0x20
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1"}', values: 3+60x20}
    alert_rule_test:
      - {alertname: CorosyncReadingFails, eval_time: 7m}
      - alertname: CorosyncReadingFails
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", source: cmap}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "The exporter on a:1 cannot read from cmap. Its log says what to do."
              runbook_url: http://a:1/runbook#corosyncreadingfails

  - name: corosync is alive and too busy to be read, for long enough and not
    interval: 1m
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x30
      - series: corosync_exporter_source_up{job="corosync", instance="a:1", source="cmap"}
        values: 1x30
      - series: corosync_exporter_source_age_seconds{job="corosync", instance="a:1", source="cmap"}
        values: 2x4 60+60x25
      - series: corosync_up{job="corosync", instance="b:1"}
        values: 1x30
      - series: corosync_exporter_source_age_seconds{job="corosync", instance="b:1", source="cmap"}
        values: 2x4 60+60x4 2x30
    alert_rule_test:
      - {alertname: CorosyncReadingFails, eval_time: 14m}
      - alertname: CorosyncReadingFails
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1", source: cmap}
            exp_annotations:
              summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
              description: "The exporter on a:1 cannot read from cmap. Its log says what to do."
              runbook_url: http://a:1/runbook#corosyncreadingfails

  - name: one exporter rejects its new certificate, and another one gets the right one after four minutes
    interval: 1m
    input_series:
      - {series: 'corosync_exporter_web_config_last_reload_successful{job="corosync", instance="a:1"}', values: 1x2 0x20}
      - {series: 'corosync_exporter_web_config_last_reload_successful{job="corosync", instance="b:1"}', values: 1x2 0x3 1x20}
    alert_rule_test:
      - {alertname: CorosyncWebConfigRejected, eval_time: 7m}
      - alertname: CorosyncWebConfigRejected
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "a:1"}
            exp_annotations:
              summary: The exporter rejected its new web configuration. It still uses the old one, but would not restart.
              description: "The exporter on a:1 rejected the new --web.config.file or a certificate. Correct the file that its log names."
              runbook_url: http://a:1/runbook#corosyncwebconfigrejected

  - name: two clusters named hacluster in one job, and another two told apart by a label
    interval: 1m
    input_series:
      - series: corosync_up{job="corosync", instance="a:1"}
        values: 1x20
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="hacluster", node_id="1", node="alice"}', values: 1x20}
      - series: corosync_up{job="corosync", instance="b:1"}
        values: 1x20
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="hacluster", node_id="1", node="bob"}', values: 1x20}
    alert_rule_test:
      - {alertname: CorosyncClusterNameShared, eval_time: 8m}
      - alertname: CorosyncClusterNameShared
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, cluster: hacluster, node_id: "1"}
            exp_annotations:
              summary: Two clusters in one job have the same name, so alerts mix them up.
              description: "2 exporters of cluster hacluster report to be node 1. Give the targets of each cluster a label named cluster."
              runbook_url: /consoles/corosync-runbook.html#corosyncclusternameshared

  - name: the same with a label on the targets
    interval: 1m
    input_series:
      - series: corosync_up{job="corosync", instance="a:1", cluster="east"}
        values: 1x20
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="hacluster", node_id="1", node="alice"}', values: 1x20}
      - series: corosync_up{job="corosync", instance="b:1", cluster="west"}
        values: 1x20
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="west", cluster_name="hacluster", node_id="1", node="bob"}', values: 1x20}
    promql_expr_test:
      - expr: instance:corosync_node:info
        eval_time: 16m
        exp_samples:
          - {labels: 'instance:corosync_node:info{job="corosync", instance="a:1", cluster="east", node_id="1", node="alice"}', value: 1}
          - {labels: 'instance:corosync_node:info{job="corosync", instance="b:1", cluster="west", node_id="1", node="bob"}', value: 1}
    alert_rule_test:
      - {alertname: CorosyncClusterNameShared, eval_time: 20m}

  - name: a host is listed in two clusters, and another cluster loses quorum
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="x:1", cluster="new"}', values: 1x80}
      - {series: 'up{job="corosync", instance="x:1", cluster="old"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="x:1", cluster="new"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="x:1", cluster="old"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0x60}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 7+15x60}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 7+15x59}
    alert_rule_test:
      - {alertname: CorosyncTargetListedTwice, eval_time: 9m}
      - alertname: CorosyncTargetListedTwice
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: corosync, instance: "x:1"}
            exp_annotations:
              summary: Prometheus has an exporter twice, with different labels, so most alerts ignore it.
              description: "x:1 occurs 2 times in the targets of job corosync. Remove the wrong entry."
              runbook_url: http://x:1/runbook#corosynctargetlistedtwice
    promql_expr_test:
      - expr: group by (alertname, cluster) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{alertname="CorosyncClusterQuorumLost", cluster="east"}', value: 1}]

  # Both hosts are off from 5:00; Prometheus does not run from 5:00 to 15:00.
  - name: Prometheus and all nodes lose power, and only Prometheus returns
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x20 _x40 0x100}
      - {series: 'up{job="corosync", instance="b:1"}', values: 1x20 _x40 0x100}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x20}
      - {series: 'corosync_up{job="corosync", instance="b:1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="prod", node_id="1", node="node1"}', values: 1x20}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster_name="prod", node_id="2", node="node2"}', values: 1x20}
    promql_expr_test:
      - expr: group by (alertname, cluster) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="CorosyncExporterDown", cluster="prod"}', value: 1}]

  # Alertmanager sends only the first of the two alerts.
  - name: the host of b is dead, and then corosync dies on a
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x200}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x20 0x180}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x60 0x140}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x20 stale}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x20 stale}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x60 stale}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x60 9+15x140}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x201}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x201}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x60 7+15x140}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x60 stale 12+15x139}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical"}', eval_time: 15m}
      - expr: group by (alertname, cluster) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="CorosyncClusterQuorumLost", cluster="east"}', value: 1}

  # a is cut off from 5:00. The scrape at 10:00 fails.
  - name: one failed scrape does not end an alert
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x39 stale 1x40}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0x18 stale 0x40}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 7+15x18 stale 307+15x40}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x80}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x39 0 1x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 7+15x18 stale 307+15x40}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x80}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="west"}', values: 0x39 stale 0x40}
      - {series: 'corosync_exporter_silence_seconds{job="corosync", instance="c:1", cluster="west"}', values: 40+15x39 stale 640+15x40}
      - {series: 'up{job="corosync", instance="c:1", cluster="west"}', values: 1x39 0 1x40}
    promql_expr_test:
      - expr: group by (alertname) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{alertname="CorosyncHung"}', value: 1}, {labels: '{alertname="CorosyncQuorumLost"}', value: 1}]

  - name: the exporters of a new cluster run, and corosync has never started
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="new"}', values: 1x80}
      - {series: 'up{job="corosync", instance="b:1", cluster="new"}', values: 1x80}
      - {series: 'up{job="corosync", instance="c:1", cluster="new"}', values: 0x80}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="new"}', values: 0x80}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="new"}', values: 3+15x80}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="new"}', values: 0x80}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="new"}', values: 3+15x80}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical"}[20m])', eval_time: 20m}

  - name: two clusters have the same name, and their nodes have the same names
    interval: 1m
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x30}
      - {series: 'corosync_up{job="corosync", instance="c:1"}', values: 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster_name="hacluster", node_id="1", node="node1"}', values: 1x30}
      - {series: 'corosync_local_node_info{job="corosync", instance="c:1", cluster_name="hacluster", node_id="1", node="node1"}', values: 1x30}
    promql_expr_test:
      - expr: group by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="CorosyncClusterNameShared"}', value: 1}]

  - name: the same if the host was known before it was listed twice
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="x:1", cluster="old"}', values: 1x80}
      - {series: 'up{job="corosync", instance="x:1", cluster="new"}', values: _x20 1x60}
      - {series: 'corosync_up{job="corosync", instance="x:1", cluster="old"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="x:1", cluster="new"}', values: _x20 1x60}
      - {series: 'corosync_local_node_info{job="corosync", instance="x:1", cluster="old", cluster_name="old", node_id="1", node="node1"}', values: 1x80}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x80}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x40 0x40}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x40 7+15x40}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x40 7+15x39}
    promql_expr_test:
      - expr: group by (alertname, cluster) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{alertname="CorosyncClusterQuorumLost", cluster="east"}', value: 1}]

  - name: two of five nodes restart without corosync, and Prometheus does not see the others
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x40 0x8 1x120}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40 stale _x7 0x120}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x40 stale _x7 1x120}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 5x40 stale _x7 5x120}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x40 stale _x7 3+15x120}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x40 0x8 1x120}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x40 stale _x7 0x120}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: 1x40 stale _x7 1x120}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 5x40 stale _x7 5x120}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x40 stale _x7 3+15x120}
    promql_expr_test:
      - expr: ALERTS{alertname="CorosyncClusterQuorumLost"}
        eval_time: 25m

  # Alertmanager sends only the first of the two alerts.
  - name: a host is dead, and then corosync dies on the two others
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x160}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x40 0x120}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="a:1", cluster="east", source="cmap"}', values: 2x40 9+15x120}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x161}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 3x161}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x40 7+15x120}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x160}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x40 0x120}
      - {series: 'corosync_exporter_source_age_seconds{job="corosync", instance="b:1", cluster="east", source="cmap"}', values: 2x40 9+15x120}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="east", cluster_name="east", node_id="2", node="node2"}', values: 1x161}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 3x161}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x40 7+15x120}
      - {series: 'up{job="corosync", instance="c:1", cluster="east"}', values: 1x20 0x140}
      - {series: 'corosync_up{job="corosync", instance="c:1", cluster="east"}', values: 1x20 stale}
      - {series: 'corosync_nodes{job="corosync", instance="c:1", cluster="east"}', values: 3x20 stale}
    promql_expr_test:
      - expr: group by (alertname) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="CorosyncClusterQuorumLost"}', value: 1}

  - name: a host was replaced, and its old address is still a target
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="old:1", cluster="east"}', values: 1x20 0x100}
      - {series: 'corosync_up{job="corosync", instance="old:1", cluster="east"}', values: 1x20 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="old:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x20 stale}
      - {series: 'up{job="corosync", instance="new:1", cluster="east"}', values: _x30 1x90}
      - {series: 'corosync_up{job="corosync", instance="new:1", cluster="east"}', values: _x30 1x90}
      - {series: 'corosync_local_node_info{job="corosync", instance="new:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: _x30 1x90}
    promql_expr_test:
      - expr: ALERTS{alertname="CorosyncClusterNameShared"}
        eval_time: 25m

  - name: a target gets the label cluster while a node of another cluster flaps
    interval: 15s
    input_series:
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x40 stale}
      - {series: 'corosync_totem_token_losses_total{job="corosync", instance="a:1", phase="operational"}', values: 0x40 stale}
      - {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", node_id="1", node="node1"}', values: 0x40 stale}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", node_id="2", node="node2", link="0"}', values: 0x40 stale}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="west"}', values: _x41 1x80}
      - {series: 'corosync_totem_token_losses_total{job="corosync", instance="a:1", cluster="west", phase="operational"}', values: _x41 0x80}
      - {series: 'corosync_node_leaves_total{job="corosync", instance="a:1", cluster="west", node_id="1", node="node1"}', values: _x41 0x80}
      - {series: 'corosync_link_failures_total{job="corosync", instance="a:1", cluster="west", node_id="2", node="node2", link="0"}', values: _x41 0x80}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x120}
      - {series: 'corosync_node_leaves_total{job="corosync", instance="b:1", cluster="east", node_id="1", node="node1"}', values: 0x20 1x10 2x10 3x10 4x10 5x60}
    promql_expr_test:
      - expr: group by (alertname, cluster) (ALERTS{alertname="CorosyncMembershipFlapping"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="CorosyncMembershipFlapping", cluster="east"}', value: 1}]

  # The other nodes are fine. The dead ones keep the name that corosync.conf had for the cluster.
  - name: two hosts are off while the targets get the label `cluster`
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1"}', values: 1x40 stale}
      - {series: 'corosync_up{job="corosync", instance="a:1"}', values: 1x40 stale}
      - {series: 'corosync_cluster_info{job="corosync", instance="a:1", cluster_name="prod"}', values: 1x40 stale}
      - {series: 'up{job="corosync", instance="d:1"}', values: 1x10 0x30 stale}
      - {series: 'corosync_up{job="corosync", instance="d:1"}', values: 1x10 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="d:1", cluster_name="prod", node_id="4", node="node4"}', values: 1x10 stale}
      - {series: 'up{job="corosync", instance="e:1"}', values: 1x10 0x30 stale}
      - {series: 'corosync_up{job="corosync", instance="e:1"}', values: 1x10 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="e:1", cluster_name="prod", node_id="5", node="node5"}', values: 1x10 stale}
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: _x41 1x200}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: _x41 1x200}
      - {series: 'corosync_quorate{job="corosync", instance="a:1"}', values: 1x40 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1"}', values: 0x40 stale}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: _x41 1x200}
      - {series: 'corosync_cluster_info{job="corosync", instance="a:1", cluster="east", cluster_name="prod"}', values: _x41 1x200}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: _x41 0x200}
      - {series: 'up{job="corosync", instance="d:1", cluster="east"}', values: _x41 0x200}
      - {series: 'up{job="corosync", instance="e:1", cluster="east"}', values: _x41 0x200}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical", alertstate="firing"}[8m])', eval_time: 30m}

  - name: a host that is listed twice dies
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="x:1", cluster="old"}', values: 1x80 0x80}
      - {series: 'corosync_up{job="corosync", instance="x:1", cluster="old"}', values: 1x80 stale}
      - {series: 'up{job="corosync", instance="x:1", cluster="new"}', values: 1x80 0x80}
      - {series: 'corosync_up{job="corosync", instance="x:1", cluster="new"}', values: 1x80 stale}
    promql_expr_test:
      - expr: group by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 38m
        exp_samples: [{labels: '{alertname="CorosyncTargetListedTwice", instance="x:1"}', value: 1}]

  - name: corosync hangs on a node, and ten minutes later the host of the other one dies
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x160}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x60 0x100}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0x140}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x60 stale}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x60 stale}
      - {series: 'corosync_nodes{job="corosync", instance="b:1", cluster="east"}', values: 2x60 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="b:1", cluster="east"}', values: 0x60 stale}
      - {series: 'corosync_exporter_silence_seconds{job="corosync", instance="a:1", cluster="east"}', values: 1x20 15+15x140}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="east", cluster_name="east", node_id="1", node="node1"}', values: 1x161}
      - {series: 'corosync_nodes{job="corosync", instance="a:1", cluster="east"}', values: 2x161}
    promql_expr_test:
      - expr: group by (alertname) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: '{alertname="CorosyncExporterDown"}', value: 1}, {labels: '{alertname="CorosyncHung"}', value: 1}]

  # The first alert inhibits the second one, and ends a quarter of an hour after the last sample.
  - name: a cluster loses quorum, then all of its hosts go down
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="east"}', values: 1x24 0x100}
      - {series: 'up{job="corosync", instance="b:1", cluster="east"}', values: 1x24 0x100}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="east"}', values: 1x24 stale}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="east"}', values: 1x24 stale}
      - {series: 'corosync_quorate{job="corosync", instance="a:1", cluster="east"}', values: 1x20 0x3 stale}
      - {series: 'corosync_quorum_loss_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 6+15x3 stale}
      - {series: 'corosync_quorum_overdue_seconds{job="corosync", instance="a:1", cluster="east"}', values: 0x20 6+15x3 stale}
      - {series: 'corosync_quorate{job="corosync", instance="b:1", cluster="east"}', values: 1x20 0x3 stale}
    promql_expr_test:
      # One page from 5:15 on, without a gap, until the last sample of the targets at 31:15 is five minutes old.
      # At 36:15 itself, it counts for Prometheus 2, but not for 3.
      - expr: sum by (alertname) (count_over_time(ALERTS{severity="critical"}[40m]))
        eval_time: 36m
        exp_samples: [{labels: '{alertname="CorosyncClusterQuorumLost"}', value: 124}]
      - {expr: 'count_over_time(ALERTS{severity="critical"}[220s])', eval_time: 40m}

  # The targets of the cluster old were deleted at 5:00. From 20:00, its hosts are those of the cluster new, without a record.
  - name: the hosts of a former cluster get a new one, and its corosync has never started
    interval: 15s
    input_series:
      - {series: 'up{job="corosync", instance="a:1", cluster="old"}', values: 1x20 stale}
      - {series: 'up{job="corosync", instance="b:1", cluster="old"}', values: 1x20 stale}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="old"}', values: 1x20 stale}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="old"}', values: 1x20 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="a:1", cluster="old", cluster_name="old", node_id="1", node="node1"}', values: 1x20 stale}
      - {series: 'corosync_local_node_info{job="corosync", instance="b:1", cluster="old", cluster_name="old", node_id="2", node="node2"}', values: 1x20 stale}
      - {series: 'up{job="corosync", instance="a:1", cluster="new"}', values: _x80 1x80}
      - {series: 'up{job="corosync", instance="b:1", cluster="new"}', values: _x80 1x80}
      - {series: 'corosync_up{job="corosync", instance="a:1", cluster="new"}', values: _x80 0x80}
      - {series: 'corosync_down_seconds{job="corosync", instance="a:1", cluster="new"}', values: _x80 3+15x80}
      - {series: 'corosync_up{job="corosync", instance="b:1", cluster="new"}', values: _x80 0x80}
      - {series: 'corosync_down_seconds{job="corosync", instance="b:1", cluster="new"}', values: _x80 3+15x80}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{severity="critical", alertstate="firing"}[40m])', eval_time: 40m}
