/**
 * Prepares `heartbeat -R`, which restarts the daemon in the same process without stopping any resource, for example
 * after an upgrade. The agent host keeps the resources running, and the new daemon adopts them. If the deadtime is too
 * short for a restart, the daemon first announces a longer one and waits until the peer has acknowledged it.
 *
 * The guardian, a part of the agent host, stops the resources if the new daemon sends no keepalive within the deadtime
 * minus a margin. In a pair with a witness, the leases of both nodes must outlast the restart too.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { guardianMarginMs } from '../../core/config/runtime/guardian-margin.ts';
import type { Engine } from '../../core/engine.ts';
import { isHandingOver } from '../../core/node/groups/handover-phase.ts';
import { isInTransition } from '../../core/node/ownership/ownership-state.ts';
import { stageOf } from '../../core/node/state.ts';

interface StepParts {
  readonly engine: Engine;
  readonly configuration: () => {
    readonly timing: Pick<Configuration['timing'], 'deadtimeMs' | 'initdeadMs'>;
    readonly tuning: Pick<Configuration['tuning'], 'guardianMarginMs'>;
  };
  /** Announces another deadtime to the peer. */
  readonly advertise: (deadtimeMs: number) => void;
  /** Changes the deadtime only for the guardian, from the next keepalive on. It is used when there is no peer. */
  readonly setGuardianDeadtime: (deadtimeMs: number) => void;
  /** Asks for a lease of this length while there is no peer. 0 withdraws that. */
  readonly lengthenLease: (leaseMs: number) => void;
}

export interface RestartParts extends StepParts {
  readonly pause: (milliseconds: number) => Promise<void>;
}

/** A procedure that yields the length of each pause in milliseconds. */
type Steps<Value> = Generator<number, Value, void>;

/** The time that a start takes on a slow and busy machine, with a generous margin. */
const neededMs = 10_000;
/** The deadtime is extended by this much for the restart. */
const extraMs = 30_000;
const pollMs = 20;
/**
 * The time that a start takes on an ordinary machine. A restart without a peer requires only this much, because
 * `initdead` limits how far the deadtime can be extended.
 */
const neededAloneMs = 2000;
/** The timeout for running operations to end, and for the peer's acknowledgement. */
const timeoutMs = 15_000;

/**
 * Resolves with success when the daemon may exit. Problem codes: restart-busy (an operation or handover is in
 * progress), restart-not-covered (the peer did not acknowledge the longer deadtime), restart-alone-too-short
 * (`initdead` leaves too little time), and restart-lease-too-short (the witness gives no lease that is long enough).
 */
export async function prepareRestart(parts: RestartParts): Promise<Result<void>> {
  const steps = restartSteps(parts);
  let next = steps.next();
  for (; next.done !== true; next = steps.next()) await parts.pause(next.value);
  return next.value;
}

/** The procedure of `prepareRestart`. The simulator runs it in simulated time. */
export function* restartSteps(parts: StepParts): Steps<Result<void>> {
  const { engine } = parts;
  if (!(yield* waitUntil(() => isIdle(engine)))) return failure('restart-busy', {});
  if (wouldLoseVote(engine)) return failure('restart-lease-too-short', {});
  if (hasTimeToRestart(parts)) return success(undefined);
  const { deadtimeMs } = parts.configuration().timing;
  if (isAlone(engine)) return yield* prepareAlone(parts);
  parts.advertise(deadtimeMs + extraMs);
  if ((yield* waitUntil(() => hasTimeToRestart(parts))) && (yield* waitForKeepalive(engine)) && isIdle(engine))
    return success(undefined);
  // The peer did not acknowledge in time, or an operation has begun meanwhile, so the extension is withdrawn.
  parts.advertise(deadtimeMs);
  return failure('restart-not-covered', { deadtimeMs });
}

/** The witness's vote is not on disk. So the new daemon has to claim it again, which needs the witness. */
function wouldLoseVote(engine: Engine): boolean {
  const { witness, record } = engine.lease;
  const needsVote = witness.vote !== undefined && !record.holdsCession && engine.node.fencing.proof?.by !== 'operator';
  return record.bound !== undefined && needsVote && witness.problem !== undefined && !holdsNothing(engine);
}

