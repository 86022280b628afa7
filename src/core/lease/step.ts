/**
 * The entry point of the lease machine, which protects a pair with a witness. Such a node runs resources only under a
 * lease. The peer renews it (exchange.ts), or else the witness's vote does (vote.ts), and the agent host has a watchdog
 * or the kernel enforce its end. So the node with the vote can take over once the peer's lease has ended (takeover.ts).
 *
 * engine.ts calls `stepLease` with one event. It changes the state in place and returns effects. As in the node machine,
 * the rules depend only on the state. The agent host is the separate process that runs resource agents.
 */

import { unreachable } from '../base/assert.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import { settleBinding } from './binding.ts';
import { canCede, hasCessionOf, settleCession } from './cession.ts';
import { recordWritten, writeRecord } from './disk.ts';
import type { LeaseEffect, LeaseEvent, LeaseFacts } from './events.ts';
import { receiveLeaseMessage, sendLeaseMessage } from './exchange.ts';
import { fallbackStage, settleFallback } from './fallback.ts';
import type { HostLease } from './host-lease.ts';
import { emptyRecord, type LeaseRecord } from './record.ts';
import { withInheritedReliance } from './reliance.ts';
import { settleSource, settleSourceUse } from './source.ts';
import { isLeaseValid, type LeaseState, type LeaseStep, wakeAt } from './state.ts';
import { settleSurvivor, withoutSurvivor } from './survivor.ts';
import {
  addressRestriction,
  extendLeaseAlone,
  hasLastingRight,
  hasVote,
  peerEndedBy,
  takeoverAbility,
} from './takeover.ts';
import { waitMsOf } from './terms.ts';
import { resetTurnAtShorterDeadtime } from './turn.ts';
import type { LeaseView } from './view.ts';
import { askWitness, readAnswer, settleVote } from './vote.ts';

export function stepLease(state: LeaseState, event: LeaseEvent, facts: LeaseFacts): LeaseEffect[] {
  state.isBooted ||= event.type === 'boot';
  if (!state.isBooted) return [];
  const step: LeaseStep = { state, facts, effects: [] };
  state.nowUs = Math.max(state.nowUs, event.nowUs);
  state.deadlineUs = undefined;
  // The node machine must learn of the end of a lease, even if this very event begins a new one.
  if (state.view?.isValid === true && !isLeaseValid(state)) publishView(step, { ...currentView(step), isValid: false });
  resetTurnAtShorterDeadtime(step);
  const replies = applyEvent(step, event);
  settleSourceUse(step);
  settleFallback(step);
  settleBinding(step);
  settleCession(step);
  settleVote(step);
  settleSource(step);
  settleSurvivor(step);
  askWitness(step);
  const isBound = state.record.bound !== undefined;
  if (isBound) extendLeaseAlone(step);
  // The agent host gets the lease first, because it refuses starts without one.
  orderHost(step, isBound ? hostLeaseOf(step) : undefined);
  sendLeaseMessage(step, replies, isInUse(state, facts.witness !== undefined));
  writeRecord(step);
  publishView(step, isBound ? currentView(step) : undefined);
  if (isBound) wakeAt(state, state.untilUs);
  return step.effects;
}

/** Returns false for a pair without a witness. The machine then needs no events other than the peer's messages. */
export function isInUse({ record }: LeaseState, hasWitness: boolean): boolean {
  return (
    hasWitness ||
    (record.bound ?? record.awayWitness) !== undefined ||
    record.hasCeded ||
    record.peerTerms !== undefined
  );
}

/** Returns the view with which the node machine boots. */
export function viewAtBoot(
  record: LeaseRecord | undefined,
  hostLease: HostLease | undefined,
  nowUs: Microseconds,
): LeaseView | undefined {
  if (record?.bound === undefined) return undefined;
  const isValid = nowUs < (hostLease?.untilUs ?? 0);
  const view: LeaseView = { isValid, hasVote: false, canCede: false, ability: 'unasked', peerAbility: 'unbound' };
  const { bound } = withInheritedReliance(record, hostLease?.reliedOn);
  return bound?.reliedOn?.limitsAddresses === true ? { ...view, onlyAddresses: 'promised' } : view;
}

/** Returns how many replies the event asks for. */
function applyEvent(step: LeaseStep, event: LeaseEvent): number {
  const { state } = step;
  switch (event.type) {
    case 'message':
      return receiveLeaseMessage(step, event.message);
    case 'boot':
      boot(step, event);
      break;
    case 'witnessAnswer':
      readAnswer(step, event.id, event.answer);
      break;
    case 'hostEnforcement':
      // A report from before this daemon's first order is repeated after it.
      if (state.host.kind !== 'inherited')
        state.host = { ...state.host, kind: 'reported', enforcement: event.enforcement };
      break;
    case 'recordPersisted':
      recordWritten(state, event.ok);
      break;
    case 'restartPlanned':
      state.restartLeaseMs = event.leaseMs;
      break;
    case 'timer':
      break;
    default:
      unreachable(event, 'stepLease');
  }
  return 0;
}

