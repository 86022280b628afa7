/**
 * The program behind `npm test -- sim-store [--rounds N --first S]`, which runs simulated rounds of the configuration
 * store.
 *
 * Each round is determined by its seed. The program exits with 1 if the checker found a violation, or if an event that
 * the rounds should cover never occurred. `--seed N` prints every event of one round.
 */

import { parseArguments } from '../../support/arguments.ts';
import { exitCode, reportCheck } from '../../support/results.ts';
import { missingOf, reportLines } from './report.ts';
import { runRound } from './round.ts';

const { values } = parseArguments({
  options: {
    rounds: { type: 'string', default: '10000' },
    first: { type: 'string', default: '1' },
    seed: { type: 'string' },
  },
});
const rounds = values.seed === undefined ? Number(values.rounds) : 1;
const first = Number(values.seed ?? values.first);
const trace = values.seed === undefined ? undefined : (line: string) => console.log(line);
const started = process.hrtime.bigint();
const totals = new Map<string, number>();
let failed = 0;
for (let seed = first; seed < first + rounds; seed++) {
  const { objections, counts } = runRound(seed, trace);
  for (const [what, count] of counts) totals.set(what, (totals.get(what) ?? 0) + count);
  if (objections.length === 0) continue;
  failed += 1;
  for (const { rule, text } of objections) console.log(`seed ${seed}: ${rule}: ${text}`);
}
const seconds = Number(process.hrtime.bigint() - started) / 1e9;
for (const line of reportLines(totals)) console.log(line);
const missing = missingOf(totals);
console.log(`${rounds} rounds from seed ${first} in ${seconds.toFixed(1)} s`);
reportCheck('no round has a violation', rounds > 0 && failed === 0, `${failed} of ${rounds} rounds failed.`);
reportCheck('every expected event happened', missing.length === 0, missing.join('\n'));
process.exitCode = exitCode();
