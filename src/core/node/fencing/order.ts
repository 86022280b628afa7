/**
 * Implements an explicit order to fence a node, alive or not (`stonith_admin --reboot NODE` or `--off NODE`). The order
 * becomes an ordinary request of workflow.ts, and is its reason in the sense of S6 (no fencing without a reason). A
 * node cannot fence itself, so it forwards such an order to the peer in a `pbfence` message.
 *
 * A request makes attempts with one device after another. Its phase is `idle` (no request), `waiting` (between
 * attempts), `attempting`, `recording` (the success is being written to disk) or `confirmed`. The trusted devices are
 * those that have never confirmed falsely. An incarnation is one run of a daemon.
 */

import type { Problem } from '../../base/result.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import { replyToCommand } from '../manager.ts';
import { type NodeState, stageOf } from '../state.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { isIntentOverdue } from './intent.ts';
import { hasDisabledDevices } from './policy.ts';
import { trustedDevices } from './power.ts';
import { canResetByWatchdog, isResetOverdue } from './self-reset.ts';
import type { FenceAction } from './settings.ts';
import { awaitsDoubtedDevice } from './wrong-outlet.ts';

const messageType = 'pbfence';
/** The limit of the field `why`, which tells the peer why its request to be fenced has failed. */
const whyLength = 300;

/**
 * Accepts or refuses an order of the user `who`. `requestId` identifies the local command, and is `undefined` if the
 * peer forwarded the order.
 */
export function orderFencing(
  state: NodeState,
  { node, action }: { readonly node: string; readonly action: FenceAction },
  requestId: number | undefined,
  who: string,
): void {
  const { fencing, options } = state;
  const refuse = (problem: Problem): void => reportOutcome(state, requestId, problem);
  if (node === options.self) return askPeer(state, action, requestId, who);
  if (node !== options.peer)
    return refuse({ code: 'node-unknown', fields: { node, nodes: `${options.self} ${options.peer}` } });
  if (!takesOrders(state)) return refuse({ code: 'not-a-member', fields: { stage: stageOf(state) } });
  const hasDevice = trustedDevices(state).length > 0 || awaitsDoubtedDevice(state);
  if (options.fencing === undefined || (!hasDevice && !canResetByWatchdog(state)))
    return refuse({ code: 'fence-order-no-device', fields: { node } });
  if (fencing.ordered !== undefined) return refuse({ code: 'fence-order-under-way', fields: { node } });
  // The running request may have made attempts already. Only later ones count toward the order, which fails once each
  // device has had one.
  const before = fencePhaseOf(fencing) === 'idle' ? 0 : fencing.attempts;
  // Setting `ordered` is enough: workflow.ts sees it when the rules next run, and makes the attempts.
  fencing.ordered = { who, action, requestId, before };
  log(state, 'fence-ordered', { node, action, who });
}

/**
 * Answers the order once it has succeeded, or has failed on every device. It runs before the rules of the fence
 * request.
 */
export function settleOrder(state: NodeState): void {
  const { fencing, options, peer } = state;
  const { ordered } = fencing;
  if (ordered === undefined) return;
  const phase = fencePhaseOf(fencing);
  if (phase === 'confirmed') {
    reportOutcome(state, ordered.requestId, undefined);
    // The order may stay for a while, and its command must not be answered twice.
    ordered.requestId = undefined;
    // The fenced peer counts as up until it is declared silent. Until then, the order keeps the confirmation valid.
    if (peer.presence !== 'up') fencing.ordered = undefined;
    return;
  }
  if (!takesOrders(state)) return endOrder(state, { code: 'not-a-member', fields: { stage: stageOf(state) } });
  if (isIntentOverdue(state)) return endOrder(state, { code: 'fence-order-crossed', fields: { node: options.peer } });
  if (phase === 'waiting' && trustedDevices(state).length === 0) {
    if (awaitsDoubtedDevice(state) || (state.lease !== undefined && !isResetOverdue(state))) return;
    const detail =
      fencing.lastFailure ??
      (state.lease === undefined ? 'no device is usable' : 'no reset by its watchdog was confirmed');
    return endOrder(state, { code: 'fence-order-failed', fields: { node: options.peer, detail } });
  }
  const isRoundOver = phase === 'waiting' && fencing.attempts - ordered.before >= trustedDevices(state).length;
  if (!isRoundOver) return;
  const fields = { node: options.peer, detail: fencing.lastFailure ?? '' };
  endOrder(state, { code: 'fence-order-failed', fields });
}

