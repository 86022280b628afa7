/**
 * The world of one deterministic simulation run: two machines, the network between them, the fence devices, simulated
 * time, the ground truth of what runs where, and the checkers. It runs the product's real core on each machine, and
 * stops at the first violation of an invariant. The same seed and setup always give the same run.
 *
 * The core is the daemon's pure logic: in one step it takes an event and returns effects. The planner is the process in
 * crm mode that stores the CIB and runs the scheduler.
 */

import { assert } from '../../core/base/assert.ts';
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';
import { encodeOwnership } from '../../core/node/ownership/state-letters.ts';
import { stageOf } from '../../core/node/state.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';
import type { Checker } from '../checkers/checker.ts';
import { usesReferenceModel } from '../checkers/reference-checker.ts';
import { CoverageCounters, type CoveragePoint } from '../coverage.ts';
import { FaultCounts } from '../matrix.ts';
import { Adversary } from './adversary.ts';
import { Complaints } from './complaints.ts';
import type { Configurations } from './configurations.ts';
import type { Daemon } from './daemon.ts';
import { Draw } from './draw.ts';
import { FenceDevices } from './fence-devices.ts';
import { resetNames } from './files.ts';
import { fakeHashes } from './hashes.ts';
import { Machine } from './machine.ts';
import { SimNetwork } from './network.ts';
import { EventQueue, type ScheduledEvent } from './queue.ts';
import type { Setup } from './setup.ts';
import { Truth } from './truth.ts';
import { type Core, type EarlierVersion, ownershipOf, presentCore, type Version } from './versions.ts';
import { SimWitness } from './witness.ts';

export interface Violation {
  readonly checker: string;
  readonly atUs: number;
  readonly text: string;
}

export interface WorldOptions {
  readonly seed: number;
  readonly setup: Setup;
  readonly checkers: readonly Checker[];
  /** The hash functions for signing packets. The default is a fast, insecure imitation. */
  readonly hashes?: Hashes;
  /** Returns the core of an earlier release, for runs with an upgrade. */
  readonly earlierCore?: (version: EarlierVersion) => Core;
  /** The planner of crm mode. If it returns `undefined`, it hangs and is killed after a timeout. */
  readonly planner?: (question: CrmQuestion, nowS: number) => CrmPlan | undefined;
  /** If this is set, the planner is never slow and never dies. */
  readonly isPlannerReliable?: boolean;
  /** Returns the delay before a starting daemon gets its CIB: 0 for at once, Infinity for never. */
  readonly configuredInMs?: (machine: Machine) => number;
  /** Creates the CIB stores, for crm-mode runs in which each node uses the configuration that was committed there. */
  readonly configurations?: (world: World) => Configurations;
  /** If this is set, events with equal times run in the order in which they were scheduled. */
  readonly ordered?: boolean;
  readonly onTrace?: (line: string) => void;
  /** If this is set, the trace includes every event, also datagrams. */
  readonly traceAll?: boolean;
}

/** How long a daemon waits for the planner's answer. */
const plannerTimeoutUs = 2_000_000;
/** The limits on events per instant, steps per event and effects per step. Exceeding one is reported as a livelock. */
const sameInstantMax = 20_000;
const stepsPerEventMax = 2000;
const effectsPerStepMax = 2000;

export class World {
  nowUs = 0;
  readonly seed: number;
  readonly setup: Setup;
  readonly machines: readonly [Machine, Machine];
  readonly network: SimNetwork;
  readonly truth = new Truth();
  readonly fences: FenceDevices;
  readonly witness: SimWitness | undefined;
  readonly adversary: Adversary;
  readonly complaints: Complaints | undefined;
  readonly configurations: Configurations | undefined;
  /** Whether the reference model checks every start in this run. */
  readonly usesReferenceModel: boolean;
  /** The key rotation in progress, if any. */
  keyRotation: { readonly steps: unknown[] } | undefined;
  readonly coverage = new CoverageCounters();
  readonly hashes: Hashes;
  readonly macMethod: 'md5' | 'sha256';
  /** The latest configuration, which both nodes must have in the end. */
  files: Setup;
  /** The longest deadtime that any configuration of this run has had. */
  longestDeadtimeMs: number;
  violation: Violation | undefined;
  /** The injected faults by kind and by the phase that the pair was in, which shows untested combinations. */
  readonly faultCounts = new FaultCounts();
  /** The longest extra delay that a fault has given a datagram. */
  longestDelayUs = 0;
  steps = 0;
  /** A running FNV hash of all steps. Two runs of the same seed must end with the same value. */
  hash = 0x811c9dc5;
  readonly #queue: EventQueue;
  readonly #checkers: Checker[];
  readonly #options: WorldOptions;
  /** The number of events that have run at the current time. */
  #atInstant = 0;
  /** The number of steps that the current event has caused. */
  #inEvent = 0;

