# SPDX-License-Identifier: Apache-2.0
# Example for the Prometheus that scrapes the nodes.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - corosync.recording.rules.yml
  - corosync.alerts.rules.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: [localhost:9093]

scrape_configs:
  # You may choose any name. If it contains `corosync`, the alerts also notice exporters that have
  # never answered.
  - job_name: corosync
    # Prometheus rereads the file when it changes. If your inventory has an HTTP interface, use instead:
    #   http_sd_configs:
    #     - url: https://inventory.example.com/corosync
    file_sd_configs:
      - files: [targets/*.yml]
    # The alerts and their routes rely on these labels of the exporter. If a target had one too, Prometheus would
    # rename the exporter's, and alerts would be missing or wrong. Keep this step last.
    relabel_configs:
      - action: labeldrop
        regex: check|cluster_name|flag|link|message|node|node_id|phase|quorum|reason|ring|severity|source
    # If the exporters use --web.config.file:
    #   scheme: https
    #   basic_auth: {username: prometheus, password_file: /etc/prometheus/corosync.password}
