/**
 * `npm test -- network-managers [MANAGER/SETUP...]`: real keepalived and Pairbeat run side by side on two whole hosts,
 * while a real network manager is restarted and reconfigured. Both meet the very same events. Pairbeat must recover
 * from each without a command, and so from each that keepalived recovers from.
 */
import { exitCode, report } from '../../support/results.ts';
import { must, waitUntil, within } from '../../system/hosts/commands.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import type { Host } from '../../system/hosts/host.ts';
import { switchOf } from '../../system/hosts/network.ts';
import type { Site } from '../../system/hosts/site.ts';
import { reportSteps, type Step } from '../../system/hosts/steps.ts';
import { startSiteWitness } from '../../system/hosts/witness.ts';
import { managers, perform, startManager } from './managers.ts';
import {
  gateway,
  networkOf,
  type Service,
  serverOf,
  serviceOf,
  setupMs,
  startKeepalived,
  startPairbeat,
} from './products.ts';

const setups = ['haresources', 'crm', 'haresources+witness', 'crm+witness'];
const trials = managers.flatMap((manager) =>
  setups.map((setup) => ({
    name: `${manager.name}/${setup}`,
    manager,
    isCrm: setup.startsWith('crm'),
    hasWitness: setup.endsWith('witness'),
  })),
);
type Trial = (typeof trials)[number];

const limitsMs = { pairbeat: 90_000, keepalived: 20_000 };
/** A manager may still be at work when its command returns. */
const steadyMs = 2000;

/** Returns the time until the service is served steadily by one node, or `undefined` if it is not within the limit. */
async function recoveryMs(site: Site, service: Service, limitMs: number): Promise<number | undefined> {
  const beganMs = performance.now();
  let last: { server: Host | undefined; sinceMs: number } = { server: undefined, sinceMs: beganMs };
  const isSteady = async (): Promise<boolean> => {
    const nowMs = performance.now();
    const server = await serverOf(site, service);
    if (server !== last.server) last = { server, sinceMs: nowMs };
    return server !== undefined && nowMs - last.sinceMs >= steadyMs;
  };
  return (await within(limitMs, isSteady, 250)) ? last.sinceMs - beganMs : undefined;
}

const timeText = (ms: number | undefined): string =>
  ms === undefined ? 'not recovered' : `${(ms / 1000).toFixed(1)} s`;

async function runTrial(site: Site, { name, manager, isCrm, hasWitness }: Trial): Promise<void> {
  // Without a watchdog, a witness protects only a pair that has nothing but addresses.
  const [ours, theirs] = [serviceOf(120, !hasWitness), serviceOf(130, !hasWitness)];
  const witness = hasWitness ? await startSiteWitness(site, 'qnetd') : undefined;
  const untilServed = (product: string, service: Service): Promise<void> =>
    waitUntil(`${product} serves`, setupMs, async () => (await serverOf(site, service)) !== undefined);
  const restartKeepalived = async (): Promise<void> => {
    await site.both((host) => startKeepalived(host, theirs));
    await untilServed('keepalived', theirs);
  };
  const start = async (): Promise<undefined> => {
    await site.both(async (host) => {
      await startManager(host, manager);
      await waitUntil('the manager has created lan', setupMs, () => host.hasAddress(`10.7.7.${host.number}`));
    });
    await Promise.all([restartKeepalived(), startPairbeat(site, ours, isCrm, witness)]);
    await untilServed('Pairbeat', ours);
    const hasLifetime = async (): Promise<boolean> => /\.120\/24 .*dynamic/.test((await site.both(networkOf)).join(''));
    if (hasWitness) await waitUntil('the addresses have a lifetime', setupMs, hasLifetime);
  };
  const disturb = async (steps: Parameters<typeof perform>[1], isAtOnce: boolean): Promise<string> => {
    const first = (await serverOf(site, ours)) ?? site.hosts[0];
    if (isAtOnce) await site.both((host) => perform(host, steps));
    else for (const host of [first, site.peerOf(first)]) await perform(host, steps);
    const [ourMs, theirMs] = await Promise.all([
      recoveryMs(site, ours, limitsMs.pairbeat),
      recoveryMs(site, theirs, limitsMs.keepalived),
    ]);
    const result = `Pairbeat: ${timeText(ourMs)}, keepalived: ${timeText(theirMs)}`;
    if (ourMs === undefined) throw new Error(`${result}\n${(await site.both(networkOf)).join('\n')}`);
    if (theirMs === undefined) await restartKeepalived();
    return result;
  };
  const hasLinkAgain = async (): Promise<undefined> => {
    const isUp = async (host: Host): Promise<boolean> =>
      (await host.run(['cl_status', 'hblinkstatus', site.peerOf(host).name, 'lan'])).stdout.trim() === 'up';
    await site.both((host) => waitUntil(`the link is up on ${host.name}`, limitsMs.pairbeat, () => isUp(host)));
  };
  const events = Object.entries(manager.events).flatMap(([event, steps]): Step[] => [
    [`${name}: ${event}, in turn`, () => disturb(steps, false)],
    [`${name}: ${event}, on both at once`, () => disturb(steps, true)],
  ]);
  const havePassed = await reportSteps([
    [`${name}: both products serve`, start],
    ...events,
    [`${name}: the heartbeat link on the recreated device is up`, hasLinkAgain],
  ]);
  if (!havePassed) site.keepLogs(`tmp/network-managers/${name}`);
  await witness?.server.close();
}

async function reset(host: Host): Promise<void> {
  await host.must(['systemctl', 'disable', 'heartbeat']);
  await host.disk.sync();
  await host.powerOff();
  await host.powerOn();
  await host.must(['find', '/var/lib/heartbeat', '/var/log/ha-log', '-type', 'f', '-delete']);
}

const wanted = process.argv.slice(2);
const unknown = wanted.find((word) => !trials.some(({ name }) => name === word));
if (unknown !== undefined) {
  report({ name: unknown, outcome: 'failed', detail: `The trials are ${trials.map(({ name }) => name).join(', ')}.` });
  process.exit(exitCode());
}

await enterHosts(import.meta.url, { packages: ['keepalived', 'network-manager'] }, async (site) => {
  for (const address of [`${gateway}/24`, 'fd07::254/64'])
    await must(['ip', 'address', 'add', address, 'dev', switchOf('eth0')]);
  await site.install();
  for (const [at, trial] of trials.filter(({ name }) => wanted.length === 0 || wanted.includes(name)).entries()) {
    if (at > 0) await site.both(reset);
    await runTrial(site, trial);
  }
  return exitCode();
});
