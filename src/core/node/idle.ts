/**
 * The fast path of `stepNode` for an idle pair, which receives the same keepalive up to a hundred times a second. If
 * the last full step had no effects, an event that changes only a timestamp has none either, so only the timestamp is
 * updated. Such events are a repeated keepalive, a reply from a ping node that was alive, a successful monitor of a
 * healthy resource, and the timer for the next ping or monitor.
 *
 * This requires that every rule which depends on time alone arms a timer. `test/simulation/simulator/at-rest.test.ts` also runs each
 * such step in full and compares the results.
 *
 * A step is the handling of one event, and a full step applies all rules. `linkViewVersion` counts changes in the
 * peer's liveness, and `generation` numbers the runs of its daemon.
 */

import type { Field, Message } from '../transport/codec/message.ts';
import { textOf } from '../transport/codec/message.ts';
import type { NodeEvent } from './events.ts';
import { handleCheckResult } from './groups/monitor.ts';
import { isRepeatedSuccess, monitorTimer, runDueChecks } from './groups/monitor-schedule.ts';
import { managerOf } from './managers.ts';
import { askPingNodes } from './ping/reach.ts';
import type { IdleKeepalive } from './state.ts';
import { type NodeState, stageOf } from './state.ts';

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;

/**
 * Fields that differ in every message and that no rule reads from a Pairbeat peer. They are the sequence number, the
 * timestamp, the load average and the signature.
 */
const stampedNames: ReadonlySet<string> = new Set(['seq', 'ts', 'ld', 'auth']);

/** Handles the event if the fast path applies. Returns false if a full step is needed. */
export function handleWhileIdle(state: NodeState, event: NodeEvent): boolean {
  const { idle: idleKeepalive } = state;
  // `state.idle` is the keepalive that last had no effect. A reload replaces `options`, and so invalidates it.
  if (idleKeepalive === undefined || idleKeepalive.options !== state.options) return false;
  let isMonitorDue = false;
  for (const [name, atUs] of state.timers.armed) {
    if (atUs > state.nowUs) continue;
    if (name !== monitorTimer) return false;
    isMonitorDue = true;
  }
  if (isPingNodeSilent(state)) return false;
  switch (event.type) {
    case 'message':
      if (!isRepeatedKeepalive(idleKeepalive, event)) return false;
      state.peer.lastHeardUs = state.nowUs;
      // The keepalive repeats the peer's group states, so they count as received now.
      state.peer.reportUs = state.nowUs;
      break;
    case 'pingAnswer':
      if (!refreshLivePingNodes(state, event.address)) return false;
      break;
    case 'operationResult':
      if (!isRepeatedSuccess(state, event.result)) return false;
      handleCheckResult(state, event.result, managerOf(state));
      isMonitorDue = true;
      break;
    // Only the monitor timer or a ping can be due here, and both are handled below.
    case 'timer':
      break;
    default:
      return false;
  }
  // Sends the pings that are due.
  askPingNodes(state);
  if (isMonitorDue) runDueChecks(state);
  return true;
}

/** Called after a full step. Records the keepalive if receiving it again would change nothing. */
export function updateIdleState(state: NodeState, event: NodeEvent): void {
  const { peer, exchange } = state;
  const isQuiet =
    event.type === 'message' &&
    state.effects.length === 0 &&
    stageOf(state) === 'member' &&
    peer.presence === 'up' &&
    peer.product === 'pairbeat' &&
    // The peer's group states are current, and it receives our packets.
    peer.fresh &&
    peer.notReceivingSinceUs === undefined &&
    // No comparison of the two nodes' configuration files is in progress.
    exchange.digest === '' &&
    textOf(event.message, 't') === 'status';
  state.idle = isQuiet ? idleKeepaliveOf(state, event) : undefined;
}

function idleKeepaliveOf(
  { options }: NodeState,
  { message, generation, linkViewVersion }: MessageEvent,
): IdleKeepalive {
  return { options, fields: message.fields, generation, linkViewVersion };
}

function isRepeatedKeepalive(
  idleKeepalive: IdleKeepalive,
  { message, generation, linkViewVersion }: MessageEvent,
): boolean {
  return (
    generation === idleKeepalive.generation &&
    linkViewVersion === idleKeepalive.linkViewVersion &&
    hasSameFields(message, idleKeepalive.fields)
  );
}

function hasSameFields({ fields }: Message, before: readonly Field[]): boolean {
  if (fields.length !== before.length) return false;
  for (let at = 0; at < fields.length; at++) {
    const left = fields[at]!;
    const right = before[at]!;
    if (left !== right && !isSameField(left, right)) return false;
  }
  return true;
}

function isSameField(left: Field, right: Field): boolean {
  if (left.name !== right.name) return false;
  if (stampedNames.has(left.name) || left.value === right.value) return true;
  return typeof left.value !== 'string' && typeof right.value !== 'string' && sameBytes(left.value, right.value);
}

function sameBytes(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, at) => byte === right[at]);
}

/** Notes a ping reply. Returns false if a ping node with this address was not alive before. */
function refreshLivePingNodes({ reach, nowUs }: NodeState, address: string): boolean {
  for (const node of reach.nodes) {
    if (!node.options.targets.some((target) => target.address === address)) continue;
    // `ping` is Heartbeat's status for a live ping node.
    if (node.status !== 'ping') return false;
    node.heardUs = nowUs;
  }
  return true;
}

/** Returns whether a ping node is due to be declared dead. `nextAskUs` is unset until pinging has begun. */
function isPingNodeSilent({ reach, nowUs }: NodeState): boolean {
  for (const { status, heardUs, options, nextAskUs } of reach.nodes)
    if (nextAskUs !== undefined && status !== 'dead' && nowUs - heardUs >= options.deadUs) return true;
  return false;
}
