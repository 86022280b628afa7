/**
 * Decides when a pair falls back on its fence devices because the witness is away, and when it returns to the witness.
 * binding.ts carries out both changes, so safety does not depend on this decision or on the peer's being the same.
 */
import { usPerSecond } from '../base/types.ts';
import type { LeaseFlag } from './message.ts';
import { acceptsSource } from './source.ts';
import { commonWitness, isFree, type LeaseState, type LeaseStep } from './state.ts';
import { isTogether } from './turn.ts';
import type { FallbackStage } from './view.ts';

/** A restart of the witness or an election in etcd is over sooner. */
const awayAfterUs = 5 * usPerSecond;
/** A host that has just booted may be slow, or lack its route or DNS. A fallback would not cover a pulled cord. */
const firstAnswerUs = 30 * usPerSecond;
/** This spans one of the polls that test etcd's writes, and keeps the pair from following a witness that flaps. */
const backAfterUs = 10 * usPerSecond;

export function settleFallback(step: LeaseStep): void {
  const { state, facts } = step;
  trackOutage(step);
  const witness = commonWitness(step);
  const { awayWitness, ...record } = state.record;
  if (awayWitness !== undefined && awayWitness !== witness && hasHostLeftLease(state)) state.record = record;
  // A node counts as together with its peer until some time into a split, in which a new lease would not be renewed.
  const isInContact = state.exchange.received?.atUs === state.nowUs && isTogether(step);
  if (witness === undefined || !isInContact || facts.isLeaving || facts.isPeerLeaving) return;
  const isWanted = wantsFallback(step);
  if (isWanted && awayWitness === undefined && record.bound?.witness === witness) {
    state.record = { ...record, awayWitness: witness };
    step.effects.push({ type: 'log', level: 'warning', message: { code: 'witness-fallback', fields: {} } });
  } else if (!isWanted && awayWitness === witness && hasHostLeftLease(state)) {
    state.record = record;
    const fields = { cause: hasUsableDevices(step) ? 'witness' : 'devices' };
    step.effects.push({ type: 'log', level: 'notice', message: { code: 'witness-fallback-ended', fields } });
  }
}

/** An outage lasts until the witness has been usable for a while, so short ones add up. */
function trackOutage(step: LeaseStep): void {
  const { state } = step;
  const { witness, nowUs } = state;
  const { problem, failures, holder, observed } = witness;
  const outage = witness.outage ?? (problem && { sinceUs: nowUs, isLong: false, usableSinceUs: undefined });
  if (outage === undefined) return;
  // The witness may return together with the peer, as after the reboot of a switch.
  const sinceUs = isTogether(step) ? outage.sinceUs : nowUs;
  const isUsable = failures === 0 && holder === 'nobody' && acceptsSource(state, observed);
  const usableSinceUs = isUsable ? (outage.usableSinceUs ?? nowUs) : undefined;
  const isStarting = holder === undefined && state.exchange.received?.flags.includes('noWitness') !== true;
  const patienceUs = isStarting ? firstAnswerUs : awayAfterUs;
  const isLong = outage.isLong || (problem !== undefined && nowUs >= sinceUs + patienceUs);
  // The time since the last answered request does not count, because the witness may have failed in it.
  const isOver = usableSinceUs !== undefined && (witness.last?.askedUs ?? 0) >= usableSinceUs + backAfterUs;
  witness.outage = isOver ? undefined : { sinceUs, isLong, usableSinceUs };
}

/** New terms must not rest on a report from the former lease, because the agent host may have ended that enforcement. */
function hasHostLeftLease({ record, host }: LeaseState): boolean {
  if (record.bound !== undefined || host.kind !== 'reported') return true;
  return host.enforcement.watchdogMs === undefined && !host.enforcement.limitsAddresses;
}

/** Returns this node's part in the decision, for the lease message. */
export function fallbackFlags({ state, facts }: LeaseStep): LeaseFlag[] {
  // A daemon that has not probed its devices yet neither begins nor ends a fallback.
  const assumed = state.record.awayWitness === undefined ? 'unfit' : 'working';
  const devices = facts.devices === 'unknown' ? assumed : facts.devices;
  const flags: LeaseFlag[] = isFree(state) ? ['free'] : [];
  if (devices === 'unfit') return flags;
  flags.push('hasDevice');
  if (devices === 'working') flags.push('deviceWorks');
  if (state.witness.outage?.isLong === true) flags.push('witnessAway');
  return flags;
}

const countNodesWith = (step: LeaseStep, flag: LeaseFlag): number =>
  [fallbackFlags(step), step.state.exchange.received?.flags].filter((flags) => flags?.includes(flag)).length;

/** One working device still permits a takeover in one direction, as it would without a witness. */
const hasUsableDevices = (step: LeaseStep): boolean =>
  countNodesWith(step, 'hasDevice') === 2 && countNodesWith(step, 'deviceWorks') > 0;

const wantsFallback = (step: LeaseStep): boolean => hasUsableDevices(step) && countNodesWith(step, 'witnessAway') > 0;

/** Returns whether the pair would fall back on its devices if the witness failed now. */
export const canFallBack = (step: LeaseStep): boolean =>
  step.facts.peerIs === 'up' && commonWitness(step) !== undefined && hasUsableDevices(step);

const mayPeerHaveSurvived = ({ state: { witness }, facts }: LeaseStep): boolean =>
  facts.peerIs !== 'up' &&
  facts.witness?.keepsState === true &&
  (witness.last === undefined || witness.holder === 'peer');

export function fallbackStage(step: LeaseStep): FallbackStage | undefined {
  const { state, facts } = step;
  const { record, witness, exchange } = state;
  const isPeerBound = facts.peerIs === 'up' && exchange.received?.flags.includes('free') === false;
  if (isFree(state) && mayPeerHaveSurvived(step)) return 'deferring';
  if (isFree(state)) return isPeerBound ? 'changing' : 'active';
  if (record.bound === undefined || commonWitness(step) === undefined) return undefined;
  const mayPeerBeFree = record.peerTerms === undefined && facts.devices !== 'unfit';
  if (record.awayWitness !== undefined || mayPeerBeFree) return 'changing';
  const isLost = witness.problem !== undefined || exchange.received?.flags.includes('noWitness') === true;
  return isLost && canFallBack(step) ? 'pending' : undefined;
}
