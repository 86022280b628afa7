/**
 * `npm run bench -- databases [--rounds N] [--large-rounds N] [--megabytes N] [--deadtime MS] [--token MS] [--package FILE]
 * [--previous FILE] [PRODUCT...]`: measures how long PostgreSQL acknowledges no writes and has no replica, after a crash and in a
 * switchover, with Pairbeat, its previous release, Pacemaker and Patroni. The products run one after another on the same whole
 * hosts (test/system/hosts). It fails if an acknowledged write is lost.
 */
import { rmSync } from 'node:fs';
import { parseArguments } from '../support/arguments.ts';
import { must } from '../system/hosts/commands.ts';
import { earlierPackage, enterHosts } from '../system/hosts/enter.ts';
import type { Site } from '../system/hosts/site.ts';
import { cutAllPower } from '../system/postgresql/faults.ts';
import { recordAgentCalls } from './databases/agent-calls.ts';
import { boot, type Contender } from './databases/contender.ts';
import { pacemaker } from './databases/pacemaker.ts';
import { pairbeat } from './databases/pairbeat.ts';
import { patroni } from './databases/patroni.ts';
import { installRecipe } from './databases/recipe-pair.ts';
import { progressLines, report } from './databases/report.ts';
import { type Measurement, play, trialsOf } from './databases/rounds.ts';

const packages = [
  ...['postgresql', 'resource-agents', 'resource-agents-paf', 'pacemaker', 'pacemaker-cli-utils', 'corosync'],
  ...['patroni', 'python3-etcd', 'etcd-server', 'etcd-client'],
];
const logFolder = '/var/tmp/pairbeat-bench-databases';
/** corosync.conf(5) requires that a 4.2th of the token timeout is more than 30 ms. Pairbeat gets the same time. */
const shortestTokenMs = '131';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '3' },
    'large-rounds': { type: 'string', default: '2' },
    megabytes: { type: 'string', default: '50' },
    deadtime: { type: 'string', default: shortestTokenMs },
    token: { type: 'string', default: shortestTokenMs },
    package: { type: 'string' },
    previous: { type: 'string' },
  },
});

function refuse(text: string): never {
  process.stderr.write(`${text}\n`);
  process.exit(2);
}

function count(option: Exclude<keyof typeof values, 'package' | 'previous'>, least = 1): number {
  const isValid = /^\d+$/.test(values[option]) && Number(values[option]) >= least;
  return isValid ? Number(values[option]) : refuse(`--${option} needs a whole number of at least ${least}.`);
}
const [deadtimeMs, tokenMs] = [count('deadtime'), count('token')];
const trials = trialsOf(count('megabytes'), count('rounds'), count('large-rounds', 0));

const products = new Map<string, (site: Site) => Contender>([
  ['pairbeat', (site) => pairbeat(site, deadtimeMs)],
  ['previous', (site) => ({ ...pairbeat(site, deadtimeMs), name: 'Previous release' })],
  ['pacemaker', (site) => pacemaker(site, tokenMs)],
  ['patroni', patroni],
]);
const unknown = positionals.find((name) => !products.has(name));
if (unknown !== undefined)
  refuse(`There is no product ${unknown}. The products are: ${[...products.keys()].join(', ')}.`);
const chosen = [...products].filter(([name]) =>
  positionals.length === 0 ? name !== 'previous' : positionals.includes(name),
);
const previousFile = positionals.includes('previous') ? earlierPackage(values.previous) : undefined;

/** The purge removes the state of the release that ran before. */
async function installAfresh(site: Site, packageFile = site.packageFile): Promise<void> {
  const shared = site.share(packageFile);
  await site.both(async (host) => {
    await host.must(['dpkg', '--purge', 'pairbeat']);
    host.write('/etc/ha.d/ha.cf', '');
    await host.must(['dpkg', '-i', shared]);
    // No service starts at boot, so a power cut removes each product before the next one starts.
    await host.must(['systemctl', 'disable', 'heartbeat']);
    await host.disk.sync();
  });
}

await enterHosts(import.meta.url, { packages, packageFile: values.package }, async (site) => {
  await site.both(boot);
  await site.both(installRecipe);
  recordAgentCalls(site);
  const measurements: Measurement[] = [];
  let hasFailed = false;
  for (const [name, create] of chosen) {
    await site.both(boot);
    await installAfresh(site, name === 'previous' ? previousFile : undefined);
    try {
      for await (const measurement of play(site, create(site), trials)) {
        console.log(progressLines(measurement));
        measurements.push(measurement);
      }
    } catch (error) {
      hasFailed = true;
      console.log(`${name} failed: ${(error as Error).message} The logs are in ${logFolder}/${name}.`);
    }
    await cutAllPower(site);
    rmSync(`${logFolder}/${name}`, { recursive: true, force: true });
    site.keepLogs(`${logFolder}/${name}`, [
      '/var/log/pacemaker',
      '/var/log/postgresql',
      '/var/lib/postgresql/pair.log',
    ]);
    // The disks are in memory.
    for (const host of site.hosts)
      await must(['find', host.path('/var/lib/postgresql'), host.path('/etc/postgresql'), '-mindepth', '1', '-delete']);
  }
  console.log(`\n${report(measurements)}`);
  return hasFailed || measurements.some(({ lost }) => lost > 0) ? 1 : 0;
});
