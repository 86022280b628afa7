/**
 * The entry point of the transport machine, which sends this node's keepalives, turns datagrams into verified messages,
 * and detects the peer's silence. engine.ts calls `step` with one event; it changes the state in place and returns
 * effects. The transport also detects stalls, in which this node has sent no keepalive for longer than its deadtime.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. The detour is a route
 * to the peer's other addresses, used when the heartbeat links fail. The node machine, which receives the `toNode`
 * effects, decides on membership and resources.
 */
import { unreachable } from '../base/assert.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import { count } from './accounts.ts';
import { createNonceSequence } from './auth/encryption.ts';
import type { TransportEffect } from './effects.ts';
import type { TransportEvent } from './events.ts';
import { beginLinkTest, nextProbeUs, sendDueProbes } from './links/link-test.ts';
import { detourDeadline } from './liveness/detour.ts';
import { beginDetour } from './liveness/detour-requests.ts';
import { acceptPersistedGeneration, pendingDeadline, persistWhenDue } from './liveness/generation.ts';
import { updateGuardianIdentity } from './liveness/guardian-report.ts';
import { reportLatePeer } from './liveness/lateness.ts';
import { markAllLinksDown } from './liveness/link-state.ts';
import { advertiseDeadtime, resetPendingDeadtime } from './liveness/own-deadtime.ts';
import { askForDrain, judgeAfterDrain, silenceDeadline } from './liveness/silence.ts';
import { receiveDatagram, receivePacket } from './receive.ts';
import { reconfigure } from './reconfigure.ts';
import { flushOutbox, outboxDeadline, postMessage, postStatus } from './reliability/outbox.ts';
import { checkPaths } from './reliability/path-probe.ts';
import { nextRequestUs, requestMissing } from './reliability/retransmission.ts';
import { fullSendBudget } from './reliability/send-rate.ts';
import { sendDueKeepalive, sendKeepalive } from './send.ts';
import { emptyOutbox, historyLength, incarnationNames, type StepContext, type TransportState } from './state.ts';

export type { TransportOptions, TransportSettings } from './settings.ts';
export { createTransport, type TransportState } from './state.ts';
export { transportView } from './view.ts';

export function step(state: TransportState, event: TransportEvent): TransportEffect[] {
  const context = beginStep(state, event);
  switch (event.type) {
    case 'start':
      start(context);
      break;
    case 'environment':
      state.environment = { wallSeconds: event.wallSeconds, loadAverage: event.loadAverage };
      break;
    case 'rejoin':
      rejoin(context, event.generation);
      break;
    // The node machine has changed what the keepalives say about this node.
    case 'advertise':
      advertise(context, event);
      break;
    case 'reconfigure':
      reconfigure(context, event.settings);
      break;
    case 'keysChanged':
      state.authentication = event.authentication;
      break;
    case 'linkTest':
      if (isActive(context)) beginLinkTest(context, event.durationMs);
      break;
    case 'send':
      if (isActive(context)) postMessage(context, event.message, event.dest);
      break;
    case 'datagram':
      if (isActive(context)) receiveDatagram(context, event.link, event.bytes, event.source);
      break;
    case 'timer':
      if (isActive(context)) runTimers(context);
      break;
    // All packets that were waiting in the sockets have been read. Only now may the peer be declared silent.
    case 'socketsDrained':
      if (isActive(context)) judgeAfterDrain(context, event.token);
      break;
    case 'peerGenerationNoted':
      if (state.peer?.pending?.requestId === event.requestId) state.peer.pending.isVolatile = true;
      break;
    case 'peerGenerationPersisted':
      if (isActive(context)) receiveHeldStatus(context, event.requestId);
      break;
    default:
      unreachable(event, 'transport event');
  }
  // The guardian is the process that reports to the peer if this daemon dies. It needs the current identity for that.
  updateGuardianIdentity(context);
  return context.effects;
}

/** Returns when the next `timer` event is due, or `undefined` before the start and after a stall. */
export function transportDeadline(state: TransportState): Microseconds | undefined {
  if (!state.started || state.paused) return undefined;
  let deadline = state.nextKeepaliveUs;
  const silence = silenceDeadline({ state });
  if (silence !== undefined && silence < deadline) deadline = silence;
  const detour = detourDeadline(state);
  if (detour !== undefined && detour < deadline) deadline = detour;
  // A new generation of the peer may be waiting for the previous incarnation to end, before it is written to disk.
  const pending = pendingDeadline(state);
  if (pending !== undefined && pending < deadline) deadline = pending;
  const probe = nextProbeUs(state);
  if (probe !== undefined && probe < deadline) deadline = probe;
  const outbox = outboxDeadline(state);
  if (outbox !== undefined && outbox < deadline) deadline = outbox;
  const request = nextRequestUs(state);
  return request !== undefined && request < deadline ? request : deadline;
}

/** Creates the context of a step. Time never runs backwards, even if events arrive out of order. */
function beginStep(state: TransportState, event: TransportEvent): StepContext {
  if ('nowUs' in event && event.nowUs > state.nowUs) state.nowUs = event.nowUs;
  return { state, nowUs: state.nowUs, effects: [] };
}

