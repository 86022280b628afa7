/**
 * Describes a node as qnetd sees it: a member of a cluster of two, with the algorithm "fifty-fifty split". It builds
 * the INIT message, with which a connection joins that cluster, and interprets the server's refusal of it.
 */
import { createHash } from 'node:crypto';
import { failure, type Problem } from '../../../core/base/result.ts';
import { qnetdTiming } from '../../../core/config/runtime/qnetd-timing.ts';
import type { WitnessIdentity } from '../../../ports/witness.ts';
import { type ClientMessage, type RingId, serverErrors } from './codec.ts';

export interface Member {
  readonly address: string;
  /** The pair's name, which is the cluster name at the server. */
  readonly name: string;
  readonly nodeId: number;
  readonly nodeIds: readonly [number, number];
  readonly heartbeatMs: number;
  /** The interval between echoes. The server counts a silence from the last one that it has received. */
  readonly echoMs: number;
  readonly replyTimeoutMs: number;
}

const echoMs = 300;
/** A member gives up its connection only this long after the server would have dropped it. */
const replyMarginMs = 500;

export function memberTimes(deadtimeMs: number): Pick<Member, 'heartbeatMs' | 'echoMs' | 'replyTimeoutMs'> {
  const { heartbeatMs, dropMs } = qnetdTiming(deadtimeMs);
  return { heartbeatMs, echoMs, replyTimeoutMs: dropMs + replyMarginMs };
}

/**
 * The node IDs are derived from both node names, and the first is the tie-breaker. The server refuses a client whose
 * tie-breaker differs from its cluster's, so another pair or a Corosync cluster with the same name cannot mix with this one.
 */
export function memberOf(address: string, name: string, { self, peer }: WitnessIdentity): Member {
  const nodes = [self.toLowerCase(), peer.toLowerCase()].sort();
  const base = (createHash('sha256').update(nodes.join(' ')).digest().readUInt32BE() % 100_000_000) * 10;
  return {
    address,
    name,
    nodeId: base + 1 + nodes.indexOf(self.toLowerCase()),
    nodeIds: [base + 1, base + 2],
    ...memberTimes(0),
  };
}

/** A connection reports only one membership, the node alone, so its ring ID never changes. */
export function ringOf({ nodeId }: Member): RingId {
  return { nodeId, sequence: 1n };
}

/** The tie-breaker is a node ID, because qnetd 3.0.3 can crash with "lowest" or "highest" while a client joins. */
export function initMessage(member: Member): ClientMessage {
  return {
    type: 'init',
    nodeId: member.nodeId,
    tieBreakerId: member.nodeIds[0],
    heartbeatMs: member.heartbeatMs,
    ring: ringOf(member),
  };
}

export function refusalProblem({ address, name }: Member, error: number | undefined): Problem {
  if (error === serverErrors.tieBreakerDiffers || error === serverErrors.algorithmDiffers)
    return failure('qnetd-name-in-use', { address, name }).problem;
  if (error === serverErrors.duplicateNodeId) return failure('qnetd-node-connected', { address, name }).problem;
  return failure('qnetd-server-error', { address, error: error ?? 'none' }).problem;
}
