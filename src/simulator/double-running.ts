/**
 * Measures for how long any resource really ran on both nodes during a simulation run, whether or not the invariants
 * allow it. `pairbeat prove` reports this time. The observer never reports a violation.
 *
 * `world.truth` is what really runs, as opposed to what the daemons believe. `written` is a resource as the
 * configuration spells it, and serves as its ID. Clone instances (`isShared`) may run on both nodes and do not count.
 */
import type { Checker } from './checkers/checker.ts';
import { isShared } from './world/clones.ts';
import type { World } from './world/world.ts';

/** The total time for which at least one resource ran on both nodes. */
export interface Overlap {
  readonly us: number;
  /** The part of that time which began after a fence device or an operator falsely confirmed that a node was off. */
  readonly onFalseConfirmationUs: number;
}

export class DoubleRunning {
  readonly observer: Checker = {
    // The simulator calls `started` and `stopped` at each real start and stop. `node` is 0 or 1.
    started: (world, node, { written, group }) => {
      if (world.truth.find(1 - node, written) === undefined || isShared(world, group)) return;
      this.#now.add(written);
      this.#since ??= {
        us: world.nowUs,
        onFalseConfirmation: world.machines.some((each) => world.fences.isFalselyConfirmedOff(each)),
      };
    },
    stopped: (world, _node, { written }) => {
      if (!this.#now.delete(written) || this.#now.size > 0) return;
      this.#total = this.total(world);
      this.#since = undefined;
    },
  };
  /** The resources that run on both nodes now. */
  readonly #now = new Set<string>();
  /** The beginning of the current overlap, if there is one. */
  #since: { readonly us: number; readonly onFalseConfirmation: boolean } | undefined;
  #total: Overlap = { us: 0, onFalseConfirmationUs: 0 };

  total({ nowUs }: World): Overlap {
    if (this.#since === undefined) return this.#total;
    const { us, onFalseConfirmationUs } = this.#total;
    const lastUs = nowUs - this.#since.us;
    return {
      us: us + lastUs,
      onFalseConfirmationUs: onFalseConfirmationUs + (this.#since.onFalseConfirmation ? lastUs : 0),
    };
  }
}
