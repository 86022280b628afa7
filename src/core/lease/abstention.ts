/**
 * Keeps a node that cannot serve from blocking its peer. Such a node abstains: it does not claim the vote, and gives
 * back one that it has won. A node that may have newer data than its peer never abstains, because its vote is what
 * keeps the peer from serving with the older data.
 */
import { pauseAfter } from '../base/back-off.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../base/types.ts';
import type { Obstacle } from './events.ts';
import { isFree, isLeaseValid, type LeaseStep, timingOf, wakeAt } from './state.ts';
import { isTogether } from './turn.ts';

/** A waiting peer claims the vote every second. */
const claimWindowUs = 3 * usPerSecond;
const longestDelayUs = 3600 * usPerSecond;

export function settleAbstention(step: LeaseStep): void {
  const { state, facts } = step;
  const { witness, nowUs } = state;
  noteChanges(step);
  if (isTogether(step)) witness.briefAbstentions = 0;
  const obstacle = mayAbstain(step) ? (rememberedObstacle(step) ?? facts.service.obstacle) : undefined;
  if (obstacle === undefined) {
    witness.abstention = undefined;
    witness.unableSinceUs = undefined;
    return;
  }
  witness.unableSinceUs ??= nowUs;
  const dueUs = witness.unableSinceUs + delayUs(step, obstacle);
  if (witness.abstention === undefined && witness.vote !== undefined) {
    if (nowUs < dueUs) return wakeAt(state, dueUs);
    const message = { code: 'witness-vote-returned', fields: { peer: facts.peer, obstacle: obstacle.reason } };
    step.effects.push({ type: 'log', level: 'warning', message });
  }
  witness.abstention = { ...withEnd(step, obstacle), placementInput: facts.service.placementInput };
}

/** Winning a vote again takes a whole wait, so a short obstacle must not cost it. */
function delayUs(step: LeaseStep, { settlingUs }: Obstacle): Microseconds {
  const leaseUs = timingOf(step).leaseMs * usPerMs;
  if (settlingUs === undefined) return leaseUs;
  const backOff = { firstUs: leaseUs + settlingUs, longestUs: longestDelayUs, doublesEvery: 1 };
  return pauseAfter(step.state.witness.briefAbstentions + 1, backOff);
}

/** A stopped instance cannot report that the obstacle has ended, so the node asks again if the peer leaves the vote free. */
function withEnd(step: LeaseStep, obstacle: Obstacle): Obstacle {
  if (obstacle.settlingUs === undefined || obstacle.untilUs !== undefined) return obstacle;
  const { state } = step;
  state.witness.briefAbstentions++;
  return { ...obstacle, untilUs: state.untilUs + timingOf(step).leaseMs * usPerMs + claimWindowUs };
}

/** The peer does not wait for a lease that it has not granted, so the vote is released only when that has ended. */
export const mayReleaseAlone = ({ state }: LeaseStep): boolean =>
  state.witness.abstention !== undefined && state.witness.holder === 'self' && !isLeaseValid(state);

function mayAbstain(step: LeaseStep): boolean {
  const { state, facts } = step;
  if (isTogether(step) || isFree(state) || !facts.service.isIdle || hasOtherRight(step)) return false;
  // Otherwise two nodes that cannot serve would boot, win the vote and reset each other without end.
  if (facts.service.hasFencedPeer === true && state.exchange.grantedUs === 0) return false;
  return state.witness.changes.kind !== 'possible';
}

const hasOtherRight = ({ state, facts }: LeaseStep): boolean =>
  state.record.holdsCession || facts.peerConfirmedOffBy === 'operator';

/** Without a lease the scheduler places nothing, so its last answer counts until its input changes. */
function rememberedObstacle({ state, facts }: LeaseStep): Obstacle | undefined {
  const { abstention } = state.witness;
  if (abstention?.reason !== 'placement') return undefined;
  // The stop of a clone instance changes that input too.
  if (abstention.settlingUs === undefined && abstention.placementInput !== facts.service.placementInput)
    return undefined;
  const { untilUs = Number.POSITIVE_INFINITY } = abstention;
  wakeAt(state, untilUs);
  return state.nowUs < untilUs ? abstention : undefined;
}

/** Tracks whether this node has run a service, or changed the configuration, as the only node that was allowed to. */
function noteChanges(step: LeaseStep): void {
  const { witness } = step.state;
  const { configuration, mayWriteData } = step.facts.service;
  const { changes, holder } = witness;
  const isEntitled = witness.vote !== undefined || hasOtherRight(step);
  if (isTogether(step)) witness.changes = { kind: 'none', configuration };
  else if (changes.kind === 'unknown') {
    // An earlier daemon may have used the vote.
    if (isEntitled || holder === 'self') witness.changes = { kind: 'possible' };
    else if (holder !== undefined) witness.changes = { kind: 'none', configuration };
  } else if (changes.kind === 'none') {
    const hasChanged = isEntitled && (mayWriteData || configuration !== changes.configuration);
    witness.changes = hasChanged ? { kind: 'possible' } : { kind: 'none', configuration };
  }
}
