/** Uses the commands of release 1.2.0 and later ones on whole hosts, so that record-hosts.ts sees their records. */
import assert from 'node:assert/strict';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { until } from '../../system/postgresql/database.ts';

/** The paths are relative to the state directory. */
export const taskRecords: readonly string[] = [
  ...['procedure.json', 'unit-guard.json', 'health-failover.json', 'requests.json', 'earlier-failures.json'],
  ...['compared.json', 'accepted-backends', 'files/state.json', 'files/undo.json', 'verdict'],
  ...[
    'rehearsal-setting.json',
    'rehearsal-result.json',
    'rehearsal-accepted.json',
    'data-folders.json',
    'planned-work',
  ],
];

const serverOn = (port: number): string =>
  `/usr/bin/node -e "http.createServer((_, answer) => answer.end()).listen(${port})"`;
const portalUnit = `[Service]\nEnvironment=BACKEND_URL=http://127.0.0.1:9000\nExecReload=/bin/true\nExecStart=${serverOn(8080)}\n`;
const notesUnit = `[Service]
StateDirectory=notes
ExecStart=/bin/sh -c 'exec sleep infinity 3>>/var/lib/notes/notes.db 4</srv/notes/page'
`;
const portalUrl = 'http://192.168.122.120:8080/';

const stored = (host: Host, name: string): string => host.read(`/var/lib/heartbeat/${name}`);
const rolesOf = ({ hosts: [node1, node2] }: Site): [active: Host, passive: Host] =>
  node1.processesOf('shop.service').length > 0 ? [node1, node2] : [node2, node1];

async function pairbeat(host: Host, line: string): Promise<void> {
  console.log(`${host.name}# pairbeat ${line}`);
  await host.must(['pairbeat', ...line.split(' ')], { timeoutMs: 300_000 });
}

export async function performTasks(site: Site): Promise<void> {
  const [active] = rolesOf(site);
  await site.both(async (host) => {
    host.write('/etc/systemd/system/portal.service', portalUnit);
    host.write('/etc/systemd/system/backend.service', `[Service]\nExecStart=${serverOn(9000)}\n`);
    host.write('/etc/portal.conf', `workers = ${host === active ? 4 : 2}\n`);
    await host.must(['systemctl', 'daemon-reload']);
  });
  await active.must(['systemctl', 'start', 'portal', 'backend']);
  await pairbeat(active, `add service portal --url ${portalUrl} --yes`);
  await pairbeat(active, `add alert ${portalUrl} --yes`);
  await acceptFindings(site);
  await pairbeat(active, 'add address 192.168.122.121 --yes');
  await copyFiles(active);
  for (const name of ['alert', 'portal', '192.168.122.121', 'files']) await pairbeat(active, `remove ${name} --yes`);
  await pairbeat(active, 'health-failover');
  // A busy machine must not move the database later.
  await pairbeat(active, 'health-failover --off');
  await pairbeat(active, 'patch --watch 1 --yes -- true');
}

/** The hosts differ in /etc/portal.conf, and only the active one has the backend. */
async function acceptFindings(site: Site): Promise<void> {
  const [active] = rolesOf(site);
  const reportsBackend = async (): Promise<boolean> =>
    /its\s+backend/.test((await active.run(['pairbeat', 'readiness'])).stdout);
  await until('the missing backend is reported', reportsBackend);
  await until('the verdict has findings', () =>
    site.hosts.some((host) => /\n[\da-f]{16}/.test(stored(host, 'verdict'))),
  );
  await pairbeat(active, 'readiness accept');
  await pairbeat(active, 'readiness accept --always /etc/portal.conf');
}

/** The journal of a copy exists only until its test has passed, so the test takes a moment. */
async function copyFiles(host: Host): Promise<void> {
  host.write('/srv/site/page', 'first\n');
  await host.must([
    'pairbeat',
    'add',
    'files',
    '/srv/site',
    '--check',
    '/bin/sleep 0.2',
    '--reload',
    'portal',
    '--yes',
  ]);
  await host.must(['sh', '-c', 'echo second >/srv/site/page']);
  await pairbeat(host, 'files sync --yes');
  await pairbeat(host, 'files revert --yes');
}

/** The unit keeps data, and reads a file that differs between the hosts. This needs release 1.3.0. */
export async function acceptDataAndRehearsal(site: Site): Promise<void> {
  const [active] = rolesOf(site);
  await site.both(async (host) => {
    host.write('/etc/systemd/system/notes.service', notesUnit);
    // The comparison would ignore the host's own name.
    host.write('/srv/notes/page', host === active ? 'new' : 'old');
    await host.must(['systemctl', 'daemon-reload']);
  });
  await active.must(['systemctl', 'start', 'notes']);
  await pairbeat(active, 'add service notes --yes');
  await until('the data folder is stored', () => stored(active, 'data-folders.json').includes('/var/lib/notes'));
  const { stdout } = await active.run(['pairbeat', 'rehearse'], { timeoutMs: 300_000 });
  assert.match(stdout, /\/srv\/notes\/page/);
  await pairbeat(active, 'readiness accept');
  await pairbeat(active, 'readiness accept --always /var/lib/notes');
  await until('the acceptance is stored', () =>
    site.hosts.some((host) => stored(host, 'rehearsal-accepted.json').includes('notes')),
  );
  await pairbeat(active, 'remove notes --yes');
  await pairbeat(active, 'rehearse --automatic off');
}

export async function failStart(site: Site): Promise<void> {
  const [, passive] = rolesOf(site);
  passive.write('/etc/systemd/system/shop.service.d/fail.conf', '[Service]\nExecStartPre=/bin/false\n');
  await passive.must(['systemctl', 'daemon-reload']);
  await passive.run(['pairbeat', 'move', 'shop', passive.name, '--force']);
  await until('the failed start is stored', () => stored(passive, 'earlier-failures.json').includes('"start"'));
}
