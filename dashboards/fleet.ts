// SPDX-License-Identifier: Apache-2.0
// All clusters, sorted by their state, the worst first.
import * as dashboard from '@grafana/grafana-foundation-sdk/dashboard';
import { CLUSTER_UID, FLEET_UID, cluster, frame, job } from './frame';
import * as p from './panels';
import { Questions, Trouble } from './promql';
import { colours, mapping, thresholds, unknownMapping, verdictMapping, words } from './words';

// More new rings within an hour than the restart of a node causes.
const FLAPPING = 5;

const ask = new Questions(['job'], ['job', 'cluster']);

const orNone = (vector: string): string => `(${vector} or ${ask.knownClusters()} * 0)`;

const missing = orNone(ask.by('count', ask.missing()));
const silent = orNone(ask.by('count', ask.silentTargets()));
const changes = ask.max(ask.increase('corosync_membership_changes_total', '1h'));
const unsafe = ask.by('count', ask.findings('warning'));
const trouble = [
  `${ask.split()} * 0 + ${Trouble.Split}`,
  `(${ask.verdict()} <= 0) + ${Trouble.NoQuorum}`, // or Unknown, because NobodyAnswers is 1 less
  `(${ask.quoratePart()} < 1) * 0 + ${Trouble.AtRisk}`,
  `${ask.atRisk()} * 0 + ${Trouble.AtRisk}`,
  `${ask.by('group', ask.missing())} * 0 + ${Trouble.Look}`,
  `${ask.by('group', ask.silentTargets())} * 0 + ${Trouble.Look}`,
  `${ask.lessRedundant()} * 0 + ${Trouble.Look}`,
  `${unsafe} * 0 + ${Trouble.Look}`,
  `${ask.reloadFailed()} * 0 + ${Trouble.Look}`,
  `${ask.justReset()} * 0 + ${Trouble.Look}`,
  `(${changes} >= ${FLAPPING}) * 0 + ${Trouble.Look}`,
  `${ask.knownClusters()} * 0 + ${Trouble.Fine}`,
].join(' or ');

const TO_CLUSTER = {
  title: 'Open this cluster',
  url: `/d/${CLUSTER_UID}?\${datasource:queryparam}&var-job=\${__data.fields.job}&var-cluster=\${__data.fields.cluster}&\${__url_time_range}`,
};

export function fleetDashboard(): dashboard.Dashboard {
  const builder = frame({
    uid: FLEET_UID,
    title: 'Corosync / All clusters',
    description: 'All corosync clusters; those with problems come first',
    variables: [job, cluster],
    marksMembership: false,
  }, ask);
  counts(builder);
  clusters(builder);
  details(builder);
  return builder.build();
}

function count(builder: dashboard.DashboardBuilder, title: string, description: string, expr: string, bad: string): void {
  builder.withPanel(p.tiles({ title, description }, { width: 4, height: 4 }, p.now(expr, title))
    .textMode(p.valueOnly)
    .thresholds(thresholds(colours.good, [1, bad])));
}

function counts(builder: dashboard.DashboardBuilder): void {
  builder.withPanel(p.tiles({
    title: 'Clusters',
    description: 'Clusters of which an exporter has answered within the last day, and silent ones whose targets have the label cluster.',
  }, { width: 4, height: 4 }, p.now(`count(${ask.knownClusters()})`, 'clusters'))
    .textMode(p.valueOnly)
    .colorMode(p.plainNumbers)
    .noValue('None'));
  count(builder, 'Without quorum',
    'Clusters without a quorate node, or without a node that answers. Normal: 0.',
    `count(${ask.verdict()} <= 0) or vector(0)`, colours.bad);
  count(builder, 'At risk',
    'Clusters in which a vote is missing, and the next failure may end quorum. Normal: 0.',
    `count(${ask.atRisk()}) or vector(0)`, colours.warning);
  count(builder, 'Flapping',
    `Clusters with ${FLAPPING} or more membership changes within the last hour. Normal: 0.`,
    `count(${changes} >= ${FLAPPING}) or vector(0)`, colours.warning);
  count(builder, 'Missing members',
    'Nodes that are not members of their cluster. Normal: 0.',
    `sum(${missing}) or vector(0)`, colours.warning);
  count(builder, 'Silent nodes',
    'Nodes whose exporter or corosync does not answer. Normal: 0.',
    `count(group by (job, instance) (${ask.silence()})) or vector(0)`, colours.silent);
}

