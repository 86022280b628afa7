/** The web recipes on the pair of `pairbeat init`, with Debian's nginx, Apache and HAProxy. */
import assert from 'node:assert/strict';
import type { Server } from 'node:http';
import { must } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { basePackages, serviceAddress } from '../tasks/pair.ts';
import { starts, statusOn } from '../units/pair.ts';
import { InitPage } from './init-page.ts';
import { append, expectNoWarnings, until } from './pair.ts';
import type { InitRecipe } from './recipe.ts';
import { addToClient, answersOf, manyClients, startBackend } from './web-client.ts';

const packages: readonly string[] = [...basePackages, 'apache2', 'haproxy'];
const answered = answersOf(serviceAddress);
const section = (heading: string): InitPage => new InitPage('recipes/web-servers.md', heading);

/** The installation of a package enables and starts its unit. The start fails where nginx has the port. */
const install = (site: Site, unit: string): Promise<unknown> =>
  site.both((host) => host.run(['systemctl', 'enable', '--now', unit]));

/** The steps after the set-up of a `program` that runs only on the node with the address. */
function failover(site: Site, program: string, served: () => Promise<void>): Story {
  const [node1, node2] = site.hosts;
  const servedOnlyBy = async (host: Host): Promise<void> => {
    await until(`${host.name} has the address`, () => host.hasAddress(serviceAddress));
    await served();
    await expectNoWarnings(site, 'crm');
    assert.ok(!site.peerOf(host).hasAddress(serviceAddress));
    assert.equal((await site.peerOf(host).run(['pgrep', '-x', program])).code, 1);
  };
  return {
    'node1 serves, without a warning': () => servedOnlyBy(node1),
    'node2 serves after a power cut, and node1 returns as the passive node': async () => {
      await node1.powerOff();
      await servedOnlyBy(node2);
    },
  };
}

const nginx = (site: Site): Story => ({
  'the commands of the page take a site that only node1 has': async () => {
    const [node1] = site.hosts;
    node1.write('/var/www/html/shop/index.html', 'shop');
    node1.write('/etc/nginx/sites-available/default', 'server { listen 80; root /var/www/html/shop; }\n');
    await node1.must(['systemctl', 'reload', 'nginx']);
    await section('nginx').type(node1, 'pairbeat add');
  },
  ...failover(site, 'nginx', () => answered(['shop'])),
});

const apache = (site: Site): Story => ({
  'the commands of the page replace nginx': async () => {
    const [node1] = site.hosts;
    await install(site, 'apache2');
    // nginx would answer with its own index.
    node1.write('/var/www/html/apache.html', 'apache');
    node1.write('/etc/apache2/conf-enabled/shop.conf', 'DirectoryIndex disabled\nDirectoryIndex apache.html\n');
    await section('Apache').type(node1, 'pairbeat remove');
  },
  ...failover(site, 'apache2', () => answered(['apache'])),
});

function haproxy(site: Site): Story {
  const page = section('HAProxy');
  const clients = new Array<string>(6).fill(clientAddress);
  let web1: Server;
  return {
    'the commands of the page replace nginx': async () => {
      web1 = await startBackend('192.168.122.201', () => 'web1');
      await startBackend('192.168.122.202', () => 'web2');
      await install(site, 'haproxy');
      append(site.hosts[0], '/etc/haproxy/haproxy.cfg', page.code('listen '));
      await page.type(site.hosts[0], 'pairbeat remove');
    },
    ...failover(site, 'haproxy', () => answered(['web1', 'web2'], clients)),
    'a configuration that HAProxy rejects is not copied': async () => {
      const [node1, node2] = site.hosts;
      const file = '/etc/haproxy/haproxy.cfg';
      const good = node1.read(file);
      append(node2, file, 'broken');
      const { stdout, stderr } = await node2.run(['pairbeat', 'files', 'sync', '--yes']);
      assert.match(stdout + stderr, /unknown\s+keyword/);
      assert.equal(node1.read(file), good);
    },
    'a dead web server gets no requests': async () => {
      web1.close().closeAllConnections();
      await answered(['web2'], clients);
    },
  };
}

