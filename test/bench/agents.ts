/**
 * `npm run bench -- agents` measures the start, monitor and stop of each built-in agent through the agent host,
 * alternating with an agent that does nothing. On a busy machine, the duration mostly shows the wait for a CPU, and the
 * CPU time shows the agent's work.
 */
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { createLab } from '../../src/demo/lab/lab.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import type { Taken } from './agents-main.ts';
import { summarize } from './statistics.ts';

const program = new Command('bench:agents')
  .description('what own agents take through the agent host')
  .option('--rounds <number>', 'of each agent', '100')
  .option('--json', 'one JSON document');
const header = ['agent', ...['start', 'monitor', 'stop'].flatMap((what) => [`${what} ms`, 'processor'])];

await enterLab(import.meta.url, async () => {
  const { rounds, json } = program.parse().opts<{ rounds: string; json?: boolean }>();
  const lab = await createLab();
  const main = fileURLToPath(new URL('./agents-main.js', import.meta.url));
  const { code, stdout, stderr } = await lab
    .host('node1')
    .exec([process.execPath, main, rounds], { timeoutMs: 600_000 });
  await lab.close();
  if (code !== 0) {
    console.error(stderr);
    return 1;
  }
  const taken = JSON.parse(stdout) as Taken[];
  const rows = [...new Set(taken.map(({ agent }) => agent))].map((agent) => ({
    agent,
    ...Object.fromEntries(
      (['start', 'status', 'stop'] as const).map((action) => {
        const of = taken.filter((one) => one.agent === agent && one.action === action);
        return [
          action,
          { took: summarize(of.map(({ ms }) => ms)), processor: summarize(of.map((one) => one.processorMs)) },
        ];
      }),
    ),
  }));
  if (json) console.log(JSON.stringify({ apiVersion: '1', rows }, null, 2));
  else console.log(formatTable(header, rows.map(cells), 1));
  return 0;
});

type Figures = { readonly took: ReturnType<typeof summarize>; readonly processor: ReturnType<typeof summarize> };

function cells({ agent, ...actions }: { readonly agent: string }): string[] {
  const figures = Object.values(actions as Readonly<Record<string, Figures>>);
  return [
    agent,
    ...figures.flatMap(({ took, processor }) => [
      `${took.medianMs} (${took.minMs} to ${took.maxMs})`,
      `${processor.medianMs}`,
    ]),
  ];
}
