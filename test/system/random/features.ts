/** Sets up a pair without a volume. Most features, with their checks, are those of the story `every-feature`. */

import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import type { WitnessServer } from '../../unit/io/witness/witness-server.ts';
import * as features from '../every-feature/features.ts';
import type { Feature, Pair } from '../every-feature/pair.ts';
import { createContainer, installProject, projectFile } from '../every-feature/project.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { startSiteWitness } from '../hosts/witness.ts';
import { schema } from '../postgresql/clients.ts';
import { createCluster, serviceAddress as databaseAddress, sql } from '../postgresql/pair.ts';
import { addToHaCf, attachWatchdogs } from '../postgresql/witness.ts';
import { imitateServer } from '../tasks/cord/pair.ts';
import { startSink } from '../tasks/mail-sink.ts';
import { addStrip, initPair, serviceAddress } from '../tasks/pair.ts';
import { resetHosts, shopUrl, task } from '../tasks/services/shop.ts';
import { untilHealthy } from '../tasks/web-pair.ts';
import { until } from '../units/pair.ts';
import type { PairPlan, RandomPair, Service } from './pair.ts';

interface FeatureCard extends Pick<Feature, 'add'>, Partial<Pick<Feature, 'works'>> {
  readonly fits: (plan: Omit<PairPlan, 'features'>) => boolean;
  /** Runs before Pairbeat is installed. */
  readonly prepare?: (site: Site) => Promise<unknown>;
  readonly service?: (pair: Pair) => Service<Host>;
}

const pageUrl: string = `http://${serviceAddress}/`;
const nginxSite: string = `server {
  listen 80;
  if (-f /mnt/shared/broken) { return 500; }
  if (-f /mnt/shared/broken-$hostname) { return 500; }
  return 200 $hostname;
}
`;
const whileSlow: string = "/bin/sh -c 'while [ -e /mnt/shared/slow ]; do sleep 0.5; done'";
const batchUnit: string = `[Service]\nExecStartPre=${whileSlow}\nExecStart=/bin/sleep infinity\nExecStop=${whileSlow}\n`;
/** A client counts as served for so long after its last write. */
const freshMs: number = 2000;

const answers = (url: string): Promise<boolean> =>
  new Promise((resolve) => {
    get(url, { agent: false, signal: AbortSignal.timeout(1000) }, (response) =>
      resolve(response.resume().statusCode === 200),
    ).on('error', () => resolve(false));
  });

/** The name of the program excludes the guard, which runs in the unit when it refuses a start. */
const runs = (host: Host, unit: string, program: string): string | false =>
  host.processesOf(`${unit}.service`).some(({ command }) => command.startsWith(program)) && unit;

/** A path is held if it is edited just after its host was sick or full (docs/reference/files.md). */
const untilEditsCount = (host: Host): Promise<unknown> =>
  until(`${host.name} has recovered`, async () => {
    if (host.read(`/run/heartbeat/known/reboot/${host.name}/#host-sickness`) !== '') return false;
    if (['sick', 'full'].every((mark) => host.read(`/var/lib/heartbeat/files/was-${mark}`) === '')) return true;
    await host.run(['pairbeat', 'readiness', '--no-rehearsal']);
    return false;
  });

const inCrmMode: FeatureCard['fits'] = ({ mode }) => mode === 'crm';

const page: Service<Host> = {
  answers: () => answers(pageUrl),
  partsOn: (host) => [host.hasAddress(serviceAddress) && serviceAddress, runs(host, 'nginx', 'nginx: master')],
};

