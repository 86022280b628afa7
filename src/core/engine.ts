/**
 * Connects the core's state machines: the transport (packets and liveness), the node machine (membership and resources),
 * and the lease machine, which is idle in a pair without a witness. It feeds one event in, passes the resulting messages between the machines in order, and returns the
 * effects that need the outside world. The daemon's driver and the simulator both run this code.
 *
 * A stall means that the daemon did not run for longer than the deadtime. The machines are pure: they take events and
 * return effects. The driver is the loop that executes those effects.
 */

import { assert } from './base/assert.ts';
import type { Microseconds } from './base/types.ts';
import type { LeaseEffect, LeaseEvent, LeaseFacts } from './lease/events.ts';
import { isLeaseMessage, leaseCapability } from './lease/message.ts';
import type { LeaseState } from './lease/state.ts';
import { isInUse, stepLease } from './lease/step.ts';
import type { NodeEffect } from './node/effects.ts';
import type { NodeEvent } from './node/events.ts';
import { restartOfUs } from './node/fencing/predecessor.ts';
import { leaseFacts } from './node/lease-facts.ts';
import { isOfPeer } from './node/membership/membership.ts';
import { pingDeadline } from './node/ping/ping-nodes.ts';
import type { NodeState } from './node/state.ts';
import { nodeDeadline, stepNode } from './node/step.ts';
import { isStoreMessage } from './transport/auth/store-messages.ts';
import { isHistoryMessage } from './transport/codec/history-message.ts';
import type { Message } from './transport/codec/message.ts';
import type { TransportEffect } from './transport/effects.ts';
import type { TransportEvent } from './transport/events.ts';
import { hasStalled, step as stepTransport, transportDeadline } from './transport/machine.ts';
import type { TransportState } from './transport/state.ts';

export interface Engine {
  readonly transport: TransportState;
  readonly node: NodeState;
  readonly lease: LeaseState;
  /** Observes every step of the node machine, for the journal. It must change nothing. */
  observer?: StepObserver;
}

export interface StepObserver {
  before(state: NodeState, event: NodeEvent): void;
  /** Called before any effect of the step is executed. It must be quick, because the peer may be waiting for them. */
  decided?(event: NodeEvent, effects: readonly NodeEffect[]): void;
  /** Called after the effects have been passed on, while the state is still that of the end of the step. */
  after(state: NodeState, event: NodeEvent, effects: readonly NodeEffect[]): void;
}

export type EngineEvent =
  | { readonly to: 'transport'; readonly event: TransportEvent }
  | { readonly to: 'node'; readonly event: NodeEvent }
  | { readonly to: 'lease'; readonly event: LeaseEvent };

/** The effects that the driver executes. */
export type EngineEffect =
  | Exclude<TransportEffect, { type: 'toNode' }>
  | Exclude<NodeEffect, { type: 'send' } | { type: 'advertise' }>
  | Exclude<LeaseEffect, { type: 'send' } | { type: 'view' }>
  /** A message from the peer's configuration store for the local one. It bypasses the node machine and its journal. */
  | { readonly type: 'storeMessage'; readonly message: Message }
  /** A message from the peer's event history, which bypasses them too. */
  | { readonly type: 'historyMessage'; readonly message: Message };

/** The most steps that one event may cause. More would mean that the machines trigger each other endlessly. */
const hopsMax = 1000;

export function stepEngine(engine: Engine, first: EngineEvent, nowUs: Microseconds): EngineEffect[] {
  const effects: EngineEffect[] = [];
  runEngine(engine, first, nowUs, effects);
  return effects;
}

/** Receives effects in order. It may execute each at once, because nothing here waits for a result. */
export interface EffectSink {
  push(effect: EngineEffect): unknown;
}

/**
 * Like `stepEngine`, but passes each effect on at once. So an address can start while the messages about it are still
 * being signed.
 */
