/**
 * Tracks the enforcement on which the peer may rely. That is the enforcement of any terms that this node has sent since
 * the peer last confirmed what it has stored. The agent host keeps to it. A node that cannot, for example after a boot
 * without its watchdog, accepts no lease at whose end the peer could take over.
 */
import type { Enforcement } from '../config/runtime/lease-timing.ts';
import type { Reliance } from './host-lease.ts';
import type { LeaseState } from './state.ts';

export const noReliance: Reliance = { limitsAddresses: false };

/** Returns what the peer may rely on once it may also have stored `enforcement`. */
export function alsoRelyingOn(reliance: Reliance, enforcement: Enforcement): Reliance {
  if (enforcement.kind !== 'watchdog')
    return { ...reliance, limitsAddresses: reliance.limitsAddresses || enforcement.kind === 'lifetime' };
  return { ...reliance, watchdogMs: Math.min(enforcement.timeoutMs, reliance.watchdogMs ?? enforcement.timeoutMs) };
}

/** Returns whether the watchdog is missing, or would reset this node later than the peer may assume. */
export function isWatchdogWeakened({ record, host }: LeaseState): boolean {
  const limitMs = record.bound?.reliedOn?.watchdogMs;
  if (limitMs === undefined || host.kind !== 'reported') return false;
  const armedMs = host.enforcement.armedMs ?? host.enforcement.watchdogMs;
  return armedMs === undefined || armedMs > limitMs;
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
