// SPDX-License-Identifier: Apache-2.0
// All checks of the configuration. docs/checks.md is made from this table.
#include <algorithm>
#include <array>

#include "checks/check.h"
#include "checks/conditions.h"

namespace corosync_exporter::checks {
namespace {

constexpr auto table = std::to_array<Check>({
    {.name = "will_not_start",
     .severity = Severity::warning,
     .find = will_not_start,
     .finds = "Corosync will refuse corosync.conf at its next start. The finding names the wrong "
              "line, a name without a fitting address, or a conflict between options, usually with "
              "[a quorum device](runbook.md#devices). A reload with such a conflict can end "
              "corosync-qdevice, and so the quorum. If that has happened, undo the change, "
              "[test the file, reload](runbook.md#changes), and start corosync-qdevice.",
     .remedy =
         "[Correct the file](runbook.md#changes) or the name as the finding advises, and keep "
         "corosync running until then. Meanwhile no finding advises a reload or a restart. If the "
         "exporter cannot read the file, it sees the correction only after a reload.",
     .source = "corosync's `exec/coroparse.c`, `logconfig.c`, `totemconfig.c` and `votequorum.c`"},
    {.name = "restart_changes",
     .severity = Severity::warning,
     .find = restart_changes,
     .finds = "After a restart, this node would run with other settings than it does now, and "
              "perhaps stay alone. [The file differs from the running "
              "configuration](corosync-conf.md), or a name in it has another address now.",
     .remedy =
         "Undo or [apply the change](runbook.md#changes) as the finding advises. The finding "
         "names the checks that the file would fail, and says if you must correct it first. "
         "Do not reload a file that lacks the id or the address of a member, because that "
         "cuts the member off. After [a rejected reload](runbook.md#corosyncreloadfailed), the "
         "finding cannot judge the next one, and has no steps for it.",
     .source = "`remove_ro_entries` in corosync's `exec/cfg.c`"},
    {.name = "node_listed_twice",
     .severity = Severity::warning,
     .find = node_listed_twice,
     .finds = "Two entries of the node list have the same `nodeid`, name or address. A reload "
              "accepts that. But if an id occurs twice, corosync no longer starts on any node. If "
              "a name or an address occurs twice, that node may start as the other entry, and then "
              "cannot join the others.",
     .remedy = "[Correct or remove the wrong entry](runbook.md#changes) as the finding advises, "
               "before any node restarts. If an id occurred twice, do not reload, because that may "
               "cut the node off.",
     .source = "`find_local_node` and `check_for_duplicate_nodeids` in corosync's "
               "`exec/totemconfig.c`"},
    {.name = "loopback_address",
     .severity = Severity::warning,
     .find = loopback_address,
     .finds = "The node list has two or more nodes, and a link has a loopback address. The usual "
              "case is a host name in the list: Debian's installer gives the machine's own name "
              "127.0.1.1 in `/etc/hosts`. Only the exporter on that machine can see this, and with "
              "`udpu` corosync may not answer it at all.",
     .remedy =
         "Write the real address into `/etc/hosts` or [into the node list](runbook.md#changes). "
         "With Pacemaker, [keep each node's name and id](runbook.md#pacemaker). "
         "Then [test the file and restart corosync](runbook.md#restarts).",
     .source = "corosync.conf(5)"},
    {.name = "expected_votes_too_low",
     .severity = Severity::warning,
     .find = expected_votes_too_low,
     .finds =
         "`expected_votes` is so far below the votes of the node list that two parts of the "
         "cluster can both have quorum. While all nodes are present, corosync expects all their "
         "votes. But a node that restarts while it is cut off expects only the configured ones.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that corosync "
               "expects all votes.",
     .source = "votequorum(5); `recalculate_quorum` in corosync's `exec/votequorum.c`"},
    {.name = "expected_votes_too_high",
     .severity = Severity::warning,
     .find = expected_votes_too_high,
     .finds =
         "`expected_votes` is so high that all listed nodes and the quorum device together cannot "
         "gain quorum after a start. That happens if you remove nodes, and leave the line.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that corosync "
               "expects only votes that exist. Until then, restart no node.",
     .source = "`are_we_quorate` in corosync's `exec/votequorum.c`"},
    {.name = "option_disabled",
     .severity = Severity::warning,
     .find = option_disabled,
     .finds = "An option is configured, but corosync has turned it off, or will do so at its next "
              "start. The finding says why. An option that you have removed from the file stays in "
              "force until corosync restarts, so it may still block `two_node` or a quorum device.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that each "
               "configured option is in force.",
     .source = "`votequorum_readconfig` in corosync's `exec/votequorum.c`"},
    {.name = "slower_than_watchdog",
     .severity = Severity::warning,
     .find = slower_than_watchdog,
     .finds = "After a crash, a new membership takes more than three quarters of "
              "`--fencing.watchdog-timeout`, so Proxmox VE's HA may reset the other nodes, too. A "
              "new membership takes `token` plus `consensus`. With a quorum device, it takes 1.2 "
              "times the device's `timeout` if that is longer. With corosync's defaults and a "
              "watchdog of 60 s, this warning begins at 29 nodes. **This check is not for sbd**, "
              "which feeds its watchdog while a membership forms.",
     .remedy =
         "With sbd, change no timeout, and remove the flag. On Proxmox VE, [lower the "
         "timeout](runbook.md#changes) that the finding names. From pve-cluster 9.1.0 on, Proxmox "
         "VE creates clusters with `token_coefficient: 125`. If your Proxmox VE cluster has no HA "
         "resources, no watchdog resets its nodes, so you may set the flag to 0.",
     .source = "Proxmox VE Administration Guide, \"Changing the Token Coefficient\""},
    {.name = "consensus_too_short",
     .severity = Severity::warning,
     .find = consensus_too_short,
     .finds = "With three or more nodes, `consensus` is less than 1.2 times the configured "
              "`token`, or not more than the token timeout in force. That timeout grows by "
              "`token_coefficient` with each node after the second, and a configured `consensus` "
              "does not. Nodes may then drop each other while a membership forms.",
     .remedy = "[Remove `consensus`](runbook.md#changes) (`pcs cluster config update totem "
               "consensus=`). Corosync then uses 1.2 times the token timeout in force.",
     .source = "corosync.conf(5)"},
    {.name = "two_node_with_more_nodes",
     .severity = Severity::warning,
     .find = two_node_with_more_nodes,
     .finds = "`two_node` is in force, or will be after a restart, and there are more than two "
              "nodes. Each part of one or "
              "two nodes then needs only one vote, so both sides of a split can stay quorate.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that each part "
               "needs a majority.",
     .source = "votequorum(5); `calculate_quorum` in corosync's `exec/votequorum.c`"},
    {.name = "tie_breaker_unsafe",
     .severity = Severity::warning,
     .find = tie_breaker_unsafe,
     .finds = "`auto_tie_breaker` can give quorum to a part while the other one has it, too. That "
              "happens after a restart if `auto_tie_breaker_node` lists several nodes and "
              "`wait_for_all` is off. It also happens if the nodes have different votes with an "
              "odd sum.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that only one "
               "part can win a tie.",
     .source = "`are_we_quorate` and `check_auto_tie_breaker` in corosync's `exec/votequorum.c`"},
    {.name = "qnetd_on_a_node",
     .severity = Severity::warning,
     .find = qnetd_on_a_node,
     .finds = "The host of the quorum device is a name or an address of a node. If that node "
              "fails, the device's vote is lost with it. The exporter cannot see corosync-qnetd in "
              "a guest of the cluster, which has the same flaw.",
     .remedy = "Run corosync-qnetd on a machine that does not depend on the cluster. [Remove the "
               "device, and add it again](runbook.md#devices) with that host.",
     .source = "corosync-qnetd(8)"},
    {.name = "no_fault_tolerance",
     .severity = Severity::info,
     .find = no_fault_tolerance,
     .finds = "There are two or more nodes, and the crash of one of them costs the quorum although "
              "all are present. The usual case is two nodes with neither `two_node` nor a quorum "
              "device. This check needs a node list.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that any one node "
               "may fail.",
     .source = "votequorum(5)"},
    {.name = "even_votes",
     .severity = Severity::info,
     .find = even_votes,
     .finds = "The votes are an even number, four or more, and there is neither a quorum device "
              "nor a tie breaker. A split into equal halves stops both.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that one half "
               "keeps the quorum.",
     .source = "votequorum(5)"},
    {.name = "device_does_not_fit",
     .severity = Severity::info,
     .find = device_does_not_fit,
     .finds = "The quorum device cannot vote with its `host` or `algorithm`, or the algorithm does "
              "not fit the cluster. `host` must be only a name or an address, without a port or a "
              "comment; `corosync -t` does not check that. `2nodelms` needs two nodes. `ffsplit` "
              "is meant for "
              "an even number of nodes, and corosync-qdevice runs it only if the device and each "
              "node have exactly one vote. With `lms`, the device must have one vote less than all "
              "nodes together. If it has fewer, two parts may both have quorum after a restart.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that the device "
               "can vote, and the votes "
               "fit the algorithm. Do not switch to `lms` for an odd number of nodes, because then "
               "no node may fail while qnetd is down.",
     .source = "corosync-qdevice(8)"},
    {.name = "last_man_standing_unsafe",
     .severity = Severity::info,
     .find = last_man_standing_unsafe,
     .finds = "`last_man_standing` is configured without `wait_for_all`, or a node does not have "
              "exactly one vote.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, so that the option "
               "is safe or off.",
     .source = "votequorum(5)"},
    {.name = "two_node_without_wait_for_all",
     .severity = Severity::info,
     .find = two_node_without_wait_for_all,
     .finds = "Two nodes have `two_node` and `wait_for_all: 0`. A node that restarts while it is "
              "cut off has quorum at once. Pacemaker may then fence the other node, and Proxmox VE "
              "may start its HA guests a second time.",
     .remedy = "[Change the file](runbook.md#changes) as the finding advises, unless a node must "
               "be able to start alone.",
     .source = "votequorum(5)"},
    {.name = "single_link",
     .severity = Severity::info,
     .find = single_link,
     .finds =
         "There are two or more nodes, and one link between them. A bond does not replace a second "
         "link: by default, LACP may need 90 s to give up a dead port, and [Proxmox VE's HA resets "
         "the nodes before "
         "that](https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_corosync_over_bonds).",
     .remedy = "[Add a link](runbook.md#changes) on a separate network. The finding says if that "
               "needs the transport `knet` and a restart, or a `name` for each node. With "
               "Pacemaker, [keep each node's name and id](runbook.md#pacemaker). Use `pcs "
               "cluster link add`, `crm corosync link add` in crmsh 5, or [Proxmox VE's "
               "guide](https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_redundancy). "
               "Otherwise give each node a `ring1_addr`.",
     .source = "Proxmox VE Administration Guide, \"Cluster Manager\""},
    {.name = "not_encrypted",
     .severity = Severity::info,
     .find = not_encrypted,
     .finds =
         "The traffic between the nodes is not encrypted. **Change that before you [update to "
         "corosync 3.2](maintenance.md#an-update-to-corosync-32).** "
         "Its default build refuses to start without encryption, or with the transports `udp` "
         "and `udpu`. If the file says nothing about encryption, it encrypts, so an updated node "
         "cannot join the others.",
     .remedy =
         "If the nodes have no `/etc/corosync/authkey`, create one with corosync-keygen, and copy "
         "it to all nodes. Then [change the file](runbook.md#changes) as the finding advises, and "
         "[restart the whole cluster in a downtime](runbook.md#restarts). **Do not reload**, not "
         "even with `pcs cluster config update crypto`. That can cut a node off, and Pacemaker "
         "then "
         "fences it. Maintenance mode is not enough, because diskless sbd still resets that node. "
         "On Proxmox VE, saving the file is a reload, so [stop HA](runbook.md#restarts) first. "
         "If you change to knet, [keep each node's name and id](runbook.md#pacemaker).",
     .source = "corosync.conf(5); corosync's `exec/totemconfig.c`"},
});
static_assert(std::ranges::is_sorted(table, {}, &Check::severity));

}  // namespace

std::span<const Check> all_checks() { return table; }

}  // namespace corosync_exporter::checks