/** An order ends the wait for the peer too. It needs the agent host, which runs the device's agent. */
const takesOrders = (state: NodeState): boolean =>
  stageOf(state) === 'member' || (stageOf(state) === 'joining' && state.hostReady && state.options.awaitsCib !== true);

function endOrder(state: NodeState, problem: Problem): void {
  const { ordered } = state.fencing;
  state.fencing.ordered = undefined;
  reportOutcome(state, ordered?.requestId, problem);
}

/** Ends the order when the peer returns after a silence or as a new incarnation, which the order was not meant for. */
export function endOrderOnPeerReturn(state: NodeState): void {
  const { fencing, options } = state;
  if (fencing.ordered === undefined) return;
  if (fencePhaseOf(fencing) === 'confirmed') fencing.ordered = undefined;
  else endOrder(state, { code: 'fence-order-came-back', fields: { node: options.peer } });
}

/**
 * Handles a `pbfence` message: the peer asks to be fenced, or reports why this node's request to be fenced has failed.
 */
export function receiveFenceRequest(state: NodeState, message: Message): void {
  const why = textOf(message, 'why');
  if (why !== undefined) {
    const { selfFenceRequestId } = state.fencing;
    state.fencing.selfFenceRequestId = undefined;
    const problem = { code: 'fence-order-failed', fields: { node: state.options.self, detail: why } };
    if (selfFenceRequestId !== undefined) replyToCommand(state, selfFenceRequestId, problem);
    return;
  }
  const action = textOf(message, 'action') === 'off' ? 'off' : 'reset';
  orderFencing(state, { node: state.options.peer, action }, undefined, textOf(message, 'who') ?? state.options.peer);
}

/**
 * Asks the peer to fence this node. The peer must be up, and must report a device that `works` or has not been probed
 * yet (`unasked`), or that it can rely on this node's watchdog.
 */
function askPeer(state: NodeState, action: FenceAction, requestId: number | undefined, who: string): void {
  const { options, peer, fencing } = state;
  const fields = { node: options.self, peer: options.peer };
  const peerAbility = fencing.peerReport?.ability;
  const canPeerFence = peerAbility === 'works' || peerAbility === 'unasked' || state.lease?.peerAbility === 'watchdog';
  // The peer does not report disabled devices. It answers with a failure if it has none.
  if (peer.presence !== 'up' || !(canPeerFence || hasDisabledDevices(options)))
    return reportOutcome(state, requestId, { code: 'fence-order-peer-cannot', fields });
  const message = messageOf(messageType, { action, who: `${who}@${options.self}` });
  state.effects.push({ type: 'send', message, dest: options.peer });
  // On success this node is off, so the request is only ever answered with a failure.
  fencing.selfFenceRequestId = requestId;
}

/** Replies to the local request if there is one. Otherwise the order came from the peer, which is sent any failure. */
function reportOutcome(state: NodeState, requestId: number | undefined, problem: Problem | undefined): void {
  if (requestId !== undefined) return replyToCommand(state, requestId, problem);
  if (problem === undefined) return;
  log(state, problem.code, problem.fields);
  // The reason may quote a fence agent's output, so it is reduced to one line of printable ASCII.
  const why = String(problem.fields['detail'] || problem.code).replace(/[^ -~]+/g, ' ');
  const message = messageOf(messageType, { why: why.slice(0, whyLength) });
  if (state.peer.presence === 'up') state.effects.push({ type: 'send', message, dest: state.options.peer });
}

function log(state: NodeState, code: string, fields: Problem['fields']): void {
  state.effects.push({ type: 'log', level: 'warning', message: { code, fields } });
}
