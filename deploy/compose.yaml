# SPDX-License-Identifier: Apache-2.0
# Runs the exporter, Prometheus with the rules, Alertmanager, and Grafana with the dashboards on a cluster node.
# The steps are in docs/container.md, under "The whole stack with compose".
#
# Keep your settings in the file .env beside this one, so that each `up` finds them:
#
#   echo COROSYNC_EXPORTER_LISTEN=:10056 >>deploy/.env    # on each node, so that the others reach its exporter
#
# Your alertmanager.yml and your targets are in deploy/local, unless COROSYNC_EXPORTER_LOCAL names another directory.
# Their mounts have the long form, so that `up` fails without them. The short form would create empty directories.

# All services use the host's network: corosync's sockets are there, and the files in deploy/prometheus work
# unchanged.
x-confined: &confined
  network_mode: host
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: always # after a boot, podman-restart.service starts only these

services:
  exporter:
    <<: *confined
    build: ..
    image: corosync-exporter
    # The user with access to corosync. It has no other rights, but corosync lets it do everything that root may
    # do: see docs/access.md.
    user: "${COROSYNC_EXPORTER_UID:-10056}:${COROSYNC_EXPORTER_UID:-10056}"
    ipc: host # corosync answers through the host's /dev/shm
    command:
      - --web.listen-address=${COROSYNC_EXPORTER_LISTEN:-127.0.0.1:10056}
    volumes:
      - exporter:/var/lib/corosync-exporter # the record, which survives a reset of the node
      - /etc/corosync:/etc/corosync:ro
      - /etc/hosts:/etc/hosts:ro
      - /run/systemd/units:/run/systemd/units:ro

  prometheus:
    <<: *confined
    image: prom/prometheus:v3.17.1
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --web.listen-address=127.0.0.1:9090
      - --web.external-url=http://localhost:9090 # for the links in alerts
      - --web.console.templates=/consoles
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - type: bind
        source: ${COROSYNC_EXPORTER_LOCAL:-./local}/targets
        target: /etc/prometheus/targets
        read_only: true
      - ./compose/consoles:/consoles:ro
      - prometheus:/prometheus

  alertmanager:
    <<: *confined
    image: prom/alertmanager:v0.35.1
    user: "65534:65534" # the image's user nobody; the manual lets only this uid read alertmanager.yml
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --web.listen-address=127.0.0.1:9093
      - --cluster.listen-address= # no cluster of Alertmanagers; otherwise it listens on all addresses
    volumes:
      - type: bind
        source: ${COROSYNC_EXPORTER_LOCAL:-./local}
        target: /etc/alertmanager
        read_only: true
      - alertmanager:/alertmanager

  grafana:
    <<: *confined
    image: grafana/grafana:13.4.1
    environment:
      GF_SERVER_HTTP_ADDR: 127.0.0.1
      GF_SERVER_HTTP_PORT: "3000"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      # Nothing is fetched. The data source for Prometheus is a plugin in the image; an update of it would fail on the
      # read-only file system, and leave it stopped. The images with the suffix -slim lack it.
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    tmpfs: [/tmp]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ../dashboards/corosync-cluster.json:/var/lib/grafana/dashboards/corosync/corosync-cluster.json:ro
      - ../dashboards/corosync-fleet.json:/var/lib/grafana/dashboards/corosync/corosync-fleet.json:ro
      - grafana:/var/lib/grafana

volumes:
  exporter:
  prometheus:
  alertmanager:
  grafana:
