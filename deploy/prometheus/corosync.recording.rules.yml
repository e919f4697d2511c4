# SPDX-License-Identifier: Apache-2.0
# Names of clusters and nodes, and a summary of each cluster. corosync.alerts.rules.yml needs this file.
#
# The rules need only the labels job and instance. They take the label `cluster` from the targets if you set it
# there, otherwise from cluster_name in corosync.conf. README.md says when to set it.
groups:
  # If the labels of a target change while Prometheus restarts, its old series remain for five minutes. So
  # `topk … timestamp` picks the newest. If two series of a target both go on, it is listed twice, and is left out.
  - name: corosync-names
    rules:
      # {job, instance, cluster}: one series for each exporter that answers. It may know its cluster before its node.
      - record: instance:corosync_cluster:info
        expr: |
          group by (job, instance, cluster) (
            topk by (job, instance) (
              1,
              timestamp(corosync_up{job!="", cluster!=""})
              or label_join(timestamp(corosync_local_node_info{job!="", cluster=""}), "cluster", "", "cluster_name")
              or label_join(timestamp(corosync_cluster_info{job!="", cluster=""}), "cluster", "", "cluster_name")
              or on (job, instance) (timestamp(instance:corosync_node:info) and on (job, instance) corosync_up)
              or on (job, instance) corosync_up{job!=""}
            )
          )
          unless on (job, instance)
          count by (job, instance) (count_over_time(corosync_up[75s]) and corosync_up offset 2m) > 1

      # {job, instance, cluster, node_id, node}: the same, with the node on which the exporter runs. The series
      # remains while the exporter is down: the rule reads its own last result, or an older one if Prometheus
      # was down, too.
      - record: instance:corosync_node:info
        expr: |
          group by (job, instance, cluster, node_id, node) (
            topk by (job, instance) (
              1,
              timestamp(instance:corosync_cluster:info)
              * on (job, instance) group_left (node_id, node)
              topk by (job, instance) (1, timestamp(corosync_local_node_info))
              or on (job, instance)
              (
                timestamp(instance:corosync_node:info{node_id!=""})
                or timestamp(instance:corosync_node:info{node_id!=""} offset 10m)
                or timestamp(instance:corosync_node:info{node_id!=""} offset 1h)
                or timestamp(instance:corosync_node:info{node_id!=""} offset 1d)
              )
              and on (job, instance) (up or instance:corosync_cluster:info)
              or on (job, instance) timestamp(instance:corosync_cluster:info)
              or on (job, instance) (timestamp(instance:corosync_node:info) and on (job, instance) up == 0)
            )
          )
          unless on (job, instance)
          count by (job, instance) (count_over_time(corosync_up[75s]) and corosync_up offset 2m) > 1

      # Prometheus's `up` of the exporters, with these names. A target counts as an exporter if it has answered as
      # one, or if the name of its job contains `corosync`.
      - record: instance:corosync_exporter:up
        expr: |
          (
            (up{job=~".*corosync.*"} or up and on (job, instance) instance:corosync_node:info)
            and topk by (job, instance) (1, timestamp(up))
            unless on (job, instance) count by (job, instance) (count_over_time(up[75s]) and up offset 2m) > 1
          )
          * on (job, instance) group_left (cluster, node_id, node)
          group by (job, instance, cluster, node_id, node) (
            topk by (job, instance) (
              1,
              timestamp(instance:corosync_node:info)
              unless on (job, instance) (up{cluster!=""} unless on (job, instance, cluster) instance:corosync_node:info)
              or on (job, instance) timestamp(up)
            )
          )

      # Two clusters have this name: two nodes have the same id, or no node is in the lists of all.
      - record: job_cluster:corosync_name:shared
        expr: |
          count by (job, cluster, node_id) (instance:corosync_node:info{node_id!=""} and on (job, instance) corosync_up == 1) > 1
          or on (job, cluster)
          count by (job, cluster) (instance:corosync_cluster:info and on (job, instance) corosync_members)
          > max by (job, cluster) (count by (job, cluster, node_id, node) (
            group by (job, instance, node_id, node) (corosync_node_member)
            * on (job, instance) group_left (cluster) topk by (job, instance) (1, instance:corosync_cluster:info)
          ))

      # The last checksum of each of their nodes. It is remembered for as long as the checksums differ.
      - record: instance:corosync_namesake:checksum
        expr: |
          group by (job, instance, cluster) (instance:corosync_node:info) * on (job, instance) group_left () (
            max by (job, instance) (corosync_config_checksum) or max by (job, instance) (last_over_time(instance:corosync_namesake:checksum[1h]))
          )
          and on (job, cluster)
          (job_cluster:corosync_name:shared or stddev by (job, cluster) (last_over_time(instance:corosync_namesake:checksum[1h])) > 0)

      # The same as a label, if it tells the clusters apart.
      - record: instance:corosync_namesake:info
        expr: |
          count_values by (job, instance, cluster) ("checksum", instance:corosync_namesake:checksum)
          and on (job, cluster) stddev by (job, cluster) (instance:corosync_namesake:checksum) > 0

      # Each exporter, whether it answers or not, with all labels that an alert about its cluster needs.
      - record: instance:corosync_target:info
        expr: |
          group by (job, instance, cluster, checksum, node_id, node, kept_labels) (
            instance:corosync_exporter:up * on (job, instance) group_left (checksum) topk by (job, instance) (1, instance:corosync_namesake:info)
            or on (job, instance) instance:corosync_exporter:up
            or on (job, instance) instance:corosync_node:info
          )

  # A summary of each cluster of any size: for overviews, federation and remote_write.
  - name: corosync-clusters
    rules:
      - record: cluster:corosync_exporter:count
        expr: count by (job, cluster) (max by (job, cluster, instance) (instance:corosync_exporter:up))

      - record: cluster:corosync_exporter_up:sum
        expr: sum by (job, cluster) (max by (job, cluster, instance) (instance:corosync_exporter:up))

      # The number of nodes whose exporter answers, and how many of them have a working corosync.
      - record: cluster:corosync_up:count
        expr: count by (job, cluster) (instance:corosync_cluster:info)

      - record: cluster:corosync_up:sum
        expr: |
          sum by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left max by (job, instance) (corosync_up)
          )

      # Nodes that are configured or members. If no exporter knows them, the last result remains.
      - record: cluster:corosync_nodes:count
        expr: |
          max by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left max by (job, instance) (corosync_nodes)
          )
          or on (job, cluster) (cluster:corosync_nodes:count and cluster:corosync_exporter:count)

      - record: cluster:corosync_members:max
        expr: |
          max by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left max by (job, instance) (corosync_members)
          )

      # `max` is 1 while any node has quorum, `min` only while all nodes that report quorum have it.
      - record: cluster:corosync_quorate:max
        expr: |
          max by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left max by (job, instance) (corosync_quorate)
          )

      - record: cluster:corosync_quorate:min
        expr: |
          min by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left min by (job, instance) (corosync_quorate)
          )

      # How long no node has had quorum; 0 while any has it.
      - record: cluster:corosync_outage:seconds
        expr: |
          min by (job, cluster) (
            instance:corosync_node:info * on (job, instance) group_left
            max by (job, instance) (corosync_quorum_overdue_seconds)
          )

      # Votes to spare, as the nodes with quorum see them.
      - record: cluster:corosync_votequorum_margin_votes:min
        expr: |
          min by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left
            min by (job, instance) (corosync_votequorum_margin_votes and corosync_quorate == 1)
          )

      # The highest value of any node.
      - record: cluster:corosync_quorum_losses:increase1h
        expr: |
          max by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left
            max by (job, instance) (increase(corosync_quorum_losses_total[1h]))
          )

      - record: cluster:corosync_quorum_lost_seconds:increase1h
        expr: |
          max by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left
            max by (job, instance) (increase(corosync_quorum_lost_seconds_total[1h]))
          )

      # Each end of a link counts.
      - record: cluster:corosync_links_down:sum
        expr: |
          sum by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left ()
            (sum by (job, instance) (corosync_link_enabled) - sum by (job, instance) (corosync_link_connected))
          )

      - record: cluster:corosync_link_latency_seconds:max
        expr: |
          max by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left
            max by (job, instance) (corosync_link_latency_seconds)
          )

      - record: cluster:corosync_totem_retransmits:rate5m
        expr: |
          sum by (job, cluster) (
            instance:corosync_cluster:info * on (job, instance) group_left
            max by (job, instance) (rate(corosync_totem_retransmits_total[5m]))
          )
