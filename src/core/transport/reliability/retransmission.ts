/**
 * Makes delivery reliable with Heartbeat's protocol: it requests missing messages (`NS_rexmit`), answers such requests
 * from the history, and acknowledges received messages (`NS_ackmsg`). These control messages are unnumbered and never
 * affect membership. A replayed one can only cause a copy of a message that the peer already has.
 */
import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { randomBetween } from '../../base/random.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { count } from '../accounts.ts';
import { parseDecimalNumber } from '../codec/bytes.ts';
import { type Field, type Message, textOf } from '../codec/message.ts';
import { netstringBytes } from '../codec/netstring.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { shortened } from '../codec/short-status.ts';
import { sendControl, transmit } from '../send.ts';
import {
  historyLength,
  type SentMessage,
  type StepContext,
  type TransportPeer,
  type TransportState,
} from '../state.ts';
import { largeMessages, smallestLimit } from './datagram-size.ts';
import { noteRetransmission } from './path-probe.ts';
import { maySend, nextTokenUs } from './send-rate.ts';
import type { MissingMessage } from './sequence-window.ts';

/** The growing pauses between requests for one message, by the peer's product. */
const requestPauses: Readonly<Record<'pairbeat' | 'heartbeat', BackOff>> = {
  pairbeat: { firstUs: 50 * usPerMs, longestUs: 400 * usPerMs, doublesEvery: 10 },
  heartbeat: { firstUs: 250 * usPerMs, longestUs: 500 * usPerMs, doublesEvery: 10 },
};
/**
 * The shortest interval between retransmissions of one message. A Pairbeat peer repeats its requests sooner than
 * Heartbeat.
 */
const resendPauseUs = { pairbeat: 25 * usPerMs, heartbeat: 240 * usPerMs };
/**
 * The requests for one message before it is given up, which takes 7.5 seconds with either product. On a link with 30 %
 * loss each way, twenty consecutive requests failed once in 10^6 messages.
 */
const maximumRequests = { pairbeat: 40, heartbeat: 20 };
const maximumPerRequest = 50;
/**
 * An old keepalive only fills a gap, so the rest can wait for the next request. Signing fifty of them in one step can
 * take longer than a short deadtime.
 */
const keepalivesPerRequest = { pairbeat: 5, heartbeat: maximumPerRequest };

/**
 * Returns when to request a message that is now found missing. Another link may still deliver it, so there is a short
 * delay.
 */
export function firstRequestUs(context: StepContext, peer: TransportPeer): Microseconds {
  const { random, options } = context.state;
  const delayMs = peer.pairbeat
    ? randomBetween(random, 5, 10)
    : randomBetween(random, 50, Math.max(50, options.maxRexmitDelayMs));
  return context.nowUs + delayMs * usPerMs;
}

/**
 * Returns when the next request is due and the rate limit permits it, or `undefined` if there is nothing to request.
 */
export function nextRequestUs({ peer, sendBudget }: TransportState): Microseconds | undefined {
  let earliest: Microseconds | undefined;
  if (peer?.heard !== 'up') return undefined;
  for (const { nextRequestUs: due } of peer.window.missing.values()) {
    if (earliest === undefined || due < earliest) earliest = due;
  }
  return earliest === undefined ? undefined : Math.max(earliest, nextTokenUs(sendBudget, 'requests'));
}

/**
 * Requests the missing messages that are due, consecutive ones together, the longest overdue first. Those beyond the
 * budget stay due.
 */
export function requestMissing(context: StepContext, peer: TransportPeer): void {
  if (peer.heard !== 'up') return;
  const backOff = requestPauses[peer.pairbeat ? 'pairbeat' : 'heartbeat'];
  for (const { first, missing } of dueRanges(context, peer).sort((left, right) => left.dueUs - right.dueUs)) {
    if (!maySend(context, 'requests')) return;
    for (const message of missing) message.nextRequestUs = context.nowUs + pauseAfter(++message.requests, backOff);
    sendRequest(context, peer, first, first + missing.length - 1);
  }
}

interface Range {
  readonly first: number;
  readonly dueUs: Microseconds;
  readonly missing: MissingMessage[];
}

/** The window lists missing messages in ascending order. */
function dueRanges(context: StepContext, peer: TransportPeer): Range[] {
  const ranges: Range[] = [];
  for (const [sequence, missing] of peer.window.missing) {
    if (missing.nextRequestUs > context.nowUs) continue;
    if (missing.requests >= maximumRequests[peer.pairbeat ? 'pairbeat' : 'heartbeat']) {
      peer.window.missing.delete(sequence);
      count(context, 'given-up');
      continue;
    }
    const last = ranges.at(-1);
    const isNeighbour = last !== undefined && last.first + last.missing.length === sequence;
    if (isNeighbour && last.missing.length < maximumPerRequest) last.missing.push(missing);
    else ranges.push({ first: sequence, dueUs: missing.nextRequestUs, missing: [missing] });
  }
  return ranges;
}

