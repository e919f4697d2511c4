// SPDX-License-Identifier: Apache-2.0
// Texts and colours with the same meaning on every panel. The colours are those of Okabe and Ito, which
// colour-blind people can distinguish. They always come with a text or a number of the same meaning.
import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import * as dashboard from '@grafana/grafana-foundation-sdk/dashboard';

export const NodeState = {
  NoQuorum: 0,
  Quorate: 1,
  CorosyncSilent: 2,
  ExporterDown: 3,
  NoProvider: 4,
  WaitsForAll: 5,
  InDoubt: 6,
} as const;

// If several verdicts or troubles apply, the highest counts.
export const Verdict = {
  NobodyAnswers: -1,
  NoProvider: -0.5,
  NoQuorum: 0,
  Quorate: 1,
  InDoubt: 2,
  Split: 3,
} as const;

export const Trouble = {
  Fine: 0,
  Look: 1,
  AtRisk: 2,
  Unknown: 3,
  NoQuorum: 4,
  Split: 5,
} as const;

// The value of a query that knows that there is none of something. An empty result always means "unknown".
export const NONE = -2;

export const colours = {
  good: '#0072B2',
  notice: '#56B4E9',
  warning: '#E69F00',
  bad: '#D55E00',
  silent: '#CC79A7',
  none: '#808080',
} as const;

type Word = readonly [number, string, string];

export const words = {
  nodeState: [
    [NodeState.Quorate, 'Quorate', colours.good],
    [NodeState.NoQuorum, 'NO QUORUM', colours.bad],
    [NodeState.WaitsForAll, 'NO QUORUM, waits for all votes', colours.bad],
    [NodeState.CorosyncSilent, 'Corosync silent', colours.silent],
    [NodeState.ExporterDown, 'Exporter down', colours.silent],
    [NodeState.InDoubt, 'Quorum in doubt', colours.warning],
    [NodeState.NoProvider, 'No provider', colours.none],
  ],
  verdict: [
    [Verdict.Split, 'SPLIT: two parts are quorate', colours.bad],
    [Verdict.Quorate, 'Yes', colours.good],
    [Verdict.NoQuorum, 'NO', colours.bad],
    [Verdict.InDoubt, 'In doubt', colours.warning],
    [Verdict.NobodyAnswers, 'Unknown: no node answers', colours.silent],
    [Verdict.NoProvider, 'No quorum provider', colours.none],
  ],
  member: [
    [1, 'Member', colours.good],
    [0, 'MISSING', colours.bad],
    [-1, 'Unknown', colours.silent],
    [NONE, 'None', colours.good],
  ],
  mayStop: [
    [1, 'May stop', colours.good],
    [0, 'Must not stop', colours.warning],
  ],
  link: [
    [1, 'Connected', colours.good],
    [0, 'DOWN', colours.bad],
    [NONE, 'No links: udp, udpu and corosync 2.4 have none', colours.none],
  ],
  ring: [
    [-1, 'None', colours.none],
    [0, 'Works', colours.good],
    [1, 'FAULTY', colours.bad],
  ],
  fault: [
    [0, 'None', colours.good],
    [1, 'FAULT', colours.bad],
  ],
  reading: [
    [1, 'Read', colours.good],
    [0, 'FAILS', colours.bad],
  ],
  reload: [
    [1, 'Applied', colours.good],
    [0, 'FAILED', colours.bad],
  ],
  device: [
    [-1, 'No device', colours.none],
    [0, 'MISSING', colours.bad],
    [1, 'Registered, NOT ALIVE', colours.bad],
    [2, 'Alive, not voting', colours.warning],
    [3, 'Votes', colours.good],
  ],
  finding: [
    [1, 'WARNING', colours.warning],
    [0, 'Advice', colours.notice],
    [NONE, 'None', colours.none],
  ],
  on: [
    [1, 'On', colours.notice],
    [NONE, 'None', colours.good],
  ],
  change: [[NONE, 'None seen', colours.none]],
  deviceVotes: [[NONE, 'No device', colours.none]],
  trouble: [
    [Trouble.Split, 'Split brain', colours.bad],
    [Trouble.NoQuorum, 'No quorum', colours.bad],
    [Trouble.Unknown, 'Unknown', colours.silent],
    [Trouble.AtRisk, 'At risk', colours.warning],
    [Trouble.Look, 'Check', colours.notice],
    [Trouble.Fine, 'Fine', colours.good],
  ],
  silence: [
    [NodeState.CorosyncSilent, 'Corosync silent', colours.silent],
    [NodeState.ExporterDown, 'Exporter down', colours.silent],
  ],
} satisfies Record<string, readonly Word[]>;

export function mapping(list: readonly Word[]): dashboard.ValueMapping[] {
  const options = Object.fromEntries(
    list.map(([value, text, color], index) => [String(value), { text, color, index }]));
  return [{ type: dashboard.MappingType.ValueToText, options }];
}

// Also for values between the verdicts: some nodes are quorate, and others are not.
export const verdictMapping: dashboard.ValueMapping[] = [
  ...mapping(words.verdict),
  {
    type: dashboard.MappingType.RangeToText,
    options: {
      from: 0.0001,
      to: 0.9999,
      result: { text: 'On some nodes only', color: colours.warning, index: words.verdict.length },
    },
  },
];

// For a value that is missing. Otherwise, it has the colour of the lowest threshold.
export const unknownMapping: dashboard.ValueMapping[] = [{
  type: dashboard.MappingType.SpecialValue,
  options: { match: dashboard.SpecialValueMatch.Null, result: { text: 'Unknown', color: colours.silent, index: 0 } },
}];

// `first` is the colour of all values below the first step.
export function thresholds(first: string, ...steps: [number, string][]): Builder<dashboard.ThresholdsConfig> {
  return new dashboard.ThresholdsConfigBuilder()
    .mode(dashboard.ThresholdsMode.Absolute)
    .steps([{ value: null, color: first }, ...steps.map(([value, color]) => ({ value, color }))]);
}
