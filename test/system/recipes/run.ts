/** `npm test -- host-recipes [FOLDER[:MODE]]...`: follows the recipes of the installed package on whole Debian 13 hosts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { currentLabMode } from '../../../src/demo/lab/enter.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { copyRecipe, Page } from './page.ts';
import { startPair } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { nameOf, recipes } from './stories.ts';

function named(name: string): Recipe[] {
  const found = recipes.filter((recipe) => name === recipe.folder || name === nameOf(recipe));
  if (found.length > 0) return found;
  console.error(`There is no recipe ${name}. The recipes are: ${recipes.map(nameOf).join(', ')}.`);
  process.exit(2);
}

async function follow(recipe: Recipe, site: Site): Promise<number> {
  const story: Story = {
    'the package is installed, and a pair runs': async () => {
      await site.install();
      await site.both((host) => copyRecipe(host, recipe.folder));
      await startPair(site, recipe.mode, recipe.hasFencing ?? true);
    },
    ...recipe.steps(site, new Page(site, recipe.page ?? `${recipe.folder}/README.md`)),
  };
  const synced = Object.entries(story).map(([name, run]) => [name, () => site.syncSetUp().then(run)]);
  const hasPassed = await reportStory(nameOf(recipe), Object.fromEntries(synced));
  if (!hasPassed)
    for (const host of site.hosts)
      console.log((await host.run(['pairbeat', 'status'])).stdout, host.read('/var/log/ha-log').slice(-4000));
  return exitCode();
}

const chosen: readonly Recipe[] = process.argv.length > 2 ? process.argv.slice(2).flatMap(named) : recipes;
for (const recipe of chosen) {
  if (chosen.length === 1) {
    if (currentLabMode() === undefined) recipe.download?.();
    await enterHosts(import.meta.url, { packages: recipe.packages }, (site) => follow(recipe, site));
  }
  // A process can have only one set of hosts.
  const argv = [process.execPath, ...process.execArgv, fileURLToPath(import.meta.url), nameOf(recipe)];
  const [code] = await once(spawn('setpriv', ['--pdeathsig', 'TERM', ...argv], { stdio: 'inherit' }), 'exit');
  if (code !== 0) process.exitCode = 1;
}
