# SPDX-License-Identifier: Apache-2.0
# Basic alerts. Load this file instead of corosync.recording.rules.yml and corosync.alerts.rules.yml, never beside them.
#
# Each expression reads only the exporter's metrics, so you can also paste it into any other tool.
# If two clusters in one job have the same name in corosync.conf, give their targets the label `cluster`.
groups:
  - name: corosync-basic
    rules:
      # The first line is enough while one node runs. The rest finds a cluster in which none has run for two minutes.
      - alert: CorosyncQuorumLost
        expr: |
          last_over_time(corosync_quorum_overdue_seconds[5m]) > 30
          or (up == 0 or corosync_up == 0) and on (job, cluster, instance) (
            last_over_time(corosync_cluster_info[1d]) unless on (job, cluster, cluster_name)
            (last_over_time(corosync_cluster_info[2m]) and on (job, instance) max_over_time(corosync_up[2m]) == 1)
          )
        labels:
          severity: critical
        annotations:
          summary: A node has no quorum, or no node of its cluster shows a running corosync.
          description: >-
            {{ $labels.instance }} has no quorum, or no exporter of its cluster can tell.
            Run corosync-quorumtool -s on the nodes. Do not lower the expected votes.
          runbook_url: "{{ $externalURL }}/consoles/corosync-runbook.html#corosyncquorumlost"

      # Quorum came back within the last ten minutes, and the loss was too short for the alert above.
      - alert: CorosyncQuorumLostBriefly
        expr: |
          corosync_exporter_time_seconds - corosync_quorum_last_change_timestamp_seconds < 10 * 60
          and corosync_quorate == 1 and corosync_quorum_lost_since_start == 1
          unless max_over_time(corosync_quorum_overdue_seconds[15m]) > 30
        labels:
          severity: warning
        annotations:
          summary: A node lost quorum and has it again.
          description: "{{ $labels.instance }} lost quorum within the last ten minutes. Its status page shows which nodes left, and when."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncquorumlostbriefly

      # Only a node with quorum has corosync_node_missing_seconds. Two of them miss a node, and are missed themselves.
      # last_over_time drops a series that has ended without notice, as after a restart of Prometheus.
      - alert: CorosyncSplitBrain
        expr: |
          count by (job, cluster, cluster_name) (
            corosync_local_node_info
            and on (job, instance) (corosync_node_missing_seconds > 15 and last_over_time(corosync_node_missing_seconds[90s]))
            and on (job, cluster, cluster_name, node_id, node)
            corosync_node_missing_seconds * on (job, cluster, instance) group_left (cluster_name) corosync_local_node_info
          ) > 1
        # Until both sides were scraped again.
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The cluster has split into parts that both have quorum. Shared data is in danger.
          description: >-
            {{ $value }} nodes of cluster {{ $labels.cluster_name }} have quorum, but other nodes with quorum count them as missing.
            Unless fencing is under way, switch one part off before you repair the network.
          runbook_url: "{{ $externalURL }}/consoles/corosync-runbook.html#corosyncsplitbrain"

      - alert: CorosyncQuorumAtRisk
        expr: corosync_quorum_at_risk == 1
        # Long enough for a restart of corosync or of a small host.
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The next failure may cost the cluster its quorum.
          description: >-
            {{ $labels.instance }} has quorum, but the next failure may cost it.
            Postpone reboots, and bring back the votes that corosync-quorumtool -s lacks.
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncquorumatrisk

      - alert: CorosyncDown
        expr: corosync_down_seconds > 120
        labels:
          severity: warning
        annotations:
          summary: Corosync is not running on a node, or accepts no connection.
          description: "Corosync on {{ $labels.instance }} is stopped or has crashed. See systemctl status corosync."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncdown

      # A sync with a quorum device may take 30 s.
      - alert: CorosyncHung
        expr: corosync_up == 0 and (corosync_exporter_silence_seconds > 35 or corosync_exporter_call_in_flight_seconds > 35)
        labels:
          severity: critical
        annotations:
          summary: Corosync is running on a node but does not answer.
          description: >-
            Corosync on {{ $labels.instance }} hangs. Its services may still run while other nodes start them, too.
            Check on another node whether it was fenced.
          runbook_url: http://{{ $labels.instance }}/runbook#corosynchung

      # If the name of your job does not contain `corosync`, write it here.
      - alert: CorosyncExporterDown
        expr: up{job=~".*corosync.*"} == 0
        # A reboot should take less than five minutes.
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: An exporter does not answer, so corosync on its node is not monitored.
          description: >-
            {{ $labels.instance }} has not answered for five minutes.
            Check that the host is up, then the service prometheus-corosync-exporter.
          runbook_url: "{{ $externalURL }}/consoles/corosync-runbook.html#corosyncexporterdown"

      - alert: CorosyncHostReset
        expr: abs(corosync_exporter_time_seconds - corosync_host_last_reset_detected_timestamp_seconds) < 3600
        labels:
          severity: warning
        annotations:
          summary: A machine stopped without a shutdown, and has booted again.
          description: "{{ $labels.instance }} booted within the last hour, after a reset. Read what it saw in /api/v1/report on its exporter."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynchostreset
