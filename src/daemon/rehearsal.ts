/**
 * Plays a few failovers and planned moves on a scratch copy of the core before a real one comes, so that their paths are compiled
 * when they are needed (the first pass of cold JavaScript costs milliseconds, a rehearsed one a fraction of one). Nothing
 * leaves this file: effects go to the other scratch node or nowhere. It runs in small pieces between real work.
 */

import type { NodeName } from '../core/base/types.ts';
import { usPerMs } from '../core/base/types.ts';
import type { Configuration } from '../core/config/configuration.ts';
import {
  type Engine,
  type EngineEffect,
  type EngineEvent,
  engineDeadline,
  stepEngine,
  stepTimers,
} from '../core/engine.ts';
import type { CrmPlan, CrmQuestion } from '../core/node/crm-plan.ts';
import type { NodeCommand, NodeEvent } from '../core/node/events.ts';
import { stageOf } from '../core/node/state.ts';
import { createEngine } from './engine-factory.ts';
import { createFlightRecorder, type FlightRecorder } from './flight-recorder.ts';

const rounds = 9;
const groupsMax = 3;
/** Events in one round at the most: a rehearsal that does not end is given up, it decides nothing. */
const eventsMax = 400;

interface Actor {
  readonly engine: Engine;
  readonly recorder: FlightRecorder;
  readonly inbox: EngineEvent[];
  alive: boolean;
}

/** What happens to the owner once both nodes are at rest, one after the other. */
type Cue = (owner: Actor, nowUs: number) => void;

const order =
  (verb: 'standby' | 'takeover'): Cue =>
  (owner, nowUs) => {
    const command: NodeCommand = { verb, scope: 'all' };
    tell(owner, { type: 'command', nowUs, requestId: 1, command, who: 'rehearsal' });
  };
const stop: Cue = (owner, nowUs) => tell(owner, { type: 'stopRequested', nowUs });
const crash: Cue = (owner) => {
  owner.alive = false;
};

/** `pause` is awaited between any two events; it lets real work pass. */
export async function rehearse(configuration: Configuration, pause: () => Promise<void>): Promise<void> {
  const other = configuration.nodes.find((node) => node !== configuration.localNode);
  if (other === undefined) return;
  // In crm mode a move is another plan, and plans are carried out in any case.
  const moves = configuration.crm === undefined ? [order('standby'), order('takeover')] : [];
  const endings = [[...moves, crash], [crash], [stop]];
  for (let round = 0; round < rounds; round++) {
    const [owner, taker] = [actor(configuration, other, round), actor(configuration, configuration.localNode, round)];
    if (owner === undefined || taker === undefined) return;
    await play([owner, taker], endings[round % endings.length]!, pause);
  }
}

async function play(pair: readonly [Actor, Actor], cues: readonly Cue[], pause: () => Promise<void>): Promise<void> {
  const [owner, taker] = pair;
  let nowUs = 1_000_000_000;
  let given = 0;
  const waitUs = taker.engine.node.options.deadtimeMs * usPerMs;
  for (const one of pair) {
    const hello = { hostPid: 1, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 };
    const { generation } = one.engine.transport;
    tell(one, { type: 'boot', nowUs, generation, hello, stickyStopFailures: [] });
    one.inbox.push({ to: 'transport', event: { type: 'start', nowUs } });
  }
  for (let count = 0; count < eventsMax; count++) {
    await pause();
    const actor = pair.find((one) => one.alive && one.inbox.length > 0);
    if (actor !== undefined) {
      const event = retimed(actor.inbox.shift()!, nowUs);
      actor.recorder.event(nowUs, event);
      deliver(stepEngine(actor.engine, event, nowUs), actor, actor === owner ? taker : owner, nowUs);
      actor.recorder.settled(nowUs);
      continue;
    }
    const cue = pair.every(isAtRest) ? cues[given] : undefined;
    if (cue !== undefined) {
      given += 1;
      cue(owner, nowUs);
      continue;
    }
    // Both are quiet: time jumps to the next deadline.
    const deadlines = pair.filter((one) => one.alive).map((one) => engineDeadline(one.engine) ?? nowUs + waitUs);
    nowUs = Math.max(nowUs, Math.min(...deadlines));
    for (const one of pair)
      if (one.alive) deliver(stepTimers(one.engine, nowUs), one, one === owner ? taker : owner, nowUs);
    if (!owner.alive && taker.engine.node.groups.every((group) => group.snapshot.value === 'running')) return;
  }
}

