// SPDX-License-Identifier: Apache-2.0
// Builds the PromQL queries of the dashboards from parts. It only creates strings, and uses nothing of Grafana
// except for the variables $job, $cluster and $instance.
//
// The name of a cluster is the label `cluster`, if the scrape configuration sets it on the targets. Otherwise, it
// is the name in corosync.conf, which only corosync_cluster_info has. So each query joins the name from there, by
// job and instance, and needs no special scrape configuration.

// If an exporter stops answering, its corosync_cluster_info ends, too. For this time, the queries still find its
// cluster.
const REMEMBERED = '1d';

export class Questions {
  readonly #matchers: string;
  readonly #identity: string;

  // `targets`: the labels that select targets. `identity`: the labels that identify a cluster.
  constructor(targets: readonly ('job' | 'instance')[], identity: readonly string[]) {
    this.#matchers = targets.map((label) => `${label}=~"$${label}"`).join(', ');
    this.#identity = identity.join(', ');
  }

  // --- series ---

  series(family: string, ...matchers: string[]): string {
    return `${family}{${[this.#matchers, ...matchers].join(', ')}}`;
  }

  rate(family: string, ...matchers: string[]): string {
    return this.present(`rate(${this.series(family, ...matchers)}[$__rate_interval])`);
  }

  increase(family: string, range = '$__rate_interval'): string {
    return this.present(`increase(${this.series(family)}[${range}])`);
  }

  // A range may have two series of a target, if its label `cluster` was added or changed. Only one is present.
  private present(vector: string): string {
    return `(${vector} and on (job, instance, cluster) ${this.series('corosync_up')})`;
  }

  // --- clusters ---

  // The selected targets, each with its label `cluster`. While a target has series with different labels, it is
  // left out, like in the recording rules: a join with both would fail, for all clusters.
  targets(): string {
    const info = this.series('corosync_cluster_info');
    const ofEach = named((...matchers) => this.series('corosync_cluster_info', ...matchers));
    return `(${ofEach} unless on (job, instance) count by (job, instance) (${info}) > 1)`;
  }

  // The same, and targets that existed within REMEMBERED, with their last name, and silent ones with a label
  // `cluster`.
  knownTargets(): string {
    // `up` remains while a target is down, and ends when it is removed from the scrape configuration, or gets
    // another label `cluster`.
    const remembered = named((...matchers) =>
      `(last_over_time(${this.series('corosync_cluster_info', ...matchers)}[${REMEMBERED}])` +
      ` and on (job, instance, cluster) ${this.series('up')})`);
    const chosen = ['cluster=~"$cluster"', 'cluster!=""'];
    const silent = `${this.exporterUp(...chosen)} == 0 or on (job, instance) ${this.series('corosync_up', ...chosen)}`;
    return `(${this.targets()} or on (job, instance) ${remembered}` +
      ` or on (job, instance) group by (job, instance, cluster) (${silent}))`;
  }

  // Adds the label `cluster` to a vector. It must have the labels `job` and `instance`.
  of(vector: string): string {
    return `(${vector} * on (job, instance) group_left (cluster) ${this.targets()})`;
  }

  // Aggregates the values of all nodes of a cluster.
  by(operator: string, vector: string, ...labels: string[]): string {
    return `${operator} by (${[this.#identity, ...labels].join(', ')}) (${vector})`;
  }

  max(vector: string, ...labels: string[]): string {
    return this.by('max', this.of(vector), ...labels);
  }

  sum(vector: string, ...labels: string[]): string {
    return this.by('sum', this.of(vector), ...labels);
  }

  knownClusters(): string {
    return this.by('group', this.knownTargets());
  }

  // --- states, as numbers; words.ts has their texts ---

  // Whether a node has quorum, or why this is unknown.
  nodeState(): string {
    const waiting = this.series('corosync_votequorum_waiting_for_all');
    const quorate = this.series('corosync_quorate');
    const up = this.series('corosync_up');
    const state = [
      `(${waiting} == 1 and on (job, instance) ${quorate} == 0) * 0 + ${NodeState.WaitsForAll}`,
      quorate,
      `(${up} == 1) * 0 + ${NodeState.NoProvider}`,
      `(${up} == 0) * 0 + ${NodeState.CorosyncSilent}`,
      `(${this.series('up')} == 0) * 0 + ${NodeState.ExporterDown}`,
    ].join(' or on (job, instance) ');
    // The parts have different labels, but each node must be a single series in all states.
    return `max by (job, instance) (${state}) and on (job, instance) ${this.knownTargets()}`;
  }

  // The share of quorate nodes among those that report quorum: from 0 to 1.
  quoratePart(): string {
    return this.by('avg', this.of(this.series('corosync_quorate')));
  }

