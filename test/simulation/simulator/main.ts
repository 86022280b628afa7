/**
 * The simulator's command line:
 *
 *     npm test -- sim                                     the standard batch
 *     npm test -- sim --seeds N | --minutes M | --hours H   [--first S] [--jobs J] [--stop] [--json] [--save FILE [--resume]]
 *     npm test -- sim --seed S   [--trace | --trace-all] [--hashes] [--faults FILE|JSON] [--shrink]
 *     npm test -- sim --merge FILE FILE ...            add up the results that --save wrote
 *     npm test -- sim --matrix [WORD ...] [--every N] [--variants N] [--trace]   the recovery matrix
 *
 * `--crm` selects crm mode, `--witness` pairs with a witness, and `--complaints` sick hosts and failing services.
 * Each seed is one deterministic run. The exit code is 1 after a violation, or if a batch of
 * at least the standard size misses its coverage.
 */

import { availableParallelism } from 'node:os';
import { nodeHashes as realHashes } from '../../../src/io/system/hashes.ts';
import { parseArguments } from '../../support/arguments.ts';
import { describeResult, exitCode, type Result, record } from '../../support/results.ts';
import { type Extent, type ManyOptions, mergeFiles, runMany } from './batch.ts';
import { complaintSeedsFrom } from './complaint-runs.ts';
import { witnessSeedsFrom } from './draw-witness.ts';
import { lives, runsWithUpgrades } from './modes.ts';
import { reportSkippedUpgrades } from './previous/skip.ts';
import { runMatrix } from './recovery/matrix.ts';
import { jsonReport, textReport } from './report.ts';
import { runOne } from './single-seed.ts';
import type { Totals } from './totals.ts';
import { checksOf, faultRate, standardOf } from './verdict.ts';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: {
    seeds: { type: 'string' },
    first: { type: 'string' },
    crm: { type: 'boolean', default: false },
    witness: { type: 'boolean', default: false },
    complaints: { type: 'boolean', default: false },
    minutes: { type: 'string' },
    hours: { type: 'string' },
    jobs: { type: 'string', default: String(availableParallelism()) },
    stop: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    save: { type: 'string' },
    resume: { type: 'boolean', default: false },
    merge: { type: 'boolean', default: false },
    matrix: { type: 'boolean', default: false },
    every: { type: 'string', default: '1' },
    variants: { type: 'string', default: '1' },
    seed: { type: 'string' },
    trace: { type: 'boolean', default: false },
    'trace-all': { type: 'boolean', default: false },
    hashes: { type: 'boolean', default: false },
    faults: { type: 'string' },
    shrink: { type: 'boolean', default: false },
    'real-mac': { type: 'boolean', default: false },
  },
});

const manager = values.crm ? 'crm' : 'haresources';

/** Moves a seed into the range of the pairs with complaints or a witness, if those were asked for. */
function seedOf(given: number): number {
  const from = values.complaints ? complaintSeedsFrom : values.witness ? witnessSeedsFrom : 0;
  return given < from ? given + from : given;
}

async function main(): Promise<number> {
  reportSkippedUpgrades();
  if (values.matrix)
    return runMatrix({
      words: positionals,
      every: Number(values.every),
      variants: Number(values.variants),
      trace: values.trace,
    });
  if (values.seed !== undefined) return runOne(seedOf(Number(values.seed)), runsWithUpgrades(manager), oneOptions());
  const totals = values.merge ? mergeFiles(positionals) : await runMany(manyOptions());
  return report(totals);
}

function oneOptions() {
  const { trace, hashes, faults, shrink } = values;
  const traceAll = values['trace-all'];
  return { trace: trace || traceAll, traceAll, listHashes: hashes, faults, shrink, ...hashesOption() };
}

function manyOptions(): ManyOptions {
  const { jobs, stop, save, resume } = values;
  const realMac = values['real-mac'];
  const first = seedOf(Number(values.first ?? lives[manager].firstSeed));
  return { first, manager, extent: extent(), jobs: Number(jobs), stop, save, resume, realMac };
}

function extent(): Extent {
  const { minutes, hours } = values;
  if (minutes !== undefined) return { minutes: Number(minutes) };
  if (hours !== undefined) return { hours: Number(hours) };
  return { seeds: Number(values.seeds ?? standardOf(values).seeds) };
}

function hashesOption() {
  return values['real-mac'] ? { hashes: realHashes } : {};
}

/** Prints the result. Each requirement counts as one test. */
function report(totals: Totals): number {
  const asked = standardOf(values);
  const checks =
    totals.seeds >= asked.seeds ? checksOf(totals, asked) : [...checksOf(totals, undefined), faultRate(totals, asked)];
  if (!values.json) for (const line of textReport(totals)) console.log(line);
  const results = checks.map(
    ({ text, ok, problems }): Result => ({
      name: text,
      outcome: ok ? 'passed' : 'failed',
      detail: problems.join('\n'),
    }),
  );
  record(results);
  for (const result of results) if (!values.json || result.outcome === 'failed') console.log(describeResult(result));
  if (values.json) console.log(JSON.stringify(jsonReport(totals)));
  return exitCode();
}

process.exitCode = await main();