/** Each knows the other, and nothing is on its way. */
function isAtRest({ engine: { node } }: Actor): boolean {
  const isSettled = node.groups.every(({ ownership }) => ownership === 'running' || ownership === 'stopped');
  return stageOf(node) === 'member' && node.peer.presence === 'up' && node.handoverPhase.value === 'idle' && isSettled;
}

function tell({ inbox }: Actor, event: NodeEvent): void {
  inbox.push({ to: 'node', event });
}

function deliver(effects: readonly EngineEffect[], self: Actor, peer: Actor, nowUs: number): void {
  for (const effect of effects) {
    self.recorder.effect(nowUs, effect);
    const answer = answerTo(effect, nowUs);
    if (effect.type === 'exit') self.alive = false;
    if (effect.type === 'transmit' && peer.alive) {
      peer.inbox.push({
        to: 'transport',
        event: { type: 'datagram', nowUs, link: effect.link, bytes: effect.bytes, source: 'rehearsal' },
      });
    } else if (answer !== undefined) self.inbox.push(answer);
  }
}

/** What hosts, disks and sockets would say, at their best. */
export function answerTo(effect: EngineEffect, nowUs: number): EngineEvent | undefined {
  switch (effect.type) {
    case 'operation': {
      const outcome = effect.operation.action === 'status' ? 'not-running' : 'done';
      return {
        to: 'node',
        event: {
          type: 'operationResult',
          nowUs,
          result: { id: effect.operation.id, outcome, startedUs: nowUs, finishedUs: nowUs },
        },
      };
    }
    case 'ask':
      return { to: 'node', event: { type: 'planned', nowUs, plan: planFor(effect.question) } };
    case 'drainSockets':
      return { to: 'transport', event: { type: 'socketsDrained', nowUs, token: effect.token } };
    case 'persistPeerGeneration':
      return { to: 'transport', event: { type: 'peerGenerationPersisted', nowUs, requestId: effect.requestId } };
    default:
      return undefined;
  }
}

/** Crm mode: whoever asks is to run everything, in its order. */
function planFor({ id, nodes: [self] }: CrmQuestion): CrmPlan {
  const stopped = Object.entries(self?.resources ?? {}).filter(([, presence]) => presence === 'stopped');
  const tasks = stopped.map(([resource], at) => ({
    task: 'start' as const,
    resource,
    node: self!.name,
    after: at === 0 ? [] : [at - 1],
  }));
  return { id, tasks, idle: [] };
}

/** Queued events are believed when they are taken, not when they were queued: time must not run backwards. */
function retimed(event: EngineEvent, nowUs: number): EngineEvent {
  return { ...event, event: { ...event.event, nowUs } } as EngineEvent;
}

function actor(configuration: Configuration, localNode: NodeName, round: number): Actor | undefined {
  // Many groups take the same ways as a few, and longer.
  const groups = configuration.crm === undefined ? configuration.groups.slice(0, groupsMax) : configuration.groups;
  const engine = createEngine(
    // Nobody answers here, and nothing that matters in a takeover depends on it.
    { ...configuration, localNode, groups, pingNodes: [], helpers: [] },
    {
      uuid: (localNode === configuration.localNode ? 'a' : 'b').repeat(32),
      generation: 1,
      persistedPeers: [],
      seed: round,
      entropy: 'rehearsal',
      wallSeconds: 1,
      loadAverage: '',
    },
  );
  if (!engine.ok) return undefined;
  const recorder = createFlightRecorder({
    self: localNode,
    engine: engine.value,
    sink: { append: (record) => void JSON.stringify(record), isSegmentDue: () => false, beginSegment: () => undefined },
    describeLine: () => '',
  });
  engine.value.witness = recorder.witness;
  return { engine: engine.value, recorder, inbox: [], alive: true };
}
