/**
 * Plays a few failovers and planned moves on a scratch copy of the core before a real one comes, so that their paths are compiled
 * when they are needed (the first pass of cold JavaScript costs milliseconds, a rehearsed one a fraction of one). Nothing
 * leaves this file: effects go to the other scratch node or nowhere. It runs in small pieces between real work.
 */

import { type NodeName, usPerMs } from '../../core/base/types.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import {
  type Engine,
  type EngineEffect,
  type EngineEvent,
  engineDeadline,
  stepEngine,
  stepTimers,
} from '../../core/engine.ts';
import type { CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';
import type { NodeCommand, NodeEvent } from '../../core/node/events.ts';
import { stageOf } from '../../core/node/state.ts';
import { createEngine } from '../engine-factory.ts';
import { createFlightRecorder, type FlightRecorder } from '../journal/flight-recorder.ts';

const rounds = 9;
const groupsMax = 3;
/** Events in one round at the most: a rehearsal that does not end is given up, it decides nothing. */
const eventsMax = 400;

interface ScratchNode {
  readonly engine: Engine;
  readonly recorder: FlightRecorder;
  readonly inbox: EngineEvent[];
  alive: boolean;
}

/** What happens to the owner once both nodes are at rest, one after the other. */
type Trigger = (owner: ScratchNode, nowUs: number) => void;

const commandTrigger =
  (verb: 'standby' | 'takeover'): Trigger =>
  (owner, nowUs) => {
    const command: NodeCommand = { verb, scope: 'all' };
    enqueue(owner, { type: 'command', nowUs, requestId: 1, command, who: 'rehearsal' });
  };
const stop: Trigger = (owner, nowUs) => enqueue(owner, { type: 'stopRequested', nowUs });
const crash: Trigger = (owner) => {
  owner.alive = false;
};

/** `pause` is awaited between any two events; it lets real work pass. */
export async function warmUp(configuration: Configuration, pause: () => Promise<void>): Promise<void> {
  const other = configuration.nodes.find((node) => node !== configuration.localNode);
  if (other === undefined) return;
  // In crm mode a move is another plan, and plans are carried out in any case.
  const moves = configuration.crm === undefined ? [commandTrigger('standby'), commandTrigger('takeover')] : [];
  const scenarios = [[...moves, crash], [crash], [stop]];
  for (let round = 0; round < rounds; round++) {
    const [owner, taker] = [actor(configuration, other, round), actor(configuration, configuration.localNode, round)];
    if (owner === undefined || taker === undefined) return;
    await runRound([owner, taker], scenarios[round % scenarios.length]!, pause);
  }
}

async function runRound(
  pair: readonly [ScratchNode, ScratchNode],
  triggers: readonly Trigger[],
  pause: () => Promise<void>,
): Promise<void> {
  const [owner, taker] = pair;
  let nowUs = 1_000_000_000;
  let triggered = 0;
  const waitUs = taker.engine.node.options.deadtimeMs * usPerMs;
  for (const node of pair) {
    const hello = { hostPid: 1, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 };
    const { generation } = node.engine.transport;
    enqueue(node, { type: 'boot', nowUs, generation, hello, stickyStopFailures: [] });
    node.inbox.push({ to: 'transport', event: { type: 'start', nowUs } });
  }
  for (let count = 0; count < eventsMax; count++) {
    await pause();
    const ready = pair.find((node) => node.alive && node.inbox.length > 0);
    if (ready !== undefined) {
      const event = retimed(ready.inbox.shift()!, nowUs);
      ready.recorder.event(nowUs, event);
      deliver(stepEngine(ready.engine, event, nowUs), ready, ready === owner ? taker : owner, nowUs);
      ready.recorder.settled(nowUs);
      continue;
    }
    const trigger = pair.every(isIdle) ? triggers[triggered] : undefined;
    if (trigger !== undefined) {
      triggered += 1;
      trigger(owner, nowUs);
      continue;
    }
    // Both are quiet: time jumps to the next deadline.
    const deadlines = pair.filter((node) => node.alive).map((node) => engineDeadline(node.engine) ?? nowUs + waitUs);
    nowUs = Math.max(nowUs, Math.min(...deadlines));
    for (const node of pair)
      if (node.alive) deliver(stepTimers(node.engine, nowUs), node, node === owner ? taker : owner, nowUs);
    if (!owner.alive && taker.engine.node.groups.every((group) => group.snapshot.value === 'running')) return;
  }
}

/** Each knows the other, and nothing is on its way. */
function isIdle({ engine: { node } }: ScratchNode): boolean {
  const isSettled = node.groups.every(({ ownership }) => ownership === 'running' || ownership === 'stopped');
  return stageOf(node) === 'member' && node.peer.presence === 'up' && node.handoverPhase.value === 'idle' && isSettled;
}

function enqueue({ inbox }: ScratchNode, event: NodeEvent): void {
  inbox.push({ to: 'node', event });
}

function deliver(effects: readonly EngineEffect[], self: ScratchNode, peer: ScratchNode, nowUs: number): void {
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

function actor(configuration: Configuration, localNode: NodeName, round: number): ScratchNode | undefined {
  // Many groups take the same ways as a few, and longer.
  const groups = configuration.crm === undefined ? configuration.groups.slice(0, groupsMax) : configuration.groups;
  const engine = createEngine(
    // Nobody answers here, and nothing that matters in a takeover depends on it.
    { ...configuration, localNode, groups, pingNodes: [], builtInPrograms: [] },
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
