/**
 * The entry point of `npm test -- mutants`, which checks that the tests catch wrong versions of the product.
 *
 * - `[NAME-PART...] [--jobs N]` runs the hand-written mutants (`mutant-list.ts`). One that needs a seed is tried with the
 *   seed that caught it last time, and then with up to `--seeds N` others. `--measure` stores the seeds and tests that it finds.
 * - `--short` runs a few of them, from both modes and with a witness.
 * - `--generated [--file PARTS] [--only PART] [--budget-seconds B] [--seeds N] [--turns LIST]` mutates every condition
 *   of the safety-critical files, one at a time. A survivor needs a judgement in `mutation/survivors.ts`.
 * - `--judged` takes the judged survivors through all stages, to check their judgements.
 * - `--continue OUTPUT` skips the mutants that an earlier output for the same sources lists as killed.
 * - `--json` prints the result as JSON on the last line.
 *
 * The exit code is 1 if a mutant survives that must not.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArguments } from '../../support/arguments.ts';
import { exitCode, keptResults, record, report } from '../../support/results.ts';
import { mutants } from './mutant-list.ts';
import { allStages, tryGenerated } from './mutation/generated.ts';
import { firstSeeds, firstSeedsFile, firstTests, firstTestsFile, tryHandMade } from './mutation/hand-made.ts';
import { killedBefore, lineOf, summarize, tableOf } from './mutation/report-generated.ts';
import { survivors } from './mutation/survivors.ts';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: {
    generated: { type: 'boolean', default: false },
    file: { type: 'string', default: '' },
    only: { type: 'string', default: '' },
    'budget-seconds': { type: 'string' },
    seeds: { type: 'string' },
    turns: { type: 'string', default: allStages.join(',') },
    continue: { type: 'string' },
    judged: { type: 'boolean', default: false },
    measure: { type: 'boolean', default: false },
    short: { type: 'boolean', default: false },
    jobs: { type: 'string', default: '2' },
    json: { type: 'boolean', default: false },
  },
});

const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-mutants-'));

async function handMade(): Promise<number> {
  const wanted = mutants
    .filter(({ isInShortRun }) => isInShortRun === true || !values.short)
    .filter(({ name }) => positionals.length === 0 || positionals.some((part) => name.includes(part)));
  const jobs = Number(values.jobs);
  if (wanted.length === 0 || !Number.isInteger(jobs) || jobs < 1) {
    console.error(wanted.length === 0 ? 'No mutant has such a name.' : '--jobs needs a positive whole number.');
    return 2;
  }
  const kept = new Set(keptResults().map(({ name }) => name));
  const open = wanted.filter(({ name }) => !kept.has(name));
  const seeds = { ...firstSeeds };
  const titles = { ...firstTests };
  const startedMs = performance.now();
  let caught = 0;
  await tryHandMade(open, {
    seedsMax: Number(values.seeds ?? 1500),
    jobs,
    scratch,
    onVerdict({ mutant: { name }, isCaught, detail, seed, title, ms }) {
      report({ name, outcome: isCaught ? 'passed' : 'failed', detail, ms });
      if (isCaught) caught++;
      if (!values.measure) return;
      if (seed !== undefined) seeds[name] = seed;
      if (title !== undefined) titles[name] = title;
      writeFileSync(firstTestsFile, `${JSON.stringify(titles, undefined, 2)}\n`);
      writeFileSync(firstSeedsFile, `${JSON.stringify(seeds, undefined, 2)}\n`);
    },
  });
  const seconds = (performance.now() - startedMs) / 1000;
  console.log(`${caught} of ${open.length} mutants were caught in ${seconds.toFixed(0)} s.`);
  if (values.json) console.log(JSON.stringify({ mutants: open.length, caught, seconds }));
  return exitCode();
}

async function generated(): Promise<number> {
  const { file, only, continue: before } = values;
  const verdicts = await tryGenerated({
    file,
    only,
    budgetS: Number(values['budget-seconds'] ?? Number.POSITIVE_INFINITY),
    seedsMax: Number(values.seeds ?? 60),
    turns: allStages.filter((turn) => values.turns.split(',').includes(turn)),
    scratch,
    spared: new Set(values.judged ? [] : survivors.map(({ mutant }) => mutant)),
    known: (all) => (before === undefined ? [] : killedBefore(readFileSync(before, 'utf8'), all)),
    onVerdict: (verdict) => console.log(lineOf(verdict)),
    onProgress: (words) => console.log(words),
  });
  const summary = summarize(verdicts, survivors, file === '' && only === '');
  for (const line of tableOf(verdicts)) console.log(line);
  for (const key of summary.caughtSince) console.log(`JUDGED A SURVIVOR, BUT CAUGHT ${key}`);
  for (const key of summary.gone) console.log(`JUDGED, BUT NO SUCH MUTANT ${key}`);
  for (const key of summary.unjudged) console.log(`WITHOUT A JUDGEMENT ${key}`);
  const passed = summary.killed + summary.judged.length;
  console.log(
    `${summary.mutants} mutants: ${summary.killed} killed, ${summary.judged.length} judged survivors, ` +
      `${summary.unjudged.length} survivors without a judgement, ${summary.notRun} not run`,
  );
  const name = 'every generated mutant that ran is caught or has a judgement';
  const detail = [`${passed} caught or judged, ${summary.notRun} not run`, ...summary.unjudged].join('\n');
  record([{ name, outcome: summary.unjudged.length === 0 && passed > 0 ? 'passed' : 'failed', detail }]);
  if (values.json) console.log(JSON.stringify(summary));
  return exitCode();
}

try {
  process.exitCode = await (values.generated ? generated() : handMade());
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
