/**
 * `npm run contract:record -- RELEASE [FOLDER]` freezes a release of releases.ts: it writes test/support/data/release-RELEASE.
 * FOLDER is a built copy of the release, such as one from `git archive`, and this checkout by default. It needs the lab
 * and etcd. Record a release once, when it is made; recording it again would drop what has been removed since.
 */

import { execFileSync } from 'node:child_process';
import { cpSync, lstatSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Argument, Command, Option } from 'commander';
import { enterLab } from '../../../src/demo/lab/enter.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { createLab, type Lab, type LabOptions } from '../../../src/demo/lab/lab.ts';
import { productFile } from '../../../src/io/system/product-files.ts';
import { type Fact, formatFacts, missingFrom } from './facts.ts';
import {
  factsFile,
  frozenFacts,
  isAtLeast,
  type Release,
  recordedFacts,
  releases,
  storedFilesArchive,
} from './releases.ts';
import { playStory, storyLab } from './replay/player.ts';
import { type Recording, writeRecording } from './replay/recordings.ts';
import { type Story, stories } from './replay/stories.ts';
import { play, releasesWith, type Scenario, scenarios } from './scenarios.ts';
import { readTables } from './tables.ts';

/** The lab's own files, the private keys for the witness, the files that reserve or probe the disk, and a cache for completion. */
const leftOut = [
  'power',
  'stonith',
  'resource.d',
  'ready.d',
  'first.crm',
  'witness',
  'reserve',
  'spare',
  'disk-probe',
  'crm-names',
];

const parts = ['tables', ...scenarios.map(({ name }) => name), ...stories.map(({ mode }) => `${mode}-answers`)];
const command = new Command('npm run contract:record --')
  .addArgument(new Argument('<release>').choices(releases))
  .argument('[folder]', 'a built copy of the release', (folder) => resolve(folder), productFile('.'))
  .addOption(new Option('--only <parts...>', 'record only these parts').choices(parts).default(parts))
  .option('--runs <count>', 'freeze only the facts of so many runs, because some depend on timing', Number, 3)
  .parse();
const [release, root] = command.processedArgs as [Release, string];
const { only, runs } = command.opts<{ readonly only: readonly string[]; readonly runs: number }>();

/** Writes the facts of every run. Returns those of earlier releases that no run has. */
function writeFacts(part: string, results: readonly Set<Fact>[], among: readonly Release[]): Fact[] {
  const earlier = among.slice(0, among.indexOf(release));
  const stable = [...results[0]!].filter((fact) => results.every((facts) => facts.has(fact)));
  const added = missingFrom(
    earlier.flatMap((one) => recordedFacts(one, part)),
    stable,
  );
  writeFileSync(factsFile(release, part), formatFacts(added));
  console.log(`${release}, ${part}: ${added.length} facts that no earlier release has`);
  const lost = missingFrom(
    results.flatMap((facts) => [...facts]),
    earlier.flatMap((one) => frozenFacts(one, part)),
  );
  for (const fact of lost) console.log(`MISSING ${fact}`);
  return lost;
}

function packStoredFiles(archive: string, hosts: readonly Host[]): void {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-contract-'));
  const filter = (path: string): boolean => !leftOut.includes(basename(path)) && !lstatSync(path).isFIFO();
  for (const host of hosts)
    for (const directory of [host.configurationDirectory, host.stateDirectory])
      cpSync(directory, join(folder, host.name, basename(directory)), { recursive: true, filter });
  execFileSync('tar', [
    '-c',
    '-I',
    'gzip -9',
    '--sort=name',
    '-f',
    archive,
    '-C',
    folder,
    ...hosts.map(({ name }) => name),
  ]);
  rmSync(folder, { recursive: true });
}

async function playOnce(scenario: Scenario): Promise<Set<Fact>> {
  let lab: Lab | undefined;
  return play(scenario, {
    release,
    bin: join(root, 'dist/bin'),
    createLab: async (options?: LabOptions) => {
      lab = await createLab(options);
      return lab;
    },
    keepFiles: (hosts) => packStoredFiles(storedFilesArchive(release, scenario.name), hosts),
  }).finally(() => lab?.close());
}

/** A recording has no expected answer to wait for, so the verdict and the fence devices' tests get this time. */
const settleMs = 8000;

async function recordAnswers(story: Story): Promise<void> {
  const lab = await createLab(storyLab);
  const recording: Recording = {};
  await playStory(story, lab, join(root, 'dist/bin'), {
    async command(key, answer) {
      console.log(`${key}: exit code ${answer.outcome}`);
      recording[key] = answer;
    },
    reached: () => delay(settleMs),
    async query(key, ask) {
      if (isAtLeast(release, '0373321f') || !/GET |check-health/.test(key)) recording[key] = await ask({});
    },
  }).finally(() => lab.close());
  writeRecording(release, story, recording);
  console.log(`${release}, ${story.mode}: ${Object.keys(recording).length} answers`);
}

await enterLab(import.meta.url, async () => {
  mkdirSync(dirname(factsFile(release, 'tables')), { recursive: true });
  const checkout = { root, fileOf: (module: string) => join(root, `dist/src/${module}.js`) };
  const lost = only.includes('tables') ? writeFacts('tables', [await readTables(checkout)], releases) : [];
  for (const scenario of scenarios.filter((one) => only.includes(one.name) && releasesWith(one).includes(release))) {
    const results = await Promise.all(Array.from({ length: runs }, () => playOnce(scenario)));
    lost.push(...writeFacts(scenario.name, results, releasesWith(scenario)));
  }
  for (const story of stories)
    if (only.includes(`${story.mode}-answers`) && isAtLeast(release, story.since)) await recordAnswers(story);
  return lost.length === 0 ? 0 : 1;
});
