/**
 * Finds links whose MTU is below 1280, so that send.ts uses smaller datagrams on them. Only the receiver can notice
 * that datagrams are missing, so it asks for small ones. The sender complies at once, and goes back to the usual size
 * when a probe of that size is answered. After an ordinary outage that takes one round trip. If statuses still fit, the
 * receiver only asks for the same large message again and again, and the sender treats that as a request for small
 * datagrams on every link.
 *
 *   NS_pbsize  size=small: no complete status arrives on this link; size=probe: padded to the usual size; size=fits: the answer
 *              token: identifies the probe
 *
 * A status is a keepalive message. A link's `narrow` is set while this node sends small datagrams on it, and `asking`
 * while it requests them.
 */
import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { type LinkId, usPerMs, usPerSecond } from '../../base/types.ts';
import { logLimited } from '../accounts.ts';
import { envelopeBytes } from '../auth/packet.ts';
import { wireLimits } from '../codec/limits.ts';
import { type Field, type Message, textOf } from '../codec/message.ts';
import { netstringBytes } from '../codec/netstring.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { sendControl, sendKeepalive, sendPadded } from '../send.ts';
import type { StepContext, TransportPeer } from '../state.ts';
import { isSizeSuspectedAtSilence, largeMessages, sizeSuspicionUs } from './datagram-size.ts';
import type { Attempts, Path } from './path-state.ts';
import { maySend } from './send-rate.ts';

export const sizeType = 'NS_pbsize';

const probes: BackOff = { firstUs: usPerSecond, longestUs: 600 * usPerSecond, doublesEvery: 1 };
/** So many unanswered probes on a link that is up are reported. */
const probesUntilWarning = 5;
/** Every so many retransmissions of one message, its size is suspected. */
const resendsUntilSuspicion = 4;

/**
 * Called with every scheduled keepalive. Asks for small datagrams on links where no complete status arrives, and probes
 * the links on which this node sends small ones. All this needs a peer that can reassemble split messages (`parts`).
 */
export function checkPaths(context: StepContext): void {
  const { state, nowUs } = context;
  const { peer, options } = state;
  if (peer?.accepted !== true || largeMessages(state) !== 'parts') return;
  for (const link of options.links) {
    // A serial line is a byte stream, and has no MTU.
    if (options.serialLinks?.includes(link) === true) continue;
    const path = pathOf(context, link);
    const isStatusMissing = nowUs - Math.max(path.completeStatusUs, peer.contactSinceUs) >= sizeSuspicionUs(state);
    if (isStatusMissing && isSizeSuspectedAtSilence(state)) askForSmall(context, peer, link, path);
    if (path.narrow !== undefined && nowUs >= path.narrow.nextUs) probe(context, peer, link, path.narrow);
  }
}

/**
 * Called when a whole status, and not just its short form, has arrived on the link. That ends the requests for small
 * datagrams.
 */
export function noteCompleteStatus(context: StepContext, link: LinkId): void {
  if (!context.state.options.links.includes(link)) return;
  const path = pathOf(context, link);
  path.completeStatusUs = context.nowUs;
  path.asking = undefined;
}

/** Called before a retransmission, so that it already leaves in small parts. `resends` includes this one. */
export function noteRetransmission(context: StepContext, peer: TransportPeer, message: Message, resends: number): void {
  const { state, nowUs } = context;
  if (resends % resendsUntilSuspicion !== 0 || largeMessages(state) !== 'parts') return;
  const bytes = netstringBytes(message.fields) + envelopeBytes(state.authentication, 'netstring');
  if (bytes <= wireLimits.smallDatagramBytes) return;
  for (const link of state.options.links) {
    if (state.options.serialLinks?.includes(link) === true) continue;
    const path = pathOf(context, link);
    // `answers` is the rate limit for packets that the peer can provoke, and `maySend` takes one token from it.
    if (path.narrow !== undefined || !maySend(context, 'answers')) continue;
    path.narrow = { sinceUs: nowUs, count: 0, nextUs: nowUs };
    probe(context, peer, link, path.narrow);
  }
}

/** Also accepted from a peer that counts as silent: the size of the datagrams may be the reason. */
export function receiveSizeMessage(context: StepContext, peer: TransportPeer, { link, message }: VerifiedPacket): void {
  const { state, nowUs } = context;
  if (!state.options.links.includes(link) || largeMessages(state) !== 'parts') return;
  const path = pathOf(context, link);
  const size = textOf(message, 'size');
  const token = textOf(message, 'token') ?? '';
  if (size === 'fits' && path.narrow !== undefined && token === tokenOf(path.narrow)) path.narrow = undefined;
  // The token is echoed, so its length is limited to keep the answer small.
  if (size === 'probe' && token.length <= 20 && maySend(context, 'answers'))
    sendControl(context, sizeType, peer.name, sizeFields('fits', token), [link]);
  if (size === 'small') path.askedUs = nowUs;
  if (size !== 'small' || path.narrow !== undefined || !maySend(context, 'answers')) return;
  path.narrow = { sinceUs: nowUs, count: 0, nextUs: nowUs };
  // The peer has been missing our statuses, so it gets one in small datagrams at once.
  sendKeepalive(context);
  probe(context, peer, link, path.narrow);
}

function askForSmall(context: StepContext, peer: TransportPeer, link: LinkId, path: Path): void {
  const { state, nowUs } = context;
  // `count` is the number of requests so far, and `nextUs` the earliest time for the next. The pauses grow.
  path.asking ??= { sinceUs: nowUs, count: 0, nextUs: nowUs };
  if (nowUs < path.asking.nextUs) return;
  const keepaliveUs = state.options.timing.keepaliveMs * usPerMs;
  const backOff: BackOff = { firstUs: keepaliveUs / 2, longestUs: 8 * keepaliveUs, doublesEvery: 2 };
  path.asking.nextUs = nowUs + pauseAfter(++path.asking.count, backOff);
  sendControl(context, sizeType, peer.name, [{ name: 'size', value: 'small' }], [link]);
}

function probe(context: StepContext, peer: TransportPeer, link: LinkId, narrow: Attempts): void {
  // `askedUs` is the peer's last request for small datagrams. If that lies in the second half of the time since we
  // began to send them, they do not arrive either, and the size is not the cause.
  const doSmallArrive = pathOf(context, link).askedUs < (narrow.sinceUs + context.nowUs) / 2;
  if (narrow.count === probesUntilWarning && doSmallArrive && peer.links.get(link)?.up === true) {
    const fields = { link, node: peer.name, bytes: wireLimits.datagramBytes, small: wireLimits.smallDatagramBytes };
    logLimited(context, 'link-drops-large-packets', 'warning', 'link-drops-large-packets', fields);
  }
  narrow.nextUs = context.nowUs + pauseAfter(++narrow.count, probes);
  sendPadded(context, sizeType, peer.name, sizeFields('probe', tokenOf(narrow)), link, wireLimits.datagramBytes);
}

function pathOf({ state, nowUs }: StepContext, link: LinkId): Path {
  let path = state.paths.get(link);
  if (path === undefined) {
    path = { narrow: undefined, askedUs: 0, completeStatusUs: nowUs, asking: undefined };
    state.paths.set(link, path);
  }
  return path;
}

/** A replayed answer to an earlier series of probes does not match. */
const tokenOf = ({ sinceUs }: Attempts): string => sinceUs.toString(16);

const sizeFields = (size: string, token: string): Field[] => [
  { name: 'size', value: size },
  { name: 'token', value: token },
];
