# SPDX-License-Identifier: Apache-2.0
---
argument_specs:
  main: &main
    short_description: Adds the rules, a scrape job and all hosts of the group corosync to an existing Prometheus.
    options:
      corosync_prometheus_config_file:
        description: It gets two marked entries. The rules and targets go into the directory corosync beside it.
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
        description: The published runbook that the alerts link to, such as runbook.html of the repository's site.
        type: str
  preflight: *main