export function runEngine(engine: Engine, first: EngineEvent, nowUs: Microseconds, effects: EffectSink): void {
  // After a stall, the transport must report it before the node machine acts on its outdated state.
  if (first.to !== 'transport' && hasStalled(engine.transport, nowUs))
    runQueue(engine, { to: 'transport', event: { type: 'timer', nowUs } }, nowUs, effects);
  runQueue(engine, first, nowUs, effects);
}

function runQueue(engine: Engine, first: EngineEvent, nowUs: Microseconds, effects: EffectSink): void {
  const { node, transport, observer } = engine;
  const queue: EngineEvent[] = [first];
  // The node machine's latest step. `observer.after` is put off until the next one, or the end, so that writing the
  // journal does not delay the step's messages.
  let seen: { readonly event: NodeEvent; readonly produced: readonly NodeEffect[] } | undefined;
  const endStep = (): void => {
    if (seen !== undefined) observer?.after(node, seen.event, seen.produced);
    seen = undefined;
  };
  try {
    for (let hop = 0; queue.length > 0; hop++) {
      assert(hop < hopsMax, 'the transport and the node machine must not trigger each other endlessly');
      const next = queue.shift()!;
      if (next.to === 'transport') {
        fromTransport(engine, stepTransport(transport, next.event), queue, effects);
        continue;
      }
      if (next.to === 'lease') {
        fromLease(stepLease(engine.lease, next.event, factsForLease(engine)), queue, effects, nowUs);
        continue;
      }
      endStep();
      // The node machine must learn of the end of its lease before it acts on anything else.
      if (engine.lease.view?.isValid === true && nowUs >= engine.lease.untilUs)
        runQueue(engine, { to: 'lease', event: { type: 'timer', nowUs } }, nowUs, effects);
      observer?.before(node, next.event);
      const produced = stepNode(node, next.event);
      seen = { event: next.event, produced };
      observer?.decided?.(next.event, produced);
      fromNode(produced, queue, effects, nowUs);
      informLease(engine, next.event, queue);
    }
  } finally {
    // The step itself has completed, even if one of its effects threw.
    endStep();
  }
}

/** Returns when the next `timer` event is due for any machine. */
export function engineDeadline(engine: Engine): Microseconds | undefined {
  return earlier(earlier(transportDeadline(engine.transport), nodeDeadline(engine.node)), engine.lease.deadlineUs);
}

function earlier(left: Microseconds | undefined, right: Microseconds | undefined): Microseconds | undefined {
  return left === undefined || right === undefined ? (left ?? right) : Math.min(left, right);
}

/**
 * Returns whether the deadline needs sub-millisecond precision. Keepalives, pings and leases do not. The detection of silence
 * does, because any delay adds to the outage.
 */
export function isUrgent(engine: Engine, deadlineUs: Microseconds): boolean {
  if (deadlineUs === engine.lease.deadlineUs) return false;
  // `reach.nodes` is the state of the ping nodes, and `pingDeadline` is their next timer.
  return deadlineUs < engine.transport.nextKeepaliveUs && deadlineUs !== pingDeadline(engine.node.reach.nodes);
}

/** Returns whether a keepalive should be sent now. The transport is `paused` from a stall until the node rejoins. */
export const isKeepaliveDue = ({ transport }: Engine, nowUs: Microseconds): boolean =>
  nowUs >= transport.nextKeepaliveUs && transport.started && !transport.paused;

/** Runs the timers that are due. The transport goes first, since it may have to report a stall. */
export function stepTimers(engine: Engine, nowUs: Microseconds): EngineEffect[] {
  const effects: EngineEffect[] = [];
  runTimers(engine, nowUs, effects);
  return effects;
}

export function runTimers(engine: Engine, nowUs: Microseconds, effects: EffectSink): void {
  const transport = transportDeadline(engine.transport);
  if (transport !== undefined && transport <= nowUs)
    runEngine(engine, { to: 'transport', event: { type: 'timer', nowUs } }, nowUs, effects);
  const node = nodeDeadline(engine.node);
  if (node !== undefined && node <= nowUs)
    runEngine(engine, { to: 'node', event: { type: 'timer', nowUs } }, nowUs, effects);
  const lease = engine.lease.deadlineUs;
  if (lease !== undefined && lease <= nowUs)
    runEngine(engine, { to: 'lease', event: { type: 'timer', nowUs } }, nowUs, effects);
}

