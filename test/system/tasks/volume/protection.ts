/** The two ways in which the pair ends a lost node. */
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { startWeekWitness } from '../../week/witness.ts';
import { isProtected } from '../pair.ts';

/** A fenced node stays off, so the story decides when it returns. */
export async function addStripThatStaysOff({ hosts: [node1] }: KernelSite): Promise<void> {
  const input = `primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"
property stonith-enabled=true stonith-action=off
commit
`;
  await node1.must(['crm', 'configure'], { input });
  await isProtected(node1);
}

/** Follows docs/configure/watchdog.md and witness.md, and removes the fence device. */
export async function replaceStripWithWitness(site: KernelSite): Promise<void> {
  const [node1] = site.hosts;
  const { argv, input = '' } = (await startWeekWitness(site, 'etcd')).add;
  await site.both(async (host) => {
    await host.write('/etc/modules-load.d/softdog.conf', 'softdog\n');
    await host.write('/etc/systemd/system.conf', '[Manager]\nRebootWatchdogSec=0\n');
    await host.must(['sh', '-ec', 'modprobe softdog; systemctl daemon-reexec']);
  });
  for (const host of site.hosts) await host.must([...argv, '--watchdog', '/dev/watchdog'], { input });
  await node1.must(['crm', 'configure', 'property', 'stonith-enabled=false']);
  await node1.must(['crm', '--force', 'configure', 'delete', 'strip']);
  await site.both((host) => host.must(['sync']));
  await isProtected(node1);
}
