/** The two ways in which the pair ends a lost node. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { WitnessServer } from '../../../unit/io/witness/witness-server.ts';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { clientAddress } from '../../hosts/network.ts';
import { startServer } from '../../lab/witness/server.ts';
import { until } from './pair.ts';

/** Until the folder is a volume, the database stays with its data. The status names that only if the protection works. */
const isProtected = (host: KernelHost): Promise<unknown> =>
  until('the pair is PROTECTED, or only its data stays', async () => {
    const protection = (await host.status())?.protection;
    return protection?.state === 'PROTECTED' || protection?.reason.includes('keeps data in') === true;
  });

/** A fenced node stays off, so the story decides when it returns. */
export async function addStripThatStaysOff({ hosts: [node1] }: KernelSite): Promise<void> {
  const input = `primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"
property stonith-enabled=true stonith-action=off
commit
`;
  await node1.must(['/usr/lib/pairbeat/bin/crm', 'configure'], { input });
  await isProtected(node1);
}

/** A TLS handshake takes seconds on a busy host of this kind, and the witness's timeouts follow from the deadtime. */
const witnessDeadtime: string = '12';

/**
 * Writes what `pairbeat witness add --watchdog` writes, and restarts both hosts. That command restarts the running daemons,
 * which these hosts are too slow for.
 */
export async function replaceStripWithWitness(
  site: KernelSite,
  deadtime: string = witnessDeadtime,
): Promise<WitnessServer> {
  const [node1] = site.hosts;
  const server = await startServer('etcd', clientAddress);
  const { addresses, name, credentialsDirectory } = await server.configurationFor('volume');
  await node1.must(['crm', '--force', 'configure', 'property', 'stonith-enabled=false']);
  await node1.must(['crm', '--force', 'configure', 'delete', 'strip']);
  const copies = readdirSync(credentialsDirectory)
    .filter((file) => file === 'user' || file.endsWith('.pem'))
    .map((file) => site.share(join(credentialsDirectory, file)));
  const configure = `install -d -m 700 /etc/ha.d/witness; install -m 600 ${copies.join(' ')} /etc/ha.d/witness
echo softdog >/etc/modules-load.d/softdog.conf
printf '[Manager]\\nRebootWatchdogSec=0\\n' >/etc/systemd/system.conf
sed -i -e 's/^deadtime .*/deadtime ${deadtime}/' -e 's/^initdead .*/initdead 60/' -e '$a watchdog /dev/watchdog' /etc/ha.d/ha.cf
echo 'witness etcd ${addresses.join(' ')} name=${name}' >>/etc/ha.d/pairbeat.conf
sync`;
  await site.both((host) => host.must(['sh', '-ec', configure]));
  await site.both((host) => host.powerOff());
  await site.powerOn();
  await isProtected(node1);
  // As after `witness add`. Otherwise a host that is sick but in contact could not be made to reset itself.
  await node1.must(['crm', 'configure', 'property', 'stonith-enabled=true']);
  // Before the set-up, only node1 has the data.
  await node1.must(['pairbeat', 'move', node1.name]);
  return server;
}
