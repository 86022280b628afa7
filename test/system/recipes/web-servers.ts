/** The recipes of docs/migrate/recipes.md, with Debian's nginx and HAProxy. */
import assert from 'node:assert/strict';
import type { Server } from 'node:http';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { haresourcesPage, type Page, workFolder } from './page.ts';
import { activeHost, address, append, expectNoWarnings, handOver, healthy, installHaresources, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { addToClient, answersOf, manyClients, startBackend } from './web-client.ts';

const webRecipe = (folder: string, steps: Recipe['steps']): Recipe => ({
  folder,
  page: haresourcesPage,
  mode: 'haresources',
  packages: ['nginx', 'haproxy', 'nftables', 'resource-agents', 'curl'],
  steps,
});

const answered = answersOf(address);

const writeIndexPages = (site: Site): Promise<unknown> =>
  site.both((host) => host.write('/var/www/html/index.html', host.name));

/** The steps of a recipe whose `program` runs only on the node with the address. */
function movingService(site: Site, page: Page, program: string, served: (host: Host) => Promise<void>): Story {
  const [node1, node2] = site.hosts;
  const servedOnlyBy = async (host: Host): Promise<void> => {
    await until(`${host.name} has the address`, () => host.hasAddress(address));
    await served(host);
    await expectNoWarnings(site, 'haresources');
    assert.ok(!site.peerOf(host).hasAddress(address));
    assert.equal((await site.peerOf(host).run(['pgrep', '-x', program])).code, 1);
  };
  return {
    'node1 serves, without a warning': async () => {
      await installHaresources(site, page);
      await servedOnlyBy(node1);
    },
    [`a killed ${program} is restarted`]: async () => {
      await node1.must(['kill', '-KILL', ...(await node1.must(['pidof', program])).trim().split(' ')]);
      await served(node1);
    },
    'node2 serves after a power cut': async () => {
      await node1.powerOff();
      await servedOnlyBy(node2);
    },
    'node1 takes the service back': async () => {
      await handOver(node2);
      await servedOnlyBy(node1);
    },
  };
}

export const addressAndNginx: Recipe = webRecipe('address-and-nginx', (site, page) => ({
  'each node has a page': async () => {
    await writeIndexPages(site);
    // The recipe for the source address runs the unit, so this one takes the page's alternative, the init script.
    const line = page.file('haresources').replace(page.code('systemd::'), 'nginx');
    await site.both((host) => host.write(`${workFolder}/haresources`, line));
  },
  ...movingService(site, page, 'nginx', (host) => answered([host.name])),
  'with nginx on both nodes, the check moves the address away from a dead one': async () => {
    await site.both(async (host) => {
      await host.must(['systemctl', 'stop', 'heartbeat']);
      host.write('/etc/ha.d/haresources', `node1 ${address}/24/eth0\n`);
      append(host, '/etc/ha.d/pairbeat.conf', page.code('check nginx'));
    });
    await site.both((host) => host.must(['systemctl', 'start', 'nginx']));
    await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
    await expectNoWarnings(site, 'haresources');
    const active = await activeHost(site);
    await active.must(['systemctl', 'stop', 'nginx']);
    await answered([site.peerOf(active).name]);
  },
}));

export const haproxy: Recipe = webRecipe('haproxy', (site, page) => {
  const clients = new Array<string>(6).fill(clientAddress);
  let web1: Server;
  return {
    'two web servers run': async () => {
      web1 = await startBackend('192.168.122.201', () => 'web1');
      await startBackend('192.168.122.202', () => 'web2');
    },
    ...movingService(site, page, 'haproxy', () => answered(['web1', 'web2'], clients)),
    'a dead web server gets no requests': async () => {
      web1.close().closeAllConnections();
      await answered(['web2'], clients);
    },
  };
});

export const sourceAddress: Recipe = webRecipe('source-address', (site, page) => ({
  "nginx is the proxy of a server that answers with its client's address": async () => {
    await startBackend('192.168.122.201', ({ socket }) => socket.remoteAddress);
    const proxy = 'server { listen 80; location / { proxy_pass http://192.168.122.201:8080; } }\n';
    await site.both((host) => host.write('/etc/nginx/sites-available/default', proxy));
  },
  ...movingService(site, page, 'nginx', async (host) => {
    await answered([address]);
    assert.ok((await page.type(host, 'ip route get', { SERVER: '192.168.122.201' })).includes(page.code('src ')));
  }),
}));

export const stockAgent: Recipe = webRecipe('stock-agent', (site, page) => ({
  "the agent's parameters are listed and tried": async () => {
    assert.match(await site.hosts[0].must(page.code('pairbeat ra info').split(' ')), /configfile/);
    await page.type(site.hosts[0], 'pairbeat ra test');
  },
  ...movingService(site, page, 'nginx', () => answered(['all is well'])),
}));

export const oneAddressTwoServers: Recipe = webRecipe('one-address-two-servers', (site, page) => {
  const [node1, node2] = site.hosts;
  const bothServe = async (): Promise<void> => {
    await answered([node1.name, node2.name], manyClients);
    await expectNoWarnings(site, 'haresources');
    await page.type(node1, 'pairbeat shares');
  };
  return {
    'both nodes serve, without a warning': async () => {
      for (const client of manyClients) await addToClient(client);
      await writeIndexPages(site);
      await site.both((host) => host.must(['systemctl', 'enable', '--now', 'nginx']));
      await installHaresources(site, page);
      await bothServe();
    },
    'node2 serves all clients after a power cut': async () => {
      await node1.must(['systemctl', 'disable', 'heartbeat']);
      await node1.powerOff();
      await answered([node2.name], manyClients);
    },
    'node1 gets its share back': async () => {
      await node1.powerOn();
      await node1.must(['systemctl', 'enable', '--now', 'heartbeat']);
      await healthy(node1);
      await page.type(node1, 'hb_takeover');
      await bothServe();
    },
  };
});
