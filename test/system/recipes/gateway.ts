/** The gateway recipe. The inner client has a network namespace on the switch of eth1, and this program is the outer server. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { must } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress, switchOf } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { basePackages, serviceAddress } from '../tasks/pair.ts';
import { statusOn } from '../units/pair.ts';
import { InitPage } from './init-page.ts';
import { expectNoWarnings, until } from './pair.ts';
import type { InitRecipe } from './recipe.ts';

const innerAddress = '10.9.9.100';
const port = 7000;

/** Returns the server's end of a connection whose client echoes everything. */
async function connectFromInside(): Promise<Socket> {
  const ip = (lines: string[], ...options: string[]): Promise<string> =>
    must(['ip', ...options, '-batch', '-'], { input: `${lines.join('\n')}\n` });
  await ip([
    'netns add inner',
    'link add inner type veth peer name eth0 netns inner',
    `link set inner master ${switchOf('eth1')} up`,
  ]);
  await ip(
    ['link set eth0 up', 'address add 10.9.9.50/24 dev eth0', `route add default via ${innerAddress}`],
    '-netns',
    'inner',
  );
  const server = createServer().listen(port, clientAddress);
  const echo = `const socket = net.connect(${port}, '${clientAddress}'); socket.pipe(socket)`;
  spawn('nsenter', ['--net=/run/netns/inner', process.execPath, '-e', echo], { stdio: 'inherit' });
  const [socket] = await once(server, 'connection', { signal: AbortSignal.timeout(60_000) });
  return socket;
}

function steps(site: Site): Story {
  const [node1, node2] = site.hosts;
  const page = new InitPage('recipes/gateway.md');
  const traffic = { sent: 0, echoed: 0, error: undefined as Error | undefined };
  const continuesThrough = async (host: Host): Promise<void> => {
    await until(`${host.name} is the gateway`, () => host.hasAddress(serviceAddress) && host.hasAddress(innerAddress));
    const { sent } = traffic;
    await until('the connection carries new data', () => traffic.error !== undefined || traffic.echoed > sent);
    assert.ifError(traffic.error);
  };
  return {
    'the commands of the page work': async () => {
      await page.type(node1, 'pairbeat add address');
      const script = readFileSync(join(projectRoot, 'docs/recipes/gateway.sh'), 'utf8');
      await site.both((host) => host.write('/gateway.sh', script));
      await page.type(node1, 'sh gateway.sh');
      await node2.must(['sh', '/gateway.sh', '10.9.9.2', '10.9.9.1']);
      await node1.run(['pairbeat', 'readiness']);
      await expectNoWarnings(site, 'crm');
    },
    'an inner client reaches the outer server from the service address': async () => {
      const socket = await connectFromInside();
      assert.equal(socket.remoteAddress, serviceAddress);
      socket.on('data', ({ length }) => (traffic.echoed += length)).on('error', (error) => (traffic.error = error));
      setInterval(() => socket.write('.', () => (traffic.sent += 1)), 20).unref();
      await continuesThrough(node1);
    },
    'the connection survives a move': async () => {
      await node1.must(['pairbeat', 'move']);
      await continuesThrough(node2);
    },
    'the connection survives a power cut': async () => {
      await node2.powerOff();
      await continuesThrough(node1);
    },
    'the connection survives a move to the host that has booted since': async () => {
      await until('node2 has booted', () => node2.isUp);
      // The test hosts mask systemd-sysctl.
      await node2.must(['sysctl', '-p', '/etc/sysctl.d/gateway.conf']);
      await node1.run(['pairbeat', 'readiness']);
      await expectNoWarnings(site, 'crm');
      await node1.must(['pairbeat', 'move']);
      await continuesThrough(node2);
    },
    'the status of a pair with only addresses names a passive host without forwarding and rules': async () => {
      await node2.must(['pairbeat', 'remove', 'nginx', '--yes']);
      await node1.must(['sysctl', 'net.ipv4.ip_forward=0']);
      await node1.must(['nft', 'flush', 'ruleset']);
      await node2.run(['pairbeat', 'readiness']);
      const status = (await statusOn(node2)).replace(/\s+/g, ' ');
      assert.match(status, /ip_forward is 0/);
      assert.match(status, /postrouting of the table "ip gateway"/);
    },
  };
}

export const gateway: InitRecipe = { name: 'gateway:crm', packages: [...basePackages, 'conntrackd'], steps };
