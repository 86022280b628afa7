/**
 * Both machines of a node, hosted in one place: what one asks of the other is carried over here at once and in order,
 * everything else is left to the driver. The daemon and the simulator run this same function.
 */
import { assert } from './base/assert.ts';
import type { Microseconds } from './base/types.ts';
import type { NodeEffect } from './node/effects.ts';
import type { NodeEvent } from './node/events.ts';
import { isOfPeer } from './node/membership/membership.ts';
import { pingDeadline } from './node/ping/ping-nodes.ts';
import type { NodeState } from './node/state.ts';
import { nodeDeadline, stepNode } from './node/step.ts';
import { isStoreMessage } from './transport/auth/store-messages.ts';
import type { Message } from './transport/codec/message.ts';
import type { TransportEffect } from './transport/effects.ts';
import type { TransportEvent } from './transport/events.ts';
import { hasStalled, step as stepTransport, transportDeadline } from './transport/machine.ts';
import type { TransportState } from './transport/state.ts';

export interface Engine {
  readonly transport: TransportState;
  readonly node: NodeState;
  /** Sees every step of the node machine, for the journal. It changes nothing. */
  witness?: StepObserver;
}

export interface StepObserver {
  before(state: NodeState, event: NodeEvent): void;
  /** Before any of the effects is carried out: the other node may be waiting for them. */
  decided?(event: NodeEvent, effects: readonly NodeEffect[]): void;
  /** Once they are on their way; the state is still that of the end of the step. */
  after(state: NodeState, event: NodeEvent, effects: readonly NodeEffect[]): void;
}

export type EngineEvent =
  | { readonly to: 'transport'; readonly event: TransportEvent }
  | { readonly to: 'node'; readonly event: NodeEvent };

/** What only the driver can do. */
export type EngineEffect =
  | Exclude<TransportEffect, { type: 'toNode' }>
  | Exclude<NodeEffect, { type: 'send' } | { type: 'advertise' }>
  /** Of the peer's configuration store, for the one here. No business of the node machine, and nothing for its journal. */
  | { readonly type: 'storeMessage'; readonly message: Message };

/** Messages between the two machines that one event may cause; more would be a conversation without end. */
const hopsMax = 1000;

export function stepEngine(engine: Engine, first: EngineEvent, nowUs: Microseconds): EngineEffect[] {
  const effects: EngineEffect[] = [];
  runEngine(engine, first, nowUs, effects);
  return effects;
}

/** Where effects go, in their order. Whoever carries them out may do so at once: nothing here waits for an answer. */
export interface EffectSink {
  push(effect: EngineEffect): unknown;
}

/** As `stepEngine`. An address is on its way while the messages that tell of it are still being signed. */
export function runEngine(engine: Engine, first: EngineEvent, nowUs: Microseconds, effects: EffectSink): void {
  // Whatever woke this process, the node must not act on what it believed before it slept.
  if (first.to === 'node' && hasStalled(engine.transport, nowUs)) {
    runEngine(engine, { to: 'transport', event: { type: 'timer', nowUs } }, nowUs, effects);
  }
  const { node, transport, witness } = engine;
  const queue: EngineEvent[] = [first];
  let seen: { readonly event: NodeEvent; readonly produced: readonly NodeEffect[] } | undefined;
  const endStep = (): void => {
    if (seen !== undefined) witness?.after(node, seen.event, seen.produced);
    seen = undefined;
  };
  try {
    for (let hop = 0; queue.length > 0; hop++) {
      assert(hop < hopsMax, 'the machines stop talking to each other');
      const next = queue.shift()!;
      if (next.to === 'transport') {
        fromTransport(engine, stepTransport(transport, next.event), queue, effects);
        continue;
      }
      endStep();
      witness?.before(node, next.event);
      const produced = stepNode(node, next.event);
      seen = { event: next.event, produced };
      witness?.decided?.(next.event, produced);
      fromNode(produced, queue, effects, nowUs);
    }
  } finally {
    // Also where an effect could not be carried out: the step itself came to its end.
    endStep();
  }
}

/** When the next `timer` event is due, for whichever machine. */
export function engineDeadline(engine: Engine): Microseconds | undefined {
  const transport = transportDeadline(engine.transport);
  const node = nodeDeadline(engine.node);
  if (transport === undefined || node === undefined) return transport ?? node;
  return Math.min(transport, node);
}

/**
 * Whether the next deadline is worth being met to the fraction of a millisecond. A keepalive is not: it comes again and
 * again, and its receiver counts in many intervals. Nor is a question to a ping node. Silence is: the whole outage
 * waits for it.
 */
export function isUrgent(engine: Engine, deadlineUs: Microseconds): boolean {
  return deadlineUs < engine.transport.nextKeepaliveUs && deadlineUs !== pingDeadline(engine.node.reach.nodes);
}

export const isKeepaliveDue = ({ transport }: Engine, nowUs: Microseconds): boolean =>
  nowUs >= transport.nextKeepaliveUs && transport.started && !transport.paused;

/** Time has come: the transport first, since it may have to say that this node slept. */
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
}

function fromTransport(
  { node }: Engine,
  produced: readonly TransportEffect[],
  queue: EngineEvent[],
  effects: EffectSink,
): void {
  for (const effect of produced) {
    if (effect.type !== 'toNode') effects.push(effect);
    else if (effect.event.type !== 'message' || !isStoreMessage(effect.event.message))
      queue.push({ to: 'node', event: effect.event });
    else if (isOfPeer(node, effect.event)) effects.push({ type: 'storeMessage', message: effect.event.message });
  }
}

/** What this node holds is said before anything else: the peer may be waiting for just that. */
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
