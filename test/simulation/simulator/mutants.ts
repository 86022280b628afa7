/**
 * The entry point of `npm test -- mutants`, which checks that the tests catch wrong versions of the product.
 *
 * - `[NAME-PART]` runs the hand-written mutants (`mutant-list.ts`). Each is first tried with the seed that caught it
 *   last time. `--measure` starts at seed 1 and stores the results.
 * - `--generated [--file PART] [--only PART] [--budget-seconds B] [--seeds N] [--turns LIST]` mutates every condition
 *   of the safety-critical files, one at a time. A survivor needs a judgement in `mutation/survivors.ts`.
 * - `--continue OUTPUT` skips the mutants that an earlier output for the same sources lists as killed.
 * - `--json` prints the result as JSON on the last line.
 *
 * The exit code is 1 if a mutant survives that must not.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { witnessSeedsFrom } from './draw-witness.ts';
import { mutants } from './mutant-list.ts';
import { allStages, tryGenerated } from './mutation/generated.ts';
import { describeHandMade, firstSeedsFile, firstSeedsOf, isCaught, tryHandMade } from './mutation/hand-made.ts';
import { killedBefore, lineOf, mean, summarize, tableOf } from './mutation/report-generated.ts';
import { survivors } from './mutation/survivors.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    generated: { type: 'boolean', default: false },
    file: { type: 'string', default: '' },
    only: { type: 'string', default: '' },
    'budget-seconds': { type: 'string' },
    seeds: { type: 'string' },
    turns: { type: 'string', default: allStages.join(',') },
    continue: { type: 'string' },
    measure: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
  },
});

const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-mutants-'));

async function handMade(): Promise<number> {
  const wanted = mutants.filter(({ name }) => name.includes(positionals[0] ?? ''));
  const startedMs = performance.now();
  const verdicts = await tryHandMade(wanted, {
    seedsMax: Number(values.seeds ?? 1500),
    measure: values.measure,
    scratch,
    onVerdict: (verdict) => console.log(describeHandMade(verdict)),
    onProblem: (words) => console.log(words),
  });
  if (values.measure) writeFileSync(firstSeedsFile, `${JSON.stringify(firstSeedsOf(verdicts), undefined, 2)}\n`);
  const caught = verdicts.filter(isCaught).length;
  const seeds = verdicts
    .flatMap((verdict) => (isCaught(verdict) ? (verdict.seeds ?? []) : []))
    .map((seed) => seed % witnessSeedsFrom);
  const meanSeeds = mean(seeds) ?? 0;
  const tookS = (performance.now() - startedMs) / 1000;
  console.log(
    `mean seeds to catch: ${meanSeeds.toFixed(1)}, the most ${Math.max(0, ...seeds)}, over ${seeds.length} mutants that the ` +
      `simulator catches; ${verdicts.length - seeds.length} by a scenario or test named for them; ${tookS.toFixed(0)} s`,
  );
  console.log(`${caught} passed, ${verdicts.length - caught} failed`);
  if (values.json)
    console.log(JSON.stringify({ mutants: verdicts.length, caught, meanSeedsToKill: meanSeeds, seconds: tookS }));
  return caught === verdicts.length && caught > 0 ? 0 : 1;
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
    known: (all) => (before === undefined ? [] : killedBefore(readFileSync(before, 'utf8'), all)),
    onVerdict: (verdict) => console.log(lineOf(verdict)),
    onProgress: (words) => console.log(words),
  });
  const report = summarize(verdicts, survivors, file === '' && only === '');
  for (const line of tableOf(verdicts)) console.log(line);
  for (const key of report.caughtSince) console.log(`JUDGED A SURVIVOR, BUT CAUGHT ${key}`);
  for (const key of report.gone) console.log(`JUDGED, BUT NO SUCH MUTANT ${key}`);
  for (const key of report.unjudged) console.log(`WITHOUT A JUDGEMENT ${key}`);
  const passed = report.killed + report.judged.length;
  console.log(
    `${report.mutants} mutants: ${report.killed} killed, ${report.judged.length} judged survivors, ` +
      `${report.unjudged.length} survivors without a judgement, ${report.notRun} not run`,
  );
  console.log(`${passed} passed, ${report.unjudged.length} failed`);
  if (values.json) console.log(JSON.stringify(report));
  return report.unjudged.length === 0 && passed > 0 ? 0 : 1;
}

try {
  process.exitCode = await (values.generated ? generated() : handMade());
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