function factsForLease({ node, transport }: Engine): LeaseFacts {
  return leaseFacts(node, transport.peer?.capabilities.split(',').includes(leaseCapability) === true);
}

/** Lets the lease machine follow a step of the node machine, unless that was the repetition of an idle keepalive. */
function informLease({ node, lease }: Engine, event: NodeEvent, queue: EngineEvent[]): void {
  const { nowUs } = event;
  if (event.type === 'boot')
    queue.push({
      to: 'lease',
      event: {
        type: 'boot',
        nowUs,
        record: event.leaseRecord,
        hostLease: event.hello.lease,
        restartOfUs: restartOfUs(node, event),
        peerGeneration: event.storedPeerGeneration,
      },
    });
  else if (node.idle === undefined && isInUse(lease, node.options.witness !== undefined))
    queue.push({ to: 'lease', event: { type: 'timer', nowUs } });
}

function fromLease(
  produced: readonly LeaseEffect[],
  queue: EngineEvent[],
  effects: EffectSink,
  nowUs: Microseconds,
): void {
  const views: EngineEvent[] = [];
  for (const effect of produced) {
    if (effect.type === 'send')
      queue.push({ to: 'transport', event: { type: 'send', nowUs, message: effect.message } });
    else if (effect.type === 'view') {
      const { view, fallback } = effect;
      views.push({ to: 'node', event: { type: 'lease', nowUs, ...(view && { view }), ...(fallback && { fallback }) } });
    } else effects.push(effect);
  }
  // No event that is already waiting may be handled under an outdated view.
  queue.unshift(...views);
}

/**
 * Routes the transport's effects. A message for the lease machine, the configuration store or the history is passed on only if the peer is
 * up and the message is from its current run (`isOfPeer`). Otherwise it is dropped.
 */
function fromTransport(
  { node }: Engine,
  produced: readonly TransportEffect[],
  queue: EngineEvent[],
  effects: EffectSink,
): void {
  for (const effect of produced) {
    if (effect.type !== 'toNode') {
      effects.push(effect);
      continue;
    }
    const { event } = effect;
    const type = event.type === 'message' ? bypassOf(event.message) : undefined;
    if (event.type !== 'message' || type === undefined) queue.push({ to: 'node', event });
    else if (!isOfPeer(node, event)) continue;
    else if (type !== 'leaseMessage') effects.push({ type, message: event.message });
    else queue.push({ to: 'lease', event: { type: 'message', nowUs: event.nowUs, message: event.message } });
  }
}

/** Returns the effect that carries a message past the node machine, or undefined if the message is for that machine. */
function bypassOf(message: Message): 'storeMessage' | 'historyMessage' | 'leaseMessage' | undefined {
  if (isLeaseMessage(message)) return 'leaseMessage';
  if (isStoreMessage(message)) return 'storeMessage';
  return isHistoryMessage(message) ? 'historyMessage' : undefined;
}

/**
 * Routes the node machine's effects. The keepalive content (`advertise`) is queued before other messages, because the
 * peer may be waiting for it.
 */
function fromNode(
  produced: readonly NodeEffect[],
  queue: EngineEvent[],
  effects: EffectSink,
  nowUs: Microseconds,
): void {
  const messages: EngineEvent[] = [];
  for (const effect of produced) {
    if (effect.type === 'send') {
      const dest = effect.dest === undefined ? {} : { dest: effect.dest };
      messages.push({ to: 'transport', event: { type: 'send', nowUs, message: effect.message, ...dest } });
    } else if (effect.type === 'advertise') {
      const { status, deadtimeMs, fields, immediately } = effect;
      queue.push({ to: 'transport', event: { type: 'advertise', nowUs, status, deadtimeMs, fields, immediately } });
    } else effects.push(effect);
  }
  queue.push(...messages);
}
