/**
 * `npm run bench -- databases [--rounds N] [--deadtime MS] [--token MS] [--package FILE] [PRODUCT...]`: measures how long
 * PostgreSQL acknowledges no writes after a crash and in a switchover, with Pairbeat, Pacemaker and Patroni. The products
 * run one after another on the same whole hosts (test/system/hosts). It fails if an acknowledged write is lost.
 */
import { parseArguments } from '../support/arguments.ts';
import { enterHosts } from '../system/hosts/enter.ts';
import type { Site } from '../system/hosts/site.ts';
import { recordAgentCalls } from './databases/agent-calls.ts';
import { boot, type Contender } from './databases/contender.ts';
import { pacemaker } from './databases/pacemaker.ts';
import { pairbeat } from './databases/pairbeat.ts';
import { patroni } from './databases/patroni.ts';
import { installRecipe } from './databases/recipe-pair.ts';
import { progressLine, report } from './databases/report.ts';
import { type Outage, playRounds } from './databases/rounds.ts';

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
    deadtime: { type: 'string', default: shortestTokenMs },
    token: { type: 'string', default: shortestTokenMs },
    package: { type: 'string' },
  },
});

function refuse(text: string): never {
  process.stderr.write(`${text}\n`);
  process.exit(2);
}

const count = (option: 'rounds' | 'deadtime' | 'token'): number =>
  /^[1-9]\d*$/.test(values[option]) ? Number(values[option]) : refuse(`--${option} needs a positive whole number.`);
const [rounds, deadtimeMs, tokenMs] = [count('rounds'), count('deadtime'), count('token')];

const products = new Map<string, (site: Site) => Contender>([
  ['pairbeat', (site) => pairbeat(site, deadtimeMs)],
  ['pacemaker', (site) => pacemaker(site, tokenMs)],
  ['patroni', patroni],
]);
const unknown = positionals.find((name) => !products.has(name));
if (unknown !== undefined)
  refuse(`There is no product ${unknown}. The products are: ${[...products.keys()].join(', ')}.`);
const chosen = [...products].filter(([name]) => positionals.length === 0 || positionals.includes(name));

await enterHosts(import.meta.url, { packages, packageFile: values.package }, async (site) => {
  await site.both(boot);
  await site.installBesidePacemaker();
  // No service starts at boot, so a power cut removes each product before the next one starts.
  await site.both((host) => host.must(['systemctl', 'disable', 'heartbeat']));
  await site.both(installRecipe);
  recordAgentCalls(site);
  const outages: Outage[] = [];
  let hasFailed = false;
  for (const [name, create] of chosen) {
    await site.both(boot);
    try {
      for await (const outage of playRounds(site, create(site), rounds)) {
        console.log(progressLine(outage));
        outages.push(outage);
      }
    } catch (error) {
      hasFailed = true;
      console.log(`${name} failed: ${(error as Error).message} The logs are in ${logFolder}/${name}.`);
      site.keepLogs(`${logFolder}/${name}`, ['/var/log/pacemaker', '/var/lib/postgresql/pair.log']);
    }
    await site.both((host) => host.powerOff());
  }
  console.log(`\n${report(outages)}`);
  return hasFailed || outages.some(({ lost }) => lost > 0) ? 1 : 0;
});
