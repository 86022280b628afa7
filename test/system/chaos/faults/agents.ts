/**
 * Chaos faults of agents: they fail, hang, are slow, leave children that hold their output, print megabytes, or report
 * a wrong status.
 */
import type { AgentAction, AgentBehaviour } from '../configuration.ts';
import { behaviourFile } from '../configuration.ts';
import type { FaultKind } from './fault-kind.ts';

export const agentFaults: readonly FaultKind[] = [
  behaviour('start fails', 2, 'start', 'fails'),
  behaviour('stop fails', 1, 'stop', 'fails'),
  behaviour('start hangs', 1, 'start', 'hangs'),
  behaviour('stop hangs', 1, 'stop', 'hangs'),
  behaviour('status hangs', 1, 'status', 'hangs'),
  behaviour('start is slow', 2, 'start', 'slow'),
  behaviour('stop is slow', 2, 'stop', 'slow'),
  behaviour('start leaves children', 1, 'start', 'leaves children'),
  behaviour('stop leaves children', 1, 'stop', 'leaves children'),
  behaviour('status prints megabytes', 1, 'status', 'noisy'),
  behaviour('status lies', 1, 'status', 'lies'),
];

/** Defines a fault that changes the script's behaviour. It also works while the host is off. */
function behaviour(name: string, weight: number, action: AgentAction, word: AgentBehaviour): FaultKind {
  return {
    name,
    class: 'agent',
    weight,
    durationMs: [800, 5000],
    begin: async (world, fault) => {
      const host = world.lab.host(fault.node);
      const file = behaviourFile(fault.service, action);
      host.writeFile(file, `${word}\n`);
      return () => host.writeFile(file, 'works\n');
    },
  };
}
