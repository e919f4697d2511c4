# SPDX-License-Identifier: Apache-2.0
# Names of clusters and nodes, and a summary of each cluster. corosync.alerts.rules.yml needs this
# file.
#
# The rules need only the labels job and instance. They take the label `cluster` from the targets if
# you set it there, otherwise from cluster_name in corosync.conf. Set it if two clusters in one job
# have the same name; some installers name every cluster `hacluster`. Then reload Prometheus: if you
# restart it, the old labels remain beside the new ones for five minutes, and all rules fail. Do not
# set the labels node, node_id or link on targets: the exporter sets them itself.
groups:
  - name: corosync-names
    rules:
      # {job, instance, cluster}: one series for each exporter that answers. If an exporter has not
      # read the cluster's name since its start, the name that it reported before remains. If there
      # is none, its series has no label `cluster`. So a join with this series loses nothing. An
      # exporter that Prometheus has twice, with different labels, is left out: it would make all
      # rules fail, for every cluster (CorosyncTargetListedTwice).
      - record: instance:corosync_cluster:info
        expr: |
          (
            group by (job, instance, cluster) (
              corosync_cluster_info{job!="", cluster!=""}
              or
              label_replace(corosync_cluster_info{job!="", cluster=""}, "cluster", "$1", "cluster_name", "(.*)")
            )
            or on (job, instance)
            (
              group by (job, instance, cluster) (instance:corosync_node:info{cluster!=""})
              and on (job, instance) corosync_up
            )
            or on (job, instance)
            group by (job, instance, cluster) (corosync_up{job!=""})
          )
          unless on (job, instance) count by (job, instance) (corosync_up) > 1

      # {job, instance, cluster, node_id, node}: the same, with the node on which the exporter runs.
      # The labels remain while the exporter is down, and until it has reached corosync after its
      # start: the rule reads its own last result, or that of the last day if Prometheus was down.
      - record: instance:corosync_node:info
        expr: |
          (
            (
              group by (job, instance, node_id, node) (corosync_node_joins_total)
              and on (job, instance, node_id)
              count_values by (job, instance) ("node_id", corosync_local_node_id)
            )
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            or on (job, instance)
            (instance:corosync_node:info{node_id!=""} and on (job, instance) up)
            or on (job, instance)
            (
              topk by (job, instance) (
                1, max_over_time((instance:corosync_node:info{node_id!=""} * time())[1d:5m])
              ) * 0 + 1
              and on (job, instance) up
            )
            or on (job, instance)
            instance:corosync_cluster:info
            or on (job, instance)
            (instance:corosync_node:info and on (job, instance) up == 0)
          )
          unless on (job, instance) count by (job, instance) (corosync_up) > 1

      # Prometheus's `up` of the exporters, with the labels above. A target counts as an exporter if
      # it has answered as one before, or if the name of its job contains `corosync`. So a target
      # that has never answered, in a job with another name, is not noticed.
      - record: instance:corosync_exporter:up
        expr: |
          (
            up{job=~".*corosync.*"}
            or
            up and on (job, instance) instance:corosync_node:info
          )
          * on (job, instance) group_left (cluster, node_id, node)
          (
            (
              instance:corosync_node:info
              unless on (job, instance)
              (up{cluster!=""} unless on (job, instance, cluster) instance:corosync_node:info)
              or on (job, instance)
              group by (job, instance, cluster) (up)
            )
            unless on (job, instance) count by (job, instance) (up) > 1
          )

  # Fourteen series for each cluster, whatever its number of nodes: for overviews, federation and
  # remote_write.
  - name: corosync-clusters
    rules:
      - record: cluster:corosync_exporter:count
        expr: count by (job, cluster) (instance:corosync_exporter:up)

      - record: cluster:corosync_exporter_up:sum
        expr: sum by (job, cluster) (instance:corosync_exporter:up)

      # The number of nodes whose exporter answers, and how many of them have a working corosync.
      - record: cluster:corosync_up:count
        expr: |
          count by (job, cluster) (
            corosync_up * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      - record: cluster:corosync_up:sum
        expr: |
          sum by (job, cluster) (
            corosync_up * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      # Nodes that are configured or members, with or without an exporter. The rule uses this
      # counter because it remains while corosync is down, except for nodes that were removed from
      # the configuration. If no exporter has reached corosync since its start, the last result
      # remains.
      - record: cluster:corosync_nodes:count
        expr: |
          count by (job, cluster) (
            group by (job, cluster, node_id) (
              corosync_node_joins_total
              * on (job, instance) group_left (cluster) instance:corosync_cluster:info
            )
          )
          or
          (cluster:corosync_nodes:count and on (job, cluster) cluster:corosync_exporter:count)

      - record: cluster:corosync_members:max
        expr: |
          max by (job, cluster) (
            corosync_members * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      # `max` is 1 while any node has quorum, `min` only while all nodes that report quorum have it.
      - record: cluster:corosync_quorate:max
        expr: |
          max by (job, cluster) (
            corosync_quorate * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      - record: cluster:corosync_quorate:min
        expr: |
          min by (job, cluster) (
            corosync_quorate * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      # Votes to spare, as the nodes with quorum see them.
      - record: cluster:corosync_votequorum_margin_votes:min
        expr: |
          min by (job, cluster) (
            (corosync_votequorum_margin_votes and on (job, instance) corosync_quorate == 1)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      # The highest value of any node.
      - record: cluster:corosync_quorum_losses:increase1h
        expr: |
          max by (job, cluster) (
            (increase(corosync_quorum_losses_total[1h]) and on (job, instance, cluster) corosync_up)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      - record: cluster:corosync_quorum_lost_seconds:increase1h
        expr: |
          max by (job, cluster) (
            (increase(corosync_quorum_lost_seconds_total[1h]) and on (job, instance, cluster) corosync_up)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      # Each end of a link counts.
      - record: cluster:corosync_links_down:sum
        expr: |
          sum by (job, cluster) (
            (corosync_link_enabled - corosync_link_connected)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      - record: cluster:corosync_link_latency_seconds:max
        expr: |
          max by (job, cluster) (
            corosync_link_latency_seconds
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )

      - record: cluster:corosync_totem_retransmits:rate5m
        expr: |
          sum by (job, cluster) (
            (rate(corosync_totem_retransmits_total[5m]) and on (job, instance, cluster) corosync_up)
            * on (job, instance) group_left (cluster) instance:corosync_cluster:info
          )
