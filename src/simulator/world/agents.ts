/** How the agents of one machine behave: in order, slowly, failing, or unable to stop something until an operator has dealt with it. */

import { usPerMs } from '../../core/base/types.ts';
import type { Operation, OperationOutcome } from '../../ports/agents.ts';
import { hasGoneWithItsInstance, isRefused } from './clones.ts';
import type { Machine } from './machine.ts';
import type { Streams } from './streams.ts';
import type { World } from './world.ts';

export interface AgentFaults {
  startFails: number;
  stopFails: number;
  slow: number;
  /** A status that says something else than what is. */
  wrongStatus: number;
  /** How many of those that fail do so by running into their timeout. */
  hangs: number;
  /** So many times longer than usual does a slow one take at most. */
  slowest: number;
}

export interface Behaviour {
  readonly tookUs: number;
  readonly outcome: OperationOutcome;
  readonly runsAfterwards: boolean;
  /** It changes nothing, not even for a moment. */
  readonly isRefused?: true;
}

export class Agents {
  readonly faults: AgentFaults = { startFails: 0, stopFails: 0, slow: 0, wrongStatus: 0, hangs: 0.3, slowest: 100 };
  /** `group#index` of what cannot be started or stopped here, whatever is tried. */
  readonly broken = new Map<string, 'start' | 'stop'>();
  /** `group#index` of services whose stop takes nearly all of its timeout. */
  readonly slowToStop = new Set<string>();
  /** Services whose script knows no status: it says "stopped", always. */
  readonly mute = new Set<string>();
  /** What a scenario has the status of `group#index` say, whatever runs. */
  readonly says = new Map<string, OperationOutcome>();
  readonly #world: World;
  readonly #streams: Streams;
  readonly #node: number;

  constructor(world: World, streams: Streams, node: number) {
    this.#world = world;
    this.#streams = streams;
    this.#node = node;
  }

  /** An operator came and set things right by hand. */
  repair(group?: string): void {
    for (const key of [...this.broken.keys()])
      if (group === undefined || key.startsWith(`${group}#`)) this.broken.delete(key);
  }

  behave(operation: Operation): Behaviour {
    const { action } = operation;
    const tookUs = this.#duration(operation);
    if (action !== 'start' && action !== 'stop') return { tookUs: 200, outcome: 'done', runsAfterwards: true };
    const { truth } = this.#world;
    if (isRefused(truth, this.#node, operation))
      return { tookUs, outcome: 'failed', runsAfterwards: action === 'stop', isRefused: true };
    if (hasGoneWithItsInstance(truth, this.#node, operation)) {
      // A broken agent also fails the demotion of an instance that does not run.
      const isBroken = this.broken.get(`${operation.group}#${operation.index}`) === 'stop';
      return { tookUs, outcome: isBroken ? 'failed' : 'done', runsAfterwards: false };
    }
    if (!this.#fails(operation, action)) return { tookUs, outcome: 'done', runsAfterwards: action === 'start' };
    const draw = this.#streams.failures;
    this.#world.sometimes.count(`${action} failed`);
    const timedOut = draw.chance(this.faults.hangs);
    const outcome = timedOut ? 'timeout' : 'failed';
    if (timedOut) this.#world.sometimes.count('operation timed out');
    return {
      tookUs: timedOut ? operation.timeoutMs * usPerMs : tookUs,
      outcome,
      runsAfterwards: draw.chance(action === 'stop' ? 0.8 : 0.5),
    };
  }

  /** A service ends by itself: a crash, the out-of-memory killer, somebody's `kill`. */
  die(machine: Machine, group: string, index: number): void {
    if (this.mute.has(`${group}#${index}`)) return;
    this.#world.trace(machine, 'fault', () => `${group}#${index} dies`);
    const instance = this.#world.truth.ofGroup(machine.index, group).find((each) => each.index === index);
    if (instance !== undefined) this.#world.truth.stop(machine.index, instance.written);
  }

  /** What the status of a service says that runs, or does not. */
  statusOf(operation: Operation, runs: boolean): OperationOutcome {
    const key = `${operation.group}#${operation.index}`;
    const said = this.says.get(key) ?? (this.mute.has(key) ? 'not-running' : undefined);
    if (said !== undefined) return said;
    const draw = this.#streams.status;
    if (operation.resource.type !== 'IPaddr' && draw.chance(this.faults.wrongStatus)) {
      this.#world.sometimes.count('status lied');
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
