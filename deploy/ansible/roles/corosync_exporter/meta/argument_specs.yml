# SPDX-License-Identifier: Apache-2.0
---
argument_specs:
  main: &main
    short_description: Installs and configures corosync-exporter. Never restarts corosync.
    options:
      corosync_exporter_package:
        description: A .deb or .rpm on the machine that runs Ansible; it may be older than the installed one. By default, the one that deploy/deb has built.
        type: str
      corosync_exporter_repository:
        description: The address of a site of deploy/repository. It replaces corosync_exporter_package.
        type: str
      corosync_exporter_state:
        description: With a repository, latest upgrades the exporter.
        type: str
        choices: [present, latest]
      corosync_exporter_web_listen_address:
        description: HOST:PORT, or :PORT for all addresses.
        type: str
      corosync_exporter_flags:
        description: Other flags, such as --log.level=warn.
        type: list
        elements: str
      corosync_exporter_tls_server_config:
        description: This block of the web configuration. Its files must be on the node, and have absolute paths.
        type: dict
      corosync_exporter_http_server_config:
        description: This block of the web configuration.
        type: dict
      corosync_exporter_basic_auth_users:
        description: Users, each with the bcrypt hash of its password.
        type: dict
      corosync_exporter_cluster:
        description: The node's label cluster in Prometheus. Without it, the rules use cluster_name of corosync.conf.
        type: str
      corosync_exporter_target:
        description: HOST:PORT for Prometheus. By default, the listen address, or else the host that Ansible connects to.
        type: str
  preflight: *main
