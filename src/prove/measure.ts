/**
 * Measures the two costs of a simulated failure for `pairbeat prove`: how long each group was unavailable to clients,
 * and how long any resource ran on both nodes. It observes the simulator's actual state, not what the nodes report.
 * Time in which no node could have served, such as a power loss on both, does not count as an outage.
 *
 * `truth` is that actual state, and `written` is a resource as haresources spells it.
 */
import type { Checker } from '../simulator/checkers/checker.ts';
import type { Machine } from '../simulator/world/machine.ts';
import type { Setup } from '../simulator/world/setup.ts';
import type { World } from '../simulator/world/world.ts';

export interface DoubleRun {
  readonly us: number;
  /** The resources, as written in haresources. */
  readonly resources: readonly string[];
}

export interface Outage {
  readonly group: string;
  readonly us: number;
  /** Whether the group was available again at the end of the trial. */
  readonly isOver: boolean;
}

/** Defines what clients need from a pair, and what must not run on both nodes. Each mode has its own definition. */
export interface Services {
  /** The groups, or in crm mode the resources and roles, that clients need. */
  readonly keys: readonly string[];
  serves(world: World, machine: Machine, key: string): boolean;
  /** Returns the resources that run on both nodes although they must not. */
  runningTwice(world: World): readonly string[];
}

export const groupsOf = ({ groups }: Setup): Services => ({
  keys: groups.map(({ key }) => key),
  serves,
  runningTwice: ({ truth }) =>
    [...truth.all(0)].flatMap(({ written }) => (truth.find(1, written) === undefined ? [] : [written])),
});

export class Measure {
  readonly observer: Checker = {
    stepped: (world) => this.sample(world),
    started: (world) => this.sample(world),
    stopped: (world) => this.sample(world),
  };
  #services: Services | undefined;
  #lastUs = 0;
  #anyNodeAvailable = false;
  /** The length of each group's current outage so far. */
  readonly #downUs = new Map<string, number>();
  readonly #longest = new Map<string, number>();
  readonly #recoveries = new Map<string, number>();
  #twiceUs = 0;
  #isTwice = false;
  readonly #twice = new Set<string>();

  /** Starts measuring. Call this once the pair has come up. */
  begin(world: World, services: Services): void {
    this.#services = services;
    this.#lastUs = world.nowUs;
  }

  sample(world: World): void {
    const services = this.#services;
    if (services === undefined) return;
    const passedUs = world.nowUs - this.#lastUs;
    this.#lastUs = world.nowUs;
    if (this.#isTwice) this.#twiceUs += passedUs;
    if (this.#anyNodeAvailable) for (const [group, us] of this.#downUs) this.#downUs.set(group, us + passedUs);
    this.#checkDoubleRun(world, services);
    this.#anyNodeAvailable = world.machines.some((machine) => isAvailable(world, machine));
    for (const key of services.keys) this.#checkOutage(world, services, key);
  }

  get outages(): Outage[] {
    return [...new Set([...this.#longest.keys(), ...this.#downUs.keys()])].map((group) => {
      const nowUs = this.#downUs.get(group);
      const us = Math.max(nowUs ?? 0, this.#longest.get(group) ?? 0);
      return { group, us, isOver: nowUs === undefined };
    });
  }

  /** Returns how many outages of the group have ended. */
  recoveriesOf(group: string): number {
    return this.#recoveries.get(group) ?? 0;
  }

  get twice(): DoubleRun | undefined {
    return this.#twice.size === 0 ? undefined : { us: this.#twiceUs, resources: [...this.#twice] };
  }

  /** A frozen machine executes nothing, so its resources do not count as running twice. */
  #checkDoubleRun(world: World, services: Services): void {
    const twice = world.machines.some(({ frozen }) => frozen) ? [] : services.runningTwice(world);
    this.#isTwice = twice.length > 0;
    for (const written of twice) this.#twice.add(written);
  }

  #checkOutage(world: World, { serves }: Services, group: string): void {
    if (world.machines.some((machine) => serves(world, machine, group))) {
      const us = this.#downUs.get(group);
      if (us === undefined) return;
      this.#longest.set(group, Math.max(us, this.#longest.get(group) ?? 0));
      this.#downUs.delete(group);
      this.#recoveries.set(group, this.recoveriesOf(group) + 1);
    } else if (this.#anyNodeAvailable && !this.#downUs.has(group)) this.#downUs.set(group, 0);
  }
}

/**
 * Returns whether clients can use the group on this machine: all its resources run, and none is starting or stopping.
 */
export function serves(world: World, machine: Machine, key: string): boolean {
  const { resources } = world.files.groups.find((group) => group.key === key)!;
  return (
    isAvailable(world, machine) &&
    resources.every(
      ({ written }) =>
        world.truth.find(machine.index, written) !== undefined && machine.host?.isChanging(written) !== true,
    )
  );
}

/** Returns whether a machine has power, is not frozen, and is reachable by clients. */
export function isAvailable({ network }: World, { powered, frozen, index }: Machine): boolean {
  return powered && !frozen && network.unplugged[index] !== true;
}
