/** docs/recipes/pgsql: PostgreSQL under the stock agent, and pgpool. */
import assert from 'node:assert/strict';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { installedRecipes, Page, withTestAddresses, workFolder } from './page.ts';
import { address, expectNoWarnings, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { postgresqlPackages, SqlClient } from './sql-client.ts';

export const pgsql: Recipe = { folder: 'pgsql', mode: 'crm', packages: postgresqlPackages, steps };

function steps(site: Site, page: Page): Story {
  const [node1, node2] = site.hosts;
  let client: SqlClient;
  const standBy = (host: Host): Promise<string> => page.type(host, 'crm -w node standby NODE', { NODE: host.name });
  const shows = (command: readonly string[], text: RegExp): Promise<void> =>
    until(`${command.join(' ')} shows ${text}`, async () => text.test((await node1.run(command)).stdout));
  const bringOnline = async (host: Host): Promise<void> => {
    await page.type(host, 'crm node online NODE', { NODE: host.name });
    await shows(page.code('crm_mon').split(' '), /HS:sync/);
    await expectNoWarnings(site, 'crm');
  };
  return {
    'node1 becomes the primary': async () => {
      await site.both(async (host) => {
        await page.type(host, 'systemctl disable --now postgresql');
        await page.type(host, 'install -D');
      });
      for (const command of ['./create-database.sh', 'crm node standby node2', 'crm configure load update cluster'])
        await page.type(node1, command);
      await until('node1 has the address', () => node1.hasAddress(address));
      client = await SqlClient.open(site, node1);
    },
    'node2 becomes the replica, without a warning': async () => {
      await page.type(node2, './copy-from-primary.sh');
      await bringOnline(node2);
    },
    'a power cut loses no write': () => client.across(() => node1.powerOff(), node2),
    'the fenced node boots, and its status advises a copy': () => shows(['pairbeat', 'status'], /copy-from-primary/),
    'of two crashed primaries, the steps start the newer one, whatever the attributes say': async () => {
      await client.across(async () => {
        await node2.powerOff();
        await shows(['pairbeat', 'status'], /INFINITY\s+on\s+node2/);
        // The configuration of node1 has these values if it wins after a separate commit.
        await page.type(node1, 'crm_attribute -l', { NODE: 'node1' });
        await page.type(node1, 'crm_attribute -l', { NODE: 'node2', LATEST: 'DISCONNECT' });
        await shows(['crm_attribute', '-l', 'forever', '-N', 'node1', '-n', 'db-data-status', '-G'], /LATEST/);
        const newest = (await page.type(node2, 'ls ')) > (await page.type(node1, 'ls ')) ? node2 : node1;
        await newest.must(['rm', page.code('/var/lib/postgresql/tmp/')]);
        await page.type(newest, 'crm_attribute -l', { NODE: newest.name });
        await page.type(newest, 'crm resource cleanup');
      }, node2);
    },
    'a copy repairs the former primary, which keeps its old database': async () => {
      await standBy(node1);
      await page.type(node1, 'mv -T');
      assert.match(await node1.must(['ls', '/var/lib/postgresql']), /^pair\.\d+$/m);
      await page.type(node1, 'crm resource cleanup');
      await bringOnline(node1);
    },
    'pgpool sends reads to the replica': async () => {
      const linked = new Page(site, 'postgresql/README.md');
      await site.both(async (host) => {
        await linked.type(host, 'systemctl disable --now pgpool2');
        const settings = host.read(`${installedRecipes}/postgresql/pgpool.conf`);
        host.write('/etc/pgpool2/pgpool.conf', withTestAddresses(settings));
        await page.type(host, 'systemctl mask');
      });
      await linked.type(node1, 'crm configure load update pgpool');
      client.port = 5433;
      await until('the replica answers', async () => {
        const { code, stdout } = await client.query('select host(inet_server_addr())');
        return code === 0 && node1.hasAddress(stdout.trim());
      });
      await expectNoWarnings(site, 'crm');
    },
    'a planned move loses no write through pgpool': () => client.across(() => standBy(node2), node1),
    'with the path of another version, the status names the missing program': async () => {
      await page.type(node1, 'crm -w resource stop');
      await page.type(node1, 'sed ');
      await node1.must(['crm', 'configure', 'load', 'update', `${workFolder}/cluster.crm`]);
      await node1.must(['crm', 'resource', 'start', 'db-pair']);
      await shows(['pairbeat', 'status'], /15\/bin\/pg_ctl/);
      await shows(['crm', 'explain', 'db'], /15\/bin\/pg_ctl.*Check\s+the\s+paths/s);
    },
  };
}
