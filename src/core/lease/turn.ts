/**
 * Decides when a node has lost its peer as a source of leases, and so asks the witness. The first node to ask gets the
 * vote. The node that serves asks first, so that a split interrupts nothing.
 */
import { compareText, type Microseconds, usPerMs } from '../base/types.ts';
import { leaseTiming } from '../config/runtime/lease-timing.ts';
import { type LeaseStep, timingOf } from './state.ts';

/** The link works in only one direction if the peer's messages still arrive this many intervals after its last grant. */
const oneWayIntervals = 1.25;

/**
 * Returns whether this node serves more than its peer. Unmanaged resources outlive a lease, so they only decide between
 * equals. After them, the lower name does.
 */
export function isActiveNode({ state, facts }: LeaseStep): boolean {
  const peerServes = state.exchange.received?.serves ?? 0;
  if (facts.serves !== peerServes) return facts.serves > peerServes;
  const hasPeerUnmanaged = state.exchange.received?.flags.includes('unmanaged') === true;
  return facts.servesUnmanaged === hasPeerUnmanaged ? compareText(facts.self, facts.peer) < 0 : facts.servesUnmanaged;
}

/** A sick node defers to a healthy peer that could take over, or that serves as much. Another peer might serve nothing. */
function deferringNode({ state, facts }: LeaseStep): 'self' | 'peer' | undefined {
  const { serves = 0, flags = [] } = state.exchange.received ?? {};
  if ((facts.isSick === true) === flags.includes('sick')) return undefined;
  if (facts.isSick) return flags.includes('rescues') || serves >= Math.max(facts.serves, 1) ? 'self' : undefined;
  return facts.canRescue || facts.serves >= Math.max(serves, 1) ? 'peer' : undefined;
}

export function asksFirst(step: LeaseStep): boolean {
  const deferring = deferringNode(step);
  return !step.facts.isCutOff && (deferring === undefined ? isActiveNode(step) : deferring === 'peer');
}

/** Returns when this node asks the witness, unless the peer renews its lease before. */
export function claimTimeUs(step: LeaseStep): Microseconds {
  const { state, facts } = step;
  const { claimAfterMs, renewMs } = timingOf(step);
  const { first, second, last } = claimAfterMs;
  const { received, grantedUs } = state.exchange;
  // A node does not fence a peer that it still hears. So it lets the peer win, which can always take over from it.
  const blocksPeer =
    received !== undefined && received.serves > 0 && received.atUs > grantedUs + oneWayIntervals * renewMs * usPerMs;
  const lastUs = grantedUs + last * usPerMs;
  if (facts.isCutOff || (blocksPeer && deferringNode(step) !== 'peer')) return lastUs;
  const regularMs = asksFirst(step) ? first : second;
  // A split may swallow only the last reply of an exchange, so that the active node has the newer lease. The other node
  // counts from the last message that it has heard, or else both would ask at the same moment.
  const sinceUs = asksFirst(step) ? grantedUs : Math.max(grantedUs, received?.atUs ?? 0);
  return Math.min(sinceUs + regularMs * usPerMs, lastUs);
}

/** The longer deadtime of a planned restart ends when the new daemon is heard, which is before it can grant a lease. */
export function resetTurnAtShorterDeadtime({ state, facts }: LeaseStep): void {
  const deadtimeMs = state.record.bound?.deadtimeMs ?? 0;
  if (facts.deadtimeMs < deadtimeMs && facts.peerIs === 'up' && state.exchange.grantedUs > 0)
    state.turnReset = { atUs: state.nowUs, deadtimeMs, untilUs: state.untilUs };
}

/**
 * Returns until when a node waits for the first grant after a restart of either daemon, or 0. A needless vote would
 * block the peer if this node then failed. The wait leaves as much of the lease as the node's turn does without a restart.
 */
export function firstClaimTimeUs(step: LeaseStep): Microseconds {
  const { state, facts } = step;
  const { turnReset } = state;
  const { grantedUs } = state.exchange;
  if (turnReset === undefined || grantedUs > turnReset.atUs || state.witness.vote !== undefined) return 0;
  if (facts.peerIs === 'ended' || facts.peerConfirmedOffBy !== undefined || state.record.holdsCession) return 0;
  const { leaseMs, claimAfterMs } = timingOf(step);
  const former = leaseTiming(turnReset.deadtimeMs);
  const serves = facts.servesUnmanaged || (facts.serves > 0 && !facts.service.isIdle);
  // The serving node must stay first. A peer that hears nothing counts the former deadtime, and one of release 1.0.0,
  // which states no source, does not wait at all.
  const delayMs = serves && state.record.source === undefined ? 0 : former.claimAfterMs.first - claimAfterMs.first;
  const latestUs = turnReset.untilUs + (delayMs - former.leaseMs) * usPerMs;
  const sinceUs = Math.min(turnReset.atUs, latestUs, state.untilUs - leaseMs * usPerMs);
  if (grantedUs > 0) return sinceUs + (claimTimeUs(step) - grantedUs);
  // A new daemon does not know yet what its peer serves.
  const mayServe = facts.serves > 0 || facts.servesUnmanaged || facts.resources === undefined;
  return sinceUs + (mayServe ? claimAfterMs.first : claimAfterMs.second) * usPerMs;
}

/** Returns whether the peer has renewed this node's lease so recently that the witness is not needed. */
export function isTogether(step: LeaseStep): boolean {
  const { state, facts } = step;
  // The turn becomes later when a node stops serving. That must not undo its claim, of which the peer knows nothing.
  const hasNewGrant = state.exchange.grantedUs > state.witness.claimingSinceUs;
  return facts.peerIs !== 'ended' && hasNewGrant && state.nowUs < claimTimeUs(step);
}