  // Clusters with quorate nodes in different rings, each of which misses a node. Like the alert CorosyncSplitBrain. New
  // rings do not count, because Prometheus may have older samples of the other nodes: up to a minute, with one scrape a
  // minute.
  split(): string {
    const isNew = `${this.series('corosync_exporter_time_seconds')}` +
      ` - ${this.series('corosync_membership_last_change_timestamp_seconds')} < 75`;
    const leader = `(${this.ofQuorate(this.series('corosync_ring_leader_node_id'))}` +
      ` and on (job, instance) ${this.series('corosync_node_member')} == 0 unless on (job, instance) ${isNew})`;
    const rings = this.by('count', `count_values by (${this.#identity}) ("leader", ${this.of(leader)})`);
    return `(${rings} > 1)`;
  }

  // The share of quorate nodes, or that there is a split, or why no node reports its quorum.
  verdict(): string {
    const up = `(${this.series('corosync_up')} == 1)`;
    return `(${this.split()} * 0 + ${Verdict.Split}` +
      ` or ${this.quoratePart()}` +
      ` or ${this.by('group', this.of(up))} * 0 + ${Verdict.NoProvider}` +
      ` or ${this.knownClusters()} * 0 + ${Verdict.NobodyAnswers})`;
  }

  // Whether each node of a cluster is a member (1) or not (0). If there are nodes with quorum, only they count,
  // because in a partition, each side misses the other.
  members(): string {
    const all = this.series('corosync_node_member');
    return `(${this.by('min', this.of(this.ofQuorate(all)), 'node')} or ${this.by('min', this.of(all), 'node')})`;
  }

  // The votes that may be lost, according to the nodes with quorum. Without such nodes, the highest value.
  spare(): string {
    const all = this.series('corosync_votequorum_margin_votes');
    const ofQuorate = this.by('min', this.of(this.ofQuorate(all)));
    // Negative if a tie breaker or the quorum device keeps quorum.
    return `(clamp_min(${ofQuorate}, 0) or ${this.by('max', this.of(all))})`;
  }

  // Whether each node may stop. One no is enough. A yes must come from every exporter that reports quorum, because one
  // that does not know the answer has no series.
  mayStop(): string {
    const answers = this.of(this.series('corosync_quorate_without_node'));
    const asked = this.by('count', this.of(`(${this.series('corosync_quorate')} == 1)`));
    const allSayYes = `${this.by('sum', answers, 'node')} == on (${this.#identity}) group_left () ${asked}`;
    return `${this.by('min', answers, 'node')} == 0 or (${allSayYes}) * 0 + 1`;
  }

  ofQuorate(vector: string): string {
    return `(${vector} and on (job, instance) ${this.series('corosync_quorate')} == 1)`;
  }

  missing(): string {
    return `${this.members()} == 0`;
  }

  // The same, and each cluster of which no node answers.
  missingOrUnknown(): string {
    return `${this.missing()} or (${this.knownClusters()} unless on (cluster) ${this.members()}) * 0 - 1`;
  }

  // Clusters in which a vote is missing, and the next failure may end quorum. Like the alert CorosyncQuorumAtRisk.
  atRisk(): string {
    const votes = (kind: string): string => this.series(`corosync_votequorum_${kind}_votes`);
    const local = `count_values by (job, instance) ("node_id", ${this.series('corosync_local_node_id')})`;
    const onlyOneFailure = [
      `(${this.series('corosync_quorate_without_node')} == 0 and on (job, instance) ${this.series('corosync_members')} > 1)`,
      `(${votes('margin')} <= 0 unless on (job, instance) ${this.series('corosync_votequorum_flag', 'flag="two_node"')} == 1)`,
      `(${votes('margin')} < ${this.series('corosync_qdevice_votes')} and on (job, instance)` +
        ` (${this.series('corosync_qdevice_casting_vote')} == 1 and on (job, instance, node_id) ${local}))`,
    ].join(' or on (job, instance) ');
    const incomplete = `(${votes('present')} < ${votes('expected')} or on (job, instance) ${this.series('corosync_node_member')} == 0)`;
    return this.by('group', this.of(this.ofQuorate(`((${onlyOneFailure}) and on (job, instance) ${incomplete})`)));
  }

  // Clusters with a node on which corosync could not apply its new configuration.
  reloadFailed(): string {
    return this.by('group', this.of(`(${this.series('corosync_config_last_reload_successful')} == 0)`));
  }

  // Clusters with a machine whose exporter has found a reset within the last hour.
  justReset(): string {
    const found = this.series('corosync_host_last_reset_detected_timestamp_seconds');
    return this.by('group', this.of(`(abs(${this.series('corosync_exporter_time_seconds')} - ${found}) < 3600)`));
  }

  // The checks of the configuration that find something of this severity on any node of a cluster.
  findings(severity: 'warning' | 'info'): string {
    return this.by('group', this.of(this.series('corosync_config_finding', `severity="${severity}"`)), 'check');
  }

  // Clusters with a link between two members that is down, a faulty ring, or a member that lacks the quorum device's vote.
  lessRedundant(): string {
    const member = `${this.series('corosync_node_member')} == 1`;
    const linkDown = `${this.series('corosync_link_connected')} == 0 and ${this.series('corosync_link_enabled')} == 1` +
      ` and on (job, instance, node_id) ${member}`;
    const voteMissing = `${this.series('corosync_qdevice_casting_vote')} == 0` +
      ` and on (job, instance) ${this.series('corosync_qdevice_info')}`;
    const ringFaulty = `${this.series('corosync_rrp_ring_faulty')} == 1`;
    return this.by('group', this.of(`(${linkDown} or ${ringFaulty} or ${voteMissing})`));
  }

