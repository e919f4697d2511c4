# SPDX-License-Identifier: Apache-2.0
# meta/argument_specs.yml explains them.
---
corosync_exporter_package: "{{ (role_path ~ '/../../../../build/prometheus-corosync-exporter.deb') | realpath }}"
corosync_exporter_repository: ""
corosync_exporter_state: present
corosync_exporter_web_listen_address: ":10056"
corosync_exporter_flags: []
corosync_exporter_tls_server_config: {}
corosync_exporter_http_server_config: {}
corosync_exporter_basic_auth_users: {}
