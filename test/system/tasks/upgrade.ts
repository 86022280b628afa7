/** `npm test -- upgrade [PAIR...]`: a pair from the previous release's `init` is upgraded under a web client, and then equals a new pair. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { exitCode } from '../../support/results.ts';
import { servingHost } from '../first-pair/client.ts';
import { earlierPackage, enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { startSiteWitness } from '../hosts/witness.ts';
import { patienceMs } from '../postgresql/pair.ts';
import { addToHaCf, attachWatchdogs } from '../postgresql/witness.ts';
import { pairbeat, prepare, removePair, statusOn, systemctl, until } from '../units/pair.ts';
import { addStrip, basePackages, printState, serviceAddress } from './pair.ts';
import { assertNewPairHas, assertRefused, finishUpgrade, removeDropIns, traitsOf } from './upgraded.ts';
import { reasonsOn, untilHealthy } from './web-pair.ts';

const pairs: readonly string[] = ['crm', 'haresources', 'crm+witness', 'haresources+witness'];
const deadtimeSeconds: number = 10;
/** A finding may need several runs of its check. */
const findingsMs: number = 65_000;

/** Returns a function that stops the client, and returns each answer or error. No request is repeated. */
function startClient(): () => Promise<string[]> {
  const answers: Promise<string>[] = [];
  const ask = (): Promise<string> =>
    new Promise((resolve) => {
      const fail = ({ message }: Error): void => resolve(message);
      const options = { host: serviceAddress, agent: false, signal: AbortSignal.timeout(patienceMs) };
      get(options, (response) => text(response).then(resolve, fail)).on('error', fail);
    });
  const timer = setInterval(() => answers.push(ask()), 50);
  return () => {
    clearInterval(timer);
    return Promise.all(answers);
  };
}

async function init(site: Site, pair: string): Promise<void> {
  const options = ['--mode', pair.split('+')[0]!, '--deadtime', String(deadtimeSeconds), '--no-drill', '--yes'];
  await site.both((host) => systemctl(host, 'start', 'ssh'));
  await pairbeat(site.hosts[0], 'init', 'node2', '--address', serviceAddress, '--service', 'nginx', ...options);
  await site.both((host) => systemctl(host, 'stop', 'ssh'));
}

async function setUp(site: Site, pair: string, previous: string): Promise<void> {
  const witness = pair.split('+')[1];
  const watchdog = witness && (await attachWatchdogs(site, deadtimeSeconds + 1));
  await site.both((host) => host.write('/var/www/html/index.html', host.name));
  await prepare(site);
  await site.install(previous);
  await init(site, pair);
  if (watchdog) {
    const { argv, input = '' } = (await startSiteWitness(site, 'etcd')).add;
    await addToHaCf(site, watchdog);
    for (const host of site.hosts) await host.must(argv, { input });
  } else await (pair.startsWith('crm') ? addStrip(site) : addToHaCf(site, 'stonith_host * fence_strip delay=0'));
  await untilHealthy(site);
}

function story(site: Site, pair: string, previous: string): Story {
  let active: Host;
  let reasonsBefore: string[][];
  let upgraded: object[];
  return {
    'the previous release sets a healthy pair up': async () => {
      await setUp(site, pair, previous);
      active = await servingHost(site.hosts, serviceAddress);
      reasonsBefore = await site.both(reasonsOn);
    },
    'the active host answers every request during the upgrade of both nodes': async () => {
      const stopClient = startClient();
      for (const host of [site.peerOf(active), active]) {
        await site.upgradeRunning(host, patienceMs);
        await untilHealthy(site);
        if (host !== active) await assertRefused(host, 'upgrade-releases-differ');
      }
      await sleep(findingsMs);
      const answers = await stopClient();
      console.log(`        ${answers.length} requests`);
      assert.deepEqual([...new Set(answers)], [active.name]);
    },
    'the status has no new finding': async () => assert.deepEqual(await site.both(reasonsOn), reasonsBefore),
    'one command finishes the upgrade, with one move': async () => {
      const stopClient = startClient();
      await finishUpgrade(site, active);
      const answers = await stopClient();
      const served = answers.filter((answer) => /^node\d$/.test(answer));
      console.log(`        ${answers.length - served.length} of ${answers.length} requests failed`);
      const turns = served.filter((answer, at) => answer !== served[at - 1]);
      assert.deepEqual(turns, [active.name, site.peerOf(active).name]);
      await untilHealthy(site);
      upgraded = await traitsOf(site);
    },
    'a setting that was turned off stays off, without a note': async () => {
      await pairbeat(active, 'guard-units', '--off');
      assert.match(await pairbeat(active, 'upgrade', '--yes'), /nothing to do.*the unit guard off/s);
      assert.doesNotMatch(await statusOn(active), /pairbeat upgrade/);
      await pairbeat(active, 'guard-units');
    },
    'the command refuses while the peer is down': async () => {
      await systemctl(active, 'stop', 'heartbeat');
      await assertRefused(site.peerOf(active), 'procedure-node-unavailable');
      await systemctl(active, 'start', 'heartbeat');
      await untilHealthy(site);
    },
    'the service survives a power cut': async () => {
      const serving = await servingHost(site.hosts, serviceAddress);
      await serving.powerOff();
      await until('the peer has the address', () => site.peerOf(serving).hasAddress(serviceAddress));
      assert.equal(await servingHost(site.hosts, serviceAddress), site.peerOf(serving));
      await serving.powerOn();
      await untilHealthy(site);
    },
    'a new pair has the same settings, drop-ins and status': async () => {
      await removePair(site);
      await removeDropIns(site);
      await init(site, pair);
      await assertNewPairHas(site, upgraded);
    },
  };
}

const named: string[] = process.argv.slice(2);
const previous: string = earlierPackage(undefined);
assert.ok(
  named.every((name) => pairs.includes(name)),
  `Name any of ${pairs.join(', ')}.`,
);
// Each pair needs new hosts.
if (named.length !== 1) {
  const run = (name: string): number =>
    spawnSync(process.execPath, [...process.execArgv, process.argv[1]!, name], { stdio: 'inherit' }).status ?? 1;
  process.exit(Math.max(...(named.length === 0 ? pairs : named).map(run)));
}

await enterHosts(import.meta.url, { packages: basePackages }, async (site: Site): Promise<number> => {
  if (!(await reportStory(named[0]!, story(site, named[0]!, previous)))) await printState(site);
  return exitCode();
});
