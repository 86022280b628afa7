/**
 * Decides whether this node is bound to a lease, and which terms it announces. A node binds itself when the peer has
 * the same witness. It is free again only when the peer has stored that it promises nothing. So a witness can be added
 * or removed node by node, and the peer never relies on a lease that this node ignores. A pair that falls back on its
 * fence devices (fallback.ts) takes the same steps.
 */
import type { Enforcement } from '../config/runtime/lease-timing.ts';
import { emptyRecord, type LeaseRecord } from './record.ts';
import { alsoRelyingOn, noReliance } from './reliance.ts';
import { commonWitness, extendLease, type LeaseStep } from './state.ts';
import { encodeTerms, type LeaseTerms } from './terms.ts';

export function settleBinding(step: LeaseStep): void {
  const { state, facts } = step;
  // A release without leases relies on none, and promises nothing.
  if (facts.peerIs === 'older') {
    state.record = emptyRecord;
    state.exchange.received = undefined;
  }
  const witness = wantedWitness(step);
  if (witness !== undefined && state.record.bound === undefined && facts.peerIs === 'up') {
    state.record = { ...state.record, bound: { witness, deadtimeMs: facts.deadtimeMs, reliedOn: noReliance } };
    // The first lease needs no grant, because the peer's wait begins only when it receives the terms.
    extendLease(step, state.nowUs);
    state.exchange.grantedUs = state.nowUs;
  }
  // An absent peer relies on no lease if it has ceded its vote, or is off.
  const isPeerHarmless = state.record.holdsCession || facts.peerConfirmedOffBy === 'operator';
  const isRemoved = commonWitness(step) === undefined;
  if (isRemoved && facts.peerIs !== 'up' && isPeerHarmless) state.record = withoutBinding(state.record);
  if (witness === undefined) return announce(step, undefined);
  const wanted = { witness, deadtimeMs: facts.deadtimeMs, enforcement: enforcementOf(step) };
  const terms = termsOnDisk(step, wanted);
  announce(step, terms);
  if (facts.peerIs === 'up') for (const each of [wanted, terms ?? wanted]) keepTo(step, each);
}

/** Records that the peer may come to rely on these terms. */
function keepTo({ state }: LeaseStep, { deadtimeMs, enforcement }: LeaseTerms): void {
  const { bound } = state.record;
  if (bound === undefined) return;
  state.record = {
    ...state.record,
    bound: {
      ...bound,
      deadtimeMs: Math.min(bound.deadtimeMs, deadtimeMs),
      ...(bound.reliedOn && { reliedOn: alsoRelyingOn(bound.reliedOn, enforcement) }),
    },
  };
}

/** Weakens the terms to those that this node would still keep to after a power cut. */
function termsOnDisk({ state: { record, disk, host } }: LeaseStep, wanted: LeaseTerms): LeaseTerms | undefined {
  if (record.bound === undefined) return undefined;
  let { deadtimeMs, enforcement } = wanted;
  const armedMs = host.kind === 'reported' ? host.enforcement.watchdogMs : undefined;
  let watchdogMs = armedMs ?? Number.POSITIVE_INFINITY;
  for (const { bound } of [disk.stored, disk.unconfirmed ?? disk.stored]) {
    if (bound === undefined) return undefined;
    deadtimeMs = Math.max(deadtimeMs, bound.deadtimeMs);
    // Release 1.0.0 recorded no enforcement, and its pair stays protected during the upgrade.
    if (bound.reliedOn === undefined) continue;
    watchdogMs = Math.max(watchdogMs, bound.reliedOn.watchdogMs ?? Number.POSITIVE_INFINITY);
    if (enforcement.kind === 'lifetime' && bound.reliedOn.limitsAddresses) continue;
    enforcement = Number.isFinite(watchdogMs) ? { kind: 'watchdog', timeoutMs: watchdogMs } : { kind: 'none' };
  }
  return { ...wanted, deadtimeMs, enforcement };
}

/** Returns the ID of the witness to which this node should be bound. */
const wantedWitness = (step: LeaseStep): string | undefined =>
  step.state.record.awayWitness === undefined ? commonWitness(step) : undefined;

/** Returns the quickest enforcement that covers all resources. */
function enforcementOf({ state: { host }, facts }: LeaseStep): Enforcement {
  if (host.kind !== 'reported') return { kind: 'none' };
  if (host.enforcement.limitsAddresses && facts.resources?.areAllAddresses === true) return { kind: 'lifetime' };
  const timeoutMs = host.enforcement.watchdogMs;
  return timeoutMs === undefined ? { kind: 'none' } : { kind: 'watchdog', timeoutMs };
}

/** Sets the terms. Until the peer has stored them, it may have the old or the new ones, so this node keeps to both. */
function announce({ state }: LeaseStep, terms: LeaseTerms | undefined): void {
  const { exchange } = state;
  if (encodeTerms(terms) === encodeTerms(exchange.terms)) return;
  exchange.terms = terms;
  exchange.termsSinceUs = state.nowUs;
  const { bound } = state.record;
  if (bound === undefined || terms === undefined) return;
  const witness = terms.witness === bound.witness ? bound.witness : '';
  state.record = {
    ...state.record,
    bound: { ...bound, witness, deadtimeMs: Math.min(bound.deadtimeMs, terms.deadtimeMs) },
  };
}

/** Called when the peer has stored the current terms. */
export function termsAgreed(step: LeaseStep): void {
  const { state } = step;
  const { terms } = state.exchange;
  const unbound = withoutBinding(state.record);
  // A daemon that has just started promises less for a moment. With a full disk, it could not record the rest again.
  const isProvisional = state.host.kind !== 'reported' || step.facts.resources === undefined;
  const kept = (isProvisional ? state.record.bound?.reliedOn : undefined) ?? noReliance;
  if (terms !== undefined)
    state.record = {
      ...unbound,
      bound: {
        witness: terms.witness,
        deadtimeMs: terms.deadtimeMs,
        reliedOn: alsoRelyingOn(kept, terms.enforcement),
      },
    };
  // There are also no terms while the binding is being written to disk, and that must not end it.
  else if (wantedWitness(step) === undefined) state.record = unbound;
}

const withoutBinding = ({ bound: _bound, ...record }: LeaseRecord): LeaseRecord => record;