/** These two numbers are decimal, unlike all other counters on the wire (as in captured Heartbeat traffic). */
function sendRequest(context: StepContext, peer: TransportPeer, first: number, last: number): void {
  count(context, 'retransmit-requests');
  sendControl(context, 'NS_rexmit', peer.name, [
    { name: 'firstseq', value: String(first) },
    { name: 'lastseq', value: String(last) },
  ]);
}

/** The shortest interval between acknowledgements to a Pairbeat peer, since each one wakes it. */
const acknowledgePauseUs = usPerSecond;

/** Acknowledges about one message in ten, and only while none is missing, as Heartbeat does. */
export function acknowledge(context: StepContext, peer: TransportPeer, sequence: number): void {
  // The digit is chosen at random when the daemon starts.
  if (sequence % 10 === context.state.acknowledgedDigit) peer.acknowledgementDue = true;
  if (!peer.acknowledgementDue || peer.window.missing.size > 0) return;
  if (peer.pairbeat && context.nowUs - peer.acknowledgedHereUs < acknowledgePauseUs) return;
  peer.acknowledgementDue = false;
  peer.acknowledgedHereUs = context.nowUs;
  count(context, 'acknowledgements');
  sendControl(context, 'NS_ackmsg', peer.name, [{ name: 'ackseq', value: peer.window.last.toString(16) }]);
}

/** Answers an `NS_rexmit` request from the history, within the limits per request, per message and per second. */
export function resend(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const first = parseDecimalNumber(textOf(packet.message, 'firstseq'));
  const last = parseDecimalNumber(textOf(packet.message, 'lastseq'));
  if (first === undefined || last === undefined) return;
  const pauseUs = resendPauseUs[peer.pairbeat ? 'pairbeat' : 'heartbeat'];
  // Messages that the peer has acknowledged are not sent again, so a request for them is outdated or a replay.
  const from = Math.max(first, peer.acknowledged + 1);
  const to = Math.min(last, first + maximumPerRequest - 1);
  let keepalivesLeft = keepalivesPerRequest[peer.pairbeat ? 'pairbeat' : 'heartbeat'];
  for (let sequence = from; sequence <= to; sequence++) {
    // The history is a ring buffer of sent messages, so a newer message may have overwritten this one.
    const sent = context.state.history[sequence % historyLength];
    if (sent?.sequence !== sequence || context.nowUs - (sent.resentUs ?? Number.NEGATIVE_INFINITY) < pauseUs) continue;
    if (textOf(sent.message, 't') === 'status' && keepalivesLeft-- <= 0) continue;
    if (!maySend(context, 'retransmissions')) return;
    sent.resentUs = context.nowUs;
    sent.resends = (sent.resends ?? 0) + 1;
    const message = peer.pairbeat ? shortenIfSuperseded(context, sent) : withNewestClaim(context, sent);
    // Repeated requests for a large message suggest a small MTU, so this may switch the links to small datagrams.
    noteRetransmission(context, peer, message, sent.resends);
    if (transmit(context, message)) count(context, 'retransmitted');
  }
}

/**
 * The peer ignores a keepalive (`status`) that a newer one has replaced, so a shortened one fills the gap as well. That
 * form lacks the resource states, and saves splitting a large keepalive into parts again.
 */
function shortenIfSuperseded({ state }: StepContext, { sequence, message }: SentMessage): Message {
  if (textOf(message, 't') !== 'status' || largeMessages(state) !== 'parts') return message;
  // A keepalive within the smallest datagram size of all links needs no splitting.
  if (netstringBytes(message.fields) <= smallestLimit(state)) return message;
  const isReplaced = state.history.some(
    (sent) => sent !== undefined && sent.sequence > sequence && textOf(sent.message, 't') === 'status',
  );
  return isReplaced ? { fields: shortened(message.fields) } : message;
}

/**
 * Heartbeat processes messages in order of arrival, so a retransmitted `resource` message would override a newer one.
 * Such a message says which resources this node holds. The old sequence number therefore carries the newest content.
 */
function withNewestClaim(context: StepContext, { sequence, message }: SentMessage): Message {
  if (textOf(message, 't') !== 'resource') return message;
  let newest: SentMessage = { sequence, message, resentUs: undefined };
  for (const sent of context.state.history) {
    if (sent !== undefined && sent.sequence > newest.sequence && textOf(sent.message, 't') === 'resource')
      newest = sent;
  }
  const numbered = (field: Field): Field => (field.name === 'seq' ? { ...field, value: sequence.toString(16) } : field);
  return { fields: newest.message.fields.map(numbered) };
}
