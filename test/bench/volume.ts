/**
 * `npm run bench -- volume [--rounds N]`: measures how long MariaDB on DRBD acknowledges no writes, after a crash and in a
 * move. Pairbeat and then Pacemaker manage the same disks, on hosts with their own kernels. Those start processes slowly,
 * so only the comparison counts. It fails if an acknowledged write is lost.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { projectRoot } from '../support/project-root.ts';
import { enterKernelHosts } from '../system/hosts/kernels/site.ts';
import { volumePackages } from '../system/tasks/volume/services.ts';
import { addPlainly, makePair } from '../system/tasks/volume/set-up.ts';
import { compare } from './volume/rounds.ts';

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '5' } } });
if (!/^[1-9]\d*$/.test(values.rounds)) {
  console.error('--rounds takes a positive number.');
  process.exit(2);
}
const packages: readonly string[] = [
  ...volumePackages,
  'pacemaker',
  'pacemaker-cli-utils',
  'corosync',
  'resource-agents',
];

await enterKernelHosts(import.meta.url, packages, async (site) => {
  try {
    const pair = await makePair(site);
    await pair.adopt(() => addPlainly(site));
    await compare(pair, Number(values.rounds));
    return 0;
  } finally {
    site.keepLogs(join(projectRoot, 'tmp/bench-volume'));
  }
});
