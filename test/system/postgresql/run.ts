/** `npm test -- postgresql 15` and `postgresql 17`: faults of a pair with `ocf:pairbeat:PostgreSQL`, under writing clients. */
import { join } from 'node:path';
import { Argument, Command } from 'commander';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode, keptResults } from '../../support/results.ts';
import type { Site } from '../hosts/site.ts';
import { reportRun } from '../hosts/steps.ts';
import type { Database } from './database.ts';
import { diskStories } from './disk-stories.ts';
import { networkStories } from './network-stories.ts';
import { dumpLogs, enterDatabaseHosts, type Version } from './pair.ts';
import { powerStories } from './power-stories.ts';
import { processStories } from './process-stories.ts';
import { setUp } from './set-up.ts';
import { settingStories } from './setting-stories.ts';
import type { Story } from './story.ts';
import { upgradeStory } from './upgrade-story.ts';
import { witnessStories } from './witness-stories.ts';

const stories: readonly Story[] = [
  powerStories,
  processStories,
  upgradeStory,
  diskStories,
  settingStories,
  networkStories,
  witnessStories,
].flat();

const command: Command = new Command('npm test -- postgresql')
  .addArgument(new Argument('<version>', 'the major version of PostgreSQL').choices(['15', '17']))
  .argument('[name...]', 'run only the stories whose names contain one of these texts')
  .option('--package <file>', 'a Debian package, for 15 from npm run package (default: built from this checkout)')
  .option('--list', 'print the names of the stories without running them')
  .parse();
const options = command.opts<{ readonly package?: string; readonly list?: boolean }>();
const [version, parts] = command.processedArgs as [Version, string[]];
const unknown: string | undefined = parts.find((part) => !stories.some(({ name }) => name.includes(part)));
if (unknown !== undefined) command.error(`No story has "${unknown}" in its name. --list prints the names.`);
const chosen: readonly Story[] = stories.filter(
  ({ name }) => parts.length === 0 || parts.some((part) => name.includes(part)),
);

async function play(database: Database, story: Story): Promise<string> {
  const { acknowledged } = database.clients;
  const before = acknowledged.length;
  // The failures that an earlier story caused would count towards the migration threshold.
  if (before > 0) await database.site.hosts[0].must(['crm', '--wait', 'resource', 'cleanup']);
  await database.useParameters(story.parameters ?? {});
  await story.play(database, await database.redundant());
  if (!story.spoilsPair) await database.recovers();
  return `${acknowledged.length - before} acknowledged writes`;
}

/** The stories share a pair until one of them fails or spoils it. */
async function playInTurn(site: Site, group: readonly Story[]): Promise<void> {
  let database: Database | undefined;
  for (const story of group) {
    const hasPassed = await reportRun(story.name, async (): Promise<string> => {
      database ??= await setUp(site, story);
      return play(database, story);
    });
    if (!hasPassed)
      await dumpLogs(site, join(projectRoot, `tmp/postgresql-${version}`, story.name.replace(/\W+/g, '-')));
    if (hasPassed && !story.spoilsPair) continue;
    database?.clients.stop();
    database = undefined;
  }
  database?.clients.stop();
}

async function playAll(site: Site): Promise<number> {
  const finished = new Set(keptResults().map(({ name }) => name));
  const open = chosen.filter(({ name }) => !finished.has(name));
  await playInTurn(
    site,
    open.filter(({ hasWitness }) => !hasWitness),
  );
  await playInTurn(
    site,
    open.filter(({ hasWitness }) => hasWitness),
  );
  return exitCode();
}

if (options.list) for (const { name } of chosen) console.log(name);
else await enterDatabaseHosts(import.meta.url, version, options.package, playAll);