  private exporterUp(...matchers: string[]): string {
    return exporters([this.#matchers, ...matchers].join(', '), this.#matchers);
  }

  // For a state timeline whose query may return nothing: Grafana would show a message instead of the panel. In that
  // case, returns one series with this value, and with this text in the label.
  orOnly(vector: string, label: string, text: string, value: number): string {
    return `${vector} or on () label_replace(min(${this.series('corosync_quorate')}) * 0 + ${value}, "${label}", "${text}", "", "")`;
  }

  // Targets whose exporter or corosync does not answer, if their cluster is known.
  silentTargets(): string {
    const silent = `${this.exporterUp()} == 0 or on (job, instance) ${this.series('corosync_up')} == 0`;
    return `${this.knownTargets()} and on (job, instance) (${silent})`;
  }

  // Which of the two does not answer, with the label `cluster` if it is known. If all clusters are selected, also of
  // targets without that label.
  silence(): string {
    const down = (...matchers: string[]): string => `(${this.exporterUp(...matchers)} == 0)`;
    const dead = (...matchers: string[]): string => `(${this.series('corosync_up', ...matchers)} == 0)`;
    const known = (which: string): string => `(${this.knownTargets()} and on (job, instance) ${which})`;
    const chosen = 'cluster=~"$cluster"';
    return [
      `${known(down())} * 0 + ${NodeState.ExporterDown}`,
      `${down(chosen)} * 0 + ${NodeState.ExporterDown}`,
      `${known(dead())} * 0 + ${NodeState.CorosyncSilent}`,
      `${dead(chosen)} * 0 + ${NodeState.CorosyncSilent}`,
    ].join(' or on (job, instance) ');
  }
}

// `up` of the exporters among the `selected` targets. A job has exporters if it had corosync_up within REMEMBERED. One
// that has been silent for longer is found by its name, unless it has a target that answers without corosync_up.
function exporters(selected: string, all: string): string {
  return `(up{${selected}} and on (job) (last_over_time(corosync_up{${all}}[${REMEMBERED}]) or ${silentJobs(all)}))`;
}

function silentJobs(...all: string[]): string {
  const matchers = [...all, 'job=~".*corosync.*"'].join(', ');
  const answering = ['corosync_up', ...all.map((some) => `{${some}}`)].join('');
  return `(up{${matchers}} unless on (job) (up{${matchers}} == 1 unless on (job, instance) ${answering}))`;
}

// For the variable: all jobs with an exporter, also with a silent one.
export function jobsWithin(range: string): string {
  return `last_over_time(corosync_up[${range}]) or last_over_time(corosync_up[${REMEMBERED}]) or ${silentJobs()}`;
}

// Series of corosync_cluster_info of the selected clusters, each with the label `cluster`.
function named(info: (...matchers: string[]) => string, chosen = '=~"$cluster"'): string {
  const labelled = info(`cluster${chosen}`, 'cluster!=""');
  const unlabelled = info('cluster=""', `cluster_name${chosen}`);
  return `(${labelled} or label_replace(${unlabelled}, "cluster", "$1", "cluster_name", "(.*)"))`;
}

// For the variables: all clusters that existed within a time range or the last day, and the targets of the selected
// ones. So a host that died before the time range is still listed. Silent targets with a label `cluster` are listed
// however long they have been silent.
export function clusterNames(range: string): string {
  return `(${named(infoWithin(range), '=~".*"')} or ${silentOf('=~".*"')})`;
}

export function targetsOf(range: string): string {
  return `(${named(infoWithin(range))} or ${silentOf('=~"$cluster"')})`;
}

function silentOf(chosen: string): string {
  const selected = `job=~"$job", cluster${chosen}, cluster!=""`;
  return `(${exporters(selected, 'job=~"$job"')} == 0 or corosync_up{${selected}})`;
}

function infoWithin(range: string): (...matchers: string[]) => string {
  return (...matchers) => {
    const info = `corosync_cluster_info{${['job=~"$job"', ...matchers].join(', ')}}`;
    return `(last_over_time(${info}[${range}]) or last_over_time(${info}[${REMEMBERED}]))`;
  };
}

export const NodeState = {
  NoQuorum: 0,
  Quorate: 1,
  CorosyncSilent: 2,
  ExporterDown: 3,
  NoProvider: 4,
  WaitsForAll: 5,
} as const;

export const Verdict = {
  NobodyAnswers: -1,
  NoQuorum: 0,
  Quorate: 1,
  NoProvider: 2,
  Split: 3,
} as const;

// Higher values are worse.
export const Trouble = {
  Fine: 0,
  Look: 1,
  AtRisk: 2,
  Unknown: 3,
  NoQuorum: 4,
  Split: 5,
} as const;
