/**
 * Applies reloaded settings to the transport, for the `reconfigure` event of machine.ts. No keepalive is missed,
 * because the next one is sent at the earlier of the old and the new time. Links that are in both configurations keep
 * their state.
 */
import type { LinkId } from '../base/types.ts';
import { markLinkGone } from './liveness/link-state.ts';
import { advertiseDeadtime } from './liveness/own-deadtime.ts';
import { keepaliveIntervalUs } from './send.ts';
import type { TransportSettings } from './settings.ts';
import type { StepContext, TransportPeer } from './state.ts';

export function reconfigure(context: StepContext, settings: TransportSettings): void {
  const { state } = context;
  state.options = { ...state.options, ...settings };
  const { deadtimeMs } = settings.timing;
  if (state.started)
    state.nextKeepaliveUs = Math.min(state.nextKeepaliveUs, context.nowUs + keepaliveIntervalUs(state));
  // Before the first keepalive, the peer knows no deadtime, so the new one applies at once.
  else advertiseDeadtime(context, deadtimeMs);
  // `advertised` is what keepalives carry. Once the transport has started, the new deadtime reaches it in a separate
  // `advertise` event from the node machine.
  if (!state.started) state.advertised = { ...state.advertised, deadtimeMs };
  // `paths` holds the datagram size that was detected for each link.
  for (const link of state.paths.keys()) if (!settings.links.includes(link)) state.paths.delete(link);
  const { peer } = state;
  if (peer === undefined) return;
  // Once it has been heard, the peer is judged by the deadtime that it advertises itself.
  if (peer.heard === 'never') peer.deadtimeMs = deadtimeMs;
  changeLinks(context, peer, settings.links);
}

/** Reports removed links as down and forgets them. A new link counts as down until a packet arrives on it. */
function changeLinks(context: StepContext, peer: TransportPeer, links: readonly LinkId[]): void {
  for (const link of [...peer.links.values()]) if (!links.includes(link.link)) markLinkGone(context, peer, link);
  for (const link of links)
    if (!peer.links.has(link)) peer.links.set(link, { link, up: false, lastHeardUs: 0, highestSequence: 0 });
}
