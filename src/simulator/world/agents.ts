/**
 * Simulates the resource agents of one machine. For each operation it decides the duration, the result, and whether the
 * resource runs afterwards. Faults make agents slow, failing, wrong about their status, or broken until an operator
 * repairs them.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { Operation, OperationOutcome } from '../../ports/agents.ts';
import { hasGoneWithItsInstance, isRefused } from './clones.ts';
import type { Machine } from './machine.ts';
import type { Streams } from './streams.ts';
import type { World } from './world.ts';

/** `startFails`, `stopFails` and `slow` are probabilities per operation. */
export interface AgentFaults {
  startFails: number;
  stopFails: number;
  slow: number;
  /** The probability that a status check returns a random result. */
  wrongStatus: number;
  /** The fraction of failures that are timeouts. */
  hangs: number;
  /** The largest factor by which a slow operation exceeds its normal duration. */
  slowest: number;
}

export interface Behaviour {
  readonly tookUs: number;
  readonly outcome: OperationOutcome;
  readonly runsAfterwards: boolean;
  /** Set if the agent refuses the operation, so that it has no effect even for a moment. */
  readonly isRefused?: true;
}

export class Agents {
  readonly faults: AgentFaults = { startFails: 0, stopFails: 0, slow: 0, wrongStatus: 0, hangs: 0.3, slowest: 100 };
  /** The resources (`group#index`) whose start or stop always fails on this machine. */
  readonly broken = new Map<string, 'start' | 'stop'>();
  /** The groups whose start reports success on this machine, although they die at once. */
  readonly shortLived = new Set<string>();
  /** The resources (`group#index`) whose stop takes nearly its whole timeout. */
  readonly slowToStop = new Set<string>();
  /** The resources whose script does not support `status` and always reports "stopped". */
  readonly withoutStatus = new Set<string>();
  /** The status results that a scenario forces, by `group#index`. */
  readonly forcedStatus = new Map<string, OperationOutcome>();
  /** The time at which the last stop that hangs on a sick host times out. */
  hungUntilUs = 0;
  readonly #world: World;
  /** This machine's seeded random sources. Durations, failures and status results each have their own. */
  readonly #streams: Streams;
  readonly #node: number;

  constructor(world: World, streams: Streams, node: number) {
    this.#world = world;
    this.#streams = streams;
    this.#node = node;
  }

  /** Simulates an operator who repairs the broken agents of one group, or of all groups. */
  repair(group?: string): void {
    for (const key of [...this.broken.keys()])
      if (group === undefined || key.startsWith(`${group}#`)) this.broken.delete(key);
  }

  behave(operation: Operation): Behaviour {
    const { action } = operation;
    const tookUs = this.#duration(operation);
    // Any other action succeeds quickly here. `statusOf` gives the real answer of a status check.
    if (action !== 'start' && action !== 'stop') return { tookUs: 200, outcome: 'done', runsAfterwards: true };
    const { truth, network } = this.#world;
    if (action === 'start' && operation.resource.type === 'IPaddr' && network.lacksDevice[this.#node])
      return { tookUs, outcome: 'failed', runsAfterwards: false, isRefused: true };
    // Like stock agents, these refuse to stop a promoted instance and to promote a stopped one. `truth` is what really
    // runs.
    if (isRefused(truth, this.#node, operation))
      return { tookUs, outcome: 'failed', runsAfterwards: action === 'stop', isRefused: true };
    // The Promoted role is modelled as a resource whose stop is the demotion. Here its clone instance no longer runs.
    if (hasGoneWithItsInstance(truth, this.#node, operation)) {
      // A broken agent also fails the demotion of an instance that does not run.
      const isBroken = this.broken.get(`${operation.group}#${operation.index}`) === 'stop';
      return { tookUs, outcome: isBroken ? 'failed' : 'done', runsAfterwards: false };
    }
    if (action === 'stop' && operation.resource.type !== 'IPaddr' && this.#world.complaints?.blocksStops(this.#node)) {
      this.hungUntilUs = this.#world.nowUs + operation.timeoutMs * usPerMs;
      return { tookUs: operation.timeoutMs * usPerMs, outcome: 'timeout', runsAfterwards: true };
    }
    if (this.shortLived.has(operation.group)) return { tookUs, outcome: 'done', runsAfterwards: false };
    if (!this.#fails(operation, action)) return { tookUs, outcome: 'done', runsAfterwards: action === 'start' };
    const draw = this.#streams.failures;
    this.#world.coverage.count(`${action} failed`);
    const timedOut = draw.chance(this.faults.hangs);
    const outcome = timedOut ? 'timeout' : 'failed';
    if (timedOut) this.#world.coverage.count('operation timed out');
    return {
      tookUs: timedOut ? operation.timeoutMs * usPerMs : tookUs,
      outcome,
      // A failed operation may have done its work all the same, so the daemon can assume nothing about the resource.
      runsAfterwards: draw.chance(action === 'stop' ? 0.8 : 0.5),
    };
  }

  /** Makes a resource die, as after a crash or the out-of-memory killer. */
  die(machine: Machine, group: string, index: number): void {
    // The daemon could never notice the death of a resource without a status, so such a resource is spared.
    if (this.withoutStatus.has(`${group}#${index}`)) return;
    this.#world.trace(machine, 'fault', () => `${group}#${index} dies`);
    const instance = this.#world.truth.ofGroup(machine.index, group).find((each) => each.index === index);
    if (instance !== undefined) this.#world.truth.stop(machine.index, instance.written);
  }

  /** Returns the result of a status check, given whether the resource really runs. */
  statusOf(operation: Operation, runs: boolean): OperationOutcome {
    const key = `${operation.group}#${operation.index}`;
    // A reload may have moved an address to the position of such a script.
    const hasNoStatus = this.withoutStatus.has(key) && operation.resource.type !== 'IPaddr';
    const reported = this.forcedStatus.get(key) ?? (hasNoStatus ? 'not-running' : undefined);
    if (reported !== undefined) return reported;
    const draw = this.#streams.status;
    // Only the status scripts of services give wrong answers in the simulation. The check of an address never does.
    if (operation.resource.type !== 'IPaddr' && draw.chance(this.faults.wrongStatus)) {
      this.#world.coverage.count('status was wrong');
      return draw.pick(['not-running', 'unknown', 'timeout', 'running']);
    }
    return runs ? 'running' : 'not-running';
  }

  #fails(operation: Operation, action: 'start' | 'stop'): boolean {
    const draw = this.#streams.failures;
    const key = `${operation.group}#${operation.index}`;
    if (this.broken.get(key) === action) return true;
    const probability = action === 'start' ? this.faults.startFails : this.faults.stopFails;
    if (!draw.chance(probability)) return false;
    // Some failures are permanent, until an operator repairs the agent.
    if (draw.chance(0.4)) this.broken.set(key, action);
    return true;
  }

  #duration(operation: Operation): number {
    const { action, group, index, timeoutMs } = operation;
    if (action === 'stop' && this.slowToStop.has(`${group}#${index}`)) return timeoutMs * usPerMs - 1;
    const { setup } = this.#world;
    const draw = this.#streams.agents;
    const [low, high] = operation.resource.type === 'IPaddr' ? setup.addressActionUs : setup.serviceActionUs;
    const usual = low === high ? low : draw.between(low, high);
    if (!draw.chance(this.faults.slow)) return usual;
    return Math.min(Math.round(usual * draw.logUniform(2, this.faults.slowest)), operation.timeoutMs * usPerMs - 1);
  }
}