function clusters(builder: dashboard.DashboardBuilder): void {
  builder.withPanel(p.list({
    title: 'Clusters, worst first',
    description: 'Split brain: two parts of the cluster are quorate. No quorum: no node is quorate. Unknown: no node answers. At risk: the next failure may end quorum, or some nodes are not quorate. Check: a node is missing or silent, a link is down, a ring is faulty, the vote of the quorum device is missing, corosync could not apply its new configuration, a check of the configuration warns, a machine was reset within the last hour, or the membership changes too often. Last reset: when a machine last stopped without a shutdown. The time without quorum is that of the worst node that answers now, in the selected time range; a node that reboots has no quorum for some seconds. Click a cluster to open its dashboard. Normal: all fine.',
  }, { width: 24, height: 12 }, [
    { field: 'cluster', name: 'Cluster', link: TO_CLUSTER },
    { field: 'job', name: 'Job', width: 95 },
    { field: 'Value #A', name: 'State', width: 100, words: mapping(words.trouble) },
    { field: 'Value #B', name: 'Quorum', width: 210, words: verdictMapping },
    { field: 'Value #C', name: 'Votes to spare', width: 120, words: unknownMapping, steps: thresholds(colours.bad, [0, colours.warning], [1, 'transparent']) },
    { field: 'Value #D', name: 'Missing', width: 80, steps: thresholds('transparent', [1, colours.warning]) },
    { field: 'Value #E', name: 'Silent', width: 70, steps: thresholds('transparent', [1, colours.silent]) },
    { field: 'Value #F', name: 'Changes, 1 h', width: 115, decimals: 0, steps: thresholds('transparent', [FLAPPING, colours.warning]) },
    { field: 'Value #G', name: 'Without quorum', width: 130, unit: 's', decimals: 1, steps: thresholds('transparent', [0.001, colours.warning]) },
    { field: 'Value #H', name: 'Last reset', width: 145, unit: 'dateTimeFromNow' },
    { field: 'Value #I', name: 'Config warnings', width: 130, steps: thresholds('transparent', [1, colours.warning]) },
  ],
  trouble,
  ask.verdict(),
  ask.spare(),
  missing,
  silent,
  changes,
  ask.max(ask.increase('corosync_quorum_lost_seconds_total', '$__range')),
  `${ask.max(ask.series('corosync_host_last_reset_timestamp_seconds'))} * 1000`,
  `${unsafe} or ${ask.by('group', ask.of(ask.series('corosync_votequorum_expected_votes')))} * 0`)
    .sortBy(p.sorted(['State', 'descending'], ['Votes to spare', 'ascending'], ['Cluster', 'ascending']))
    .noValue('No cluster: does Prometheus scrape corosync-exporter?'));
}

function details(builder: dashboard.DashboardBuilder): void {
  builder
    .withPanel(p.list({
      title: 'Missing members',
      description: 'Nodes that are not members of their cluster. If there are nodes with quorum, only their view counts. Normal: none.',
    }, { width: 12, height: 8 }, [
      { field: 'cluster', name: 'Cluster', link: TO_CLUSTER },
      { field: 'job', name: 'Job' },
      { field: 'node', name: 'Node' },
    ], ask.missing())
      .noValue('None'))
    .withPanel(p.list({
      title: 'Silent nodes',
      description: 'Exporter down: Prometheus gets no answer, so the node may be down, too. Corosync silent: the exporter runs, but corosync does not answer. If the cluster is –, the node has been silent for a day, or has never answered. Normal: none.',
    }, { width: 12, height: 8 }, [
      { field: 'cluster', name: 'Cluster', link: TO_CLUSTER },
      { field: 'job', name: 'Job' },
      { field: 'instance', name: 'Node' },
      { field: 'Value', name: 'State', words: mapping(words.silence) },
    ], ask.silence())
      .noValue('None'))
    .withPanel(p.timeline({
      title: 'Clusters with nodes that are not quorate',
      description: 'Clusters with a node that answers, but is not quorate. In the gaps of a cluster, all its nodes were quorate, or none answered. Normal: only the line "all clusters", without gaps.',
    }, { width: 24, height: 8 }, p.over(ask.orOnly(`${ask.quoratePart()} < 1`, 'cluster', 'all clusters', 1), '{{cluster}}'))
      .mappings(verdictMapping))
    .withPanel(p.bars({
      title: 'Membership changes of the ten most unstable clusters',
      description: 'From the node with the highest count. Normal: none, and a few if a node restarts.',
    }, { width: 24, height: 8 }, p.over(
      `topk(10, ${ask.max(ask.increase('corosync_membership_changes_total'))} > 0)`, '{{cluster}}'))
      .noValue('None'));
}
