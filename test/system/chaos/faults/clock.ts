/**
 * A chaos fault in which a node's wall clock jumps and later jumps back. No decision may depend on the wall clock
 * (S22), so this fault excuses nothing.
 */
import { clockProblem, setClock } from '../clock.ts';
import { daemonOf, type FaultKind } from './fault-kind.ts';

const minute = 60;
const day = 86_400;
/** The jumps reach back to 2006 and beyond 2038. */
const jumpsSeconds = [-minute, minute, -day, day, -20 * 365 * day, 15 * 365 * day, -2, 2, -3600, 3600];

export const clockFaults: readonly FaultKind[] = [
  {
    name: 'wall clock jumps',
    class: 'process',
    weight: 3,
    durationMs: [100, 5000],
    unavailable: clockProblem,
    begin: async (world, fault) => {
      daemonOf(world, fault);
      const host = world.lab.host(fault.node);
      setClock(host, jumpsSeconds[Math.floor(fault.amount * jumpsSeconds.length)]!);
      return () => setClock(host, 0);
    },
  },
];
