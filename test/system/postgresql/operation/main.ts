/** The suites `postgresql-backups` and `postgresql-upgrade`. Each story changes its hosts for good, and so boots its own. */
import { join } from 'node:path';
import { Argument, Command } from 'commander';
import { projectRoot } from '../../../support/project-root.ts';
import { exitCode } from '../../../support/results.ts';
import { earlierPackage, enterHosts } from '../../hosts/enter.ts';
import type { Site } from '../../hosts/site.ts';
import { reportStory } from '../../hosts/steps.ts';
import { dumpLogs } from '../pair.ts';
import { restoreStory } from './restore.ts';
import { unitStory } from './units.ts';
import { releaseUpgradeStory } from './upgrade.ts';

const stories = {
  units: unitStory,
  restore: restoreStory,
  upgrade: releaseUpgradeStory,
};

const command: Command = new Command('npm test -- postgresql-backups')
  .addArgument(new Argument('<name>', 'the story').choices(Object.keys(stories)))
  .parse();
const [name] = command.processedArgs as [keyof typeof stories];
const firstPackage: string | undefined = name === 'upgrade' ? earlierPackage(undefined) : undefined;

await enterHosts(import.meta.url, { packages: ['postgresql', 'pgbackrest'] }, async (site: Site): Promise<number> => {
  await site.install(firstPackage);
  if (!(await reportStory(name, stories[name](site))))
    await dumpLogs(site, join(projectRoot, `tmp/postgresql-${name}`));
  return exitCode();
});
