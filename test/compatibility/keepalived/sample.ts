/** A generated keepalived configuration for a pair, with the steps that test it, and the hosts on which it runs. */
import type { MachineOptions } from '../../../src/demo/lab/machine.ts';

export const nodeNames = ['node1', 'node2'] as const;
export type NodeName = (typeof nodeNames)[number];
export const peerOf = (node: NodeName): NodeName => (node === 'node1' ? 'node2' : 'node1');

export const sampleDirectory = '/run/sample';
export const scriptPath = (name: string): string => `${sampleDirectory}/bin/${name}`;
export const statePath = (name: string): string => `${sampleDirectory}/state/${name}`;

export const hostNumber = (node: NodeName): number => (node === 'node1' ? 6 : 8);

export const hosts: readonly MachineOptions[] = nodeNames.map((name) => ({
  name,
  addresses: {
    eth0: [`192.168.1.${hostNumber(name)}/24`, `fd00:1::${hostNumber(name)}/64`, `fe80::${hostNumber(name)}/64`],
    eth1: [`10.0.9.${hostNumber(name)}/24`],
    eth2: [],
  },
}));

/** The routes that each host has before a cluster manager starts. */
export const hostRoutes = ['default via 192.168.1.1', '10.50.0.0/16 via 10.0.9.1', 'fd00:50::/48 via fd00:1::1'];

/** Something that is compared, by the instance's name, the address, the destination, or the script's name. */
export type Subject = `${'owner' | 'address' | 'route' | 'rule' | 'script'} ${string}`;

/** A tracker is not compared itself. Its lines are responsible for an owner only in the steps that involve it. */
export type Topic = Subject | `tracker ${string}`;

export interface Line {
  readonly text: string;
  /** What this line is responsible for. */
  readonly topics: readonly Topic[];
  /** Set if only one node has the line. */
  readonly node?: NodeName;
}

export interface Instance {
  readonly name: string;
  /** The node that has this address is the owner. */
  readonly address: string;
  /** The addresses, routes, rules and notify scripts that follow the owner. */
  readonly subjects: readonly Subject[];
  /** The names of the trackers that can move it. */
  readonly trackers: readonly string[];
}

export interface Script {
  readonly name: string;
  readonly keyword: 'script' | 'notify' | `notify_${'master' | 'backup' | 'fault' | 'stop'}`;
}

export interface Tracker {
  readonly kind: 'script' | 'interface' | 'file';
  readonly name: string;
  /** True for a reversed script, which fails while the node is healthy. */
  readonly failsAtFirst: boolean;
  /** After this many runs of a script, its result has been counted for every `rise` and `fall`. */
  readonly settlingRuns: number;
}

export interface TrackerStep {
  readonly action: 'fail' | 'pass';
  readonly node: NodeName;
  readonly tracker: Tracker;
  /** If set, the script gives this many results, and then waits for the next step. That tests `rise` and `fall`. */
  readonly runs?: number;
}

/** `boot` starts both nodes, beginning with the named one. */
export type Step = TrackerStep | { readonly action: 'boot' | 'stop' | 'start'; readonly node: NodeName };

export interface Sample {
  /** By absolute path. */
  readonly files: ReadonlyMap<string, readonly Line[]>;
  readonly mainFiles: Readonly<Record<NodeName, string>>;
  readonly instances: readonly Instance[];
  readonly scripts: readonly Script[];
  readonly trackers: readonly Tracker[];
  readonly steps: readonly Step[];
}

export function describeStep(step: Step): string {
  if (!('tracker' in step)) return step.action === 'boot' ? 'both nodes start' : `${step.node} ${step.action}s`;
  const times = step.runs === undefined ? '' : ` for ${step.runs} of its runs`;
  return `${step.tracker.name} ${step.action === 'fail' ? 'fails' : 'passes'} on ${step.node}${times}`;
}
