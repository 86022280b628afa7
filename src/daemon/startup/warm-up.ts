/**
 * Warms up the JIT compiler at startup, by running a few failovers and handovers between two scratch copies of the
 * core. Cold JavaScript would add milliseconds to the first real takeover; compiled code needs a fraction of one. The
 * scratch nodes do no I/O: their packets go to each other, and their other effects get a made-up answer or are dropped.
 *
 * The core is the daemon's pure logic, which takes events and returns effects. It has two state machines: the transport
 * (packets and keepalives) and the node machine (membership, fencing and resources). The `owner` runs the resources
 * first, and the `taker` takes them over. `rehearsal` is only a placeholder text.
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

const repetitions = 3;
const groupsMax = 3;
/** The maximum number of events in one round. A round that does not finish is simply abandoned. */
const eventsMax = 400;

interface ScratchNode {
  readonly engine: Engine;
  readonly recorder: FlightRecorder;
  readonly inbox: EngineEvent[];
  alive: boolean;
}

/** Something that happens to the owner of the groups once both nodes are idle. */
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

/**
 * Runs the rounds. `pause` is awaited between any two events, so that real work can proceed. Once `isOverdue` returns
 * true, no further round begins.
 */
export async function warmUp(
  configuration: Configuration,
  pause: () => Promise<void>,
  isOverdue = (): boolean => false,
): Promise<void> {
  const other = configuration.nodes.find((node) => node !== configuration.localNode);
  if (other === undefined) return;
  const moves = [commandTrigger('standby'), commandTrigger('takeover')];
  // The rounds take these in turn. Each lists what happens to the owner, in order. In crm mode a handover or a stop is
  // just another plan, and every round executes plans anyway.
  const scenarios = configuration.crm === undefined ? [[...moves, crash], [crash], [stop]] : [[crash], [crash]];
  // Repetitions delay the start, and save too little for a takeover that waits for a fence device or a lease.
  const isProtected = configuration.fencing !== undefined || configuration.witness !== undefined;
  const rounds = scenarios.length * (isProtected ? 1 : repetitions);
  // In crm mode the lower name coordinates, and `planFor` makes that node the owner.
  const names = configuration.crm === undefined ? [other, configuration.localNode] : configuration.nodes.toSorted();
  for (let round = 0; round < rounds && !isOverdue(); round++) {
    const [owner, taker] = names.map((name) => createScratchNode(configuration, name, round));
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
  // The simulated clock begins at an arbitrary time, far from the 0 that the core uses for "never".
  let nowUs = 1_000_000_000;
  let triggered = 0;
  const waitUs = taker.engine.node.options.deadtimeMs * usPerMs;
  for (const node of pair) {
    // The greeting of a new agent host (the process that runs agents), on a node where nothing runs yet.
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
    // Neither node has an event, so time jumps to the next deadline.
    const deadlines = pair.filter((node) => node.alive).map((node) => engineDeadline(node.engine) ?? nowUs + waitUs);
    nowUs = Math.max(nowUs, Math.min(...deadlines));
    for (const node of pair)
      if (node.alive) deliver(stepTimers(node.engine, nowUs), node, node === owner ? taker : owner, nowUs);
    // The round is over once the taker runs all groups. `snapshot` is the current state of a group's state machine.
    if (!owner.alive && taker.engine.node.groups.every((group) => group.snapshot.value === 'running')) return;
  }
}

/** Returns true if the node is a member, sees its peer, and has no operation or handover in progress. */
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

/** Returns the event with which the agent host, the planner, the disk or the network would report success. */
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
    case 'persist':
      return { to: 'node', event: { type: 'recordPersisted', nowUs, recordId: effect.recordId, ok: true } };
    case 'fence':
      return {
        to: 'node',
        event: {
          type: 'fenceResult',
          nowUs,
          attempt: effect.attempt,
          outcome: 'confirmed',
          verified: true,
          detail: '',
        },
      };
    // A device is used only after it has reported the peer as on.
    case 'probeFenceDevice':
      if (effect.power !== true) return undefined;
      return {
        to: 'node',
        event: { type: 'fenceDeviceProbed', nowUs, device: effect.device, ok: true, detail: '', power: 'on' },
      };
    case 'unfence':
      return {
        to: 'node',
        event: { type: 'unfenceResult', nowUs, id: effect.id, device: effect.device, outcome: 'power', detail: '' },
      };
    // Crm mode: a request for a plan from the scheduler.
    case 'ask':
      return { to: 'node', event: { type: 'planned', nowUs, plan: planFor(effect.question) } };
    // A request to read all waiting packets before the peer is declared dead.
    case 'drainSockets':
      return { to: 'transport', event: { type: 'socketsDrained', nowUs, token: effect.token } };
    case 'persistPeerGeneration':
      return { to: 'transport', event: { type: 'peerGenerationPersisted', nowUs, requestId: effect.requestId } };
    default:
      return undefined;
  }
}

/** Returns a plan that starts all stopped resources on the requesting node, one after another. */
function planFor({ id, nodes: [self] }: CrmQuestion): CrmPlan {
  const stopped = Object.entries(self?.resources ?? {}).filter(([, presence]) => presence === 'stopped');
  const tasks = stopped.map(([resource], at) => ({
    task: 'start' as const,
    resource,
    node: self!.name,
    // `after` lists the positions of the tasks that must finish first.
    after: at === 0 ? [] : [at - 1],
  }));
  return { id, tasks, idle: [] };
}

/** Stamps a queued event with the time of its delivery, because the core's time must not run backwards. */
function retimed(event: EngineEvent, nowUs: number): EngineEvent {
  return { ...event, event: { ...event.event, nowUs } } as EngineEvent;
}

function createScratchNode(configuration: Configuration, localNode: NodeName, round: number): ScratchNode | undefined {
  // A few groups exercise the same code as many, in less time.
  const groups = configuration.crm === undefined ? configuration.groups.slice(0, groupsMax) : configuration.groups;
  const engine = createEngine(
    // Ping nodes and built-in programs are left out: nothing answers pings here, and a takeover does not depend on
    // them.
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
  // The recorder writes the journal during a real takeover, so it is warmed up too. Its output is discarded.
  const recorder = createFlightRecorder({
    self: localNode,
    engine: engine.value,
    sink: { append: (record) => void JSON.stringify(record), isSegmentDue: () => false, beginSegment: () => undefined },
    describeLine: () => '',
  });
  engine.value.observer = recorder.observer;
  return { engine: engine.value, recorder, inbox: [], alive: true };
}
