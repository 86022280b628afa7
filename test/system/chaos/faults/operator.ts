/**
 * Chaos faults that are operator commands at bad moments. They are all valid, so the pair must tolerate them at any
 * time.
 */
import { program } from '../../../../src/demo/lab/pair.ts';
import { groups, keysOf } from '../configuration.ts';
import type { PlannedFault } from '../plan.ts';
import { withTimeout } from '../with-timeout.ts';
import type { World } from '../world.ts';
import { type FaultKind, runningHost, type Undo } from './fault-kind.ts';

/** A command that waits is interrupted after this many seconds, as by Ctrl-C. */
const commandTimeoutS = 8;

export const operatorFaults: readonly FaultKind[] = [
  commanded('standby', 4, ['hb_standby']),
  commanded('takeover', 4, ['hb_takeover']),
  commanded('failback', 1, ['hb_takeover', 'failback']),
  commanded('cleanup', 1, ['pairbeat', 'cleanup']),
  commanded('reload', 1, ['heartbeat', '-r']),
  commanded('restart in place', 2, ['heartbeat', '-R']),
  {
    name: 'daemon stopped by an operator',
    class: 'operator',
    weight: 3,
    durationMs: [200, 4000],
    begin: async (world, fault) => {
      runningHost(world, fault.node);
      const release = world.supervisors.get(fault.node)!.holdDaemon();
      return withCommand(world, fault, ['heartbeat', '-k'], release);
    },
  },
  {
    name: 'group unmanaged',
    class: 'operator',
    weight: 1,
    durationMs: [500, 3000],
    begin: async (world, fault) => {
      const chosen = groups.find((group) => group.service === fault.service)!;
      const key = keysOf(chosen, world.manager).at(-1)!;
      const undo = withCommand(world, fault, ['pairbeat', 'unmanage', key], () => {});
      return async () => {
        await undo();
        await runAt(world, fault, ['pairbeat', 'manage', key]);
      };
    },
  },
];

function commanded(name: string, weight: number, argv: readonly string[]): FaultKind {
  return {
    name: `operator: ${name}`,
    class: 'operator',
    weight,
    durationMs: [50, 1500],
    begin: async (world, fault) => {
      runningHost(world, fault.node);
      return withCommand(world, fault, argv, () => {});
    },
  };
}

/** Runs a command during the other faults. It has exited when the fault ends. */
function withCommand(world: World, fault: PlannedFault, argv: readonly string[], undo: Undo): Undo {
  const running = runAt(world, fault, argv);
  return async () => {
    await undo();
    await running;
  };
}

async function runAt(world: World, fault: PlannedFault, [name, ...args]: readonly string[]): Promise<void> {
  const host = world.lab.host(fault.node);
  try {
    if (host.running) await host.exec(withTimeout(program(name!, ...args), commandTimeoutS));
  } catch {
    // The machine lost power during the command.
  }
}
