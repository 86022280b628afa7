/**
 * The entry point of `npm test -- mutants-postgresql`. It mutates every condition of the files that compute the inputs of
 * the eligibility rules. The trials or the seeds must catch each mutant that survivors.ts does not list.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parseArguments } from '../../support/arguments.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode, report, reportCheck } from '../../support/results.ts';
import { bundleWorker } from '../simulator/mutation/bundle.ts';
import { findGuards, type GuardMutant } from '../simulator/mutation/guards.ts';
import { instrument } from '../simulator/mutation/instrument.ts';
import { Worker } from '../simulator/mutation/pool.ts';
import type { Job } from './mutant-worker.ts';
import { survivors } from './survivors.ts';
import { trials } from './trials.ts';

const files = ['eligibility-driver.ts', 'local-copy.ts'].map((name) => `src/postgresql/manager/${name}`);

const { values } = parseArguments({
  options: {
    seeds: { type: 'string', default: '100' },
    only: { type: 'string', default: '' },
    measure: { type: 'boolean', default: false },
    judged: { type: 'boolean', default: false },
  },
});

const mutants: GuardMutant[] = [];
const sources = new Map<string, string>();
for (const file of files) {
  const text = readFileSync(join(projectRoot, file), 'utf8');
  const sites = findGuards(basename(file), text, mutants.length + 1);
  mutants.push(...sites.flatMap((site) => site.mutants));
  sources.set(file, instrument(text, sites));
}

const judged = new Set(survivors.flatMap((group) => group.mutants));
const wanted = mutants.filter(({ key }) => key.includes(values.only));
const alive = new Set(wanted.filter(({ key }) => values.judged || !judged.has(key)));
const caught = new Map<string, number>();

/** The mutants that each trial caught last time. An outdated entry only costs time. */
const hintsFile = join(projectRoot, 'test/simulation/postgresql/first-trials.json');
const hints = JSON.parse(readFileSync(hintsFile, 'utf8')) as Record<string, string[]>;
const measured: typeof hints = {};

/** A survey of the unchanged product finds the mutants that can make a difference in this case. */
async function tryCase(worker: Worker<Job>, which: Job['which'], keys?: readonly string[]): Promise<void> {
  const tried = [...alive].filter(({ key }) => keys?.includes(key) ?? true);
  if (tried.length === 0) return;
  const survey = await worker.run({ which, awake: 0, surveyed: tried.map(({ id }) => id) });
  if (survey.objection !== undefined) throw new Error(`The product itself fails in "${which}": ${survey.text}`);
  for (const mutant of tried.filter(({ id }) => !survey.agreeing?.includes(id))) {
    const { objection } = await worker.run({ which, awake: mutant.id });
    if (objection === undefined) continue;
    alive.delete(mutant);
    if (typeof which === 'string') measured[which] = [...(measured[which] ?? []), mutant.key];
    caught.set(objection, (caught.get(objection) ?? 0) + 1);
    console.log(
      `${judged.has(mutant.key) ? 'JUDGED A SURVIVOR, BUT ' : ''}caught ${mutant.key}  [${objection}: ${which}]`,
    );
  }
}

const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-mutants-'));
const bundle = join(scratch, 'worker.mjs');
const worker = new Worker<Job>(bundle, { timeoutMs: 30_000, countsCpuTime: true });
try {
  await bundleWorker(bundle, sources, 'test/simulation/postgresql/mutant-worker.ts');
  for (const name of Object.keys(trials)) await tryCase(worker, name, hints[name] ?? []);
  const seeds = Array.from({ length: Number(values.seeds) }, (_, index) => index + 1);
  for (const which of [...Object.keys(trials), ...seeds]) await tryCase(worker, which);
} finally {
  worker.end();
  rmSync(scratch, { recursive: true, force: true });
}

if (values.measure) writeFileSync(hintsFile, `${JSON.stringify(measured, undefined, 2)}\n`);
const unjudged = [...alive].map(({ key }) => key).filter((key) => !judged.has(key));
const total = [...caught.values()].reduce((sum, count) => sum + count, 0);
const byCheck = [...caught].map(([check, count]) => `${check} ${count}`).join(', ');
report({
  name: 'the simulation catches every mutant that has no judgement',
  outcome: unjudged.length === 0 && wanted.length > 0 ? 'passed' : 'failed',
  detail: [`${total} of ${wanted.length} caught: ${byCheck}`, ...unjudged].join('\n'),
});
const gone = [...judged].filter((key) => !mutants.some((mutant) => mutant.key === key));
reportCheck('every judgement names an existing mutant', gone.length === 0, gone.join('\n'));
process.exitCode = exitCode();