/**
 * Returns false before `start` and after a stall. A stall is detected here, before any queued event is processed,
 * because the peer may have taken over in the meantime.
 */
function isActive(context: StepContext): boolean {
  const { state } = context;
  if (!state.started) return false;
  if (hasStalled(state, context.nowUs)) enterStall(context);
  if (state.paused) count(context, 'while-paused');
  return !state.paused;
}

/**
 * Returns whether there is an undetected stall: no keepalive was sent for longer than the deadtime that the peer knows.
 */
export function hasStalled(state: TransportState, nowUs: Microseconds): boolean {
  if (!state.started || state.paused) return false;
  return nowUs - state.lastKeepaliveUs > state.ownDeadtime.deadtimeMs * usPerMs;
}

function enterStall(context: StepContext): void {
  const { state, nowUs } = context;
  const gapUs = nowUs - state.lastKeepaliveUs;
  state.paused = true;
  // A running check for the peer's silence is cancelled, because it was this node that did not listen.
  state.drain = undefined;
  context.effects.push({ type: 'toNode', event: { type: 'stall', nowUs, gapUs } });
}

/**
 * Sets the content of future keepalives, and sends one now if `immediately` is set. The check for a stall comes first,
 * because it must use the deadtime that the peer already knows.
 */
function advertise(context: StepContext, event: Extract<TransportEvent, { readonly type: 'advertise' }>): void {
  const active = isActive(context);
  // A longer deadtime counts for the detection of stalls only after the peer has acknowledged it.
  advertiseDeadtime(context, event.deadtimeMs);
  // A change of this node's status, such as to `dead`, refills the rate limit (0 means full): that is rare, and the
  // peer must learn at once that this node has left.
  if (event.status !== context.state.advertised.status) context.state.sendBudget.updates = 0;
  context.state.advertised = { status: event.status, deadtimeMs: event.deadtimeMs, fields: event.fields };
  if (active && event.immediately) postStatus(context);
}

function start(context: StepContext): void {
  const { state, nowUs } = context;
  if (state.started) return;
  state.started = true;
  state.startedUs = nowUs;
  beginKeepalives(context);
}

/** Starts a new incarnation: sequence numbers restart at 1, the history is empty, and the peer must be heard again. */
function rejoin(context: StepContext, generation: number): void {
  const { state, nowUs } = context;
  state.generation = generation;
  Object.assign(state, incarnationNames(state));
  // If the peer rejected our previous incarnation as outdated, that does not apply to the new one.
  state.accounts.refusal = undefined;
  state.paused = false;
  state.sequence = 0;
  const { wallSeconds } = state.environment;
  state.nonces = createNonceSequence(state.options.hashes, state.options.entropy, { generation, nowUs, wallSeconds });
  // A longer deadtime that the peer has not acknowledged must be announced again under the new sequence numbers.
  resetPendingDeadtime(context);
  state.history = new Array(historyLength).fill(undefined);
  state.outbox = emptyOutbox();
  state.sendBudget = fullSendBudget();
  state.drain = undefined;
  state.startedUs = nowUs;
  const { peer } = state;
  state.detour.active = false;
  if (peer !== undefined) {
    markAllLinksDown(context, peer);
    peer.heard = 'never';
    // Our packets must no longer name an accepted generation. A peer that also became a new incarnation rejects packets
    // that name its former one, so the two would never connect. `confirmationRequired` then rejects keepalives that do
    // not name our new generation, since they could be replays.
    peer.confirmationRequired = peer.confirmationRequired || peer.accepted;
    peer.accepted = false;
    // Forget a new generation that waited for the disk, and the messages that came before the peer's first keepalive.
    peer.pending = undefined;
    peer.refused = undefined;
    peer.acknowledged = 0;
    peer.acknowledgementDue = false;
    peer.window.missing.clear();
    state.linkViewVersion++;
  }
  if (state.started) beginKeepalives(context);
}

function beginKeepalives(context: StepContext): void {
  const { state, nowUs } = context;
  state.nextKeepaliveUs = nowUs + state.options.timing.keepaliveMs * usPerMs;
  sendKeepalive(context);
}

/**
 * Does whatever is due: storing the peer's new generation, starting the detour, the keepalive with the check of each
 * link's datagram size, rate-limited messages, link-test probes, the checks for lateness and silence, and requests for
 * lost messages.
 */
function runTimers(context: StepContext): void {
  if (context.state.peer !== undefined) persistWhenDue(context, context.state.peer);
  beginDetour(context);
  if (sendDueKeepalive(context)) checkPaths(context);
  flushOutbox(context);
  sendDueProbes(context);
  reportLatePeer(context);
  // If the peer seems silent, the daemon is asked to read all waiting packets first, and answers with `socketsDrained`.
  askForDrain(context);
  if (context.state.peer !== undefined) requestMissing(context, context.state.peer);
}

/** The peer's new generation is now on disk, so its keepalive, which was held back until then, is processed. */
function receiveHeldStatus(context: StepContext, requestId: number): void {
  const { peer } = context.state;
  if (peer === undefined) return;
  const held = acceptPersistedGeneration(context, peer, requestId);
  if (held !== undefined) receivePacket(context, peer, held);
}
