/**
 * Chaos faults of the fence device: it fails, is slow or hangs, and is then repaired. It never reports a false success.
 */
import { type BoardMood, soundBoard } from '../bmc.ts';
import type { FaultKind } from './fault-kind.ts';

export const fencingFaults: readonly FaultKind[] = [
  bmc('fence device fails', 2, () => ({ delayMs: 0, acts: false, answers: 'failure' })),
  bmc('fence device is slow', 2, (amount) => ({ delayMs: 200 + 2000 * amount, acts: true, answers: 'success' })),
  bmc('fence device answers too late', 2, (amount) => ({
    delayMs: 3200 + 1000 * amount,
    acts: true,
    answers: 'success',
  })),
  bmc('fence device hangs', 2, () => ({ delayMs: 0, acts: false, answers: 'nothing' })),
  bmc('fence device acts and does not answer', 2, () => ({ delayMs: 0, acts: true, answers: 'nothing' })),
  bmc('fence device acts and says that it failed', 2, () => ({ delayMs: 0, acts: true, answers: 'failure' })),
];

function bmc(name: string, weight: number, behaviour: (amount: number) => BoardMood): FaultKind {
  return {
    name,
    class: 'fence',
    weight,
    durationMs: [500, 6000],
    unavailable: (world) => (world.board === undefined ? 'no fence device in this round' : undefined),
    begin: async (world, fault) => {
      world.board!.mood = behaviour(fault.amount);
      // A broken device matters only when it is needed, so silence a node too.
      const host = world.lab.host(fault.node);
      if (host.running) host.isolate(false);
      return () => {
        world.board!.mood = soundBoard;
        if (host.running) host.isolate(true);
      };
    },
  };
}