function sourceAddress(site: Site): Story {
  const [node1, node2] = site.hosts;
  const page = section('Source address');
  const backend = '192.168.122.201';
  return {
    "nginx is the proxy of a server that answers with its client's address": async () => {
      await startBackend(backend, ({ socket }) => socket.remoteAddress);
      const proxy = `server { listen 80; location / { proxy_pass http://${backend}:8080; } }\n`;
      await site.both((host) => host.write('/etc/nginx/sites-available/default', proxy));
      await node1.must(['systemctl', 'reload', 'nginx']);
      await answered([node1.address]);
    },
    'the commands of the page work': () => page.type(node1, 'crm '),
    ...failover(site, 'nginx', () => answered([serviceAddress])),
    'the warning about a server that admits only the service address can be accepted': async () => {
      const rule = `ip daddr ${backend} ip saddr != ${serviceAddress} tcp dport 8080 reject`;
      await must(['nft', `table ip backend { chain input { type filter hook input priority 0; ${rule}; }; }`]);
      await until('the status names the backend', async () => {
        await node2.run(['pairbeat', 'readiness']);
        return (await statusOn(node2)).includes(backend);
      });
      await node2.must(page.command('pairbeat readiness'));
      await expectNoWarnings(site, 'crm');
      await answered([serviceAddress]);
    },
    'the undo gives the node its own source address back': async () => {
      await must(['nft', 'delete table ip backend']);
      await page.type(node2, 'pairbeat remove');
      await answered([node2.address]);
    },
  };
}

function oneAddressTwoServers(site: Site): Story {
  const [node1, node2] = site.hosts;
  const page = new InitPage('configure/cluster-ip.md');
  const bothServe = (): Promise<void> => answered([node1.name, node2.name], manyClients);
  const owners = (): Host[] => site.hosts.filter((host) => host.hasAddress(serviceAddress));
  return {
    'the command of the page works': async () => {
      for (const client of manyClients) await addToClient(client);
      await site.both((host) => host.write('/var/www/html/index.html', host.name));
      await page.type(node1, 'pairbeat request');
    },
    'both nodes serve, without a warning': () => bothServe().then(() => expectNoWarnings(site, 'crm')),
    'node1 serves all clients after a power cut, and node2 gets its share back': async () => {
      await node2.must(['systemctl', 'disable', 'heartbeat']);
      await site.syncSetUp();
      await node2.powerOff();
      await answered([node1.name], manyClients);
      await node2.powerOn();
      await node2.must(['systemctl', 'enable', '--now', 'heartbeat']);
      await bothServe();
    },
    'a hung nginx on node2 is restarted': async () => {
      const pid = (): Promise<string> => node2.must(['systemctl', 'show', '-P', 'MainPID', 'nginx']);
      const hung = await pid();
      await node2.must(['systemctl', 'kill', '--signal=STOP', 'nginx']);
      // A stop continues the hung processes, so they answer once more before the restart.
      await until('another nginx runs', async () => ![hung, '0\n'].includes(await pid()));
      await bothServe();
    },
    'node1 serves all clients while nginx cannot run on node2': async () => {
      node2.write('/etc/nginx/conf.d/broken.conf', 'broken');
      await node2.must(['systemctl', 'kill', '--signal=KILL', 'nginx']);
      await answered([node1.name], manyClients);
      node2.remove('/etc/nginx/conf.d/broken.conf');
      await node1.must(['pairbeat', 'cleanup']);
      await bothServe();
    },
    'the undo leaves one node with the address and nginx': async () => {
      await page.type(node1, 'pairbeat standby');
      await until('one node has the address', () => owners().length === 1);
      await expectNoWarnings(site, 'crm');
      await answered([owners()[0]!.name], manyClients);
      assert.equal(await starts(site.peerOf(owners()[0]!), 'nginx'), false, 'The unit guard has not returned.');
    },
  };
}

export const initRecipes: readonly InitRecipe[] = [
  { name: 'nginx:crm', packages, steps: nginx },
  { name: 'apache:crm', packages, steps: apache },
  { name: 'haproxy:crm', packages, steps: haproxy },
  { name: 'source-address:crm', packages, steps: sourceAddress },
  { name: 'one-address-two-servers:crm', packages, steps: oneAddressTwoServers },
];
