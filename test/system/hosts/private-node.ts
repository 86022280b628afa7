/**
 * `npm test -- packages deb`, `packages rpm` and `packages tar`: installs a pair, replaces its Node.js under a client, and
 * removes Pairbeat from the active node. The Debian package begins with the previous release on Debian 13. The others
 * run on Debian 12, beside its Node.js 18. An agent calls Pairbeat's commands all the time.
 */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { realtimeNodeFlags } from '../../../src/io/system/replace-process.ts';
import { programPaths } from '../../support/program-paths.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { addressChangesDuring, startClient } from './address-watch.ts';
import { cache, createOnce } from './cache.ts';
import { must, waitUntil } from './commands.ts';
import { earlierPackage, enterHosts, type HostsOptions } from './enter.ts';
import type { Host } from './host.ts';
import { packBuild, releaseFiles, releaseIn } from './release.ts';
import type { Site } from './site.ts';
import { reportSteps, type Step } from './steps.ts';

const address: string = '192.168.122.100';
const timeoutMs: number = 120_000;
const privateNode: string = '/usr/lib/pairbeat/runtime/libexec/node';
const format = (['rpm', 'tar'] as const).find((name) => name === process.argv[2]) ?? 'deb';
const removal: readonly string[] = {
  deb: ['dpkg', '--purge', 'pairbeat'],
  rpm: ['rpm', '-e', 'pairbeat'],
  tar: ['/usr/lib/pairbeat/uninstall'],
}[format];

const calls: string = '/var/log/agent-calls';
const agent: string = `#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="Caller"><parameters/><actions/></resource-agent>' ;;
start) echo start >>${calls}; env >/run/caller ;;
stop) echo stop >>${calls}; rm -f /run/caller ;;
monitor)
  [ -e /run/caller ] || exit 7
  env >/run/caller
  crm_error 0 >/dev/null 2>>${calls} && echo monitor >>${calls} ;;
esac
`;
const configuration: string = `property stonith-enabled=false
primitive address IPaddr2 params ip=${address} cidr_netmask=24 nic=eth0 op monitor interval=2s timeout=120s
primitive caller ocf:test:Caller op monitor interval=1s timeout=120s
group service address caller
location prefer service 100: node1
commit
`;

/** Returns a conda environment with another version than the running one. */
function otherNode(): string {
  const target = join(cache, `node-beside-${process.versions.node}`);
  const create = ['create', '-y', '-c', 'conda-forge', `nodejs>=26,!=${process.versions.node}`, '-p'];
  if (!existsSync(target))
    createOnce(target, (folder) => execFileSync('micromamba', [...create, join(folder, 'environment')]));
  return join(target, 'environment');
}

const earlier: string | undefined = format === 'deb' ? earlierPackage(process.argv[3]) : undefined;
const own: string = releaseFiles()[format];
const other: string = releaseIn('PAIRBEAT_TEST_OTHER_RELEASE', (folder) => [
  '--format',
  format,
  '--node',
  otherNode(),
  '--packed',
  packBuild(folder),
])[format];
const nodeOf = (file: string): string => /\.node(\d+\.\d+\.\d+)/.exec(basename(file))?.[1] ?? '';
const [older, newer] =
  nodeOf(own).localeCompare(nodeOf(other), 'en', { numeric: true }) < 0 ? [own, other] : [other, own];

async function install(site: Site, host: Host, file: string): Promise<void> {
  const shared = site.share(file);
  // The RPM database of a Debian host is empty, so it satisfies no dependency.
  if (format === 'rpm') await host.must(['rpm', '-U', '--nodeps', shared]);
  else if (format === 'deb') {
    const optional = join(dirname(file), 'optional');
    await host.must(['dpkg', '-i', shared, ...readdirSync(optional).map((name) => site.share(join(optional, name)))]);
  } else {
    await host.must(['tar', '-xf', shared, '-C', '/srv']);
    const folder = `/srv/${basename(file, '.tar.gz')}`;
    await host.must([`${folder}/install`]);
    await host.must(['rm', '-r', folder]);
  }
}

/** The kernel marks the path of a replaced program as deleted, so this also shows that the daemon was replaced. */
async function expectDaemonOn(host: Host, version: string): Promise<void> {
  assert.equal(await host.must([privateNode, '--version']), `v${version}\n`);
  const pid = (await host.must(['systemctl', 'show', '--value', '-p', 'MainPID', 'heartbeat'])).trim();
  assert.equal(await host.must(['readlink', `/proc/${pid}/exe`]), `${privateNode}\n`);
  const argv = (await host.must(['cat', `/proc/${pid}/cmdline`])).split('\0');
  for (const flag of realtimeNodeFlags) assert.ok(argv.includes(flag), argv.join(' '));
}

async function awaitMonitors(host: Host): Promise<void> {
  const count = (): number => host.read(calls).split('monitor').length;
  const before = count();
  await waitUntil(`the agent on ${host.name} has been monitored twice`, timeoutMs, () => count() >= before + 2);
}