  constructor(options: WorldOptions) {
    this.#options = options;
    this.setup = options.setup;
    this.files = options.setup;
    this.longestDeadtimeMs = options.setup.deadtimeMs;
    this.hashes = options.hashes ?? fakeHashes;
    const { seed } = options;
    this.seed = seed;
    this.macMethod = options.setup.keyMethod ?? 'md5';
    this.usesReferenceModel = usesReferenceModel(seed);
    // The counter for generated names is global. It is reset, so that a run does not depend on earlier ones.
    resetNames();
    const order = new Draw(seed, 'order');
    let serial = 0;
    this.#queue = new EventQueue(options.ordered ? () => ++serial : () => order.uint32());
    this.machines = [new Machine(this, 0), new Machine(this, 1)];
    this.network = new SimNetwork(this);
    this.fences = new FenceDevices(this);
    this.witness = options.setup.witness && new SimWitness(this, options.setup.witness);
    this.adversary = new Adversary(this);
    this.complaints = options.setup.services && new Complaints(this);
    this.#checkers = [...options.checkers];
    this.configurations = options.configurations?.(this);
    if (this.configurations !== undefined) this.#checkers.push(this.configurations);
    this.truth.onStarted = (node, instance) => {
      this.machines[node]!.kernel.addressAdded(instance.written);
      for (const checker of this.#checkers) checker.started?.(this, node, instance);
    };
    this.truth.onStopped = (node, instance) => {
      this.machines[node]!.kernel.setLifetime(instance.written, undefined);
      this.complaints?.stopped(this.machines[node]!, instance.written);
      for (const checker of this.#checkers) checker.stopped?.(this, node, instance);
    };
  }

  /** Adds a checker or an observer to the run. */
  addChecker(checker: Checker): void {
    this.#checkers.push(checker);
  }

  /** Sends a request to the planner. Some answers are slow, and sometimes the planner dies instead of answering. */
  askPlanner(question: CrmQuestion, answered: (plan: CrmPlan | undefined) => void): void {
    const { planner, isPlannerReliable = false } = this.#options;
    assert(planner !== undefined, 'crm mode has a planner');
    // The question's number decides, so that no random number is used: every 17th kills the planner, every 5th is slow.
    const dies = !isPlannerReliable && question.id % 17 === 0;
    const afterMs = dies ? 1000 : !isPlannerReliable && question.id % 5 === 0 ? 400 : 5;
    this.schedule(afterMs * 1000, () => {
      const plan = dies ? undefined : planner(question, Math.floor(this.nowUs / 1e6));
      if (dies || plan !== undefined) answered(plan);
      else this.schedule(plannerTimeoutUs, () => answered(undefined));
    });
  }

  configuredInMs(machine: Machine): number {
    return this.#options.configuredInMs?.(machine) ?? 0;
  }

  coreOf(version: Version): Core {
    if (version === 'present') return presentCore;
    const { earlierCore } = this.#options;
    assert(earlierCore !== undefined, "a world with a node of an earlier release has that release's core");
    return earlierCore(version);
  }

  /** Calls `observe` for every effect from now on, including transmissions, until the returned function is called. */
  watchEffects(observe: (effect: EngineEffect) => void): () => void {
    const checker: Checker = { stepped: (_world, _daemon, _event, effects) => effects.forEach(observe) };
    this.addChecker(checker);
    return () => {
      this.#checkers.splice(this.#checkers.indexOf(checker), 1);
    };
  }

  /**
   * Schedules `run` after `inUs`. `tie` orders events with equal times and is drawn if it is omitted. A `tie` of 0 runs
   * first and uses no random number.
   */
  schedule(inUs: number, run: () => void, tie?: number): ScheduledEvent {
    return this.#queue.schedule(this.nowUs + inUs, run, tie);
  }

  /** Runs the simulation until `untilUs`, or until a checker reports a violation. */
  runUntil(untilUs: number): void {
    while (this.violation === undefined) {
      const next = this.#queue.take(untilUs);
      if (next === undefined) break;
      if (next.atUs > this.nowUs) this.#atInstant = 0;
      if (++this.#atInstant > sameInstantMax) this.violate('livelock', 'time does not move on');
      this.nowUs = Math.max(this.nowUs, next.atUs);
      this.#inEvent = 0;
      next.run();
    }
    if (this.violation === undefined) this.nowUs = Math.max(this.nowUs, untilUs);
  }

  /** Simulates an operator who stops by hand what a failed stop left running. */
  stopByHand(key: string): void {
    for (const { index, host } of this.machines) {
      const entries = [...(host?.inventory.values() ?? [])].filter(({ group }) => group === key);
      if (!entries.some(({ state }) => state === 'stop-failed')) continue;
      this.count('stopped by hand');
      for (const { written } of this.truth.ofGroup(index, key)) this.truth.stop(index, written);
    }
  }

  /**
   * Runs one step of a daemon's core and carries out its effects. `event` is undefined for a step that runs the core's
   * timers.
   */
  step(daemon: Daemon, event: EngineEvent | undefined, run: () => EngineEffect[]): void {
    if (this.violation !== undefined) return;
    this.steps++;
    if (++this.#inEvent > stepsPerEventMax) this.violate('livelock', `${daemon.machine.name}: one event has no end`);
    let effects: EngineEffect[];
    try {
      effects = run();
    } catch (error) {
      this.violate(
        'no exception',
        `${daemon.machine.name}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
      );
      return;
    }

    this.#mix(daemon, effects.length);
    if (effects.length > effectsPerStepMax)
      this.violate('livelock', `${daemon.machine.name}: one step asks for ${effects.length} effects`);
    if (this.#options.onTrace !== undefined) this.#traceStep(daemon, event, effects);
    for (const effect of effects) {
      if (effect.type !== 'transmit') for (const checker of this.#checkers) checker.effect?.(this, daemon, effect);
      if (daemon.ended) break;
      daemon.carryOut(effect);
    }
    this.fences.falseConfirmations.endAfterRejoin(this);
    for (const checker of this.#checkers) checker.stepped?.(this, daemon, event, effects);
  }

  /** Tells the checkers that a stop of the group has been requested on this machine. */
  stopOrdered(machine: Machine, group: string): void {
    for (const checker of this.#checkers) checker.stopOrdered?.(this, machine, group);
  }

  /** Tells the checkers that the watchdog is about to reset this machine. */
  watchdogFires(machine: Machine): void {
    for (const checker of this.#checkers) checker.watchdogFires?.(this, machine);
  }

  /** Tells the checkers that the hosts and services have been examined. */
  probed(): void {
    for (const checker of this.#checkers) checker.probed?.(this);
  }

  violate(checker: string, text: string): void {
    if (this.violation !== undefined) return;
    this.violation = { checker, atUs: this.nowUs, text };
    this.#options.onTrace?.(`${stamp(this.nowUs)} VIOLATION ${checker}: ${text}`);
  }

  /** Counts a coverage point: a named situation that a batch of runs is expected to reach. */
  count(name: CoveragePoint): void {
    this.coverage.count(name);
  }

  trace(machine: Machine | undefined, what: string, text: () => string): void {
    this.#options.onTrace?.(`${stamp(this.nowUs)} ${machine?.name ?? '-'} ${what} ${text()}`.trimEnd());
  }

  #traceStep(daemon: Daemon, event: EngineEvent | undefined, effects: readonly EngineEffect[]): void {
    const { machine, engine } = daemon;
    if (this.#options.traceAll && event !== undefined)
      this.trace(machine, 'event', () => `${event.to} ${event.event.type}`);
    for (const effect of effects) {
      if (effect.type === 'log' && effect.level !== 'debug')
        this.trace(machine, effect.level, () => `${effect.message.code}${fieldsOf(effect.message.fields)}`);
      else if (effect.type === 'operation' && effect.operation.action !== 'status') {
        const { operation, evidence } = effect;
        this.trace(
          machine,
          'do',
          () =>
            `${operation.action} ${operation.resource.written}${evidence === undefined ? '' : ` on ${evidence.kind}`}`,
        );
      } else if (effect.type === 'releaseAddresses') {
        this.trace(
          machine,
          'do',
          () => `release ${effect.operations.map((operation) => operation.resource.written).join(' ')}`,
        );
      } else if (effect.type === 'reply') {
        this.trace(
          machine,
          'reply',
          () => `${effect.ok ? 'ok' : effect.problem?.code}${effect.final ? '' : ' (accepted)'}`,
        );
      } else if (effect.type === 'exit')
        this.trace(machine, 'exit', () => `${effect.code}${effect.keepHost ? ' keeping the host' : ''}`);
      else if (effect.type === 'persistLease') this.trace(machine, 'do', () => `persist lease ${effect.content}`);
      else if (effect.type === 'persist') this.trace(machine, 'do', () => `persist ${effect.name} ${effect.content}`);
    }
    // The membership stage and one letter per group. `*` marks a group that was taken over without fencing.
    const states = `${stageOf(engine.node)} ${engine.node.groups.map((group) => encodeOwnership(ownershipOf(group)) + (group.takenUnfenced ? '*' : '')).join(' ')}`;
    if (states !== daemon.tracedStates) {
      daemon.tracedStates = states;
      this.trace(machine, 'is', () => states);
    }
  }

  /** Adds a step to `hash`. */
  #mix(daemon: Daemon, effects: number): void {
    const { transport, node } = daemon.engine;
    let hash = Math.imul(this.hash ^ (this.nowUs | 0), 0x01000193);
    hash = Math.imul(hash ^ (daemon.machine.index + (effects << 2)), 0x01000193);
    hash = Math.imul(hash ^ (transport.sequence + (node.reportVersion << 12)), 0x01000193);
    this.hash = hash;
  }
}

function stamp(nowUs: number): string {
  return (nowUs / 1_000_000).toFixed(6).padStart(11);
}

function fieldsOf(fields: Readonly<Record<string, string | number | boolean>>): string {
  return Object.entries(fields)
    .map(([name, value]) => ` ${name}=${value}`)
    .join('');
}
