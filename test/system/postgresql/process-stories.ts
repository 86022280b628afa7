/** Processes that hang or are killed. */
import { until } from './database.ts';
import { pidsOn, signalOn } from './faults.ts';
import type { Story } from './story.ts';

const manager: readonly string[] = ['-f', 'postgresql-manager'];

/** The last column has the options with which pgrep finds the processes. */
const faults: readonly (readonly [string, 'STOP' | 'KILL', readonly string[]])[] = [
  ['a hung server', 'STOP', ['-x', 'postgres']],
  ['a killed postmaster', 'KILL', ['--oldest', '-x', 'postgres']],
  ['a killed daemon', 'KILL', ['-f', 'heartbeat(.js)? -f']],
  ['a killed agent host', 'KILL', ['-f', 'agent-host']],
  ['a killed instance manager', 'KILL', manager],
  ['a hung instance manager', 'STOP', manager],
];

export const processStories: readonly Story[] = faults.flatMap(([fault, signal, options]) =>
  (['primary', 'replica'] as const).map(
    (role): Story => ({
      name: `${fault} on the ${role}`,
      async play(database, roles) {
        const host = roles[role];
        const old = await signalOn(host, signal, ...options);
        await database.serves();
        await until('the processes are replaced, or their node is fenced', async () => {
          const pids = await pidsOn(host, ...options);
          return !host.isUp || (pids.length > 0 && !pids.some((pid) => old.includes(pid)));
        });
        await database.serves();
        await host.powerOn();
        // The new processes must also be able to fail over.
        const { primary } = await database.recovers();
        await database.survivesLossOf(primary);
        await primary.powerOn();
      },
    }),
  ),
);
