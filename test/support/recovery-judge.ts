/**
 * The promise of docs/reference/recovery.md as a function. It reads only facts that the test has caused or seen from
 * outside, and never a daemon's state.
 */

import type { RecoveryCase } from './recovery-cases.ts';

/** The closed list of waits that only a person can end. `command` matches the remedy that the status must name. */
export const recoveryExceptions = {
  standby: { reason: 'The only node that could serve is in standby.', command: /(crm node|pairbeat) online/ },
  maintenance: {
    reason: 'The resource is unmanaged.',
    command: /(crm|pairbeat) maintenance off|(pairbeat|resource) manage/,
  },
  'failed-stop': {
    reason: 'A stop has failed, and nothing fences that node.',
    command: /(pairbeat|crm resource) cleanup/,
  },
  'failed-start': {
    reason: 'In crm mode, the fail counts exclude every node.',
    command: /(pairbeat|crm resource) cleanup/,
  },
  'peer-may-run': {
    reason: 'The peer is lost, and neither a fence device nor the witness can exclude it.',
    command: /pairbeat confirm-off/,
  },
  'peer-may-be-newer': {
    reason: 'The node has started alone, and its peer may have newer data.',
    command: /pairbeat confirm-off/,
  },
} as const;

export type RecoveryException = keyof typeof recoveryExceptions;

export interface NodeFacts {
  readonly hasPower: boolean;
  /** The machine does not hang, and its cluster service is started. A daemon that has crashed by itself counts. */
  readonly isRunning: boolean;
  /** Its cluster service was started on a disk that is still full, so it cannot store its generation. */
  readonly startedOnFullDisk: boolean;
  /** Crm mode only: `hb_standby` moves the groups, but does not exclude the node. */
  readonly isInStandby: boolean;
  /** A stop has failed here, and the machine has not been reset since. */
  readonly hasFailedStop: boolean;
  /** A start has failed here for a reason of the resource, and not of the network. */
  readonly hasFailedStart: boolean;
  readonly reachesFenceDevice: boolean;
  readonly reachesWitness: boolean;
  /** It has had no two-way contact since its cluster service was started. A restart in place is no such start. */
  readonly startedAlone: boolean;
  /** Since that start, the peer has left cleanly, been fenced or been confirmed off, and it has not run again. */
  readonly knowsPeerIsOff: boolean;
  /** It served when both nodes, still in contact, lost the witness, and it has run ever since. */
  readonly hasCededVote: boolean;
  /** Since their last contact, the peer has continued without this node, for example after this node's clean stop. */
  readonly wasOutlived: boolean;
  /** Crm mode: it ran unmanaged resources at the last contact, and has not been confirmed off. They outlive its lease. */
  readonly ranUnmanaged?: boolean;
}

export interface WorldFacts extends Pick<RecoveryCase, 'mode' | 'protection'> {
  /** The kind of witness under `device-and-witness`. The default is etcd. */
  readonly witness?: 'etcd' | 'qnetd';
  /** Under `device-and-witness`: the witness had been away for some time when the nodes last had contact. */
  readonly hasFallenBack?: boolean;
  readonly isInMaintenance: boolean;
  /** The links carry packets in both directions. */
  readonly linksWork: boolean;
  readonly nodes: readonly [NodeFacts, NodeFacts];
}

/** A pair that serves is always right. `may-wait` names the node whose status must give the command. */
export type Expectation =
  | { readonly kind: 'must-serve' }
  | { readonly kind: 'no-node' }
  | { readonly kind: 'may-wait'; readonly exception: RecoveryException; readonly node: 0 | 1 };

const isAvailable = (node: NodeFacts): boolean => node.isRunning && !node.startedOnFullDisk;

/** If several exceptions apply, this returns the first. Judge again after its command. */
export function expectationOf(world: WorldFacts): Expectation {
  const waits: Expectation[] = [];
  for (const node of [0, 1] as const) {
    if (!isAvailable(world.nodes[node])) continue;
    const exception = exceptionOf(world, world.nodes[node], world.nodes[node === 0 ? 1 : 0]);
    if (exception === undefined) return { kind: 'must-serve' };
    // A node in standby has the less useful reason, and so has one that cannot learn of its peer's failed stop.
    const isUninformed = exception === 'failed-stop' && !world.linksWork && !world.nodes[node].hasFailedStop;
    if (world.nodes[node].isInStandby || isUninformed) waits.push({ kind: 'may-wait', exception, node });
    else waits.unshift({ kind: 'may-wait', exception, node });
  }
  return waits[0] ?? { kind: 'no-node' };
}

function exceptionOf(world: WorldFacts, node: NodeFacts, peer: NodeFacts): RecoveryException | undefined {
  const isAlone = !world.linksWork || !isAvailable(peer);
  const canFence = world.protection.startsWith('device') && node.reachesFenceDevice;
  // No node is fenced in maintenance, or after its clean stop.
  const fences = canFence && !world.isInMaintenance && !node.knowsPeerIsOff;
  if (isAlone && peer.ranUnmanaged === true && !fences) return 'peer-may-run';
  if (world.isInMaintenance) return 'maintenance';
  if (node.hasFailedStop || (peer.hasFailedStop && !(canFence && world.mode === 'crm'))) return 'failed-stop';
  const alone = isAlone ? exceptionAlone(world, node, peer) : undefined;
  if (alone !== undefined) return alone;
  if (node.isInStandby) return 'standby';
  return world.mode === 'crm' && node.hasFailedStart ? 'failed-start' : undefined;
}

function exceptionAlone(world: WorldFacts, node: NodeFacts, peer: NodeFacts): RecoveryException | undefined {
  const { protection } = world;
  if (protection === 'none' || node.knowsPeerIsOff) return undefined;
  if (protection === 'device' || world.hasFallenBack === true) {
    if (!node.reachesFenceDevice) return 'peer-may-run';
    return node.startedAlone && peer.hasPower ? 'peer-may-be-newer' : undefined;
  }
  if (node.hasCededVote) return undefined;
  // The holder of a ceded vote serves without the witness, so the witness cannot exclude it.
  if (!node.reachesWitness || peer.hasCededVote) return 'peer-may-run';
  // Only etcd remembers which node ran last.
  const remembers = (protection === 'device-and-witness' ? (world.witness ?? 'etcd') : protection) === 'etcd';
  return node.wasOutlived || (node.startedAlone && !remembers) ? 'peer-may-be-newer' : undefined;
}

/** All times are in the same unit. A term that does not apply is 0. */
export interface RecoveryTimes {
  readonly deadtime: number;
  /** `initdead`, if a cluster service has started without contact with its peer. */
  readonly initdead: number;
  /** Twice `fence_delay`, and the time that the device takes. */
  readonly fencing: number;
  /** The failover time that `pairbeat witness status` prints, and the rest of the 40 s after a restart in place. */
  readonly lease: number;
  /** The time that the agents really take to probe, stop and start the resources once. */
  readonly agents: number;
}

/** Returns the time within which a node must serve, counted from the last failure, repair or start of a daemon. */
export function recoveryBound({ deadtime, initdead, fencing, lease, agents }: RecoveryTimes): number {
  return 2 * deadtime + initdead + fencing + lease + agents;
}
