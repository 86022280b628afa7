/** docs/recipes/paf. Each node installs the agent in another of the page's two ways. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { cache, createOnce } from '../hosts/cache.ts';
import { script } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { baseImage, ensureImage } from '../hosts/image.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import type { Page } from './page.ts';
import { address, expectNoWarnings, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { postgresqlPackages, SqlClient } from './sql-client.ts';

export const paf: Recipe = { folder: 'paf', mode: 'crm', packages: postgresqlPackages, download, steps };

/** The hosts reach no mirror, and in their image the agent's package would bring Pacemaker. */
const repository: string = join(cache, 'paf-repository');

function download(): void {
  if (existsSync(repository)) return;
  ensureImage([]);
  createOnce(repository, (folder) =>
    execFileSync(script('download-package.sh'), [baseImage('debian13'), folder, 'resource-agents-paf']),
  );
}

function steps(site: Site, page: Page): Story {
  const [node1, node2] = site.hosts;
  let client: SqlClient;
  const type = (host: Host, command: string): Promise<string> =>
    page.type(host, command, { PEER: site.peerOf(host).address, NODE: host.name });
  const scores = (expected: string): Promise<void> =>
    until(`the scores are ${expected}`, async () => {
      const shown = await type(node2, 'crm configure show');
      return shown.match(/(?<=master-db="?)-?\d+/g)?.join(' ') === expected;
    });
  return {
    'the agent is installed': async () => {
      cpSync(repository, join(site.shared, 'paf'), { recursive: true });
      await site.both(async (host) => {
        host.write('/etc/apt/sources.list', 'deb [trusted=yes] copy:/mnt/shared/paf ./\n');
        await host.must(['apt-get', 'update']);
        await type(host, host === node1 ? 'apt-get install' : './install-agent.sh');
      });
    },
    'node1 becomes the primary and node2 the replica, without a warning': async () => {
      await site.both((host) => type(host, 'systemctl disable --now postgresql'));
      await site.both((host) => type(host, './prepare-node.sh'));
      await type(node1, './create-database.sh');
      await type(node2, './copy-from-primary.sh');
      await type(node1, 'runuser');
      await type(node1, 'crm configure load');
      await scores('1001 1000');
      await site.both((host) => type(host, 'systemctl disable heartbeat'));
      await type(node1, 'pairbeat readiness accept');
      await expectNoWarnings(site, 'crm');
      client = await SqlClient.open(site, node1);
    },
    'a power cut and the repair lose no write': async () => {
      await client.across(async () => {
        await node1.powerOff();
        await until('node2 has the address, and node1 has booted', () => node2.hasAddress(address) && node1.isUp);
        await node1.run(['systemctl', 'is-system-running', '--wait']);
        await type(node1, './copy-from-primary.sh');
        await type(node1, 'systemctl start heartbeat');
      }, node2);
      await scores('1000 1001');
    },
    'a planned move loses no write': async () => {
      await client.across(() => type(node1, 'crm_resource --move'), node1);
      await scores('1001 1000');
      await type(node1, 'crm_resource --clear');
      await expectNoWarnings(site, 'crm');
    },
  };
}
