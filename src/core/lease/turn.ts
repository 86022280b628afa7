/**
 * Decides when a node has lost its peer as a source of leases, and so asks the witness. The first node to ask gets the
 * vote. The node that serves asks first, so that a split interrupts nothing.
 */
import { compareText, type Microseconds, usPerMs } from '../base/types.ts';
import { type LeaseStep, timingOf } from './state.ts';

/** Returns whether this node serves more than its peer. Between equals, the lower name counts as the active node. */
export function isActiveNode({ state, facts }: LeaseStep): boolean {
  const peerServes = state.exchange.received?.serves ?? 0;
  return facts.serves === peerServes ? compareText(facts.self, facts.peer) < 0 : facts.serves > peerServes;
}

/** Returns when this node asks the witness, unless the peer renews its lease before. */
export function claimTimeUs(step: LeaseStep): Microseconds {
  const { state, facts } = step;
  const { first, second, last } = timingOf(step).claimAfterMs;
  // A node cannot take over from a peer that it still hears. So it lets the peer win, which can take over from it.
  const blocksPeer = facts.isUnheard && (state.exchange.received?.serves ?? 0) > 0;
  const regularMs = isActiveNode(step) ? first : second;
  return state.exchange.grantedUs + (facts.isCutOff || blocksPeer ? last : regularMs) * usPerMs;
}

/** Returns whether the peer has renewed this node's lease so recently that the witness is not needed. */
export function isTogether(step: LeaseStep): boolean {
  const { state, facts } = step;
  return facts.peerIs !== 'ended' && state.exchange.grantedUs > 0 && state.nowUs < claimTimeUs(step);
}
