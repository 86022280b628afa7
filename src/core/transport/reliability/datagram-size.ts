/**
 * Decides how large a datagram to the peer may be, and how send.ts handles a larger message. Pairbeat splits it into
 * parts (parts.ts) if the peer can read them, so that delivery does not depend on IP fragments. It then also sends a
 * short status, a keepalive without the report of the resource states, which fits into one datagram. A path is `narrow`
 * if its link has been found to need small datagrams.
 *
 * The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 */
import { type LinkId, usPerMs } from '../../base/types.ts';
import { fallsBackAtSilence } from '../../config/runtime/small-packets.ts';
import { wireLimits } from '../codec/limits.ts';
import { detourLink } from '../detour-state.ts';
import type { TransportState } from '../state.ts';
import { partsCapability } from './parts.ts';

/**
 * `parts`: the peer reads parts. `whole`: it does not, so IP must fragment the message. `withheld`: the peer has not
 * been heard yet, and a short status is enough for first contact. `both`: it is still unheard and this node may now
 * start resources, so a peer behind a one-way link needs the reports, whichever release it runs.
 */
export type LargeMessages = 'parts' | 'whole' | 'withheld' | 'both';

export function largeMessages({ options, peer, nowUs, startedUs }: TransportState): LargeMessages {
  if (peer === undefined || peer.readsParts === false || !options.capabilities.includes(partsCapability))
    return 'whole';
  // Serial lines have no datagram limit.
  if (options.links.every((link) => options.serialLinks?.includes(link))) return 'whole';
  if (peer.readsParts === true) return 'parts';
  // `readsParts` is undefined until the peer has been heard.
  return nowUs - startedUs < options.timing.initdeadMs * usPerMs ? 'withheld' : 'both';
}

/** The route of the detour is unknown, so it gets the smallest size of any link. */
export function datagramLimit(state: TransportState, link: LinkId): number {
  if (link === detourLink) return smallestLimit(state);
  return state.paths.get(link)?.narrow === undefined ? wireLimits.datagramBytes : wireLimits.smallDatagramBytes;
}

export function smallestLimit({ paths }: TransportState): number {
  for (const { narrow } of paths.values()) if (narrow !== undefined) return wireLimits.smallDatagramBytes;
  return wireLimits.datagramBytes;
}

/** Returns whether missing keepalives are taken as a sign of a small MTU. */
export const isSizeSuspectedAtSilence = ({ options }: TransportState): boolean =>
  fallsBackAtSilence(options.timing.deadtimeMs);

/**
 * After this time without a complete status, a link is suspected of dropping large datagrams. It is warntime, but at
 * most half of the shorter deadtime and at least one and a half keepalives.
 */
export function sizeSuspicionUs({ options, peer, ownDeadtime }: TransportState): number {
  const { warntimeMs, keepaliveMs } = options.timing;
  const halfMs = Math.min(peer?.deadtimeMs ?? ownDeadtime.deadtimeMs, ownDeadtime.deadtimeMs) / 2;
  return Math.max(Math.min(warntimeMs, halfMs), 1.5 * keepaliveMs) * usPerMs;
}

/**
 * Whether a short status precedes a status of this size. It does if the status takes several datagrams. It also does
 * while the nodes do not hear each other, since the cause may be a path that carries only small datagrams.
 */
export function needsShortStatus(state: TransportState, statusBytes: number): boolean {
  if (statusBytes <= wireLimits.smallDatagramBytes) return false;
  return (statusBytes > smallestLimit(state) && largeMessages(state) !== 'whole') || mayNeedSmallDatagrams(state);
}

/**
 * Returns whether contact is missing in either direction. The cause may be a small MTU, and the peer may then be unable
 * to ask for small datagrams. With a very short deadtime, the result is always false (`isSizeSuspectedAtSilence`).
 */
export function mayNeedSmallDatagrams(state: TransportState): boolean {
  const { peer, nowUs, startedUs } = state;
  if (peer === undefined || largeMessages(state) === 'whole' || !isSizeSuspectedAtSilence(state)) return false;
  // `hearsUs` is true if the peer's last status said that it receives our packets.
  return peer.heard === 'never'
    ? nowUs - startedUs >= sizeSuspicionUs(state)
    : peer.heard === 'silent' || !peer.hearsUs;
}
