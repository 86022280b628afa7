/** The installation of the story: PostgreSQL as in docs/recipes/pgsql, and nginx with a page that writes to it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../../../src/client/connection.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { waitUntil, within } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';

export const packages = ['nginx-light', 'postgresql', 'resource-agents', 'fcgiwrap'];
export const address = '192.168.122.100';
export const deadtimeMs = 8000;
/** The recipe allows 120 s each for a start, a promotion and a stop. */
export const boundMs = 2 * deadtimeMs + 3 * 120_000;
const password = 'replication';

const nginxSite = `server {
  listen 80;
  location / {
    include fastcgi_params;
    fastcgi_param SCRIPT_FILENAME /usr/local/lib/visit;
    fastcgi_pass unix:/run/fcgiwrap.socket;
  }
}
`;

const page = (psql: string): string => `#!/bin/sh
case $QUERY_STRING in '' | *[!0-9]*) exit 1 ;; esac
${psql} -h /run/postgresql -qc "insert into visits values ($QUERY_STRING)" postgres || exit 1
printf 'Content-Type: text/plain\\r\\n\\r\\n%s %s\\n' "$(uname -n)" "$QUERY_STRING"
`;

/** A fenced node stays off, because it needs a new copy of the database before it may start. */
const additions = `
property stonith-action=off
primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"
primitive site systemd:nginx op monitor interval=10s
colocation site-with-vip inf: site vip
order vip-then-site Mandatory: vip site
`;

export function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  return waitUntil(what, boundMs, holds);
}

export class WebSite {
  readonly #site: Site;
  readonly #programs: string;

  constructor(site: Site) {
    this.#site = site;
    const [version] = readdirSync(site.hosts[0].path('/usr/lib/postgresql'));
    this.#programs = `/usr/lib/postgresql/${version}/bin`;
  }

  async install(packageFile: string): Promise<void> {
    const site = this.#site;
    const [node1, node2] = site.hosts;
    await site.install(packageFile);
    site.configure(['crm respawn', 'realtime off', 'keepalive 500ms', `deadtime ${deadtimeMs}ms`]);
    for (const host of site.hosts) {
      host.write('/etc/ha.d/pairbeat.conf', 'log_format json\n');
      host.write('/etc/nginx/sites-enabled/default', nginxSite);
      host.write('/usr/local/lib/visit', page(`${this.#programs}/psql`), 0o755);
      host.write('/etc/default/fcgiwrap', 'DAEMON_OPTS="-c 4"\n');
      for (const name of ['create-database.sh', 'copy-from-primary.sh'])
        host.write(`/root/${name}`, this.#recipe(name), 0o755);
      host.write('/usr/lib/ocf/resource.d/recipe/pgsql', this.#recipe('pgsql'), 0o755);
    }
    await node1.must(['/root/create-database.sh', '192.168.122.0/24', password]);
    await node1.syncSetUp();
    await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
    await this.untilJoined();
    await this.crm(node1, 'node', 'standby', node2.name);
    node1.write('/root/cluster.crm', `${this.#recipe('cluster.crm')}${additions}`);
    await this.crm(node1, 'configure', 'load', 'update', '/root/cluster.crm');
    await until('node1 has the address', () => node1.hasAddress(address));
    await this.query(
      node1,
      'create role "www-data" login; create table visits (number int); grant insert on visits to "www-data"',
    );
    await this.bringBack(node2);
  }

  /** The node that has the address. */
  get primary(): Host {
    const primary = this.#site.hosts.find((host) => host.hasAddress(address));
    if (primary === undefined) throw new Error('No node has the address.');
    return primary;
  }

  /** Follows the recipe for a node that was lost, and returns when that node could take over. */
  async bringBack(host: Host): Promise<void> {
    const primary = this.#site.peerOf(host);
    await this.crm(primary, 'node', 'standby', host.name);
    await host.powerOn();
    await this.untilJoined();
    await host.must(['/root/copy-from-primary.sh', address, password]);
    await host.syncSetUp();
    await this.crm(primary, 'node', 'online', host.name);
    await until(`${host.name} follows synchronously`, async () => {
      const status = await ask(host.path('/run/heartbeat'), 'status', {});
      const attributes = status.ok ? status.value.nodes.find((node) => node.self)?.attributes : undefined;
      return attributes?.['db-status'] === 'HS:sync' && attributes['master-db'] === '100';
    });
  }

  untilJoined(): Promise<void> {
    const hasJoined = async (host: Host): Promise<boolean> => {
      const status = await ask(host.path('/run/heartbeat'), 'status', {});
      return status.ok && status.value.nodes.filter((node) => node.status === 'active').length === 2;
    };
    return until('both nodes are members', async () => !(await this.#site.both(hasJoined)).includes(false));
  }

  /** Repeats a crm command until the cluster accepts it. */
  async crm(host: Host, ...words: string[]): Promise<void> {
    const isAccepted = async (): Promise<boolean> => (await host.run(['crm', ...words])).code === 0;
    if (!(await within(60_000, isAccepted, 1000))) await host.must(['crm', ...words]);
  }

  query(host: Host, sql: string): Promise<string> {
    return host.must(['runuser', '-u', 'postgres', '--', `${this.#programs}/psql`, '-Atc', sql, 'postgres']);
  }

  /** The pids of the database and web servers. They change if one is restarted. */
  serverPids(): string {
    const files = ['/var/lib/postgresql/pair/postmaster.pid', '/run/nginx.pid'];
    return this.#site.hosts.flatMap((host) => files.map((file) => host.read(file).split('\n')[0] || '-')).join(' ');
  }

  /** A file of the recipe, adapted to these hosts. */
  #recipe(name: string): string {
    return readFileSync(join(projectRoot, 'docs/recipes/pgsql', name), 'utf8')
      .replaceAll(/\/usr\/lib\/postgresql\/\d+\/bin/g, this.#programs)
      .replaceAll('192.168.1.', '192.168.122.');
  }
}
