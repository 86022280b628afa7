/** `npm test -- contract-hosts`: the commands that need systemd, ssh or PostgreSQL keep the `--json` fields of every release. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Command, Option } from 'commander';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import type { Site } from '../../system/hosts/site.ts';
import { reportStory, type Story } from '../../system/hosts/steps.ts';
import { serviceAddress } from '../../system/postgresql/pair.ts';
import { addFenceDevice, install, packages } from '../../system/tasks/database-pair.ts';
import { webPassword } from './caller.ts';
import { type Fact, fieldFacts, formatFacts, missingFrom } from './facts.ts';
import { factsFile, frozenFacts, isAtLeast, type Release, releases } from './releases.ts';

const recorded = releases.filter((release) => isAtLeast(release, '1.1.0'));
const { record, package: packageFile } = new Command('npm test -- contract-hosts')
  .addOption(new Option('--record <release>', 'freeze the answers as those of this release').choices(recorded))
  .option('--package <file>', 'use this Debian package instead of building one')
  .parse()
  .opts<{ readonly record?: Release; readonly package?: string }>();

const withPlan = (task: string): string[] => [`${task} --dry-run --json`, `${task} --yes --json`];

const initLines = withPlan('init node2 --address 192.168.122.120 --service shop --deadtime 5');
const databaseLines = withPlan(`add postgresql --address ${serviceAddress}`);
const taskLines = [
  'guard-units --off --json',
  'guard-units --json',
  ...['add service portal', 'remove portal', 'add web --password-file -', 'remove web'].flatMap(withPlan),
  ...withPlan('patch --watch 1').map((line) => `${line} -- true`),
  ...withPlan('remove postgresql'),
];
const backupFile = '/root/pairbeat.backup';
const since = (first: Release, lines: readonly string[]): readonly string[] =>
  record === undefined || isAtLeast(record, first) ? lines : [];

function storyOf(site: Site): Story {
  const facts: Fact[] = [];
  const perform = async (line: string): Promise<void> => {
    const step = `pairbeat ${line}`;
    const answer = await site.hosts[0].must(step.split(' '), { input: `${webPassword}\n`, timeoutMs: 600_000 });
    facts.push(...fieldFacts(step, JSON.parse(answer)));
  };
  const stepsOf = (lines: readonly string[]): Story =>
    Object.fromEntries(lines.map((line) => [`${line} succeeds`, () => perform(line)]));
  return {
    async 'the packages are installed'() {
      for (const host of site.hosts)
        host.write('/etc/systemd/system/portal.service', '[Service]\nExecStart=/bin/sleep infinity\n');
      await install(site);
    },
    ...stepsOf(initLines),
    'a fence device protects the pair': () => addFenceDevice(site),
    ...stepsOf(databaseLines),
    ...stepsOf(since('1.2.0', taskLines)),
    ...stepsOf(since('1.3.0', [`backup ${backupFile} --json`])),
    ...stepsOf(since('1.2.0', withPlan('remove --all'))),
    ...stepsOf(since('1.3.0', withPlan(`restore ${backupFile}`))),
    async 'the answers have every frozen field'() {
      const frozen = recorded
        .filter((release) => record === undefined || !isAtLeast(release, record))
        .flatMap((release) => frozenFacts(release, 'hosts'));
      assert.deepEqual(missingFrom(facts, frozen), []);
      if (record !== undefined) writeFileSync(factsFile(record, 'hosts'), formatFacts(missingFrom(frozen, facts)));
    },
  };
}

await enterHosts(import.meta.url, { packageFile, packages }, async (site: Site): Promise<number> => {
  await reportStory('contract', storyOf(site));
  return exitCode();
});
