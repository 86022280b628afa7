/** `npm test -- sick-hosts [crm|haresources|watchdog [STORY...]]`: makes the active host sick, and prints the client's outage. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { Database, until } from '../postgresql/database.ts';
import { attachWatchdogs } from '../postgresql/witness.ts';
import { keepEvidence } from '../power-cuts/pair.ts';
import { startWeekWitness } from '../week/witness.ts';
import { initWithDatabase, installHosts, packages, page, reasonsOn, untilHealthy, webAddress } from './pair.ts';

/** The aim is 30 s, or 40 s with a witness. The limit leaves room for a busy machine, and is below every timeout of an operation. */
const limitSeconds: number = 90;

const stories: Readonly<Record<string, (host: Host, site: Site) => unknown>> = {
  'hung-disk': (host) => host.disk.hang(),
  'failed-disk': (host) => host.disk.fail(),
  async 'silent-systemd'(host, site) {
    process.kill(Number(/\d+/.exec(host.path('/run'))), 'SIGSTOP');
    for (const node of site.hosts)
      await until(`${node.name} names systemd`, async () => /systemd does not answer/.test(`${await reasonsOn(node)}`));
    await sleep(10_000);
    assert.ok(host.hasAddress(webAddress), 'A service that still ran has lost its address.');
    for (const { pid } of host.processesOf('nginx.service')) process.kill(pid, 'SIGKILL');
  },
};

async function inHaresourcesMode(site: Site, protection: string): Promise<undefined> {
  site.configure(['keepalive 500ms', 'deadtime 5', 'initdead 60', 'auto_failback off', protection]);
  await site.both((host) => host.write('/etc/ha.d/haresources', `node1 ${webAddress}/24/eth0 systemd::nginx\n`));
  await site.both((host) => host.must(['systemctl', 'enable', '--now', 'heartbeat']));
  await site.hosts[0].must(['pairbeat', 'health-failover']);
}

const pairs: Readonly<Record<string, (site: Site) => Promise<unknown>>> = {
  crm: initWithDatabase,
  haresources: (site) => inHaresourcesMode(site, 'stonith_host * fence_strip delay=0'),
  async watchdog(site) {
    const { argv, input = '' } = (await startWeekWitness(site, 'etcd')).add;
    await inHaresourcesMode(site, await attachWatchdogs(site));
    for (const host of site.hosts) await host.must(argv, { input });
  },
};

async function play(site: Site, story: string, database: Database | undefined): Promise<string> {
  await untilHealthy(site);
  // The stories share one pair, whose third move would wait for ten minutes.
  await site.hosts[0].must(['pairbeat', 'cleanup']);
  const sick = (await database?.redundant())?.primary ?? site.hosts.find((host) => host.hasAddress(webAddress))!;
  const healthy = site.peerOf(sick);
  if (!sick.hasAddress(webAddress)) await sick.must(['pairbeat', 'move', 'service', sick.name]);
  await until('the page is served', async () => (await page()) === sick.name);
  await site.both((host) => host.disk.sync());
  // These hosts would be back within two seconds of a reset, before their peer has begun to take over.
  sick.write('/etc/systemd/system/heartbeat.service.d/boot.conf', '[Service]\nExecStartPre=/bin/sleep 8\n');
  await stories[story]!(sick, site);
  const beganMs = performance.now();
  const secondsUntil = (work: Promise<void>): Promise<number> =>
    work.then(() => Math.round((performance.now() - beganMs) / 1000));
  const [web, writes = 0] = await Promise.all([
    secondsUntil(until('the peer serves the page', async () => (await page()) === healthy.name)),
    database && secondsUntil(database.serves(healthy)),
  ]);
  assert.deepEqual(sick.processesOf('nginx.service'), [], 'nginx runs on both hosts.');
  await database?.judge(healthy);
  const outage = `the page returned after ${web} s${database ? `, and writes after ${writes} s` : ''}`;
  assert.ok(Math.max(web, writes) < limitSeconds, outage);
  // A host that could stop its services was not fenced.
  if (/I\/O errors/.test(`${await reasonsOn(healthy)}`)) await sick.powerOff();
  await sick.powerOn();
  return outage;
}

const [pair, ...named] = process.argv.slice(2);
if (pair === undefined) {
  const run = (name: string): number =>
    spawnSync(process.execPath, [...process.execArgv, process.argv[1]!, name], { stdio: 'inherit' }).status ?? 1;
  process.exit(Math.max(...Object.keys(pairs).map(run)));
}
assert.ok(
  pair in pairs && named.every((name) => name in stories),
  `Name one of ${Object.keys(pairs)}, and any of ${Object.keys(stories)}.`,
);

await enterHosts(import.meta.url, { packages }, async (site: Site): Promise<number> => {
  await installHosts(site);
  const made = await pairs[pair]!(site);
  const step = (story: string): Step => [
    `${pair}: ${story}`,
    () => play(site, story, made instanceof Database ? made : undefined),
  ];
  if (!(await reportSteps((named.length > 0 ? named : Object.keys(stories)).map(step)))) {
    await site.both((host) => host.disk.unhang());
    await keepEvidence(site, 'sick-hosts');
  }
  return exitCode();
});
