/** Decides whether a node is idle, from two readings of its counters. */
import { timing } from './timing.ts';

export interface Counters {
  readonly atMs: number;
  /** The pids of daemon, agent host and planner. Counters of different processes cannot be compared. */
  readonly processes: string;
  /** Their processor time, without that of the agents. */
  readonly cpuMs: number;
  readonly packets: number;
  readonly logLines: number;
}

export const idleWindowMs = 1000;

/** An idle node sends one keepalive on each of two links, uses a few percent of a core, and logs nothing. */
export const idleLimits = {
  cpuPercent: 15,
  packetsPerSecond: (2.5 * 2 * 1000) / timing.keepalive,
  linesPerSecond: 0.5,
};

/** Names the rate that is too high. */
export function missingIdleness(before: Counters, after: Counters): string | undefined {
  if (before.processes !== after.processes) return 'its processes keep changing';
  const seconds = (after.atMs - before.atMs) / 1000;
  const rates = [
    [(after.cpuMs - before.cpuMs) / 10 / seconds, idleLimits.cpuPercent, '% of a core'],
    [(after.packets - before.packets) / seconds, idleLimits.packetsPerSecond, 'packets a second'],
    [(after.logLines - before.logLines) / seconds, idleLimits.linesPerSecond, 'log lines a second'],
  ] as const;
  const high = rates.find(([rate, limit]) => rate > limit);
  return high && `${high[0].toFixed(1)} ${high[2]} (the limit is ${high[1]})`;
}
