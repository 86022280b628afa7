/** `npm test -- recipes lvs`: the LVS recipe on the pair of `pairbeat init`, on hosts with their own kernels. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import type { KernelHost } from '../hosts/kernels/host.ts';
import { enterKernelHosts, type KernelSite } from '../hosts/kernels/site.ts';
import { clientAddress } from '../hosts/network.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { addStrip, basePackages, initPair, isProtected, serviceAddress } from '../tasks/pair.ts';
import { settled, until } from '../tasks/volume-life/pair.ts';
import { statusOn } from '../units/pair.ts';
import { InitPage } from './init-page.ts';
import { RealServer } from './real-server.ts';
import { addToClient, answersOf, manyClients, request } from './web-client.ts';

const page = new InitPage('recipes/lvs/README.md');
const file: string = '/etc/ldirectord.cf';
const direct: string = `${page.code('autoreload')}\n`;
const answered = answersOf(serviceAddress);
const oneClient: readonly string[] = new Array<string>(6).fill(clientAddress);

const balancesOver = (servers: readonly RealServer[]): Promise<void> =>
  answered(
    servers.map(({ address }) => address),
    oneClient,
  );

const serversOf = (clients: readonly string[]): Promise<string[]> =>
  Promise.all(clients.map((client) => request(serviceAddress, client, 60_000)));

const lists = (director: KernelHost, table: RegExp): Promise<void> =>
  until(`${director.name} lists ${table}`, async () => table.test(await director.must(page.command('ipvsadm'))));

function story(site: KernelSite): Story {
  const [node1, node2] = site.hosts;
  const bothHashed = /mh persistent 600\n( +-> .*\n){2}/;
  let servers: readonly RealServer[];

  async function edit(director: KernelHost, text: string): Promise<void> {
    await director.write(file, text);
    await director.must(['pairbeat', 'files', 'sync', '--yes']);
  }

  async function survivesPowerCut(director: KernelHost): Promise<void> {
    await site.both((host) => host.must(['sync']));
    await director.powerOff();
    await balancesOver(servers);
  }

  return {
    'pairbeat init sets a pair up': async () => {
      // The installation of the package enables and starts its unit.
      await site.both((host) => host.must(['systemctl', 'enable', '--now', 'ldirectord']));
      await initPair(site, '--deadtime', '15');
      await addStrip(site);
    },
    'with direct routing, both real servers answer one client': async () => {
      const setUp = page.command('sysctl -w');
      servers = await Promise.all([211, 212].map((last) => RealServer.up('eth0', `192.168.122.${last}`, 80, setUp)));
      await site.both((host) => page.type(host, 'systemctl stop'));
      await node1.write(file, direct);
      await page.type(node1, 'pairbeat remove');
      await balancesOver(servers);
      await isProtected(node1);
    },
    'a dead real server gets no requests, and returns': async () => {
      servers[0]!.kill();
      await balancesOver(servers.slice(1));
      servers[0]!.start();
      await balancesOver(servers);
    },
    'direct routing survives a power cut': () => survivesPowerCut(node1),
    'with persistence, the new director gives each client its former server': async () => {
      await settled(site);
      for (const client of manyClients) await addToClient(client);
      await edit(node2, direct.replace(/ *scheduler=wrr/, page.code('scheduler=mh')));
      await lists(node2, bothHashed);
      const before = await serversOf(manyClients);
      assert.deepEqual(new Set(before), new Set(servers.map(({ address }) => address)));
      await node2.must(['pairbeat', 'move']);
      await lists(node1, bothHashed);
      assert.deepEqual(await serversOf(manyClients), before);
      await lists(node2, /InActConn\n$/);
    },
    'a client keeps its server when another one joins': async () => {
      const [joining, staying] = servers;
      joining!.kill();
      await answered([staying!.address], manyClients);
      joining!.start();
      await lists(node1, bothHashed);
      assert.deepEqual(new Set(await serversOf(manyClients)), new Set([staying!.address]));
    },
    'with NAT, both real servers answer one client': async () => {
      const setUp = page.command('ip route');
      servers = await Promise.all([201, 202].map((last) => RealServer.up('eth1', `10.9.9.${last}`, 8080, setUp)));
      await edit(node1, direct.replace(/( *real=.*\n)+/, `${page.code('real=10.')}\n`));
      await site.both((host) => page.type(host, 'echo net.'));
      await page.type(node1, 'pairbeat add address');
      await balancesOver(servers);
      await until('the status has no finding', async () => (await statusOn(node1)).startsWith('PROTECTED'));
    },
    'NAT survives a power cut': () => survivesPowerCut(node1),
  };
}

await enterKernelHosts(import.meta.url, [...basePackages, 'ldirectord'], async (site) => {
  if (!(await reportStory('lvs', story(site)))) {
    site.keepLogs(join(projectRoot, 'tmp/host-recipes-lvs'));
    for (const host of site.hosts) console.log(await statusOn(host), (await host.run(page.command('ipvsadm'))).stdout);
  }
  return exitCode();
});