export const featureCards: Readonly<Record<string, FeatureCard>> = {
  files: {
    ...features.files,
    fits: inCrmMode,
    async works(pair) {
      await pair.site.both(untilEditsCount);
      await features.files.works(pair);
      // This ends the watch of that copy, which a fault of the next round would take back.
      await pair.site.hosts[0].must(['pairbeat', 'files', 'sync', '--yes']);
    },
  },
  shop: {
    ...features.service,
    fits: inCrmMode,
    service: () => ({ answers: () => answers(shopUrl), partsOn: (host) => [runs(host, 'shop', 'nginx: master')] }),
  },
  alerts: { ...features.alert, fits: inCrmMode },
  web: { ...features.web, fits: inCrmMode },
  postgresql: {
    ...features.postgresql,
    fits: (plan) => inCrmMode(plan) && plan.protection !== 'none',
    prepare: (site) => site.both(createCluster).then(() => sql(site.hosts[0], schema)),
    service: ({ database }) => ({
      answers: () =>
        (database!.clients.acknowledged.findLast(({ address }) => address === databaseAddress)?.sentAtMs ?? 0) >
        performance.now() - freshMs,
      partsOn: (host) => [host.hasAddress(databaseAddress) && databaseAddress],
      hasData: true,
    }),
  },
  compose: {
    ...features.compose,
    add: ({ site }) => task(site.hosts[0], 'add', 'service', projectFile),
    fits: inCrmMode,
    prepare: (site) => site.both((host) => installProject(host).then(() => createContainer(host))),
    service: ({ site }) => ({
      answers: () => statSync(join(site.shared, 'runs')).mtimeMs > Date.now() - freshMs,
      // Its check `works` finds two containers that have written in turns.
      partsOn: () => [],
    }),
  },
  // It is last, because a second group leaves the other commands without a default.
  batch: {
    fits: () => true,
    prepare: (site) => site.both((host) => host.write('/etc/systemd/system/batch.service', batchUnit)),
    async add({ site }) {
      const [node1] = site.hosts;
      if (node1.read('/etc/ha.d/haresources') === '')
        return task(node1, 'add', 'service', 'batch', '--address', '192.168.122.122', '--no-request');
      await site.both((host) => host.must(['tee', '-a', '/etc/ha.d/haresources'], { input: 'node2 systemd::batch\n' }));
      return site.both((host) => host.must(['systemctl', 'reload', 'heartbeat']));
    },
    service: () => ({ partsOn: (host) => [runs(host, 'batch', '/bin/sleep infinity')] }),
  },
};

async function protect(
  site: Site,
  { mode, protection }: PairPlan,
  watchdog: string,
): Promise<WitnessServer | undefined> {
  if (protection === 'none') return undefined;
  if (protection === 'strip') {
    await (mode === 'crm' ? addStrip(site) : addToHaCf(site, 'stonith_host * fence_strip'));
    return undefined;
  }
  await addToHaCf(site, watchdog);
  const witness = await startSiteWitness(site, protection);
  const { argv, input = '' } = witness.add;
  for (const host of site.hosts) await host.must(argv, { input });
  return witness.server;
}

export async function setUp(site: Site, plan: PairPlan): Promise<RandomPair> {
  const cards = plan.features.map((name) => featureCards[name] ?? assert.fail(`There is no feature ${name}.`));
  await site.both(async (host) => {
    host.write('/etc/nginx/sites-available/default', nginxSite);
    await imitateServer(host);
  });
  for (const card of cards) await card.prepare?.(site);
  await resetHosts(site);
  // Only a process that starts afterwards can use a simulated watchdog.
  const watchdog = ['etcd', 'qnetd'].includes(plan.protection) ? await attachWatchdogs(site) : '';
  await initPair(site, '--mode', plan.mode, '--url', pageUrl);
  const witness = await protect(site, plan, watchdog);
  const pair: Pair = { site, alerts: [], mails: startSink() };
  const [services, checks] = [new Map<string, Service>([['page', page]]), new Map<string, () => Promise<unknown>>()];
  for (const name of plan.features) {
    const { add, service, works } = featureCards[name]!;
    await untilHealthy(site);
    await add(pair);
    if (service !== undefined) services.set(name, service(pair));
    if (works !== undefined) checks.set(name, () => works(pair));
  }
  await untilHealthy(site);
  return { site, plan, witness, services, checks, promises: new Map(), slowness: 1 };
}
