/** The notify script and the files of docs/recipes/cloud, against a mock API on the client. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { haresourcesPage, Page } from './page.ts';
import { address, append, handOver, healthy, type Mode, timeoutMs } from './pair.ts';
import type { Recipe } from './recipe.ts';

export const cloud = (mode: Mode): Recipe => ({
  folder: 'cloud',
  mode,
  packages: ['curl'],
  hasFencing: false,
  steps: (site, page) => steps(site, page, mode),
});

class MockProvider {
  assignedTo: string | undefined;
  isFailing = false;
  readonly refused: string[] = [];
  readonly server: Server = createServer(async (request, response) => {
    const { server } = (await json(request)) as { server: string };
    const isAccepted = !this.isFailing && request.headers.authorization === 'Bearer TOKEN';
    if (isAccepted) this.assignedTo = server;
    else this.refused.push(server);
    response.writeHead(isAccepted ? 201 : 429).end();
  });
}

function steps(site: Site, page: Page, mode: Mode): Story {
  const [node1, node2] = site.hosts;
  const provider = new MockProvider();
  const followsAddress = (): Promise<void> =>
    waitUntil(
      'the provider has the only node with the address',
      timeoutMs,
      () =>
        site.hosts.every((host) => host.hasAddress(address) === (provider.assignedTo === host.name)) &&
        provider.assignedTo !== undefined,
    );
  const refusal = (host: Host): Promise<void> =>
    waitUntil(`${host.name} is refused`, timeoutMs, () => provider.refused.includes(host.name));
  return {
    'the active node claims the address': async () => {
      await once(provider.server.listen(0, clientAddress).unref(), 'listening');
      const origin = `http://${clientAddress}:${(provider.server.address() as AddressInfo).port}`;
      const request = page.code('url = ').replace(/https:\/\/[^/]+/, origin);
      assert.ok(request.includes(origin));
      for (const host of site.hosts) {
        await page.type(host, 'install ');
        host.write('/etc/ha.d/claim-address.curl', request.replace('SERVER_ID', host.name), 0o600);
        append(host, '/etc/ha.d/pairbeat.conf', page.code('notify master'));
        if (mode === 'haresources') host.write('/etc/ha.d/haresources', `node1 ${address}/24\n`);
        await page.type(host, 'pairbeat reload');
      }
      const primitive = `primitive address IPaddr2 params ip=${address} cidr_netmask=24 meta resource-stickiness=100\n`;
      if (mode === 'crm') await node1.must(['crm', 'configure', 'load', 'update', '-'], { input: primitive });
      await followsAddress();
      await site.both((host) => new Page(site, haresourcesPage).type(host, 'pairbeat check'));
    },
    'the node that keeps the address after a split claims it again': async () => {
      await site.network.block();
      await waitUntil('node2 has claimed the address', timeoutMs, () => provider.assignedTo === node2.name);
      provider.assignedTo = undefined;
      await site.network.unblock();
      await followsAddress();
      await site.both((host) => host.run(['pairbeat', 'acknowledge-split']));
    },
    'while the API fails, only the node with the address keeps trying': async () => {
      const first = node1.hasAddress(address) ? node1 : node2;
      const second = site.peerOf(first);
      await healthy(second);
      provider.isFailing = true;
      provider.assignedTo = undefined;
      await first.powerOff();
      await refusal(second);
      await first.powerOn();
      await handOver(second);
      await refusal(first);
      const hasEnded = async (): Promise<boolean> => (await second.run(['pgrep', '-f', 'claim-address'])).code === 1;
      await waitUntil(`the script on ${second.name} has ended`, timeoutMs, hasEnded);
      provider.isFailing = false;
      await followsAddress();
    },
  };
}
