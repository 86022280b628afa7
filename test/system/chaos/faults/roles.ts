/** Chaos faults of a promotable clone: promotion scores change, and instances lose their role or their state. */
import { rmSync, writeFileSync } from 'node:fs';
import { program } from '../../../../src/demo/lab/pair.ts';
import { roleFile, roleScore } from '../cib.ts';
import type { PlannedFault } from '../plan.ts';
import { withTimeout } from '../with-timeout.ts';
import type { World } from '../world.ts';
import { type FaultKind, NotApplicable, runningHost } from './fault-kind.ts';

const commandTimeoutS = 5;
/** The best score outweighs the location preference (`cib.ts`). The other is the agent's own score. */
const [bestScore, usualScore] = ['1000', '5'];

export const roleFaults: readonly FaultKind[] = [
  ofRole('promotion score changes', 4, async (world, fault) => {
    await setScore(world, fault, bestScore);
    return () => setScore(world, fault, usualScore);
  }),
  ofRole('instance loses its state', 2, async (world, { node }) => {
    rmSync(stateOn(world, node), { force: true });
    return () => {};
  }),
  ofRole('instance is demoted by itself', 2, async (world, { node }) => {
    try {
      writeFileSync(stateOn(world, node), 'Unpromoted\n', { flag: 'r+' });
    } catch {
      throw new NotApplicable(`${node} has no instance`);
    }
    return () => {};
  }),
];

function ofRole(name: string, weight: number, begin: FaultKind['begin']): FaultKind {
  return {
    name,
    class: 'agent',
    weight,
    durationMs: [50, 2000],
    unavailable: (world) => (world.roles ? undefined : 'nothing is promoted in this round'),
    begin,
  };
}

const stateOn = (world: World, node: string): string => runningHost(world, node).path(roleFile);

async function setScore(world: World, { node }: PlannedFault, score: string): Promise<void> {
  const set = program('crm_attribute', '-N', node, '-l', 'reboot', '-n', roleScore, '-v', score);
  try {
    await runningHost(world, node).exec(withTimeout(set, commandTimeoutS));
  } catch (error) {
    // The machine may have lost power in the meantime.
    if (world.lab.host(node).running) throw error;
  }
}
