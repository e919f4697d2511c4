# SPDX-License-Identifier: Apache-2.0
# Alerts. They need corosync.recording.rules.yml, which also explains the label `cluster`. They work with
# scrape and evaluation intervals of up to a minute; 15 s is better.
#
# severity critical: services have stopped, or data is in danger: wake somebody
# severity warning:  redundancy is lost, or something is about to fail: look at it today
# severity info:     for the record
# If you stop one node on purpose and the others keep quorum, no critical alert fires.
#
# Alerts about lost quorum and about a corosync that hangs have no `for`. The exporter reports how long the
# fault has lasted, so one sample proves it. The thresholds are longer than a start of corosync takes. Other
# alerts have a `for` of a minute or more, because with one scrape a minute, a sample stands for the whole
# minute.
#
# What proves such a fault comes from the samples, or from rules that come earlier in the same group.
# Prometheus evaluates groups at different times, so a rule from another group could add a whole interval to
# the delay. From other groups come only names and the number of nodes, which a fault does not change, and, for
# alerts that wait for minutes, whether corosync refuses the exporter.
#
# runbook_url leads to the runbook that each exporter serves. It uses the exporter of the affected node, or
# else a working exporter of the same cluster, or else of any cluster. README.md shows how to change it for
# HTTPS or another address.
groups:
  - name: corosync-exporter
    rules:
      - alert: CorosyncExporterDown
        expr: instance:corosync_exporter:up == 0
        # A reboot should take less than five minutes.
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: An exporter does not answer, so corosync on its node is not monitored.
          description: "{{ $labels.instance }} of cluster {{ $labels.cluster }} has not answered Prometheus for five minutes."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncexporterdown

      # No exporter of the cluster reports a running corosync, and at least one does not answer, so no other
      # alert can detect a loss of quorum. If CorosyncClusterQuorumLost fires already, it is enough. A cluster
      # with a single exporter gets only the warning above, because its node may be stopped on purpose.
      #
      # If no exporter answers, the network that carries corosync may have failed, too, and watchdogs reset the
      # nodes after a minute. So the first part reads `up` itself, and does not wait for other groups. If some
      # answer, corosync must have been down for five minutes, including the `for`.
      - alert: CorosyncExporterDown
        expr: |
          (
            group by (job, cluster) (instance:corosync_exporter:up{cluster!=""} and on (job, instance) up == 0)
            and
            cluster:corosync_exporter:count > 1
            unless on (job, cluster) (instance:corosync_exporter:up and on (job, instance) up == 1)
            or
            cluster:corosync_exporter_up:sum{cluster!=""} < cluster:corosync_exporter:count
            unless
            cluster:corosync_up:sum > 0
            and on (job, cluster)
            (
              max_over_time(cluster:corosync_up:sum[225s]) == 0
              and on (job, cluster) instance:corosync_node:info{node_id!=""}
              or on (job, cluster)
              ALERTS{alertname="CorosyncExporterDown", severity="critical", alertstate="firing"}
            )
          )
          unless on (job, cluster)
          ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}
        for: 75s
        labels:
          severity: critical
        annotations:
          summary: No exporter of the cluster reports a running corosync, and not all answer.
          description: "No exporter of cluster {{ $labels.cluster }} reports a running corosync. Some or all do not answer."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncexporterdown

      # A node that was stopped on purpose looks the same, so this is only a warning. If it costs the cluster
      # its quorum, CorosyncClusterQuorumLost fires. The age of the last reading shows since when corosync has
      # been down, if the samples of the last minute agree: readings may also be late or rare. If the exporter
      # has read nothing since it started, the samples of more than two minutes count.
      - alert: CorosyncDown
        expr: |
          (
            corosync_up == 0
            and on (job, instance)
            (
              (
                min by (job, instance) (corosync_exporter_source_age_seconds) > 120
                unless on (job, instance) max_over_time(corosync_up[1m]) == 1
              )
              or on (job, instance)
              (
                max_over_time(corosync_up[2m]) == 0
                and last_over_time(corosync_up[3m] offset 2m) == 0
                unless on (job, instance) corosync_exporter_source_age_seconds
              )
            )
            unless on (job, instance)
            (corosync_exporter_silence_seconds > 10 or corosync_exporter_call_in_flight_seconds > 10)
            unless on (job, instance) instance:corosync_access:refused
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info
        labels:
          severity: warning
        annotations:
          summary: Corosync is not running on a node, or accepts no connection.
          description: "Corosync on {{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) cannot be reached."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncdown

      # Corosync runs but does not answer: either the exporter is connected, and even a request on a separate
      # connection got no answer; or the connection attempt hangs. If corosync did not run, that attempt would
      # fail at once. A corosync that is only busy does not count as down. 35 s, because a sync with a quorum
      # device may take 30 s.
      - alert: CorosyncHung
        expr: |
          (
            corosync_up == 0
            and on (job, instance)
            (corosync_exporter_silence_seconds > 35 or corosync_exporter_call_in_flight_seconds > 35)
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: Corosync is running on a node but does not answer.
          description: "Corosync on {{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) hangs. The node's services may still run while other nodes start them, too."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynchung

      - alert: CorosyncReadingFails
        expr: |
          (
            (corosync_exporter_source_up == 0 or corosync_exporter_source_age_seconds > 300)
            and on (job, instance) corosync_up == 1
          )
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          or
          instance:corosync_access:refused
        # Sixty failed readings in a row at the default poll interval. If corosync is too busy, readings do
        # not fail, but the last values get old.
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The exporter cannot read some values from corosync, so alerts on them cannot fire.
          description: >-
            {{ if $labels.source }}The exporter on {{ $labels.instance }} cannot read from {{ $labels.source }}.
            {{- else if eq $labels.reason "shm_full" }}/dev/shm is full on {{ $labels.instance }}, so the exporter cannot connect to corosync.
            {{- else if eq $labels.reason "shm_not_shared" }}The exporter on {{ $labels.instance }} has another /dev/shm than corosync.
            {{- else if eq $labels.reason "memory" }}The exporter on {{ $labels.instance }} lacks the memory to connect to corosync.
            {{- else if eq $labels.reason "descriptors" }}The exporter on {{ $labels.instance }} or its corosync has no file descriptors left.
            {{- else if eq $labels.reason "version" }}Corosync on {{ $labels.instance }} is too old for the exporter.
            {{- else }}Corosync refuses the exporter on {{ $labels.instance }}.{{ end }} Its log says why.
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncreadingfails

      # For example, a new certificate and key do not match.
      - alert: CorosyncWebConfigRejected
        expr: corosync_exporter_web_config_last_reload_successful == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The exporter rejected its new web configuration. It still uses the old one, but would not restart.
          description: "The exporter on {{ $labels.instance }} rejected the new --web.config.file or a certificate. Its log names the mistake."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncwebconfigrejected

      # The rules cannot know which labels are right, so they leave such an exporter out.
      - alert: CorosyncTargetListedTwice
        expr: count by (job, instance) (up and on (job, instance) (corosync_up or ALERTS{alertname="CorosyncTargetListedTwice"})) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Prometheus has an exporter twice, with different labels, so most alerts ignore it.
          description: "{{ $labels.instance }} occurs {{ $value }} times in the targets of job {{ $labels.job }}."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynctargetlistedtwice

      # If two exporters of a cluster report the same node id, these are really two clusters, and alerts about
      # the whole cluster would mix them up.
      - alert: CorosyncClusterNameShared
        expr: |
          count by (job, cluster, node_id) (
            instance:corosync_node:info{node_id!=""} and on (job, instance) corosync_up == 1
          ) > 1
        # Shorter than those of the alerts that compare the nodes of a cluster, so that Alertmanager knows this
        # one first and can silence those.
        for: 9m
        labels:
          severity: warning
        annotations:
          summary: Two clusters in one job have the same name, so alerts mix them up.
          description: "{{ $value }} exporters of cluster {{ $labels.cluster }} report to be node {{ $labels.node_id }}. Give the targets of each cluster a label named cluster."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncclusternameshared

  - name: corosync-quorum
    rules:
      # How long each node has had no quorum, as its exporter measured it; 0 while it has quorum. The value is
      # 90 s lower if the node has had no quorum since corosync or the exporter started, in the last minutes or
      # at all: until a node finds the others, it has no quorum, and a switch may need 30 s to open its port.
      # If corosync was stopped during a loss, the exporter continues to count the loss after the next start, so
      # only the part of the last minutes counts here.
      - record: instance:corosync_quorum_loss:seconds
        expr: |
          (
            (
              increase(corosync_quorum_lost_seconds_total[4m]) < corosync_quorum_loss_seconds
              and changes(corosync_exporter_connects_total[4m]) > 0
              or corosync_quorum_loss_seconds
            )
            -
            90 * clamp_max(
              (
                changes(corosync_exporter_connects_total[4m])
                unless
                max_over_time(
                  (corosync_exporter_connects_total and on (job, instance) corosync_quorate == 1)[4m:15s]
                ) == corosync_exporter_connects_total
                or
                0 * corosync_exporter_connects_total
              )
              + (corosync_quorum_changes_total == bool 0),
              1
            )
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info

      # Exporters that cannot connect for a reason that does not show that corosync is down: it has refused access,
      # or space, memory or descriptors are lacking. The label `reason` names it. An older exporter has only the
      # counter of errors, and tries again every 30 s.
      # That corosync does not count as down. If it did, that alert would explain why its node is missing, and
      # nobody would be notified when corosync ends there.
      - record: instance:corosync_access:refused
        expr: |
          (
            group by (job, instance, reason) (corosync_exporter_connect_blocked == 1)
            or on (job, instance)
            group by (job, instance) (
              (
                changes(corosync_exporter_connect_errors_total{error=~"CS_ERR_(ACCESS|NO_SPACE|NO_MEMORY)"}[3m]) > 0
                or
                corosync_exporter_connect_errors_total{error=~"CS_ERR_(ACCESS|NO_SPACE|NO_MEMORY)"}
                unless
                corosync_exporter_connect_errors_total == corosync_exporter_connect_errors_total offset 3m
              )
              and on (job, instance) corosync_up == 0
            )
          )
          * on (job, instance) group_left (cluster) instance:corosync_node:info

      # Nodes on which corosync is certainly down. If the exporter has read anything since it started, the age
      # of that reading shows for how long. Otherwise, several samples in a row do. A host that another cluster
      # had before does not count for that one.
      - record: instance:corosync_down:proven
        expr: |
          (
            corosync_up == 0
            unless on (job, instance)
            (corosync_up{cluster!=""} unless on (job, instance, cluster) instance:corosync_node:info)
            and on (job, instance)
            (
              min by (job, instance) (corosync_exporter_source_age_seconds) > 15
              or on (job, instance)
              (
                max_over_time(corosync_up[3m]) == 0
                and count_over_time(corosync_up[3m]) > 1
                unless on (job, instance) corosync_exporter_source_age_seconds
              )
            )
            unless on (job, instance) instance:corosync_access:refused
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info

      # Whether each node has quorum, or had it in its last sample of two minutes if that is all that is known.
      - record: instance:corosync_quorate:known
        expr: |
          (
            max by (job, instance) (
              corosync_quorate or on (job, instance) last_over_time(corosync_quorate[2m])
            )
            unless on (job, instance) corosync_up == 0
          )
          * on (job, instance) group_left (cluster) instance:corosync_node:info

      # Either all nodes that report quorum have lost it. Or no node reports quorum, and corosync is down on
      # more than half of the nodes; then the other nodes, which Prometheus cannot see, have no majority
      # either. If the number of nodes is unknown, because Prometheus was down when they restarted, the nodes
      # whose exporters had reached corosync before count. Once the alert fires, neither a restart of corosync ends it,
      # nor nodes that go down with their exporters, as when they fence themselves. It ends if nodes of the cluster
      # run in another one.
      #
      # A single scrape that fails must not fire it: if the visible nodes have had no quorum for long, but another
      # node had it two minutes ago, that node may only be invisible. And a Prometheus that has just started may
      # know only one node so far, so the cluster must have been known at two evaluations before, and one of its
      # exporters must have answered two scrapes before.
      - alert: CorosyncClusterQuorumLost
        expr: |
          (
            min by (job, cluster) (instance:corosync_quorum_loss:seconds) > 5
            and on (job, cluster) count_over_time(instance:corosync_node:info[5m]) > 2
            and on (job, cluster)
            (
              (max by (job, instance) (count_over_time(corosync_up[5m])) > 2)
              * on (job, instance) group_left (cluster) instance:corosync_node:info
            )
            unless max by (job, cluster) (
              corosync_quorate * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            ) == 1
            unless (
              min by (job, cluster) (instance:corosync_quorum_loss:seconds) > 75
              and max by (job, cluster) (instance:corosync_quorate:known) == 1
            )
          )
          or
          (
            2 * count by (job, cluster) (
              group by (job, cluster, node_id) (instance:corosync_down:proven{node_id!=""})
              or
              instance:corosync_down:proven{node_id=""}
            )
            > (
              cluster:corosync_nodes:count
              or
              count by (job, cluster) (
                group by (job, cluster, node_id) (instance:corosync_node:info{cluster!="", node_id!=""})
              ) > 1
            )
            unless max by (job, cluster) (instance:corosync_quorate:known) == 1
            unless
            min by (job, cluster) (timestamp(corosync_up) + on (job, instance) group_left (cluster) instance:corosync_down:proven)
            <
            max by (job, cluster) (
              timestamp(corosync_exporter_source_age_seconds) - corosync_exporter_source_age_seconds
              + on (job, instance) group_left (cluster) instance:corosync_down:proven
            )
          )
          or
          (
            max by (job, cluster) (
              corosync_quorate * on (job, instance) group_left (cluster) instance:corosync_node:info
            ) == 0
            and on (job, cluster)
            ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}
          )
          or
          (
            group by (job, cluster) (ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"})
            and on (job, cluster) instance:corosync_exporter:up
            unless on (job, cluster) instance:corosync_quorum_loss:seconds
            unless on (job, cluster) (
              instance:corosync_node:info offset 5m and on (job, instance) corosync_up == 1
            )
            unless on (job, cluster) (
              corosync_cluster_info{provider=""}
              * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            )
          )
        labels:
          severity: critical
        annotations:
          summary: No node of the cluster has quorum. Its HA services stop.
          description: "No node of cluster {{ $labels.cluster }} that Prometheus sees has quorum."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncclusterquorumlost

      # If wait_for_all withholds quorum from a node that has enough votes, see CorosyncWaitingForAll.
      # The threshold is longer than that of CorosyncClusterQuorumLost, so that this alert does not fire if
      # the whole cluster is affected. When that alert ends, Prometheus still has older samples of some nodes,
      # so this alert waits another 90 s.
      - alert: CorosyncQuorumLost
        expr: |
          (
            corosync_quorum_loss_seconds > 0
            and on (job, instance)
            (
              (
                instance:corosync_quorum_loss:seconds > 30
                unless on (job, cluster)
                last_over_time(ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}[90s])
              )
              or on (job, instance)
              ALERTS{alertname="CorosyncQuorumLost", alertstate="firing"}
            )
            unless on (job, instance) corosync_votequorum_waiting_for_all == 1
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: A node has no quorum. Its HA services stop, or it is fenced.
          description: "{{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) has had no quorum for {{ $value | humanizeDuration }}."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncquorumlost

      # Losses that are over and for which neither of the two alerts above fired. The value is the number of
      # losses since the exporter started. A loss may begin and end between two scrapes, because the exporter
      # counts corosync's own notifications. The rule checks two signs of a loss: the increase of the counter
      # is invisible if the exporter restarted just before the loss, and the time of the last change is
      # missing if it restarted just after it. The result lasts for ten minutes, so that no notification is
      # missed. The rule looks back five minutes further for the two alerts, so that a long loss does not
      # appear here when it leaves that window.
      - record: instance:corosync_quorum_losses:recent
        expr: |
          (
            corosync_quorum_losses_total > 0
            and on (job, instance) corosync_quorate == 1
            and on (job, instance)
            (
              increase(corosync_quorum_losses_total[10m]) > 0
              or
              corosync_exporter_time_seconds - corosync_quorum_last_change_timestamp_seconds < 10 * 60
            )
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info
          unless on (job, instance)
          last_over_time(ALERTS{alertname="CorosyncQuorumLost", alertstate="firing"}[15m])
          unless on (job, cluster)
          last_over_time(ALERTS{alertname="CorosyncClusterQuorumLost", alertstate="firing"}[15m])

      - alert: CorosyncQuorumLostBriefly
        expr: |
          instance:corosync_quorum_losses:recent
          unless on (job, instance) changes(corosync_exporter_connects_total[12m]) > 0
        labels:
          severity: warning
        annotations:
          summary: A node lost quorum and has it again.
          description: "{{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) lost quorum within the last ten minutes and has it again. Losses since its exporter started: {{ $value }}."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncquorumlostbriefly

      # The same if corosync or the exporter restarted on that node: corosync is alone after its start, and
      # has no quorum until it finds the others. The window for the restart is longer, because the restart
      # comes first. With equal windows, the restart would leave its window before the loss, and the warning
      # above would fire.
      - alert: CorosyncQuorumLostBriefly
        expr: |
          instance:corosync_quorum_losses:recent
          and on (job, instance) changes(corosync_exporter_connects_total[12m]) > 0
        labels:
          severity: info
        annotations:
          summary: A node had no quorum while corosync restarted there.
          description: "{{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) had no quorum while corosync or the exporter restarted. Losses since its exporter started: {{ $value }}."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncquorumlostbriefly

      # A vote is missing, and some node is needed: without it, quorum is lost. The exporter knows this from
      # votequorum's rules, also if votes are unequal or a tie breaker decides. If a quorum device or
      # last_man_standing decides, it does not know; then, the cluster is at risk if no vote is to spare, or
      # fewer than the quorum device casts. With two_node, the last node keeps quorum, so it is not at risk.
      # last_man_standing lowers the expected votes after a node has left, so a missing node counts as well.
      - alert: CorosyncQuorumAtRisk
        expr: |
          group by (job, cluster) (
            (
              (
                (corosync_quorate_without_node == 0 and on (job, instance) corosync_members > 1)
                or on (job, instance)
                (
                  corosync_votequorum_margin_votes <= 0
                  unless on (job, instance) corosync_votequorum_flag{flag="two_node"} == 1
                )
                or on (job, instance)
                (
                  corosync_votequorum_margin_votes < corosync_qdevice_votes
                  and on (job, instance)
                  (corosync_qdevice_casting_vote == 1 and on (job, instance, node_id) instance:corosync_node:info)
                )
              )
              and on (job, instance) corosync_quorate == 1
              and on (job, instance)
              (
                corosync_votequorum_present_votes < corosync_votequorum_expected_votes
                or on (job, instance)
                corosync_node_member == 0
              )
            )
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )
        # Long enough for a restart of corosync or of a small host.
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The next failure may cost the cluster its quorum.
          description: "Cluster {{ $labels.cluster }} is quorate, but the next failure may cost it its quorum."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncquorumatrisk

      - alert: CorosyncWaitingForAll
        expr: |
          (corosync_votequorum_waiting_for_all == 1)
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info
        # Nodes that start together find each other in less time.
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A node has enough votes, but gets no quorum until all votes are present.
          description: "{{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) has waited for all votes for five minutes (wait_for_all)."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncwaitingforall

      # Nodes that have quorum while another node with quorum counts them as missing. The value is the time of
      # the sample that proves it. Different ring leaders alone prove nothing: most pairs of clusters with the same
      # name have them, too.
      - record: instance:corosync_quorate_and_missed:timestamp_seconds
        expr: |
          (
            (timestamp(corosync_quorate) and on (job, instance) corosync_quorate == 1)
            * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info{node_id!=""}
          )
          and on (job, cluster, node_id, node)
          (
            (corosync_node_member == 0 and on (job, instance) corosync_quorate == 1)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      # How long that node's ring had been unchanged at the time of the sample, by the node's own clock. If
      # the exporter has not seen a ring change yet, it does not know. The rule then checks that the node was
      # quorate and missing one, two and three minutes ago, too.
      - record: instance:corosync_quorate_and_missed:ring_age_seconds
        expr: |
          (
            corosync_exporter_time_seconds - corosync_membership_last_change_timestamp_seconds
            or on (job, instance)
            (
              corosync_quorate * 60
              and on (job, instance) instance:corosync_quorate_and_missed:timestamp_seconds offset 1m
              and on (job, instance) instance:corosync_quorate_and_missed:timestamp_seconds offset 2m
              and on (job, instance) instance:corosync_quorate_and_missed:timestamp_seconds offset 3m
            )
          )
          * on (job, instance) group_left (cluster, node_id, node)
          (instance:corosync_quorate_and_missed:timestamp_seconds * 0 + 1)

      # The leader of each node's ring, which identifies the ring. It is the value and not a label, because a
      # restart of Prometheus would leave the series with the old label for five minutes.
      - record: instance:corosync_ring_leader:node_id
        expr: |
          corosync_ring_leader_node_id
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info

      # There must be at least two such nodes, and their oldest sample must be at least 15 s newer than the
      # last change of their rings. Otherwise, the last sample of a host that died, or a sample from before a
      # node returned, would look like a split. And the rings must have different leaders: hosts that died
      # together were in the same ring. If a node id is in two rings, these are two clusters with the same name.
      - alert: CorosyncSplitBrain
        expr: |
          count by (job, cluster) (instance:corosync_quorate_and_missed:ring_age_seconds) > 1
          and on (job, cluster)
          min by (job, cluster) (instance:corosync_quorate_and_missed:timestamp_seconds)
          -
          max by (job, cluster) (
            instance:corosync_quorate_and_missed:timestamp_seconds
            - instance:corosync_quorate_and_missed:ring_age_seconds
          )
          > 15
          unless on (job, cluster)
          count by (job, cluster) (
            count_values by (job, cluster) (
              "leader",
              instance:corosync_ring_leader:node_id
              and on (job, instance) instance:corosync_quorate_and_missed:timestamp_seconds
            )
          ) == 1
          unless on (job, cluster)
          count by (job, cluster, node_id) (
            count_values by (job, cluster, node_id) ("leader", instance:corosync_ring_leader:node_id{node_id!=""})
          ) > 1
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: The cluster has split into parts that both have quorum. Shared data is in danger.
          description: "{{ $value }} nodes of cluster {{ $labels.cluster }} have quorum, but other nodes with quorum count them as missing."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncsplitbrain

      # If members of the same ring expect different numbers of votes in total, they do not agree on what a
      # majority is. A node that was cut off may correctly expect another number (last_man_standing), so only
      # nodes in the same ring are compared.
      - alert: CorosyncExpectedVotesDiffer
        expr: |
          max by (job, cluster) (
            count by (job, cluster, leader) (
              count_values by (job, cluster, leader) (
                "votes",
                corosync_votequorum_expected_votes
                * on (job, instance) group_left (cluster, leader)
                count_values by (job, instance, cluster) ("leader", instance:corosync_ring_leader:node_id)
              )
            )
          ) > 1
        # A new configuration reaches the nodes one after the other.
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The nodes expect different numbers of votes.
          description: "The nodes of cluster {{ $labels.cluster }} expect {{ $value }} different numbers of votes."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncexpectedvotesdiffer

      # `corosync-cfgtool -R` reports only the result of the node on which it runs.
      - alert: CorosyncReloadFailed
        expr: |
          (corosync_config_last_reload_successful == 0)
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Corosync could not apply the new corosync.conf, and may not start with it.
          description: "Corosync on {{ $labels.instance }} of cluster {{ $labels.cluster }} reported an error when it last reloaded corosync.conf. Its log says why."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncreloadfailed

      - alert: CorosyncConfigVersionsDiffer
        expr: |
          max by (job, cluster) (
            corosync_config_version
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )
          -
          min by (job, cluster) (
            corosync_config_version
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )
          > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The nodes run different versions of corosync.conf.
          description: "config_version differs by up to {{ $value }} between the nodes of cluster {{ $labels.cluster }}."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncconfigversionsdiffer

      # Most options of votequorum take effect only when corosync starts. So after a reload, nodes may have the
      # same checksum but different active options. The `for` is longer than that of the alerts on versions and
      # votes, so that Alertmanager knows those first and can silence this one.
      - alert: CorosyncConfigsDiffer
        expr: |
          count by (job, cluster) (
            count_values by (job, cluster) (
              "checksum",
              corosync_config_checksum
              * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            )
          ) > 1
          or
          2 * group by (job, cluster) (
            max by (job, cluster, flag) (
              corosync_votequorum_flag * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            )
            !=
            min by (job, cluster, flag) (
              corosync_votequorum_flag * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            )
          )
        for: 11m
        labels:
          severity: warning
        annotations:
          summary: The nodes run with different configurations.
          description: "The nodes of cluster {{ $labels.cluster }} run with {{ $value }} different configurations."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncconfigsdiffer

      # All nodes usually find the same, so the alert is about the cluster. Findings of severity `info` are advice.
      - alert: CorosyncConfigUnsafe
        expr: |
          group by (job, cluster, check) (
            corosync_config_finding{severity="warning"}
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )
        # A change of the configuration may take several steps.
        for: 10m
        # There are no findings while corosync restarts.
        keep_firing_for: 5m
        labels:
          severity: warning
        annotations:
          summary: The configuration of corosync works now, but may fail at the next restart or fault.
          description: "The check {{ $labels.check }} finds a problem in cluster {{ $labels.cluster }}. The status page says what to change."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncconfigunsafe

      # corosync.conf has a quorum device, and a member does not cast its vote: the device is not registered
      # there, is not alive, or qnetd gave the vote to other nodes.
      - alert: CorosyncQdeviceNotVoting
        expr: |
          min by (job, cluster, node_id, node) (
            (corosync_qdevice_casting_vote and on (job, instance) corosync_qdevice_info)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          ) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The quorum device's vote is missing on a node.
          description: "{{ $labels.node }} of cluster {{ $labels.cluster }} does not cast the quorum device's vote."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncqdevicenotvoting

  # The exporter finds a reset in its record after the next boot. So these alerts fire even if Prometheus saw
  # nothing of the incident.
  - name: corosync-resets
    rules:
      # Machines whose exporter has found a reset within the last hour. The value is the time of the last entry
      # before it. The counter is for clocks that were wrong at boot, and have been set since.
      - record: instance:corosync_host_reset:timestamp_seconds
        expr: |
          (
            max by (job, instance, quorum) (corosync_host_last_reset_timestamp_seconds)
            and on (job, instance)
            (
              abs(corosync_exporter_time_seconds - corosync_host_last_reset_detected_timestamp_seconds) < 60 * 60
              or
              increase(corosync_host_resets_total[1h]) > 0
            )
          )
          * on (job, instance) group_left (cluster, node_id, node) instance:corosync_node:info

      # The ten minutes end with the newest of these resets, or begin with the oldest. The alert lasts longer than
      # those of the single nodes, also of one that returned later, because it inhibits them.
      - alert: CorosyncClusterReset
        expr: |
          (
            count by (job, cluster) (
              instance:corosync_host_reset:timestamp_seconds
              >= on (job, cluster) group_left ()
              max by (job, cluster) (instance:corosync_host_reset:timestamp_seconds) - 10 * 60
            )
            > (cluster:corosync_nodes:count or cluster:corosync_exporter:count{cluster!=""}) / 2
          )
          or
          (
            count by (job, cluster) (
              instance:corosync_host_reset:timestamp_seconds
              <= on (job, cluster) group_left ()
              min by (job, cluster) (instance:corosync_host_reset:timestamp_seconds) + 10 * 60
            )
            > (cluster:corosync_nodes:count or cluster:corosync_exporter:count{cluster!=""}) / 2
          )
        keep_firing_for: 15m
        labels:
          severity: critical
        annotations:
          summary: Most nodes of a cluster stopped without a shutdown, so its services were interrupted.
          description: "Within ten minutes, {{ $value }} of the nodes of cluster {{ $labels.cluster }} stopped without a shutdown. They have booted again."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncclusterreset

      - alert: CorosyncHostReset
        expr: floor(instance:corosync_host_reset:timestamp_seconds)
        # Nodes that were reset together return at slightly different times, and CorosyncClusterReset should come first.
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: A machine stopped without a shutdown, and has booted again.
          description: >-
            {{ $labels.instance }} ({{ $labels.node }} of cluster {{ $labels.cluster }}) stopped without a shutdown after {{ $value | humanizeTimestamp }}.
            {{ if eq $labels.quorum "lost" }}It had lost quorum before.
            {{- else if eq $labels.quorum "held" }}It had quorum at its last entry.
            {{- else }}It is unknown whether it had quorum.{{ end }}
            What it saw: http://{{ $labels.instance }}/api/v1/report
          runbook_url: http://{{ $labels.instance }}/runbook#corosynchostreset

      - alert: CorosyncStorageFails
        expr: |
          group by (job, instance) (corosync_exporter_storage_up == 0 or corosync_exporter_storage_unsynced_seconds > 60)
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The exporter cannot write its record, so a reset of this machine would leave no evidence.
          description: "For five minutes, the record on {{ $labels.instance }} of cluster {{ $labels.cluster }} has not reached the disk in time, or not at all."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncstoragefails

  - name: corosync-membership
    rules:
      # The rings that totem has formed, minus those that corosync has announced. Only its growth matters: a sync
      # that has not ended yet, or that another ring has replaced. It dips for a moment after each ring, because
      # the exporter reads totem's counter later.
      - record: instance:corosync_unannounced_rings:count
        expr: |
          max by (job, instance) (corosync_totem_phase_entries_total{phase="operational"})
          -
          max by (job, instance) (corosync_membership_changes_total)

      # Nodes on which totem has formed a ring that was never announced, while the announced members are not the
      # nodes that knet reaches. The rule remembers that ring through its own last result.
      - record: instance:corosync_members:outdated
        expr: |
          group by (job, instance) (corosync_node_reachable != corosync_node_member)
          and
          (
            instance:corosync_unannounced_rings:count
            > max_over_time(instance:corosync_unannounced_rings:count[2m] offset 1m)
            unless on (job, instance) resets(corosync_membership_changes_total[4m]) > 0
            or
            last_over_time(instance:corosync_members:outdated[90s])
            and on (job, instance) changes(corosync_ring_sequence[1m]) == 0
          )

      # corosync_sync_in_progress shows only the last step of a sync, which waits for a quorum device. Before that
      # step, corosync announces nothing, and still reports the old ring. So two other signs count, too: the rule
      # above, and that totem forms one ring after the other while the announced one stays the same.
      - alert: CorosyncSyncStuck
        expr: |
          count by (job, cluster) (
            instance:corosync_cluster:info
            and on (job, instance)
            (
              corosync_sync_in_progress == 1
              or
              instance:corosync_members:outdated
              or
              changes(corosync_totem_phase_entries_total{phase="operational"}[2m]) > 0
              and on (job, instance) changes(corosync_ring_sequence[2m]) == 0
              and on (job, instance) corosync_up == 1
            )
          )
        # Four times the default sync_timeout of a quorum device.
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: critical
        annotations:
          summary: Corosync cannot finish a change of the membership. Its clients wait, and the reported quorum is out of date.
          description: "Cluster {{ $labels.cluster }} has been in a membership sync for two minutes. Nodes that wait: {{ $value }}."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncsyncstuck

      # This uses the view of nodes with quorum, or of all nodes if there is no quorum provider, because a
      # node that is cut off counts all others as missing. The `for` is a minute longer than those of
      # CorosyncDown and CorosyncQuorumLost: if one of these already explains why the node is missing, it
      # inhibits this alert.
      - alert: CorosyncMemberMissing
        expr: |
          min by (job, cluster, node_id, node) (
            (corosync_node_member unless on (job, instance) corosync_quorate == 0)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          ) == 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: A configured node is not a member of the cluster.
          description: "{{ $labels.node }} (id {{ $labels.node_id }}) is not a member of cluster {{ $labels.cluster }}."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncmembermissing

      # At least one node has seen the same node join more than three times in half an hour. If you restart
      # all nodes one after the other, each joins once or twice. The threshold is 3.5, here and below, because
      # increase() extrapolates: after three events it returns up to 3.1.
      - alert: CorosyncMembershipFlapping
        expr: |
          max by (job, cluster) (
            (increase(corosync_node_joins_total[30m]) and on (job, instance, cluster) corosync_up)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          ) > 3.5
        labels:
          severity: warning
        annotations:
          summary: A node leaves and joins the cluster again and again.
          description: "A node of cluster {{ $labels.cluster }} has joined about {{ $value | printf \"%.0f\" }} times in half an hour."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncmembershipflapping

  # Links of knet. Links to a node that is not a member are always down, so the rules ignore them.
  - name: corosync-links
    rules:
      # The labels name the link that still works. This rule comes before CorosyncLinkDown and its `for` is
      # not longer. So Alertmanager knows this alert first and notifies only about this one of the two.
      - alert: CorosyncLastLink
        expr: |
          (
            corosync_link_connected == 1
            and on (job, instance, node_id)
            sum by (job, instance, node_id) (corosync_link_connected) == 1
            and on (job, instance, node_id)
            count by (job, instance, node_id) (corosync_link_enabled == 1) > 1
            and on (job, instance, node_id) corosync_node_member == 1
          )
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Only one of several links between two members still works.
          description: "{{ $labels.instance }} of cluster {{ $labels.cluster }} reaches {{ $labels.node }} only over link {{ $labels.link }}."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynclastlink

      - alert: CorosyncLinkDown
        expr: |
          (
            corosync_link_connected == 0
            and corosync_link_enabled == 1
            and on (job, instance, node_id) corosync_node_member == 1
          )
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A link between two members is down.
          description: "{{ $labels.instance }} of cluster {{ $labels.cluster }} has lost link {{ $labels.link }} to {{ $labels.node }}."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynclinkdown

      # A rolling restart with a second attempt may cause three. The counter of a link starts at 1, because
      # links start in the state down, so only its increase counts.
      - alert: CorosyncLinkFlapping
        expr: |
          (increase(corosync_link_downs_total[30m]) and on (job, instance, cluster) corosync_up)
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          > 3.5
        labels:
          severity: warning
        annotations:
          summary: A link goes down and comes up again and again.
          description: "Link {{ $labels.link }} from {{ $labels.instance }} of cluster {{ $labels.cluster }} to {{ $labels.node }} went down about {{ $value | printf \"%.0f\" }} times in half an hour."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynclinkflapping

      # Three times the latency of a day ago, or of an hour ago if there is no older value, and at least 2 ms:
      # below that, no usual token timeout is in danger. knet reports a moving average of many samples, so a
      # high value means that the latency has lasted. The longer a link has existed, the more slowly the
      # average rises.
      - alert: CorosyncLinkLatencyHigh
        expr: |
          (
            corosync_link_latency_seconds > 0.002
            and
            corosync_link_latency_seconds
            > 3 * (corosync_link_latency_seconds offset 1d or corosync_link_latency_seconds offset 1h)
          )
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A link is much slower than before.
          description: "Link {{ $labels.link }} from {{ $labels.instance }} of cluster {{ $labels.cluster }} to {{ $labels.node }} takes {{ $value | humanizeDuration }}, more than three times as long as before."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynclinklatencyhigh

      # {job, instance, cluster, from, node_id, node, link}: the MTU from node `from` to node `node_id`.
      - record: link:corosync_link_mtu_bytes:connected
        expr: |
          (corosync_link_mtu_bytes and corosync_link_connected == 1)
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          * on (job, instance) group_left (from)
          count_values by (job, instance) (
            "from", corosync_local_node_id and on (job, instance) instance:corosync_cluster:info
          )

      # More than a tenth below the MTU in the other direction, or below that of a day ago (of an hour ago if
      # there is no older value). Encryption reduces the MTU by less than a tenth. After a start of corosync,
      # knet needs a few seconds to find the MTU.
      - alert: CorosyncLinkMtuLow
        expr: |
          link:corosync_link_mtu_bytes:connected
          < on (job, cluster, from, node_id, link) group_left ()
          0.9 * max by (job, cluster, from, node_id, link) (
            label_replace(
              label_replace(
                label_replace(link:corosync_link_mtu_bytes:connected, "to", "$1", "node_id", "(.*)"),
                "node_id", "$1", "from", "(.*)"
              ),
              "from", "$1", "to", "(.*)"
            )
          )
          or
          link:corosync_link_mtu_bytes:connected
          < 0.9 * (
            link:corosync_link_mtu_bytes:connected offset 1d
            or link:corosync_link_mtu_bytes:connected offset 1h
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The MTU of a link is lower than before, or lower than in the other direction.
          description: "Link {{ $labels.link }} from {{ $labels.instance }} of cluster {{ $labels.cluster }} to {{ $labels.node }} has an MTU of {{ $value }} bytes."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynclinkmtulow

  - name: corosync-totem
    rules:
      # Redundant rings of corosync 2.4, which has no links. All nodes mark the ring, wherever the fault is.
      - alert: CorosyncRingFaulty
        expr: |
          group by (job, cluster, ring) (
            (corosync_rrp_ring_faulty == 1)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A redundant ring is faulty, so the cluster depends on the other one.
          description: "Corosync has marked ring {{ $labels.ring }} of cluster {{ $labels.cluster }} as faulty."
          runbook_url: http://{{ with query (printf "instance:corosync_cluster:info{cluster=%q} or on () instance:corosync_cluster:info" $labels.cluster) }}{{ . | sortByLabel "instance" | first | label "instance" }}{{ else }}NODE:10056{{ end }}/runbook#corosyncringfaulty

      # When a node dies, each of the others loses the token once. Three dead hosts in half an hour have their
      # own alerts. Token losses in the other phases are part of forming a new ring.
      - alert: CorosyncTokenLosses
        expr: |
          (increase(corosync_totem_token_losses_total{phase="operational"}[30m]) and on (job, instance, cluster) corosync_up)
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          > 3.5
        labels:
          severity: warning
        annotations:
          summary: Corosync keeps losing its token, so the nodes must form new memberships.
          description: "Corosync on {{ $labels.instance }} of cluster {{ $labels.cluster }} lost the token about {{ $value | printf \"%.0f\" }} times in half an hour."
          runbook_url: http://{{ $labels.instance }}/runbook#corosynctokenlosses

      # More than 1 % of the messages, and at least six a minute, because an idle cluster sends few.
      - alert: CorosyncRetransmits
        expr: |
          (
            rate(corosync_totem_retransmits_total[10m]) > 0.1
            and on (job, instance, cluster) corosync_up
            and on (job, instance)
            rate(corosync_totem_retransmits_total[10m])
            / on (job, instance) group_left ()
            sum by (job, instance) (
              rate(corosync_totem_messages_transmitted_total{message="multicast"}[10m])
              + ignoring (message)
              rate(corosync_totem_messages_received_total{message="multicast"}[10m])
            ) > 0.01
          )
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Corosync's messages get lost on the network and are sent again.
          description: "Corosync on {{ $labels.instance }} of cluster {{ $labels.cluster }} resends {{ $value | printf \"%.1f\" }} messages a second."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncretransmits

      # Each pause counts: corosync got no CPU time for about half of the token timeout, or longer. After a pause
      # of the whole timeout, the other nodes continue without this node.
      - alert: CorosyncSchedulingPauses
        expr: |
          (
            corosync_scheduling_pause_last_seconds
            and on (job, instance)
            abs(corosync_exporter_time_seconds - corosync_scheduling_pause_last_timestamp_seconds) < 15 * 60
          )
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        labels:
          severity: warning
        annotations:
          summary: Corosync got no CPU time for so long that the cluster nearly lost the node.
          description: "Corosync on {{ $labels.instance }} of cluster {{ $labels.cluster }} got no CPU time for {{ $value | humanizeDuration }} within the last 15 minutes."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncschedulingpauses

      - alert: CorosyncNetworkFault
        expr: |
          (corosync_totem_network_fault == 1)
          * on (job, instance) group_left (cluster) instance:corosync_cluster:info
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Corosync cannot form a membership and suspects a firewall or the network interface.
          description: "Corosync on {{ $labels.instance }} of cluster {{ $labels.cluster }} reports a broken network."
          runbook_url: http://{{ $labels.instance }}/runbook#corosyncnetworkfault
