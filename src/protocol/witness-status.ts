/**
 * The `witness` section of the status, which `pairbeat witness status` prints. A node with a witness runs resources
 * only under a lease, which the peer or the witness's vote renews.
 */

export interface WitnessReport {
  /** These three are absent while a node without a `witness` line is still bound. */
  readonly kind?: 'etcd' | 'qnetd';
  readonly addresses?: readonly string[];
  readonly name?: string;
  /** Whether this node reaches the witness. It is absent until the first answer. */
  readonly reachable?: boolean;
  /** Why it does not, and for how long. */
  readonly problem?: { readonly code: string; readonly text: string; readonly forMs: number };
  /** The time that the last answer took. */
  readonly answerMs?: number;
  /** The node that has the witness's vote, as far as this node knows. */
  readonly voteHolder?: string;
  /** The node that has ceded its own vote to the other. */
  readonly cededBy?: string;
  /** How long this node's lease lasts without a renewal. It is absent if the node is not bound. */
  readonly leaseLeftMs?: number;
  /** The node that would continue if the links failed now. It is absent if neither would, or the peer is not online. */
  readonly splitSurvivor?: string;
  /** When this node's client certificate or its authority expires, in ISO 8601. */
  readonly certificateExpires?: string;
  /** Present if both nodes have a watchdog that can enforce the lease, even while address lifetimes do that. */
  readonly hasWatchdogs?: true;
  /** The longest time that a fence device at work adds to `failoverMs`. Absent if that applies to neither node. */
  readonly fenceWaitMs?: number;
  /** `active`: the witness is away, and the pair relies on its fence devices. `available`: it would do that. */
  readonly fallback?: 'available' | 'active';
  /** The peer is known to run nothing, because its lease has ended or it is confirmed to be off. */
  readonly hasPeerEnded?: true;
  /** This node first, then the peer. */
  readonly nodes: readonly WitnessNodeReport[];
}

export interface WitnessNodeReport {
  readonly name: string;
  /** The node runs resources only under a lease, and the other node knows that. */
  readonly bound: boolean;
  /** Absent if that is unknown. */
  readonly reachesWitness?: boolean;
  /** What ends the node's resources when its lease ends. This and the next are present if it is bound. */
  readonly enforcement?: 'watchdog' | 'lifetime' | 'none';
  /** Why the enforcement is `none`. Only the node itself knows that. */
  readonly whyUnenforced?: string;
  /** The longest time from the failure of this node until the other begins to start its resources. */
  readonly failoverMs?: number;
  /** This node is a physical host, so `fenceWaitMs` does not apply to its failure. */
  readonly skipsFenceWait?: true;
}

/** Returns whether the node would take over from its peer without a fence device, if it got the vote. */
export const isPeerEnforced = ({ nodes }: WitnessReport, node: string): boolean =>
  nodes.some(({ name, enforcement = 'none' }) => name !== node && enforcement !== 'none');

/** Returns in a few words which nodes reach the witness and who has the deciding vote. */
export function witnessSummary({ nodes, voteHolder, cededBy, fallback }: WitnessReport): string {
  const unused = fallback === 'active' ? 'the pair relies on its fence devices' : 'not in effect';
  const namesWith = (reaches: boolean): string =>
    nodes
      .flatMap(({ name, reachesWitness }) => (reachesWitness === reaches ? [name] : []))
      .sort()
      .join(' and ');
  const [reaching, failing] = [namesWith(true), namesWith(false)];
  const parts = [
    ...(failing === '' ? [] : [`UNREACHABLE from ${failing}`]),
    ...(reaching === '' ? [] : [`reached by ${reaching}`]),
    ...(voteHolder === undefined ? [] : [`${voteHolder} has its vote`]),
    ...(cededBy === undefined ? [] : [`${cededBy} has ceded its own vote`]),
    ...(nodes.every(({ bound }) => bound) ? [] : [unused]),
  ];
  return parts.length === 0 ? 'no answer yet' : parts.join('; ');
}
