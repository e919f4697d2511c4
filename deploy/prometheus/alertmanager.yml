# SPDX-License-Identifier: Apache-2.0
# Example for Alertmanager: the nodes of a cluster share one notification for each alert, and an alert
# that only repeats another one is inhibited. docs/notifications.md has the steps, also if you have a
# configuration already. With compose, edit a copy: see docs/container.md.
route:
  receiver: team
  routes:
    - matchers: ['alertname=~"Corosync.+"']
      receiver: team
      # One notification for each alert of a cluster, however many nodes have it. A title shows only the labels
      # that all alerts of a group share, so different alerts in one group would have no name.
      group_by: [job, cluster, alertname]
      group_wait: 30s
      group_interval: 1m
      repeat_interval: 12h
      routes:
        # A few seconds of waiting are enough, because the inhibitions and the thresholds of the rules
        # already combine related alerts.
        - matchers: ['severity="critical"']
          receiver: pager
          group_wait: 2s
          group_interval: 10s
          repeat_interval: 1h
          routes:
            # It reports something that is over, and fires for more than an hour. One notification is enough.
            - matchers: ['alertname="CorosyncClusterReset"']
              repeat_interval: 12h
        - matchers: ['severity="info"']
          receiver: nobody

receivers:
  - name: pager
    webhook_configs:
      - url: https://pager.example.com/alertmanager
        send_resolved: true
  - name: team
    webhook_configs:
      - url: https://chat.example.com/alertmanager
        send_resolved: true
  - name: nobody

# If several Prometheus servers with different targets send alerts here, add the external label that tells
# them apart, such as `site`, to each `group_by` and `equal`. No target may have a label of that name. If
# they have the same targets, remove that label from the alerts instead, or each fault notifies you twice:
#   alerting: {alert_relabel_configs: [{action: labeldrop, regex: replica}], ...}   # in prometheus.yml
#
# If a label in `equal` is missing on both sides, it counts as equal. So each source requires the
# labels that select its targets; otherwise clusters without a name would silence each other.
inhibit_rules:
  # If the whole cluster has no quorum, the same alert for a single node adds nothing. Its nodes may fence
  # themselves, and their exporters with them. Possible causes are not silenced: corosync down or hung, a broken
  # network, a quorum device that does not vote. `checksum` tells apart clusters that share a name.
  - source_matchers: ['alertname="CorosyncClusterQuorumLost"', 'cluster!=""']
    target_matchers:
      - alertname=~"CorosyncQuorumLost|CorosyncQuorumLostBriefly|CorosyncQuorumAtRisk|CorosyncExporterDown|CorosyncMemberMissing|CorosyncMembershipFlapping|CorosyncLinkDown|CorosyncLastLink|CorosyncLinkFlapping|CorosyncTokenLosses"
    equal: [job, cluster, checksum]

  # Each part of a split cluster reports the nodes of the other part as missing.
  - source_matchers: ['alertname="CorosyncSplitBrain"', 'cluster!=""']
    target_matchers:
      - alertname=~"CorosyncQuorumAtRisk|CorosyncMemberMissing|CorosyncLinkDown|CorosyncLastLink|CorosyncExpectedVotesDiffer|CorosyncConfigVersionsDiffer|CorosyncConfigsDiffer"
    equal: [job, cluster]

  # A reset that the alert of the cluster does not cover has the label `resets`, and is notified.
  - source_matchers: ['alertname="CorosyncClusterReset"', 'cluster!=""']
    target_matchers: ['alertname="CorosyncHostReset"', 'resets=""']
    equal: [job, cluster, checksum]

  # During a sync, the exporters leave corosync alone, so their readings get old.
  - source_matchers: ['alertname="CorosyncSyncStuck"', 'cluster!=""']
    target_matchers: ['alertname="CorosyncReadingFails"', 'source!=""']
    equal: [job, cluster]

  # In the source, `node` is the node itself; in the targets, it is the missing node.
  - source_matchers: ['alertname=~"CorosyncDown|CorosyncHung|CorosyncQuorumLost"', 'cluster!=""', 'node!=""']
    target_matchers:
      - alertname=~"CorosyncMemberMissing|CorosyncLinkDown|CorosyncLastLink|CorosyncLinkFlapping|CorosyncLinkLatencyHigh"
    equal: [job, cluster, node]

  # If a host dies, its exporter is down, too. If only the exporter is down, no member is missing.
  - source_matchers: ['alertname="CorosyncMemberMissing"', 'cluster!=""', 'node!=""']
    target_matchers:
      - alertname=~"CorosyncExporterDown|CorosyncLinkDown|CorosyncLastLink|CorosyncLinkFlapping|CorosyncLinkLatencyHigh"
    equal: [job, cluster, node]

  # If the critical alert of a whole cluster fires, the alert for each one adds nothing.
  - source_matchers: ['alertname="CorosyncExporterDown"', 'severity="critical"', 'cluster!=""']
    target_matchers: ['alertname="CorosyncExporterDown"', 'severity="warning"']
    equal: [job, cluster, checksum]

  # Two clusters need not have the same configuration.
  - source_matchers: ['alertname="CorosyncClusterNameShared"', 'cluster!=""']
    target_matchers:
      - alertname=~"CorosyncConfigVersionsDiffer|CorosyncExpectedVotesDiffer|CorosyncConfigsDiffer"
    equal: [job, cluster]

  # A node that cannot apply a new configuration keeps the old one.
  - source_matchers: ['alertname="CorosyncReloadFailed"', 'cluster!=""']
    target_matchers: ['alertname=~"CorosyncConfigVersionsDiffer|CorosyncConfigsDiffer"']
    equal: [job, cluster]

  # These alerts say why the configurations differ, or what matters most about it.
  - source_matchers: ['alertname=~"CorosyncConfigVersionsDiffer|CorosyncExpectedVotesDiffer"', 'cluster!=""']
    target_matchers: ['alertname="CorosyncConfigsDiffer"']
    equal: [job, cluster]

  # If one of two links is down, the other one is the last link. One alert is enough.
  - source_matchers: ['alertname="CorosyncLastLink"', 'instance!=""', 'node_id!=""']
    target_matchers: ['alertname="CorosyncLinkDown"']
    equal: [job, instance, node_id]

  # Each time a node disappears, the other nodes lose the token, and it loses the vote of a quorum device.
  - source_matchers: ['alertname="CorosyncMembershipFlapping"', 'cluster!=""']
    target_matchers: ['alertname=~"CorosyncTokenLosses|CorosyncQdeviceFlapping"']
    equal: [job, cluster]
