/** `npm test -- hosts [PACKAGE]`: checks that the test hosts do what they promise. It is also an example of their use. */
import { once } from 'node:events';
import { exitCode, reportCheck } from '../../support/results.ts';
import { within } from './commands.ts';
import { checkDisk } from './disk-checks.ts';
import { enterHosts } from './enter.ts';
import type { Host } from './host.ts';

await enterHosts(import.meta.url, { packageFile: process.argv[2] }, async (site) => {
  const [node1, node2] = site.hosts;
  const bootId = (host: Host): Promise<string> => host.must(['cat', '/proc/sys/kernel/random/boot_id']);
  const fence = async (action: string): Promise<number> =>
    (await node1.run(['fence_strip'], { input: `action=${action}\nplug=node2\n` })).code;
  /** A refused connection shows that packets pass both ways. */
  const reachesPeer = async (): Promise<boolean> =>
    (await node1.run(['timeout', '5', 'bash', '-c', ': </dev/tcp/10.9.9.2/9'])).stderr.includes('refused');

  await site.install();
  await checkDisk(node1);
  site.configure(['realtime off']);
  reportCheck('the package is installed', (await node2.run(['pairbeat', '--version'])).code === 0);
  reportCheck('the hosts reach each other', await within(60_000, reachesPeer));
  await site.network.block();
  reportCheck('a blocked network passes nothing', !(await reachesPeer()));
  reportCheck('the power strip answers meanwhile', (await fence('status')) === 0);
  await site.network.unblock();
  await site.network.pull(node1, 'eth1');
  reportCheck('a pulled cable has no carrier', (await node1.must(['cat', '/sys/class/net/eth1/carrier'])) === '0\n');
  await site.network.plug(node1, 'eth1');
  await site.network.dropFragments(true);
  reportCheck('small packets pass while fragments are dropped', await within(60_000, reachesPeer));

  const first = await bootId(node2);
  node2.freeze();
  reportCheck('a frozen host runs nothing', (await node2.run(['true'], { timeoutMs: 1000 })).code === 124);
  reportCheck(
    'the fence agent switches a host off',
    (await fence('off')) === 0 && !node2.isUp && (await fence('status')) === 2,
  );
  await fence('on');
  const second = await bootId(node2);
  reportCheck('the host boots again with its disk', second !== first && node2.read('/etc/ha.d/ha.cf') !== '');
  const isBack = once(node2, 'up');
  await within(60_000, async () => (await node2.run(['systemctl', 'start', '--no-block', 'reboot.target'])).code === 0);
  await isBack;
  reportCheck('a host that reboots comes back', (await bootId(node2)) !== second);
  return exitCode();
});
