/**
 * `npm test -- task-volume [STORY...] [--rounds N] [--deadtime S] [--cut-set-up] [--etcd-first]`: `pairbeat add volume` on hosts with their own kernels,
 * under writing clients. The stories share one pair, so they run in the order of the table, and a failure ends the run.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { enterKernelHosts, type KernelSite } from '../hosts/kernels/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { encrypted } from './volume/encryption.ts';
import { cutsAndMoves, type Fault, faults, withoutHandler } from './volume/faults.ts';
import type { VolumePair } from './volume/pair.ts';
import { paused } from './volume/pause.ts';
import { postgresqlStory } from './volume/postgresql.ts';
import { replaceStripWithWitness } from './volume/protection.ts';
import { volumePackages } from './volume/services.ts';
import { addOnLogicalVolume, addWithPowerCuts, makePair } from './volume/set-up.ts';
import { sickFaults } from './volume/sick.ts';
import { bystanders, cutDuringRemoval, drbdService, lastingChanges, reboot } from './volume/surroundings.ts';

const { values, positionals: named } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '20' },
    deadtime: { type: 'string' },
    'cut-set-up': { type: 'boolean', default: false },
    'etcd-first': { type: 'boolean', default: false },
  },
});
const allFaults: Readonly<Record<string, Fault>> = {
  rounds: cutsAndMoves(Number(values.rounds)),
  ...{ ...faults, ...sickFaults, bystanders, reboot, 'drbd-service': drbdService },
};
const namesWith = (protection: string): string[] => Object.keys(allFaults).map((name) => `${protection}/${name}`);
// `remove-cut` ends the volume. `no-handler` loses no write beside a second volume or a database, which also refuse a stale host.
const ownPairStories: readonly string[] = ['remove-cut', 'no-handler'];
const titles: readonly string[] = [
  'set-up',
  ...(values['etcd-first'] ? [] : namesWith('strip')),
  ...namesWith('etcd'),
  'etcd/paused',
  ...Object.keys(lastingChanges),
  'encrypted',
  'postgresql',
  ...ownPairStories.filter((name) => named.includes(name)),
];

const selects = (word: string, title: string): boolean => word === title || title.split('/').includes(word);
const isChosen = (title: string): boolean =>
  titles.includes(title) && (named.length === 0 || named.some((word) => selects(word, title)));

if (!named.every((word) => titles.some((title) => selects(word, title))) || !/^[1-9]\d*$/.test(values.rounds)) {
  console.error(`--rounds takes a positive number, and the stories are: ${titles.join(', ')}.`);
  process.exit(2);
}

if (named.length > 1 && named.some((word) => ownPairStories.includes(word))) {
  console.error(
    `Each of the stories ${ownPairStories.join(' and ')} needs a pair of its own. Name no other story with it.`,
  );
  process.exit(2);
}

function stepsOn(site: KernelSite): Step[] {
  let pair: VolumePair;
  const steps: Step[] = [];
  const written = (): string => `${pair.writers.files.length} files and ${pair.writers.rows.length} rows so far`;
  const add = (name: string, work: () => Promise<unknown>): void => void steps.push([name, () => work().then(written)]);
  const addFaults = (prefix: string, table = allFaults): void => {
    for (const [name, fault] of Object.entries(table))
      if (isChosen(prefix + name))
        steps.push([
          prefix + name,
          async () => {
            const roles = await pair.recovers();
            const sinceMs = performance.now();
            await fault(pair, roles);
            await pair.recovers();
            return `longest pause ${(pair.longestPauseMs(sinceMs) / 1000).toFixed(1)} s; ${written()}`;
          },
        ]);
  };

  add('a protected pair serves MariaDB and uploads', async () => {
    pair = await makePair(site, values.deadtime);
  });
  const addWitness = (): void =>
    add('etcd and softdog replace the fence device', () => replaceStripWithWitness(site, values.deadtime));
  if (values['etcd-first']) addWitness();
  add(
    `set-up: the folder becomes a volume${values['cut-set-up'] ? ' in spite of a power cut at each step' : ''}`,
    async () => {
      await pair.adopt(() => (values['cut-set-up'] ? addWithPowerCuts(site) : addOnLogicalVolume(site)));
      await pair.recovers();
    },
  );
  addFaults('strip/');
  if (!values['etcd-first'] && [...namesWith('etcd'), 'etcd/paused', 'postgresql'].some(isChosen)) addWitness();
  addFaults('etcd/', { ...allFaults, paused });
  addFaults('', { ...lastingChanges, encrypted });
  if (isChosen('postgresql')) {
    for (const [name, work] of Object.entries(postgresqlStory(site))) add(`postgresql: ${name}`, work);
    add('postgresql: the volume in its group has every write', () => pair.recovers());
  }
  if (isChosen('remove-cut'))
    add('remove-cut: the data returns without the peer', async () => cutDuringRemoval(pair, await pair.recovers()));
  if (isChosen('no-handler'))
    add('no-handler: the judge sees lost writes', async () => withoutHandler(pair, await pair.recovers()));
  return steps;
}

await enterKernelHosts(import.meta.url, volumePackages, async (site) => {
  if (!(await reportSteps(stepsOn(site)))) {
    const folder = join(projectRoot, 'tmp/task-volume');
    site.keepLogs(folder);
    for (const host of site.hosts) console.log(`--- ${host.name}\n${host.log.slice(-40).join('\n')}`);
    console.log(`The whole logs are in ${folder}.`);
  }
  return exitCode();
});
