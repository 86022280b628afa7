/** `npm test -- ansible [--from PACKAGE] [STORY...]`: runs the role with real Ansible. Each story begins with hosts without Pairbeat. */
import { parseArgs } from 'node:util';
import { exitCode } from '../../support/results.ts';
import { earlierPackage, enterHosts } from '../hosts/enter.ts';
import { releaseFiles } from '../hosts/release.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory } from '../hosts/steps.ts';
import { Controller } from './controller.ts';
import { erase } from './observe.ts';
import { stories } from './stories.ts';

const packages: readonly string[] = [
  ...['ansible-core', 'ansible-lint', 'openssh-client', 'openssh-server'],
  ...['sudo', 'nginx-light', 'rpm'],
];
const { values, positionals: wanted } = parseArgs({ options: { from: { type: 'string' } }, allowPositionals: true });
if (wanted.some((name) => !(name in stories))) {
  console.error(`The stories are: ${Object.keys(stories).join(', ')}.`);
  process.exit(2);
}
const earlier: string = earlierPackage(values.from);

await enterHosts(
  import.meta.url,
  { packages, packageFile: releaseFiles().deb },
  async (site: Site): Promise<number> => {
    const ansible = await Controller.up(site);
    for (const [story, stepsOf] of Object.entries(stories)) {
      if (wanted.length > 0 && !wanted.includes(story)) continue;
      await site.network.dropUdp(false);
      await site.both(erase);
      // A busy machine must not cause a failover.
      ansible.variables = { pairbeat_packages: [site.share(site.packageFile)], pairbeat_deadtime: 10 };
      await reportStory(story, stepsOf({ site, ansible, earlier }));
    }
    return exitCode();
  },
);
