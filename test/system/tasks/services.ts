/**
 * `npm test -- task-services [STORY...]`: `pairbeat add service`, `add address` and `remove` on whole hosts, under a client.
 * Each story begins and ends without a pair. `MANUAL_TRANSCRIPT=1` prints the output of the commands.
 */
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import { reportRun } from '../hosts/steps.ts';
import { basePackages, printState } from './pair.ts';
import { databaseStories } from './services/database.ts';
import { dissolveStories } from './services/dissolve.ts';
import { resetHosts } from './services/shop.ts';
import { unitStories } from './services/units.ts';

const stories = { ...unitStories, ...databaseStories, ...dissolveStories };
const named = process.argv.slice(2);

await enterHosts(import.meta.url, { packages: [...basePackages, 'postgresql', 'ufw'] }, async (site) => {
  for (const [title, storyOf] of Object.entries(stories)) {
    if (named.length > 0 && !named.includes(title)) continue;
    await resetHosts(site);
    let failures = 0;
    for (const [name, run] of Object.entries(storyOf(site))) {
      if (await reportRun(`${title}: ${name}`, () => run().then(() => undefined))) continue;
      await printState(site);
      failures += 1;
      if (failures === 2) break;
    }
  }
  return exitCode();
});
