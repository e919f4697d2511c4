# SPDX-License-Identifier: Apache-2.0
---
argument_specs:
  main: &main
    short_description: Adds the rules, a scrape job and all hosts of the group corosync to an existing Prometheus.
    options:
      corosync_prometheus_config_file:
        description: It gets two marked entries. The rules and targets go into the directory corosync beside it, the runbook into consoles.
        type: str
      corosync_prometheus_service:
        description: The unit of systemd that is reloaded.
        type: str
      corosync_prometheus_promtool:
        description: The path of promtool.
        type: str
      corosync_prometheus_job:
        description: The name of the scrape job. The rules watch only this job.
        type: str
      corosync_prometheus_scrape_options:
        description: More settings of the job, such as scheme, tls_config, and basic_auth with a password_file.
        type: dict
      corosync_prometheus_runbook_url:
        description: The runbook that the alerts link to; a path is one of Prometheus. By default, the console that the role installs.
        type: str
      corosync_prometheus_keep_labels:
        description: Labels of the targets that every alert keeps, such as env and dc, for the routes of Alertmanager.
        type: list
        elements: str
      corosync_prometheus_retire_targets:
        description: Lets targets leave targets.yml, and replaces that file if it is damaged. Set it with -e for one run, never in the inventory.
        type: bool
  preflight: *main
