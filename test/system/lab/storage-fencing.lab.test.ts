/**
 * Lab tests of storage fencing in both modes. The fence agent keeps the reservations in a folder that both hosts see:
 * a node has access while a file has its name.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from './runner.ts';
import { openScene } from './scene.ts';

const networks = ['eth0', 'eth1'];

const agent = (disk: string): string => `#!/bin/sh
while IFS== read -r name value; do case $name in action) action=$value ;; plug) plug=$value ;; esac; done
self=$(uname -n)
case $action in on | off) echo "$self $action $plug" >>${disk}/calls ;; esac
case $action in
metadata) echo '<parameter name="plug"/><action name="on" on_target="1" automatic="1"/><action name="off"/><action name="status"/><action name="monitor"/>' ;;
on) [ ! -e ${disk}/broken-$self ] && : >${disk}/$plug ;;
off) [ -e ${disk}/$self ] && [ ! -e ${disk}/loses-$self ] && rm -f ${disk}/$plug ;;
status) [ -e ${disk}/$plug ] || exit 2 ;;
esac
`;

const withStorageDevice = (text: string): string =>
  text
    .replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    .replace('</resources>', '<primitive id="disk" class="stonith" type="fence_disk"/></resources>');

async function openStorage(context: LabTestContext, mode: 'haresources' | 'crm', broken?: string) {
  const extra = [mode === 'crm' ? 'crm respawn' : 'stonith_host * fence_disk devices=/dev/shared'];
  const scene = await openScene(context, { start: false, links: networks.map((device) => `bcast ${device}`), extra });
  const disk = join(scene.node1.storage, 'disk');
  mkdirSync(disk);
  if (broken !== undefined) writeFileSync(join(disk, `broken-${broken}`), '');
  for (const host of [scene.node1, scene.node2]) {
    host.writeFile('stonith/fence_disk', agent(disk), 0o755);
    if (mode === 'crm') writeCib(host, withStorageDevice(cib()));
  }
  await scene.pair.startBoth();
  const protectionIs = (host: Host, text: string) =>
    eventually(
      `${host.name} reports "${text}"`,
      () => scene.pair.status(host),
      (report) => report?.protection.reason.includes(text) === true,
    );
  const calls = (): string[] => readFileSync(join(disk, 'calls'), 'utf8').trim().split('\n');
  return { ...scene, disk, protectionIs, calls };
}

export const storageFencingTests: readonly LabTest[] = [
  ...(['haresources', 'crm'] as const).map((mode) =>
    labTest(
      `storage fencing (${mode}): a fenced node releases everything, and unfences itself on its return`,
      async (context) => {
        const scene = await openStorage(context, mode);
        const { pair, probe, disk, protectionIs, calls } = scene;
        const { home, other } = await homeOf(scene);
        await protectionIs(other, 'protects the shared storage');
        expectEqual(calls().sort(), ['node1 on node1', 'node2 on node2'], 'the first calls');
        // The standby node wins the split, because the attempts of the active one fail.
        writeFileSync(join(disk, `loses-${home.name}`), '');
        for (const device of networks) await home.cut({ device });
        await probe.steady({ owner: other.name });
        await eventually('the fenced node stops its service', () => !pair.httpdRuns(home), Boolean);
        await protectionIs(home, 'has not been seen');
        expectEqual(existsSync(join(disk, home.name)), false, 'the fenced node has access while it is alone');
        for (const device of networks) await home.heal({ device });
        await protectionIs(other, 'protects the shared storage');
        await eventually(
          'it is unfenced',
          () => calls().at(-1),
          (call) => call === `${home.name} on ${home.name}`,
        );
      },
    ),
  ),

  labTest('storage fencing (crm): resources avoid a node whose unfencing fails', async (context) => {
    const { pair, probe, node1, node2, disk, protectionIs } = await openStorage(context, 'crm', 'node1');
    await probe.steady({ owner: 'node2' });
    await protectionIs(node2, 'could not give node1 access');
    expectEqual(pair.httpdRuns(node1), false, 'the service runs on node1');
    rmSync(join(disk, 'broken-node1'));
    await protectionIs(node2, 'protects the shared storage');
  }),
];
