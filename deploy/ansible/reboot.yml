# SPDX-License-Identifier: Apache-2.0
# Reboots one node after the other, each only when the others keep quorum. Each wait gives up after ten minutes.
# For Pacemaker, not for Proxmox VE. The cluster must start at boot: pcs cluster enable --all
---
- name: Reboot the nodes
  hosts: corosync
  serial: 1
  become: true
  gather_facts: false
  vars:
    exporter: http://localhost:10056  # as the node reaches it
  tasks:
    - name: Check that Pacemaker starts at boot
      ansible.builtin.command: systemctl is-enabled pacemaker  # noqa: command-instead-of-module
      changed_when: false

    - name: Wait until this node may stop
      ansible.builtin.command: corosync-exporter-may-stop --strict --local --exporter {{ exporter | quote }}
      register: may_stop
      until: may_stop.rc == 0
      changed_when: false
      retries: 60
      delay: 10

    # To install updates, add four tasks here: `pcs cluster disable`, `pcs cluster stop`, the installation, and
    # `pcs cluster enable`. Debian's packages start a cluster that is enabled, and restart one that runs.

    - name: Reboot
      ansible.builtin.reboot:
        reboot_timeout: 3600  # until Pacemaker has stopped or moved all services

    - name: Wait until all nodes are members again
      # The module uri of ansible-core 2.14 fails for HTTPS with Python 3.12 and newer.
      ansible.builtin.command: curl -fsS --max-time 30 {{ exporter | quote }}/api/v1/status  # noqa: command-instead-of-module
      register: cluster
      until: >-
        cluster.rc == 0 and (cluster.stdout | from_json).verdict == 'quorate'
        and (cluster.stdout | from_json).nodes | rejectattr('member') | list | length == 0
      changed_when: false
      retries: 60
      delay: 10

    - name: Wait for Pacemaker
      ansible.builtin.command: crm_resource --wait
      register: pacemaker
      until: pacemaker.rc == 0
      changed_when: false
      retries: 60
      delay: 10

    # Add a task that waits until replicated data (DRBD, Ceph, SAP HANA) is in sync again.