async function checkInstallation(site: Site): Promise<undefined> {
  const [node1] = site.hosts;
  site.configure(['crm respawn', 'keepalive 500ms', 'deadtime 10', 'initdead 120']);
  await site.both((host) => host.write('/usr/lib/ocf/resource.d/test/Caller', agent, 0o755));
  if (earlier !== undefined) await site.install(earlier);
  else for (const host of site.hosts) await install(site, host, older);
  await waitUntil(
    'both nodes are online',
    timeoutMs,
    async () => /Online: \[ node1 node2/.test((await node1.run(['crm_mon', '-1'])).stdout),
    1000,
  );
  await node1.must(['crm', 'configure'], { input: configuration });
  await awaitMonitors(node1);
  await node1.must(['systemctl', 'is-enabled', 'heartbeat']);
}

async function checkUpgrade(site: Site): Promise<string> {
  const [node1, node2] = site.hosts;
  const answerers = await startClient(address);
  const changes = await addressChangesDuring(node1, async () => {
    for (const file of earlier === undefined ? [newer] : [older, newer]) {
      for (const host of [node2, node1]) {
        await install(site, host, file);
        await expectDaemonOn(host, nodeOf(file));
        if (earlier !== undefined) await host.must(['dpkg', '--purge', '--force-depends', 'nodejs']);
      }
      await awaitMonitors(node1);
    }
  });
  assert.ok(node1.hasAddress(address) && !changes.includes(address), changes);
  assert.equal(answerers.size, 1);
  assert.equal(node1.read(calls).replaceAll('monitor\n', ''), 'start\n');
  assert.equal(node2.read(calls), '');
  return `Node.js ${nodeOf(older)} to ${nodeOf(newer)}`;
}

async function checkRuntime({ hosts: [node1, node2] }: Site): Promise<undefined> {
  assert.match(node1.read('/run/caller'), /^OCF_ROOT=/m);
  assert.doesNotMatch(node1.read('/run/caller'), /^LD_/m);
  await node2.must(['systemctl', 'restart', 'heartbeat', 'pairbeat-serve']);
  await node2.must(['crm', 'status']);
  assert.equal(await node2.must(['find', '-L', ...programPaths, '!', '-perm', '-555']), '');
  await node2.must(['/usr/lib/pairbeat/dist/bin/pairbeat.js', '--version']);
  const processes = ['heartbeat.service', 'pairbeat-serve.service']
    .flatMap((unit) => node2.processesOf(unit))
    .filter(({ command }) => /heartbeat -f|agent-host|pairbeat serve/.test(command));
  assert.ok(processes.length >= 3, JSON.stringify(processes));
  for (const { pid } of processes) {
    assert.equal(readlinkSync(`/proc/${pid}/exe`), privateNode);
    assert.doesNotMatch(readFileSync(`/proc/${pid}/maps`, 'utf8'), /linux-gnu\/lib(node|uv|ssl|icu)/);
  }
}

async function checkRemoval({ hosts: [node1, node2] }: Site): Promise<undefined> {
  if (format === 'deb') await node1.must(['dpkg', '--purge', 'pairbeat-crm']);
  await node1.must(['crm', 'status']);
  await node1.must(removal);
  assert.ok(!node1.hasAddress(address));
  await awaitMonitors(node2);
  assert.ok(node2.hasAddress(address));
  await waitUntil(
    'no process is left',
    timeoutMs,
    async () => (await node1.run(['pgrep', '-f', 'pairbeat|heartbeat'])).code === 1,
  );
  const leftOver = ['-name', '*pairbeat*', '-o', '-name', 'heartbeat*', '-o', '-lname', '*pairbeat*'];
  assert.equal(await node1.must(['find', '/usr', '/etc/systemd', ...leftOver]), '');
  assert.notEqual(node1.read('/etc/ha.d/ha.cf'), '');
  assert.equal(existsSync(node1.path('/var/lib/heartbeat/crm')), format !== 'deb');
}

async function checkRpm(): Promise<undefined> {
  await must(['rpmlint', '--strict', '--config', join(projectRoot, 'packaging/release/rpmlint.toml'), own, other]);
  const requirements = await must(['rpm', '-qp', '--requires', own]);
  assert.match(requirements, /^glibc >= 2\.\d+$/m);
  assert.doesNotMatch(requirements, /node/);
  const files = await must(['rpm', '-qpl', own]);
  for (const [, name] of files.matchAll(/^\/usr\/s?bin\/(.+)$/gm))
    assert.match(files, new RegExp(`^/usr/share/man/man./${name}\\.`, 'm'));
}

const hosts: HostsOptions = format === 'deb' ? {} : { system: 'debian12', packages: ['rpm', 'nodejs'] };
await enterHosts(import.meta.url, { ...hosts, packageFile: older }, async (site: Site): Promise<number> => {
  const steps: Step[] = [
    ['the installation starts a pair, and crm is in the PATH', () => checkInstallation(site)],
    ['an upgrade replaces the runtime, and moves and restarts nothing', () => checkUpgrade(site)],
    ['the services run on the private Node.js, and agents inherit no library path', () => checkRuntime(site)],
    ['a removal hands the resources over, and leaves no program', () => checkRemoval(site)],
  ];
  if (!(await reportSteps(steps)))
    for (const host of site.hosts) console.log(host.read('/var/log/ha-log'), host.read(calls));
  if (format === 'rpm') await reportSteps([['the RPM passes rpmlint, and needs glibc but no Node.js', checkRpm]]);
  return exitCode();
});
