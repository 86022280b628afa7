/** docs/recipes/redis, with Debian's Redis and a name server that never answers. */
import assert from 'node:assert/strict';
import { address } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { replicationSteps } from './replicated.ts';

const silentNameServer =
  'table inet dns { chain i { type filter hook input priority 0; udp dport 53 drop; }; chain o { type filter hook output priority 0; udp dport 53 meta skuid redis counter; }; }';

const password = 'secret4redis';
const client = ['env', `REDISCLI_AUTH=${password}`, 'redis-cli'];

export const redis: Recipe = {
  folder: 'redis',
  mode: 'crm',
  packages: ['redis-server', 'resource-agents', 'nftables'],
  steps: (site, page) => ({
    'the steps of the page work, and Redis asks no name server': async () => {
      await site.both(async (host) => {
        host.write('/etc/resolv.conf', 'nameserver 127.0.0.1\n');
        await host.must(['nft', silentNameServer]);
        // The installation of the package starts the server.
        await host.must(['systemctl', 'enable', '--now', 'redis-server']);
        await page.type(host, 'systemctl disable', { PASSWORD: password });
      });
      await page.type(site.hosts[0], 'crm -w configure load');
      await site.both(async (host) => assert.match(await host.must(['nft', 'list table inet dns']), /packets 0 /));
    },
    'a client without the password is refused': async () => {
      const { stdout, stderr } = await site.hosts[0].run(['redis-cli', '-h', site.hosts[1].address, 'ping']);
      assert.match(stdout + stderr, /NOAUTH/);
    },
    ...replicationSteps(site, {
      port: 6379,
      healthyState: 'asynchronous',
      write: (primary) => primary.must([...client, '-e', '-h', address, 'rpush', 'ledger', 'x']),
      count: async (host) => Number((await host.run([...client, 'llen', 'ledger'])).stdout),
    }),
  }),
};
