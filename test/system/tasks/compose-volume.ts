/** `npm test -- volume-pairs compose [--rounds N]`: a Compose project keeps its databases on volumes, under a writing client. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { enterKernelHosts } from '../hosts/kernels/site.ts';
import { reportStory } from '../hosts/steps.ts';
import { ComposePair } from './compose-volume/project.ts';
import { storyOf } from './compose-volume/story.ts';
import { basePackages, dockerPackages } from './pair.ts';

const packages = [...basePackages, ...dockerPackages, 'drbd-utils', 'rsync', 'psmisc', 'e2fsprogs', 'redis-server'];
const { values } = parseArgs({ options: { rounds: { type: 'string', default: '4' } } });

if (!/^[1-9]\d*$/.test(values.rounds)) {
  console.error('--rounds takes a positive number.');
  process.exit(2);
}

await enterKernelHosts(import.meta.url, packages, async (site) => {
  if (!(await reportStory('compose-volume', storyOf(new ComposePair(site), Number(values.rounds))))) {
    const folder = join(projectRoot, 'tmp/compose-volume');
    site.keepLogs(folder);
    console.log(`The hosts' logs are in ${folder}.`);
  }
  return exitCode();
});
