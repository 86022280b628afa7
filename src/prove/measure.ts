/**
 * Measures the two costs of a simulated failure for `pairbeat prove`: how long each group was unavailable to clients,
 * and how long any resource ran on both nodes. It observes the simulator's actual state, not what the nodes report.
 * Time in which no node could have served, such as a power loss on both, does not count as an outage.
 *
 * `truth` is that actual state, and `written` is a resource as haresources spells it.
 */
import type { Checker } from '../simulator/checkers/checker.ts';
import type { Machine } from '../simulator/world/machine.ts';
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

export class Measure {
  readonly observer: Checker = {
    stepped: (world) => this.sample(world),
    started: (world) => this.sample(world),
    stopped: (world) => this.sample(world),
  };
  #begun = false;
  #lastUs = 0;
  #anyNodeAvailable = false;
  /** The length of each group's current outage so far. */
  readonly #downUs = new Map<string, number>();
  readonly #longest = new Map<string, number>();
  #twiceUs = 0;
  #isTwice = false;
  readonly #twice = new Set<string>();

  /** Starts measuring. Call this once the pair has come up. */
  begin(world: World): void {
    this.#begun = true;
    this.#lastUs = world.nowUs;
  }

  sample(world: World): void {
    if (!this.#begun) return;
    const passedUs = world.nowUs - this.#lastUs;
    this.#lastUs = world.nowUs;
    if (this.#isTwice) this.#twiceUs += passedUs;
    if (this.#anyNodeAvailable) for (const [group, us] of this.#downUs) this.#downUs.set(group, us + passedUs);
    this.#checkDoubleRun(world);
    this.#anyNodeAvailable = world.machines.some((machine) => isAvailable(world, machine));
    for (const { key } of world.files.groups) this.#checkOutage(world, key);
  }

  get outages(): Outage[] {
    return [...new Set([...this.#longest.keys(), ...this.#downUs.keys()])].map((group) => {
      const nowUs = this.#downUs.get(group);
      const us = Math.max(nowUs ?? 0, this.#longest.get(group) ?? 0);
      return { group, us, isOver: nowUs === undefined };
    });
  }

  get twice(): DoubleRun | undefined {
    return this.#twice.size === 0 ? undefined : { us: this.#twiceUs, resources: [...this.#twice] };
  }

  /** A frozen machine executes nothing, so its resources do not count as running twice. */
  #checkDoubleRun({ machines, truth }: World): void {
    const [first, second] = machines;
    this.#isTwice = false;
    if (first.frozen || second.frozen) return;
    for (const { written } of truth.all(0)) {
      if (truth.find(1, written) === undefined) continue;
      this.#isTwice = true;
      this.#twice.add(written);
    }
  }

  #checkOutage(world: World, group: string): void {
    if (world.machines.some((machine) => serves(world, machine, group))) {
      const us = this.#downUs.get(group);
      if (us === undefined) return;
      this.#longest.set(group, Math.max(us, this.#longest.get(group) ?? 0));
      this.#downUs.delete(group);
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
function isAvailable({ network }: World, { powered, frozen, index }: Machine): boolean {
  return powered && !frozen && network.unplugged[index] !== true;
}
