/** The steps of the story. Each leaves a pair that can fail over. */
import assert from 'node:assert/strict';
import { type KernelHost, spareDisks } from '../../hosts/kernels/host.ts';
import type { Story } from '../../hosts/steps.ts';
import { pairbeat, statusOn, systemctl } from '../../units/pair.ts';
import { initPair } from '../pair.ts';
import { survivesLossOf } from '../volume/faults.ts';
import { type Roles, until } from '../volume/pair.ts';
import { addStripThatStaysOff } from '../volume/protection.ts';
import { boundFolder, type ComposePair, compose, file, namedFolder, startProject } from './project.ts';

const folders: readonly string[] = [boundFolder, namedFolder];
const advisedIn = (text: string): string[] =>
  [...text.replace(/\s+/g, ' ').matchAll(/"pairbeat add volume (\S+) --device DEVICE"/g)]
    .map(([, path]) => path!)
    .sort();

export function storyOf(pair: ComposePair, rounds: number): Story {
  const { site, containers, writers } = pair;
  const [node1, node2] = site.hosts;
  const recovering = (fault: (roles: Roles) => Promise<unknown>) => async (): Promise<void> => {
    await fault(await pair.recovers());
    await pair.recovers();
  };
  /** Docker would start a container with a restart policy before it reports that it is ready. */
  const hasDocker = (host: KernelHost): Promise<string> => systemctl(host, 'start', 'docker');
  let plan = '';
  return {
    'init takes over the project': async () => {
      await startProject(site);
      plan = await initPair(site, '--service', file, '--deadtime', '10');
      await addStripThatStaysOff(site);
      // The passive host lacks the named volume, as one does that has never run the project.
      await compose(node2, 'down', '--volumes');
      pair.write();
      await pair.serves();
    },
    'the plan and the status advise a volume for the bind mount and the named volume': async () => {
      assert.deepEqual(advisedIn(plan), folders);
      await until('the status names both folders', async () => `${advisedIn(await statusOn(node1))}` === `${folders}`);
    },
    'both become volumes': async () => {
      for (const [at, folder] of folders.entries())
        await pairbeat(node1, 'add', 'volume', folder, '--device', spareDisks[at]!, '--yes');
      await pair.recovers();
      await until('the pair is PROTECTED', async () => (await statusOn(node1)).startsWith('PROTECTED'));
      await site.both((host) => host.must(['sync']));
    },
    [`${rounds} moves and power cuts lose no write, and never run two copies`]: async () => {
      let roles = await pair.recovers();
      for (let round = 1; round <= rounds; round += 1) {
        // The order is move, cut, cut, move, so that each host meets both.
        const [isMove, sinceMs, { primary }] = [round % 4 < 2, performance.now(), roles];
        await (isMove ? pair.move(roles) : survivesLossOf(pair, primary));
        await primary.powerOn().then(() => primary.booted());
        await hasDocker(primary);
        roles = await pair.recovers();
        const pause = (pair.longestPauseMs(sinceMs) / 1000).toFixed(1);
        const counts = `${writers.files.length + writers.rows.length} writes and ${containers.starts.length} starts of containers`;
        console.log(
          `  ${round}: ${isMove ? 'move from' : 'power cut of'} ${primary.name}, pause ${pause} s; ${counts} so far`,
        );
      }
    },
    'both hosts restart Docker': recovering(() => site.both((host) => systemctl(host, 'restart', 'docker'))),
    'the passive host prunes its containers and volumes, and takes over': recovering(async (roles) => {
      await compose(roles.secondary, 'down');
      await roles.secondary.must(['docker', 'volume', 'prune', '--all', '--force']);
      await pair.move(roles);
    }),
    'the cluster recovers from "compose down" on the active host': recovering(async ({ primary }) => {
      await compose(primary, 'down');
      await pair.serves();
      await pairbeat(primary, 'cleanup');
    }),
  };
}
