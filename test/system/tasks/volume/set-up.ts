/** Makes the pair of the stories, from services that have data already. */
import assert from 'node:assert/strict';
import { checkAnswer, keepStoredFiles } from '../../../compatibility/contract/stories.ts';
import { spareDisks } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { hasEnded } from '../interrupt.ts';
import { initPairWith } from '../pair.ts';
import { addVolume, canFailOver, hasLost, until, VolumePair } from './pair.ts';
import { addStripThatStaysOff } from './protection.ts';
import { folder, oldDataOn, prepareServices } from './services.ts';

export async function makePair(site: KernelSite, deadtime: string = '5', packageFile?: string): Promise<VolumePair> {
  await prepareServices(site);
  const pair = new VolumePair(site, await oldDataOn(site.hosts[0]));
  await initPairWith(site, packageFile, ['--service', 'mariadb', '--deadtime', deadtime]);
  await addStripThatStaysOff(site);
  await site.both((host) => host.must(['sync']));
  return pair;
}

export const addPlainly = ({ hosts: [node1] }: KernelSite): Promise<string> => node1.must(['pairbeat', ...addVolume]);

/** The device mapper can hang and delay such a disk. */
export async function addOnLogicalVolume(site: KernelSite): Promise<void> {
  const [node1] = site.hosts;
  await site.both((host) => host.must(['vgcreate', 'vg0', spareDisks[0]]));
  await keepStoredFiles('volume', site.hosts, async () =>
    checkAnswer(
      'add volume',
      await node1.must(['pairbeat', 'add', 'volume', folder, '--size', '400M', '--yes', '--json']),
    ),
  );
  checkAnswer('volume', await node1.must(['pairbeat', 'volume', '--json']));
}

/** Cuts the power whenever the run, which each boot resumes, announces a step that it has not reached before. */
export async function addWithPowerCuts({ hosts: [node1, node2] }: KernelSite): Promise<void> {
  let reached = 0;
  let isCutDue = false;
  const onOutput = (text: string): void => {
    const step = Number([...text.matchAll(/\[(\d+)\/\d+\]/g)].at(-1)?.[1] ?? 0);
    if (step <= reached) return;
    [reached, isCutDue] = [step, true];
    void node1.powerOff();
  };
  // The console has the output of the resumed runs.
  node1.on('line', onOutput);
  async function typeAndFollow(): Promise<void> {
    const { stdout, stderr } = await node1.run(['pairbeat', ...addVolume], { onOutput });
    assert(isCutDue, stdout + stderr);
    while (isCutDue) {
      isCutDue = false;
      console.log(`  power cut at step ${reached}`);
      await until('the peer has given up the host', () => hasLost(node2, node1));
      await node1.powerOn();
      await until('the run reaches another step or ends', async () => isCutDue || (await hasEnded(node1)));
    }
  }
  await typeAndFollow();
  // Before the ban of the first step, the service still fails over. The resumed run then refuses the old folder.
  if (reached === 1) {
    console.log('  the run was undone');
    await until('the pair can fail over', () => canFailOver(node1));
    await node1.must(['pairbeat', 'move', node1.name]);
    await typeAndFollow();
  }
  node1.off('line', onOutput);
}
