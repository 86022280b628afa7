/**
 * Detects that the peer or one of its links has fallen silent, which is where every takeover begins. An expired
 * deadline alone proves nothing, because this process may have stalled while packets queued up. So the transport first
 * has the driver drain the sockets (`drainSockets`), and declares silence only if nothing has arrived by then.
 */
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { StepContext, TransportPeer } from '../state.ts';
import { reportDetour } from './detour.ts';
import { linkDeadline, markAllLinksDown, markQuietLinks } from './link-state.ts';

/** The drain is requested again after this time, in case its reply is lost. */
const drainRepeatUs = usPerSecond;

/** Returns when the next check for silence is due. */
export function silenceDeadline(context: Pick<StepContext, 'state'>): Microseconds | undefined {
  const { peer, drain } = context.state;
  if (peer === undefined) return undefined;
  const quiet = earlier(peerDeadline(peer), linkDeadline(peer));
  if (quiet === undefined || drain === undefined) return quiet;
  return Math.max(quiet, drain.askedUs + drainRepeatUs);
}

/** Requests a drain of the sockets if a deadline has passed. Called by the timer. */
export function askForDrain(context: StepContext): void {
  const { state } = context;
  const deadline = silenceDeadline(context);
  if (deadline === undefined || context.nowUs < deadline) return;
  state.drain = { token: ++state.lastToken, askedUs: context.nowUs };
  context.effects.push({ type: 'drainSockets', token: state.drain.token });
}

/**
 * Declares the links and the peer silent if their deadlines have passed, now that the sockets are empty. `token` must
 * be that of the latest request, so that a late reply to an earlier one decides nothing.
 */
export function judgeAfterDrain(context: StepContext, token: number): void {
  const { state } = context;
  const { peer } = state;
  if (peer === undefined || state.drain?.token !== token) return;
  state.drain = undefined;
  markQuietLinks(context, peer);
  const deadline = peerDeadline(peer);
  if (deadline !== undefined && context.nowUs >= deadline) declareSilent(context, peer);
  // Reports if all links are down while the peer is still heard by unicast to its other addresses (the detour).
  reportDetour(context, peer);
}

export function declareSilent(context: StepContext, peer: TransportPeer): void {
  // The links go down first. Each change raises the counter `linkViewVersion`, and a later one would outdate the
  // `peerSilent` event.
  markAllLinksDown(context, peer);
  peer.heard = 'silent';
  // Retransmissions are no longer requested from a silent peer.
  peer.window.missing.clear();
  context.state.linkViewVersion++;
  context.effects.push({
    type: 'toNode',
    event: {
      type: 'peerSilent',
      nowUs: context.nowUs,
      node: peer.name,
      lastHeardUs: peer.lastStatusUs,
      deadtimeMs: peer.deadtimeMs,
      linkViewVersion: context.state.linkViewVersion,
    },
  });
}

/**
 * Returns when the deadtime that the peer advertised expires. A restarted peer is not accepted until its new run is
 * recorded on our disk (`pending`), but its packets do postpone the deadline.
 */
function peerDeadline(peer: TransportPeer): Microseconds | undefined {
  if (peer.heard !== 'up') return undefined;
  // `lastStatusUs` is when the peer's last keepalive arrived.
  const heardUs = Math.max(peer.lastStatusUs, peer.pending?.heardUs ?? 0);
  return heardUs + peer.deadtimeMs * usPerMs;
}

function earlier(left: Microseconds | undefined, right: Microseconds | undefined): Microseconds | undefined {
  if (left === undefined || right === undefined) return left ?? right;
  return Math.min(left, right);
}
