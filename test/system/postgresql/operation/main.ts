/** The suites `postgresql-NAME` about backups and upgrades. Each changes its hosts for good, and so boots its own. */
import { join } from 'node:path';
import { Argument, Command } from 'commander';
import { projectRoot } from '../../../support/project-root.ts';
import { previousRelease, secondStableRelease } from '../../../support/release-sources.ts';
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
  'upgrade-1.1.0': releaseUpgradeStory,
};

const command: Command = new Command('npm test -- postgresql-NAME')
  .addArgument(new Argument('<name>', 'given by the name of the suite').choices(Object.keys(stories)))
  .parse();
const [name] = command.processedArgs as [keyof typeof stories];
const firstRelease: string = name === 'upgrade-1.1.0' ? secondStableRelease : previousRelease;
const firstPackage: string | undefined = name.startsWith('upgrade')
  ? earlierPackage(undefined, firstRelease)
  : undefined;

await enterHosts(import.meta.url, { packages: ['postgresql', 'pgbackrest'] }, async (site: Site): Promise<number> => {
  await site.install(firstPackage);
  if (!(await reportStory(name, stories[name](site))))
    await dumpLogs(site, join(projectRoot, `tmp/postgresql-${name}`));
  return exitCode();
});
