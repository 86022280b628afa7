/**
 * `npm test -- task-services group [STORY...]`: `pairbeat add service`, `add address` and `remove` on whole hosts, under a client.
 * A story takes over the pair of the previous one, unless that has failed. `MANUAL_TRANSCRIPT=1` prints the output of the commands.
 */
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import { reportRun } from '../hosts/steps.ts';
import { basePackages, printState } from './pair.ts';
import { databaseStories } from './services/database.ts';
import { dissolveStories } from './services/dissolve.ts';
import { resetHosts, type Stories } from './services/shop.ts';
import { unitStories } from './services/units.ts';

const stories: Stories = { ...unitStories, ...databaseStories, ...dissolveStories };
const named = process.argv.slice(2);

await enterHosts(import.meta.url, { packages: [...basePackages, 'postgresql', 'ufw'] }, async (site) => {
  let isUsable = false;
  for (const title of named.length > 0 ? named : Object.keys(stories)) {
    const storyOf = stories[title];
    if (storyOf === undefined) throw new Error(`There is no story named ${title}.`);
    if (!isUsable) await resetHosts(site);
    isUsable = true;
    for (const [name, run] of Object.entries(storyOf(site))) {
      isUsable = await reportRun(`${title}: ${name}`, () => run().then(() => undefined));
      if (isUsable) continue;
      await printState(site);
      break;
    }
  }
  return exitCode();
});
