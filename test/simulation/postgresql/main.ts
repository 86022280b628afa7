/** The entry point of `npm test -- sim-postgresql`. `--seed N` and `--trial NAME` print the trace of one run. */
import { isDeepStrictEqual } from 'node:util';
import { parseArguments } from '../../support/arguments.ts';
import { exitCode, report, reportCheck } from '../../support/results.ts';
import { calls } from './adapters.ts';
import { faultKinds } from './faults.ts';
import { type Case, type Run, runCase } from './run-case.ts';
import { trials } from './trials.ts';

const { values } = parseArguments({
  options: {
    seeds: { type: 'string', default: '1000' },
    first: { type: 'string', default: '1' },
    seed: { type: 'string' },
    trial: { type: 'string' },
  },
});

/** A smaller batch may miss a kind of fault or a call by chance. */
const coveringSeeds = 200;

const verdictOf = ({ violation }: Run): string => (violation ? `${violation.check}: ${violation.message}` : '');

async function runOne(which: Case, printsTrace: boolean): Promise<void> {
  const run = await runCase(which);
  if (printsTrace) console.log(run.lines.join('\n'));
  reportCheck(String(which), run.violation === undefined, verdictOf(run));
}

async function runBatch(first: number, count: number): Promise<void> {
  const missing = new Set<string>([...faultKinds, ...calls.map((call) => `in ${call}`)]);
  const failures: string[] = [];
  let [writes, seconds, forced] = [0, 0, 0];
  for (let seed = first; seed < first + count; seed += 1) {
    const run = await runCase(seed);
    if (run.violation !== undefined) failures.push(`--seed ${seed}: ${verdictOf(run)}`);
    else if (seed % 50 === 1 && !isDeepStrictEqual(run, await runCase(seed)))
      failures.push(`--seed ${seed}: A second run differs from the first.`);
    for (const name of run.covered) missing.delete(name);
    writes += run.writes;
    seconds += run.seconds;
    if (run.covered.includes('forced promotion')) forced += 1;
  }
  const totals = `${count} seeds, ${(seconds / 3600).toFixed(1)} hours, ${writes} acknowledged writes, ${forced} forced promotions`;
  report({
    name: 'every seed keeps its writes, has one writer, and recovers',
    outcome: failures.length === 0 ? 'passed' : 'failed',
    detail: [totals, ...failures].join('\n'),
  });
  if (count >= coveringSeeds)
    reportCheck('every kind of fault strikes, and every call is interrupted', missing.size === 0, [...missing].join());
}

if (values.seed !== undefined) await runOne(Number(values.seed), true);
else if (values.trial !== undefined) {
  const name = Object.keys(trials).find((known) => known.includes(values.trial!));
  if (name === undefined) reportCheck(values.trial, false, 'No trial has such a name.');
  else await runOne(name, true);
} else {
  for (const name of Object.keys(trials)) await runOne(name, false);
  await runBatch(Number(values.first), Number(values.seeds));
}
process.exitCode = exitCode();
