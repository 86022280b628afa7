/**
 * Injects the faults of a simulation plan into the simulated world at their times, and repairs each after its duration.
 * A fault can wait for a phase, such as a running handover. At the end of the run, `heal` repairs everything so that
 * recovery can be checked.
 */
import type { Checker } from '../checkers/checker.ts';
import { countInjection, countRepair } from '../coincidences.ts';
import { phaseOf } from '../phase.ts';
import type { Plan } from '../plan.ts';
import type { World } from '../world/world.ts';
import { type Fault, type Repair, toUs } from './fault.ts';
import { type FaultName, faultKinds } from './kinds.ts';

/** How long a fault waits for its phase. After that it is injected in any phase. */
const phaseTimeoutUs = 60_000_000;
/** The interval at which a fault that found no target is retried, up to `retriesMax` times. */
const retryIntervalUs = 100_000;
const retriesMax = 100;
/** The retry interval within the fault's phase, which may be short. */
const phaseRetryIntervalUs = 5000;

export class Faults {
  /** Checks after every step whether the phase that a fault waits for has begun. */
  readonly observer: Checker = { stepped: (world) => this.#injectWaiting(world) };
  readonly #world: World;
  #waiting: Waiting[] = [];
  readonly #repairs = new Set<Repair>();
  #over = false;

  constructor(world: World) {
    this.#world = world;
  }

  begin({ faults, setup, mute }: Plan): void {
    const world = this.#world;
    // `mute` lists the resources whose script has no working `status` action.
    for (const name of mute) for (const machine of world.machines) machine.agents.withoutStatus.add(name);
    // Packets are recorded only if a fault will send them again, because recording is slow.
    world.network.recording = faults.some(({ kind }) => kind === 'replay');
    world.adversary.active = faults.some(({ kind }) => kind === 'adversary');
    for (const [place, fault] of faults.entries()) {
      const { applies } = faultKinds[fault.kind as FaultName];
      if (applies?.(setup) === false) continue;
      // The last argument of `schedule`, here and below, orders events with equal times. Giving it avoids a random
      // draw, which would change the rest of the run.
      world.schedule(toUs(fault.atMs), () => this.#due(fault), place);
    }
  }

  /** Ends all faults: repairs the network, disks and agents, and starts every machine and daemon. */
  heal(): void {
    const world = this.#world;
    this.#over = true;
    this.#waiting = [];
    world.trace(undefined, 'fault', () => 'everything is repaired');
    world.network.recording = false;
    world.network.heal();
    world.fences.heal();
    // Cancel any power loss that still waits for a disk write.
    for (const { disk } of world.machines) disk.noPlugPulled();
    // `configurations` are the simulated CIB stores of crm mode. Without them, `files` is the configuration.
    world.configurations?.heal();
    for (const machine of world.machines) {
      Object.assign(machine.agents.faults, { startFails: 0, stopFails: 0, slow: 0, wrongStatus: 0 });
      Object.assign(machine.disk.faults, { slowness: 1, fails: 0 });
      machine.agents.repair();
      machine.powerOn();
      // Resume a frozen machine and a daemon that was suspended with SIGSTOP.
      machine.thaw();
      machine.daemon?.continue();
      // A machine that has missed the latest edit of the configuration now gets it, and its daemon reloads.
      if (world.configurations === undefined && machine.files !== world.files) machine.write(world.files);
      machine.startDaemon();
    }
    for (const repair of this.#repairs) repair();
  }

  #due(fault: Fault): void {
    if (this.#over) return;
    const { nowUs } = this.#world;
    const waiting = { fault, untilUs: nowUs + phaseTimeoutUs, notBeforeUs: nowUs, again: retriesMax };
    if (fault.when === undefined || phaseOf(this.#world) === fault.when) this.#inject(waiting);
    else this.#waiting.push(waiting);
  }

  #injectWaiting(world: World): void {
    if (this.#waiting.length === 0) return;
    const phase = phaseOf(world);
    const { nowUs } = world;
    const ready = this.#waiting.filter(
      ({ fault, untilUs, notBeforeUs }) => (fault.when === phase && nowUs >= notBeforeUs) || nowUs >= untilUs,
    );
    if (ready.length === 0) return;
    this.#waiting = this.#waiting.filter((each) => !ready.includes(each));
    // Schedule the injection, because a fault must not be injected in the middle of a step.
    for (const waiting of ready) world.schedule(0, () => this.#inject(waiting), 0);
  }

  #inject(waiting: Waiting): void {
    const world = this.#world;
    if (this.#over) return;
    const { fault } = waiting;
    const kind = fault.kind as FaultName;
    const phase = phaseOf(world);
    const repair = faultKinds[kind].inject(world, fault);
    if (repair === 'missed') return this.#missed(waiting);
    world.trace(undefined, 'fault', () => describeFault(fault));
    // These calls only feed statistics: the table of faults by phase, and the counters of rare coincidences, such as
    // both machines being off at once. `countRepair` below does the latter for the end of a fault.
    world.faultCounts.count(kind, phase);
    countInjection(world, kind, phase);
    if (repair === undefined) return;
    this.#repairs.add(repair);
    if (fault.forMs === undefined) return;
    world.schedule(
      toUs(fault.forMs),
      () => {
        this.#repairs.delete(repair);
        if (this.#over) return;
        world.trace(undefined, 'fault', () => `${kind} ends`);
        countRepair(world, kind);
        repair();
      },
      0,
    );
  }

  /** Retries a fault that found no target: within its phase until the phase timeout, and then at any time. */
  #missed(waiting: Waiting): void {
    const { fault, untilUs, again } = waiting;
    const { nowUs } = this.#world;
    if (fault.when !== undefined && nowUs < untilUs)
      this.#waiting.push({ ...waiting, notBeforeUs: nowUs + phaseRetryIntervalUs });
    else if (again > 0) this.#world.schedule(retryIntervalUs, () => this.#inject({ ...waiting, again: again - 1 }), 0);
  }
}

/** A fault that is due but waits for its phase or for a target. */
interface Waiting {
  readonly fault: Fault;
  readonly untilUs: number;
  readonly notBeforeUs: number;
  /** The number of retries that are left. */
  readonly again: number;
}

/** Formats a fault for traces and lists, for example `cut paths node1>node2#0 for 900 ms`. */
export function describeFault(fault: Fault): string {
  const { kind, atMs: _at, when, forMs, ...parameters } = fault;
  const parts = Object.entries(parameters).map(([name, value]) => `${name} ${describeValue(value)}`);
  const place = when === undefined ? '' : ` (during ${when})`;
  return `${kind}${place} ${parts.join(', ')}${forMs === undefined ? '' : ` for ${forMs} ms`}`;
}

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return value.join(' ');
  if (typeof value === 'number') return String(Math.round(value * 1000) / 1000);
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
