/**
 * Connects the product's guardian sender to a simulated machine's clock, network and state. The guardian sender is the
 * code that reports to the peer which resources are still being stopped after the daemon has died.
 *
 * It runs in the agent host, the process that runs resource agents and outlives the daemon. An incarnation is one run
 * of a daemon. The sender ends it when it begins to report, so that this run can start nothing any more.
 */

import type { GuardianSenderSystem } from '../../agent-host/guardian/guardian-sender.ts';
import { type GroupKey, usPerMs } from '../../core/base/types.ts';
import type { Machine } from './machine.ts';

/** The simulated agent host, as the sender sees it. */
interface SenderHost {
  readonly isAlive: () => boolean;
  /** Called for each report that is sent. */
  readonly reported: () => void;
  /** Returns the groups that have a resource in the agent host's inventory, and so may still run. */
  readonly held: () => readonly GroupKey[];
  /** Returns the groups that have an operation in flight or queued. */
  readonly busy: () => readonly GroupKey[];
}

export function guardianSenderSystemOf(machine: Machine, host: SenderHost): GuardianSenderSystem {
  const { world } = machine;
  return {
    clock: { nowUs: () => machine.clock(), wallSeconds: () => 1_700_000_000 },
    hashes: world.hashes,
    // A fixed text in place of random bytes, so that a run can be repeated.
    entropy: `entropy of the host on ${machine.name}`,
    held: () => ({ groups: new Set(host.held()), busy: new Set(host.busy()) }),
    // A real host answers false if its predecessor's inventory file was damaged. That is not simulated.
    isInventoryComplete: () => true,
    // The machine keeps this record, so that it outlives the agent host. Storing it never fails here, so
    // `endIncarnation` always returns true.
    endedIncarnation: () => machine.endedIncarnation,
    endIncarnation(incarnation) {
      machine.endedIncarnation = incarnation;
      return true;
    },
    // Stands in for the sockets over which the reports go to the peer, on every link.
    open: () => ({
      send(datagrams) {
        world.coverage.count('guardian sent a report');
        host.reported();
        for (const link of world.setup.links)
          for (const bytes of datagrams) world.network.transmit(machine.index, link, bytes);
      },
      close: () => undefined,
    }),
    // `worldUsFor` converts the interval from the machine's drifting clock to simulated time.
    every: (intervalMs, run) => every(machine, machine.worldUsFor(intervalMs * usPerMs), host.isAlive, run),
  };
}

/**
 * Calls `run` at this interval while the agent host lives, and returns a function that cancels the calls. While the
 * machine is suspended, `runUnlessFrozen` holds the next call back.
 */
function every(machine: Machine, intervalUs: number, isAlive: () => boolean, run: () => void): () => void {
  let isOver = false;
  const scheduleNext = (): void => {
    machine.world.schedule(intervalUs, () =>
      machine.runUnlessFrozen(() => {
        if (isOver || !isAlive()) return;
        run();
        scheduleNext();
      }),
    );
  };
  scheduleNext();
  return () => {
    isOver = true;
  };
}
