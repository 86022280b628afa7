/** `npm test -- host-recipes [podman|cloud]`: the recipes that need whole hosts, in both modes. */
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory } from '../hosts/steps.ts';
import { cloudSteps } from './cloud.ts';
import { podmanSteps } from './podman.ts';

const packages: readonly string[] = ['podman', 'crun', 'resource-agents', 'busybox-static', 'curl'];
const recipes = Object.entries({ podman: podmanSteps, cloud: cloudSteps }).filter(
  ([name]) => name === (process.argv[2] ?? name),
);
if (recipes.length === 0) {
  console.error('The recipes are: podman, cloud.');
  process.exit(2);
}

await enterHosts(import.meta.url, { packages }, async (site: Site): Promise<number> => {
  await site.install();
  for (const [name, stepsOf] of recipes)
    for (const mode of ['crm', 'haresources'] as const) {
      if (await reportStory(`${name}, ${mode}`, stepsOf(site, mode))) continue;
      for (const host of site.hosts)
        console.log((await host.run(['pairbeat', 'status'])).stdout, host.read('/var/log/ha-log').slice(-4000));
    }
  return exitCode();
});
