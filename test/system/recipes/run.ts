/** `npm test -- recipes pages [FOLDER[:MODE]]...`: follows the recipes of the installed package on whole Debian 13 hosts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { currentLabMode } from '../../../src/demo/lab/enter.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { addStrip, initPair } from '../tasks/pair.ts';
import { gateway } from './gateway.ts';
import { initRecipes } from './init-web-servers.ts';
import { copyRecipe, Page } from './page.ts';
import { startPair } from './pair.ts';
import type { InitRecipe, Recipe } from './recipe.ts';
import { nameOf, recipes } from './stories.ts';

type AnyRecipe = Recipe | InitRecipe;

const all: readonly AnyRecipe[] = [...initRecipes, gateway, ...recipes];
const titleOf = (recipe: AnyRecipe): string => ('name' in recipe ? recipe.name : nameOf(recipe));

function named(name: string): AnyRecipe[] {
  const found = all.filter((recipe) => `${titleOf(recipe)}:`.startsWith(`${name}:`));
  if (found.length > 0) return found;
  console.error(`There is no recipe ${name}. The recipes are: ${all.map(titleOf).join(', ')}.`);
  process.exit(2);
}

function storyOf(recipe: AnyRecipe, site: Site): Story {
  if ('name' in recipe)
    return {
      'pairbeat init sets a pair up': () => initPair(site, '--deadtime', '10').then(() => addStrip(site)),
      ...recipe.steps(site),
    };
  return {
    'the package is installed, and a pair runs': async () => {
      await site.install();
      await site.both((host) => copyRecipe(host, recipe.folder));
      await startPair(site, recipe.mode, recipe.hasFencing ?? true);
    },
    ...recipe.steps(site, new Page(site, recipe.page ?? `${recipe.folder}/README.md`)),
  };
}

async function follow(recipe: AnyRecipe, site: Site): Promise<number> {
  const synced = Object.entries(storyOf(recipe, site)).map(([name, run]) => [name, () => site.syncSetUp().then(run)]);
  const hasPassed = await reportStory(titleOf(recipe), Object.fromEntries(synced));
  if (!hasPassed)
    for (const host of site.hosts)
      console.log((await host.run(['pairbeat', 'status'])).stdout, host.read('/var/log/ha-log').slice(-4000));
  return exitCode();
}

const chosen: readonly AnyRecipe[] = process.argv.length > 2 ? process.argv.slice(2).flatMap(named) : all;
for (const recipe of chosen) {
  if (chosen.length === 1) {
    if (currentLabMode() === undefined) recipe.download?.();
    await enterHosts(import.meta.url, { packages: recipe.packages }, (site) => follow(recipe, site));
  }
  // A process can have only one set of hosts.
  const argv = [process.execPath, ...process.execArgv, fileURLToPath(import.meta.url), titleOf(recipe)];
  const [code] = await once(spawn('setpriv', ['--pdeathsig', 'TERM', ...argv], { stdio: 'inherit' }), 'exit');
  if (code !== 0) process.exitCode = 1;
}
