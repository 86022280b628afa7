/**
 * Records which machines a device or an operator has confirmed to be off while they were running. The checkers excuse
 * an overlap for that reason only until the machine has really lost power, or has rejoined.
 */
import { usPerMs } from '../../core/base/types.ts';
import { areBothMembers } from '../checkers/contact.ts';
import type { Machine } from './machine.ts';
import type { World } from './world.ts';

type Source = 'device' | 'operator';

export class FalseConfirmations {
  #open: { readonly machine: Machine; readonly by: Source }[] = [];
  #togetherSinceUs: number | undefined;

  /** Records that `machine` is said to be off. A true confirmation is ignored. */
  record(machine: Machine, by: Source): void {
    if (!machine.powered) return;
    if (!this.has(machine, by)) this.#open.push({ machine, by });
    this.#togetherSinceUs = undefined;
  }

  has(machine: Machine, by?: Source): boolean {
    return this.#open.some((each) => each.machine === machine && each.by === (by ?? each.by));
  }

  powerLost(machine: Machine): void {
    this.#open = this.#open.filter((each) => each.machine !== machine);
  }

  /** A peer that was confirmed off during contact counts as up for another deadtime, so less contact proves nothing. */
  endAfterRejoin(world: World): void {
    if (this.#open.length === 0) return;
    this.#togetherSinceUs = areBothMembers(world) ? (this.#togetherSinceUs ?? world.nowUs) : undefined;
    const neededUs = 2 * Math.max(1000, world.longestDeadtimeMs) * usPerMs;
    if (this.#togetherSinceUs !== undefined && world.nowUs - this.#togetherSinceUs > neededUs) this.#open = [];
  }
}
