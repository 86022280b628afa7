/**
 * Tracks the enforcement on which the peer may rely. That is the enforcement of any terms that this node has sent since
 * the peer last confirmed what it has stored. The agent host keeps to it. A node that cannot, for example after a boot
 * without its watchdog, accepts no lease at whose end the peer could take over.
 */
import type { Enforcement } from '../config/runtime/lease-timing.ts';
import type { Reliance } from './host-lease.ts';
import type { LeaseRecord } from './record.ts';
import type { LeaseState } from './state.ts';

export const noReliance: Reliance = { limitsAddresses: false };

/** Returns what the peer may rely on once it may also have stored `enforcement`. */
export function alsoRelyingOn(reliance: Reliance, enforcement: Enforcement): Reliance {
  if (enforcement.kind !== 'watchdog')
    return { ...reliance, limitsAddresses: reliance.limitsAddresses || enforcement.kind === 'lifetime' };
  return { ...reliance, watchdogMs: Math.min(enforcement.timeoutMs, reliance.watchdogMs ?? enforcement.timeoutMs) };
}

/** Adds what the previous daemon last told the agent host, because it may have been unable to write that to disk. */
export function withInheritedReliance(record: LeaseRecord, inherited: Reliance | undefined): LeaseRecord {
  const { bound } = record;
  if (bound === undefined || inherited === undefined) return record;
  const { limitsAddresses, watchdogMs: timeoutMs } = bound.reliedOn ?? noReliance;
  const merged = limitsAddresses ? alsoRelyingOn(inherited, { kind: 'lifetime' }) : inherited;
  const reliedOn = timeoutMs === undefined ? merged : alsoRelyingOn(merged, { kind: 'watchdog', timeoutMs });
  return { ...record, bound: { ...bound, reliedOn } };
}

/** Returns whether the watchdog is missing, or would reset this node later than the peer may assume. */
export function isWatchdogWeakened({ record, host }: LeaseState): boolean {
  const limitMs = record.bound?.reliedOn?.watchdogMs;
  if (limitMs === undefined || host.kind !== 'reported') return false;
  const armedMs = host.enforcement.armedMs ?? host.enforcement.watchdogMs;
  return armedMs === undefined || armedMs > limitMs;
}

/** Returns the shorter reset time of the watchdogs that the two nodes promise, as far as they are known. */
export function promisedResetMs({ record, host }: LeaseState): number | undefined {
  const ofPeer = record.peerTerms?.enforcement;
  const ownMs = host.kind === 'reported' ? host.enforcement.watchdogMs : undefined;
  return ofPeer?.kind === 'watchdog' ? Math.min(ofPeer.timeoutMs, ownMs ?? ofPeer.timeoutMs) : ownMs;
}

export const hasNoWatchdog = ({ host }: LeaseState): boolean =>
  host.kind === 'reported' && host.enforcement.watchdogMs === undefined;

/** Returns whether either node of a bound pair is known to have no watchdog on which the other could rely. */
export function pairLacksWatchdog(state: LeaseState): boolean {
  const { record, exchange } = state;
  const isMissingOnPeer =
    record.peerTerms?.enforcement.kind === 'none' || exchange.received?.flags.includes('noWatchdog') === true;
  return record.bound !== undefined && (hasNoWatchdog(state) || isMissingOnPeer);
}
