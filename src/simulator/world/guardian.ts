/**
 * Connects the product's real guardian (`agent-host/guardian/guardian.ts`) to a simulated agent host and to simulated
 * time. The agent host is the process that runs resource agents, and the guardian is the part of it that stops the
 * node's resources when the daemon dies or stalls.
 */

import { createGuardian, type Guardian } from '../../agent-host/guardian/guardian.ts';
import type { GuardianTimers } from '../../agent-host/guardian/guardian-timers.ts';
import type { InventoryEntry, Operation, OperationOutcome, OperationResult } from '../../ports/agents.ts';
import type { AgentHost } from './agent-host.ts';
import type { Machine } from './machine.ts';

/** The parts of the simulated agent host that only its guardian uses. */
interface Operations {
  submit(operation: Operation, done: (outcome: OperationOutcome) => void): void;
  /** Aborts every running or queued agent operation. Each ends with the outcome `unknown`. */
  killInFlight(): void;
}

/**
 * Returns the guardian's margin: how long before the end of the deadtime it acts, so that the addresses are gone when
 * the peer takes over. The margin keeps its proportion when a reload changes the deadtime.
 */
export function guardianMarginOf({ world: { setup } }: Machine, deadtimeMs: number): number {
  return Math.round((deadtimeMs * setup.guardianMarginMs) / setup.deadtimeMs);
}

export function createSimulatedGuardian(machine: Machine, host: AgentHost, operations: Operations): Guardian {
  const { world } = machine;
  /** The report to the daemon. It waits until the guardian has finished its step, as it would in a socket. */
  let unsent: readonly InventoryEntry[] | undefined;
  const sendReport = (): void => {
    const { daemon } = host;
    const remaining = unsent;
    unsent = undefined;
    if (remaining !== undefined) daemon?.deliver('host', () => daemon.guardianActed(remaining));
  };
  const timers: GuardianTimers = {
    after(delayUs, run) {
      // `worldUsFor` converts the delay from the machine's drifting clock to simulated time. While the machine is
      // suspended, `runUnlessFrozen` holds the timer back.
      const timer = world.schedule(machine.worldUsFor(delayUs), () =>
        machine.runUnlessFrozen(() => {
          if (timer.cancelled || !host.alive) return;
          run();
          sendReport();
        }),
      );
      return () => {
        timer.cancelled = true;
      };
    },
    // In the product, `soon` waits for the release of the addresses, and `afterReading` for keepalive notices that are
    // still in the daemon's socket. Here a release takes no time and the notices are direct calls, so neither waits.
    soon: (run) => run(),
    afterReading: (run) => run(),
  };
  const resultOf = ({ id }: Operation, outcome: OperationOutcome): OperationResult => {
    const nowUs = machine.clock();
    return { id, outcome, startedUs: nowUs, finishedUs: nowUs };
  };
  return createGuardian({
    clock: { nowUs: () => machine.clock() },
    timers,
    // The inventory is the agent host's list of started resources.
    inventory: { entries: () => [...host.inventory.values()], isEmpty: () => host.inventory.size === 0 },
    executor: {
      submit: (operation, answer) => operations.submit(operation, (outcome) => answer(resultOf(operation, outcome))),
      // Removes the service addresses at once, ahead of all other stops.
      release(stops, answer) {
        world.coverage.count('guardian acted');
        world.trace(machine, 'guardian', () => 'no keepalive: stops everything');
        host.release(stops);
        for (const stop of stops) answer(resultOf(stop, 'done'));
      },
      killInFlight: operations.killInFlight,
      isBusy: () => host.busy,
    },
    // The sender tells the peer which resources are still being stopped, so that the peer waits for them.
    sender: host.sender,
    // The real daemon also publishes the time of its last keepalive in shared memory. That is not simulated.
    sharedKeepaliveUs: () => undefined,
    isAddress: ({ resource }) => resource.type === 'IPaddr',
    stopTimeoutMs: () => world.setup.stopTimeoutMs,
    // In crm mode, this table gives the order of the stops, and marks the unmanaged resources that must keep running.
    stopOrder: () => host.stopOrder,
    log: () => undefined,
    // Called once the addresses are released, with the resources that are still being stopped or are left running.
    acted(remaining) {
      unsent = remaining;
    },
    // Only a pair with a witness has a simulated watchdog.
    releaseFailed: () => host.leasing?.watchdog.stopFeeding(),
    onlyUnmanagedLeft: () => host.leasing?.enforcer.onlyUnmanagedLeft(),
    deadlinePassed: () => undefined,
    // Without a daemon and without resources, the agent host exits.
    nothingLeft: () => host.exit(),
    // `hasStartingDaemon`: a daemon has connected that will fail before it sends a keepalive.
    isConnected: () => host.daemon !== undefined || host.hasStartingDaemon,
  });
}
