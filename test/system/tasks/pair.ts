/** The pair from which the stories of the tasks begin: nginx under `pairbeat init`, with the power strip as fence device. */
import type { AnyHost, AnySite } from '../hosts/any-host.ts';
import { run } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';

export const basePackages = ['nginx-light', 'openssh-server', 'openssh-client', 'curl', 'nftables'];
export const dockerPackages = ['docker.io', 'docker-cli', 'docker-compose', 'iptables'];
export const serviceAddress = '192.168.122.120';

export const activeHost = (site: Site): Host => site.hosts.find((host) => host.hasAddress(serviceAddress))!;

export const isServed = (url = `http://${serviceAddress}/`): Promise<unknown> =>
  until(
    `the client gets ${url}`,
    async () => (await run(['curl', '-fsk', '--noproxy', '*', '-m', '2', url])).code === 0,
  );

export const isProtected = (host: AnyHost): Promise<unknown> =>
  until('the pair is PROTECTED', async () => /\bPROTECTED\b/.test(await statusOn(host)));

/** ssh is stopped afterwards, because the tasks must not need it. Returns what the command has printed. */
export const initPair = (site: AnySite, ...options: string[]): Promise<string> =>
  initPairWith(site, undefined, options);

/** Does the same with another package than the tested one. */
export async function initPairWith(site: AnySite, file: string | undefined, options: string[]): Promise<string> {
  const [node1, node2] = site.hosts;
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
  await node1.write('/root/.ssh/known_hosts', `* ${await node2.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
  await node2.write('/root/.ssh/authorized_keys', await node1.read('/root/.ssh/id_ed25519.pub'));
  await systemctl(node2, 'start', 'ssh');
  await site.install(file);
  const printed = await pairbeat(
    node1,
    'init',
    'node2',
    '--address',
    serviceAddress,
    '--service',
    'nginx',
    '--deadtime',
    '5',
    '--no-drill',
    '--yes',
    ...options,
  );
  await systemctl(node2, 'stop', 'ssh');
  return printed;
}

export async function addStrip({ hosts: [node1] }: AnySite): Promise<void> {
  const input =
    'primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"\nproperty stonith-enabled=true\ncommit\n';
  await node1.must(['crm', 'configure'], { input });
  await isProtected(node1);
}

export async function printState(site: Site): Promise<void> {
  for (const host of site.hosts) {
    const journal = await host.run(['journalctl', '-n', '40', '-u', 'pairbeat-resume', '-u', 'heartbeat']);
    console.log(await statusOn(host), journal.stdout, host.read('/var/log/ha-log').slice(-3000));
  }
}
