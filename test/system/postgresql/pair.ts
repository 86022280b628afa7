/** Two whole hosts with Debian's PostgreSQL and a running pair in crm mode, as before `pairbeat add postgresql`. */
import { existsSync, readdirSync } from 'node:fs';
import { ask } from '../../../src/client/connection.ts';
import { waitUntil } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import { releaseFiles } from '../hosts/release.ts';
import type { Site } from '../hosts/site.ts';

/** Debian 12 has PostgreSQL 15, and Debian 13 has 17. */
export type Version = '15' | '17';

export const serviceAddress: string = '192.168.122.50';
export const patienceMs: number = Number(process.env['PAIRBEAT_TEST_PATIENCE_MS'] ?? 180_000);

/** A fenced node stays off, so the test decides when it returns. */
export const fencing: string = `primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"
property cib-bootstrap-options: stonith-enabled=true stonith-action=off
`;

export const versionOn = (host: Host): string => readdirSync(host.path('/usr/lib/postgresql'))[0] ?? '';
export const dataDirectoryOf = (host: Host): string => `/var/lib/postgresql/${versionOn(host)}/main`;
export const configFolderOf = (host: Host): string => `/etc/postgresql/${versionOn(host)}/main`;

/** Boots the hosts and installs Pairbeat. Debian 12 has no Node.js, so it needs a package from `npm run package`. */
export function enterDatabaseHosts(
  moduleUrl: string,
  version: Version,
  packageFile: string | undefined,
  main: (site: Site) => Promise<number>,
): Promise<never> {
  const options =
    version === '15'
      ? ({ system: 'debian12', packageFile: packageFile ?? releaseFiles().deb } as const)
      : { packageFile };
  return enterHosts(moduleUrl, { ...options, packages: ['postgresql'] }, async (site: Site): Promise<number> => {
    await site.install();
    return main(site);
  });
}

/** Runs statements on the host's own server, and returns the rows. */
export async function sql(host: Host, ...statements: readonly string[]): Promise<string> {
  const psql = [`/usr/lib/postgresql/${versionOn(host)}/bin/psql`, '-qAtX', '-v', 'ON_ERROR_STOP=1'];
  const argv = ['runuser', '-u', 'postgres', '--', ...psql, ...statements.flatMap((text) => ['-c', text])];
  return (await host.must(argv, { timeoutMs: patienceMs })).trim();
}

/**
 * Gives the host what `apt-get install postgresql` leaves: a new, running cluster that starts at boot. The cluster of the
 * image would have the same system identifier on both hosts. The test's client may log in without a password.
 */
export async function createCluster(host: Host): Promise<void> {
  await host.must([
    'find',
    '/var/lib/postgresql',
    '/etc/postgresql',
    '/var/log/postgresql',
    '-mindepth',
    '1',
    '-delete',
  ]);
  await host.must(['pg_createcluster', versionOn(host), 'main', '--', '--no-sync']);
  const rules = `${configFolderOf(host)}/pg_hba.conf`;
  await host.must(['tee', '-a', rules], { input: `host all postgres,client ${clientAddress}/32 trust\n` });
  await host.must(['systemctl', 'enable', '--now', 'postgresql']);
  await host.must(['systemctl', 'start', `postgresql@${versionOn(host)}-main`]);
  await host.syncSetUp();
}

/** Starts Pairbeat on both hosts, and loads the configuration. */
export async function startPair(
  site: Site,
  configuration: string = fencing,
  haCfLines: readonly string[] = [],
): Promise<void> {
  site.configure(['crm respawn', 'keepalive 250ms', 'deadtime 3', 'initdead 12', ...haCfLines]);
  await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
  await site.both((host) => waitUntil(`${host.name} has joined`, patienceMs, () => hasJoined(host)));
  await site.hosts[0].must(['crm', 'configure', 'load', 'update', '-'], { input: configuration });
}

async function hasJoined(host: Host): Promise<boolean> {
  const status = await ask(host.path('/run/heartbeat'), 'status', {});
  return status.ok && status.value.cluster?.nodes.filter(({ online }) => online).length === 2;
}

/** Prints the status and the ends of the logs, and keeps the whole logs in a folder. */
export async function dumpLogs(site: Site, folder: string): Promise<void> {
  site.keepLogs(folder, ['/var/log/postgresql']);
  for (const host of site.hosts) {
    const { stdout, stderr } = await host.run(['pairbeat', 'status'], { timeoutMs: 20_000 });
    console.log(`--- ${host.name}: pairbeat status\n${stdout}${stderr}`);
    const logs = '/var/log/postgresql';
    const serverLogs = existsSync(host.path(logs)) ? readdirSync(host.path(logs)).map((name) => `${logs}/${name}`) : [];
    for (const file of ['/var/log/ha-log', ...serverLogs])
      console.log(
        `--- ${host.name}: ${file}\n${host.read(file).replaceAll('\0', '').split('\n').slice(-25).join('\n')}`,
      );
  }
  console.log(`The whole logs are in ${folder}.`);
}