/** Returns whether this node has finished joining (`member`) and its peer is not up. */
const isAlone = ({ node }: Engine): boolean => stageOf(node) === 'member' && node.peer.presence !== 'up';

/**
 * Prepares a restart while there is no peer to acknowledge a longer deadtime. A peer that boots meanwhile waits for
 * `initdead` before it starts anything, so the guardian may wait that long.
 */
function* prepareAlone(parts: StepParts): Steps<Result<void>> {
  const { deadtimeMs, initdeadMs } = parts.configuration().timing;
  const extendedDeadtimeMs = Math.min(deadtimeMs + extraMs, initdeadMs);
  if (leftAfterMargin(parts, extendedDeadtimeMs) < neededAloneMs)
    return failure('restart-alone-too-short', { initdeadMs });
  parts.lengthenLease(extendedDeadtimeMs);
  if (!holdsNothing(parts.engine) && leaseLeftMs(parts.engine) < neededAloneMs) {
    parts.lengthenLease(0);
    return failure('restart-lease-too-short', {});
  }
  parts.setGuardianDeadtime(extendedDeadtimeMs);
  if ((yield* waitForKeepalive(parts.engine)) && isIdle(parts.engine) && isAlone(parts.engine))
    return success(undefined);
  parts.setGuardianDeadtime(deadtimeMs);
  parts.lengthenLease(0);
  return failure('restart-busy', {});
}

/** Returns the time that the new daemon has before the guardian acts. A configured margin of 0 selects the default. */
function leftAfterMargin({ configuration }: StepParts, deadtimeMs: number): number {
  const { guardianMarginMs: configured } = configuration().tuning;
  return deadtimeMs - (configured > 0 ? configured : guardianMarginMs(deadtimeMs));
}

/** Waits for the next keepalive, from which the guardian uses the longer deadtime. */
function waitForKeepalive({ transport }: Engine): Steps<boolean> {
  const { sequence, lastKeepaliveUs } = transport;
  return waitUntil(() => transport.lastKeepaliveUs > lastKeepaliveUs && transport.sequence > sequence);
}

/**
 * Returns true if this node runs nothing, or if the deadtime that the peer has acknowledged is long enough for a
 * restart.
 */
function hasTimeToRestart(parts: StepParts): boolean {
  const { engine } = parts;
  const { node, transport, lease } = engine;
  // The peer gets its lease from this daemon, whether or not resources run here.
  const { peerTerms } = lease.disk.stored;
  if (node.peer.presence === 'up' && peerTerms !== undefined && peerTerms.deadtimeMs < neededMs) return false;
  if (holdsNothing(engine)) return true;
  return Math.min(leftAfterMargin(parts, transport.ownDeadtime.deadtimeMs), leaseLeftMs(engine)) >= neededMs;
}

const holdsNothing = ({ node }: Engine): boolean => node.groups.every((group) => group.ownership === 'stopped');

function leaseLeftMs({ node, lease }: Engine): number {
  return node.lease === undefined ? Number.POSITIVE_INFINITY : (lease.untilUs - lease.nowUs) / usPerMs;
}

/**
 * Returns true if no operation or handover is in progress. An interrupted operation would leave its group in an unknown
 * state, and the next daemon would stop it.
 */
function isIdle({ node }: Engine): boolean {
  const areGroupsIdle = node.groups.every((group) => group.inFlight === undefined && !isInTransition(group.ownership));
  // `joining` is the initial wait for the peer, and `member` is normal operation. A restart is refused in any other
  // stage.
  return areGroupsIdle && !isHandingOver(node) && (stageOf(node) === 'member' || stageOf(node) === 'joining');
}

function* waitUntil(condition: () => boolean): Steps<boolean> {
  for (let waitedMs = 0; !condition(); waitedMs += pollMs) {
    if (waitedMs >= timeoutMs) return false;
    yield pollMs;
  }
  return true;
}