function boot(step: LeaseStep, event: Extract<LeaseEvent, { type: 'boot' }>): void {
  const { record = emptyRecord, hostLease, restartOfUs = Number.POSITIVE_INFINITY } = event;
  const { state } = step;
  const { nowUs } = state;
  // After a break in this node's service, an operator may have told the peer that it is off.
  const isSurvivor = record.survivorSinceUs !== undefined && record.survivorSinceUs >= restartOfUs;
  const holdsCession = hasCessionOf(record, event.peerGeneration) && (isSurvivor || nowUs < (hostLease?.untilUs ?? 0));
  state.record = { ...withoutSurvivor(record), holdsCession, ...(isSurvivor && { survivorSinceUs: nowUs }) };
  state.record = withInheritedReliance(state.record, hostLease?.reliedOn);
  state.disk.stored = record;
  // The previous daemon may have renewed the peer's lease until a moment ago. Release 1.0.0 stored a shorter wait.
  const waitMs = record.peerTerms === undefined ? 0 : waitMsOf(record.peerTerms);
  state.promisedUntilUs = nowUs + Math.max(record.promiseMs, waitMs) * usPerMs;
  // A peer that has shut down and ceded its vote runs nothing under that lease.
  if (step.facts.peerIs === 'ended' && holdsCession) state.promisedUntilUs = nowUs;
  state.cession = { isOffered: record.hasCeded, sinceUs: nowUs };
  state.exchange.termsSinceUs = nowUs;
  state.sourceSinceUs = nowUs;
  state.host = { kind: 'inherited', lease: hostLease };
  state.untilUs = hostLease?.untilUs ?? 0;
  // A survivor's lease came from a vote, which it must claim again at once.
  if (record.bound !== undefined && record.survivorSinceUs === undefined && isLeaseValid(state))
    state.turnReset = { atUs: nowUs, deadtimeMs: record.bound.deadtimeMs, untilUs: state.untilUs };
  // The outage goes on until this daemon has seen the witness work.
  if (record.awayWitness !== undefined) {
    state.witness.id = record.awayWitness;
    state.witness.outage = { sinceUs: nowUs, isLong: true, usableSinceUs: undefined };
  }
  state.view = viewAtBoot(record, hostLease, nowUs);
}

function hostLeaseOf(step: LeaseStep): HostLease {
  const { state, facts } = step;
  const before = state.host.lease;
  const reliedOn = state.record.bound?.reliedOn;
  const order = { untilUs: state.untilUs, ...(reliedOn && { reliedOn }) };
  const { resources } = facts;
  const exempt = before?.exemptGroups ?? state.record.exemptGroups ?? [];
  if (resources === undefined)
    return { ...order, limitsAddresses: (before ?? reliedOn)?.limitsAddresses === true, exemptGroups: exempt };
  // The peer may rely on the lifetimes until it has stored terms without them.
  const limitsAddresses = resources.areAllAddresses || (reliedOn ?? before)?.limitsAddresses === true;
  // An unmanaged group may outlive the lease only if the peer knows that, or cannot take over until it does.
  const isSafe = resources.isKnownToPeer || (facts.peerIs !== 'up' && hasLastingRight(step));
  const wasExempt = new Set(exempt);
  return { ...order, limitsAddresses, exemptGroups: resources.unmanaged.filter((key) => isSafe || wasExempt.has(key)) };
}

function orderHost({ state, effects }: LeaseStep, lease: HostLease | undefined): void {
  // A new daemon repeats the previous one's order, because the agent host reports its enforcement only then.
  const { host } = state;
  const isKnown = lease === undefined || host.kind !== 'inherited';
  if (isKnown && JSON.stringify(lease) === JSON.stringify(host.lease)) return;
  state.host = host.kind === 'inherited' ? { kind: 'ordered', lease } : { ...host, lease };
  const { exemptGroups: _former, ...record } = state.record;
  state.record = lease?.exemptGroups.length ? { ...record, exemptGroups: lease.exemptGroups } : record;
  effects.push({ type: 'hostLease', lease });
}

function currentView(step: LeaseStep): LeaseView {
  const { state } = step;
  const endedBy = peerEndedBy(step);
  const onlyAddresses = addressRestriction(step);
  return {
    isValid: isLeaseValid(state),
    hasVote: hasVote(step),
    ...(endedBy === undefined ? {} : { peerEndedBy: endedBy }),
    canCede: canCede(step),
    ability: takeoverAbility(step),
    peerAbility: state.exchange.received?.ability ?? 'unbound',
    ...(onlyAddresses && { onlyAddresses }),
    ...(state.witness.abstention && { abstains: state.witness.abstention.reason }),
  };
}

function publishView(step: LeaseStep, view: LeaseView | undefined): void {
  const { state, effects } = step;
  const fallback = fallbackStage(step);
  if (fallback === state.fallback && JSON.stringify(view) === JSON.stringify(state.view)) return;
  state.view = view;
  state.fallback = fallback;
  effects.push({ type: 'view', view, ...(fallback && { fallback }) });
}
