/** A lab test with a qnetd that has a host name, and an IPv6 address in the network of a service address. */
import { createSocket } from 'node:dgram';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { Pair } from '../../../../src/demo/lab/pair.ts';
import { execOrThrow } from '../../../../src/demo/lab/processes.ts';
import { startQnetd } from '../../../unit/io/witness/qnetd/qnetd-server.ts';
import { authkeys, must } from '../recipes/database-pair.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { installCredentials, missingServer, planWitnessNetwork, untilProtected, witnessDevice } from './server.ts';

const serverAddress = 'fd77::9';
const serviceAddress = 'fd77::100';

async function replaceFile(host: Host, name: string, text: string): Promise<void> {
  writeFileSync(join(host.storage, name), text);
  await must(host, 'mount', '--bind', join(host.storage, name), `/etc/${name}`);
}

async function untilOutput(host: Host, argv: readonly string[], holds: (text: string) => boolean): Promise<string> {
  return eventually(`the output of ${argv.join(' ')}`, async () => (await host.exec(argv)).stdout, holds);
}

const untilServing = (host: Host): Promise<string> =>
  untilOutput(host, ['ip', '-6', 'address'], (text) => text.includes(serviceAddress));

async function run(context: LabTestContext): Promise<void> {
  const missing = missingServer('qnetd');
  if (missing !== undefined) context.skip(missing);
  const lab = await context.lab(planWitnessNetwork().labOptions);
  const [node1, node2] = [lab.host('node1'), lab.host('node2')];
  const bridge = lab.bridge(witnessDevice);
  writeFileSync(`/proc/sys/net/ipv6/conf/${bridge}/disable_ipv6`, '0');
  const setUp = [
    'link set lo up',
    `link set ${bridge} address 02:50:62:ff:ff:09`,
    `addr add ${serverAddress}/64 dev ${bridge} nodad`,
  ];
  await execOrThrow('ip', ['-batch', '-'], `${setUp.join('\n')}\n`);
  const server = await startQnetd({ host: serverAddress, hasPriority: true });
  const silentNameServer = createSocket('udp6').bind(53, serverAddress);
  try {
    installCredentials(lab, server.configurationFor('lab'));
    for (const [index, host] of lab.hosts.entries()) {
      await must(host, 'ip', 'address', 'add', `fd77::${index + 1}/64`, 'dev', witnessDevice, 'nodad');
      await must(host, 'ip', '-6', 'route', 'add', 'default', 'via', serverAddress);
      await replaceFile(host, 'hosts', `${serverAddress} arbiter\n`);
      await replaceFile(host, 'resolv.conf', `nameserver ${serverAddress}\noptions timeout:30\n`);
    }
    const pair = new Pair(lab, {
      keepaliveMs: 800,
      deadtimeMs: 4000,
      links: ['bcast eth1'],
      authkeys,
      haresources: `node1 IPv6addr::${serviceAddress}/64/${witnessDevice}\n`,
      pairbeatConf: `witness qnetd arbiter:${server.port} name=lab\n`,
    });
    await pair.startBoth();
    await untilProtected(pair);
    await untilServing(node1);

    for (const host of lab.hosts) writeFileSync(join(host.storage, 'hosts'), '');
    await server.wipe();
    // A slow connection may fall back to the service address, so the test does not require this of all.
    await untilOutput(node1, ['ss', '-Htn', 'state', 'established'], (text) => text.includes('[fd77::1]'));
    const { stdout, stderr } = await pair.run(node1, 'pairbeat', 'check');
    expectEqual(`${stdout}${stderr}`.includes("machine's own address"), false, 'a warning about the service address');

    await pair.stop(node2);
    await pair.start(node2);
    await untilProtected(pair);
    node1.crash();
    await untilServing(node2);
  } finally {
    silentNameServer.close();
    await server.close();
  }
}

export const connectionsTest: LabTest = labTest(
  'witness qnetd: connections need neither the name server nor the service address',
  run,
  600_000,
);
