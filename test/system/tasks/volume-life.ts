/**
 * `npm test -- volume-pairs life [STORY...]`: the recipes with volumes, and the commands that maintain a volume, on hosts with
 * their own kernels. The stories share one pair, and each adds a volume to its group.
 */
import { join } from 'node:path';
import { Argument, Command } from 'commander';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { spareDisks } from '../hosts/kernels/host.ts';
import { enterKernelHosts } from '../hosts/kernels/site.ts';
import { reportStory } from '../hosts/steps.ts';
import { addStrip, basePackages, initPair } from './pair.ts';
import { maintenance, ownResource, removal } from './volume-life/maintenance.ts';
import { shell } from './volume-life/pair.ts';
import { volumeRecipes } from './volume-life/recipes.ts';
import { replacement } from './volume-life/replacement.ts';

const stories = { 'own-resource': ownResource, maintenance, replacement, ...volumeRecipes, removal };
const packages = ['drbd-utils', 'rsync', 'psmisc', 'e2fsprogs', 'lvm2', 'mariadb-server', 'nfs-kernel-server'];
const { args } = new Command('npm test -- volume-pairs life')
  .addArgument(new Argument('[story...]', 'run only these').choices(Object.keys(stories)))
  .parse();

await enterKernelHosts(import.meta.url, [...basePackages, ...packages], async (site) => {
  let hasPassed = await reportStory('set-up', {
    'a protected pair has an LVM group, and lacks the package pairbeat-crm': async () => {
      await site.both((host) => host.must(['vgcreate', 'vg0', spareDisks[0]]));
      await initPair(site);
      await addStrip(site);
      await site.both((host) => shell(host, 'dpkg --remove pairbeat-crm; sync'));
    },
  });
  for (const [name, story] of Object.entries(stories))
    if (hasPassed && (args.length === 0 || args.includes(name))) hasPassed = await reportStory(name, story(site));
  if (!hasPassed) site.keepLogs(join(projectRoot, 'tmp/task-volume-life'));
  return exitCode();
});
