/** docs/recipes/mariadb, with Debian's MariaDB and HAProxy. */
import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import type { Host } from '../hosts/host.ts';
import { workFolder } from './page.ts';
import { activeHost, address, expectNoWarnings, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { replicationSteps } from './replicated.ts';

const password = { PASSWORD: 'only-for-this-test' };
const archive = '/root/mariadb.tar';
const client: readonly string[] = ['mariadb', '--batch', '--skip-column-names'];
const countRows: readonly string[] = ['--execute', 'select count(*) from shop.ledger'];
const sql = (host: Host, text: string): Promise<string> => host.must([...client, '--execute', text]);

export const mariadb: Recipe = {
  folder: 'mariadb',
  mode: 'crm',
  packages: ['mariadb-server', 'haproxy', 'resource-agents', 'nftables'],
  steps: (site, page) => ({
    'the steps of the page work': async () => {
      const [first, second] = site.hosts;
      await first.must(['systemctl', 'start', 'mariadb']);
      await sql(first, 'create database earlier; create table earlier.kept select 42 as answer');
      await site.both((host) => page.type(host, 'systemctl disable --now mariadb'));
      await page.type(first, './prepare-node.sh 1', password);
      await page.type(first, 'tar -C');
      copyFileSync(first.path(archive), second.path(archive));
      await page.type(second, './prepare-node.sh 2');
      site.hosts[0].write(`${workFolder}/cluster.crm`, page.file('cluster.crm').replace('PASSWORD', password.PASSWORD));
      await page.type(site.hosts[0], 'crm configure load update cluster.crm');
      await sql(await activeHost(site), 'create database shop; create table shop.ledger (id serial)');
    },
    ...replicationSteps(site, {
      port: 3306,
      healthyState: 'synchronous',
      write: (primary) => sql(primary, 'insert into shop.ledger values ()'),
      // Only the primary has every write, so it must be promoted again after its server has ended.
      async whileCut(primary) {
        await sql(primary, 'shutdown');
        await until('the address is released', () => !primary.hasAddress(address));
        assert.equal((await activeHost(site)).name, primary.name);
        await primary.must(['pairbeat', 'cleanup']);
      },
      count: async (host) => Number((await host.run([...client, ...countRows])).stdout),
    }),
    'both nodes have the data from before the recipe': async () => {
      await site.both(async (host) => assert.equal((await sql(host, 'select answer from earlier.kept')).trim(), '42'));
    },
    'HAProxy answers on both ports': async () => {
      await site.both(async (host) => {
        await page.type(host, 'systemctl disable --now haproxy');
        const text = page.file('haproxy.cfg').replace('.122.6:', '.122.101:').replace('.122.8:', '.122.102:');
        host.write('/etc/haproxy/haproxy.cfg', text);
      });
      const primary = await activeHost(site);
      await sql(primary, `${page.code('CREATE USER')}; grant select on shop.* to reader identified by 'reader'`);
      await page.type(primary, 'crm configure load update haproxy.crm');
      for (const port of [3307, 3308]) {
        const query = [...client, `--host=${address}`, `--port=${port}`, '-ureader', '-preader', ...countRows];
        await until(`port ${port} answers`, async () => (await primary.run(query)).code === 0);
      }
      await expectNoWarnings(site, 'crm');
    },
  }),
};
