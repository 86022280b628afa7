/** `pairbeat replace` on a pair with a volume. */
import assert from 'node:assert/strict';
import { spareDisks } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { settled, shell, until } from './pair.ts';

const folder = '/var/www';

export function replacement(site: KernelSite): Story {
  const [node1, node2] = site.hosts;
  const setFenceAction = (action: string) =>
    node1.must(['/usr/lib/pairbeat/bin/crm', 'configure', 'property', `stonith-action=${action}`]);
  return {
    'a new host with blank disks gets a copy, while the survivor keeps serving': async () => {
      const [active] = await settled(site);
      if (!(await active.read('/proc/mounts')).includes(` ${folder} `))
        await active.must(['pairbeat', 'add', 'volume', folder, '--size', '64M', '--yes']);
      await setFenceAction('off');
      await node2.wipe();
      await until('the survivor serves', async () => (await node1.run(['curl', '-fs', 'localhost'])).code === 0);
      await node1.write(`${folder}/alone`, 'without a peer\n');
      const server = await node1.read('/run/nginx.pid');

      await site.powerOn();
      await site.install(undefined, [node2]);
      await node2.write('/root/.ssh/authorized_keys', await node1.read('/root/.ssh/id_ed25519.pub'));
      await shell(node2, `vgcreate vg0 ${spareDisks[0]}; systemctl start ssh`);
      assert.match(await node1.must(['pairbeat', 'replace', 'node2', '--yes']), /\bPROTECTED\b/);
      assert.equal(await node1.read('/run/nginx.pid'), server);
      assert.match((await node2.run(['touch', `${folder}/new`])).stderr, /not permitted/);
      await setFenceAction('reboot');
    },
    'the new host serves that copy after a power cut of the survivor': async () => {
      await settled(site);
      await node1.powerOff();
      await until('the new host has the file', async () => (await node2.read(`${folder}/alone`)) !== '');
      assert.equal(await node2.read(`${folder}/alone`), 'without a peer\n');
    },
  };
}
