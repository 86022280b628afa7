/** `npm test -- week-matrix`: checks on the hosts of the bad week that the service comes back by itself. */
import { mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { recoveryExceptions } from '../../../support/recovery-judge.ts';
import { exitCode, keptResults, type Result, report } from '../../../support/results.ts';
import { earlierPackage, enterHosts } from '../../hosts/enter.ts';
import type { Site } from '../../hosts/site.ts';
import { keepEvidence, pattern, resultOf } from '../run.ts';
import { runCase } from './case.ts';
import { Installation } from './installation.ts';
import { nameOf, pairKeyOf, pairwiseCases, plansOf, type Shard, spoilsPair, validCases } from './selection.ts';
import { World } from './world.ts';

interface Options {
  readonly shard?: Shard;
  readonly only?: RegExp;
  readonly all?: true;
  readonly package?: string;
  readonly from?: string;
  readonly keep?: string;
  readonly list?: true;
}

const options = new Command('npm test -- week-matrix')
  .description('Lets accidents strike the installed package in unusual states, on two hosts with systemd. Needs root.')
  .option('--only <pattern>', 'skip cases whose name does not match this regular expression', pattern)
  .option('--all', 'choose from all valid cases instead of the pairwise selection')
  .option('--shard <number/count>', 'run one of several parts, such as 1/2', parseShard)
  .option('--package <file>', 'the Debian package to test (default: built from this checkout)')
  .option('--from <file>', 'the package for mixed releases and upgrades (default: the previous release)')
  .option('--keep <folder>', 'keep the logs of every case there (default: only of failed cases, in /var/tmp)')
  .option('--list', 'print the cases without running them')
  .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
  .parse()
  .opts<Options>();

function parseShard(text: string): Shard {
  const [number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  if (number >= 1 && number <= count) return { number, count };
  throw new InvalidArgumentError('It must name a part and the number of parts, such as 1/2.');
}

async function runMatrix(site: Site, earlier: string): Promise<number> {
  console.log(`${plans.length} cases, ${site.packageFile}.`);
  const installation = await Installation.up(site, earlier);
  const results = keptResults();
  let runningPair: string | undefined;
  let logs = options.keep;
  for (const plan of plans) {
    const name = nameOf(plan);
    if (results.some((result) => result.name === name)) continue;
    const beganMs = performance.now();
    if (runningPair !== pairKeyOf(plan)) await installation.reset(plan);
    const world = new World(installation, plan);
    const { ending = '', violations } = await runCase(world);
    runningPair = violations.length > 0 || spoilsPair(plan) ? undefined : pairKeyOf(plan);
    if (runningPair === undefined) await world.powerOff();
    world.close();
    const result: Result = { detail: ending, ...resultOf(name, violations), ms: performance.now() - beganMs };
    results.push(result);
    report(result);
    if (violations.length === 0 && options.keep === undefined) continue;
    logs ??= mkdtempSync('/var/tmp/pairbeat-matrix-');
    keepEvidence(site, join(resolve(logs), name.replaceAll('/', '_')), violations.length > 0 ? console.log : () => {});
  }
  await installation.close();
  const passed = results.filter(({ outcome }) => outcome === 'passed');
  console.log(
    `${passed.length} of ${results.length} cases passed. Before any command or repair, they ended as follows:`,
  );
  for (const ending of ['served', 'no-node', ...Object.keys(recoveryExceptions)])
    console.log(`${String(passed.filter(({ detail }) => detail === ending).length).padStart(5)}  ${ending}`);
  return exitCode();
}

const cases = (options.all ? validCases() : pairwiseCases()).filter((one) => options.only?.test(nameOf(one)) ?? true);
const plans = plansOf(cases, options.shard ?? { number: 1, count: 1 });
if (plans.length === 0) {
  process.stderr.write('No case matches --only and --shard. --list shows the names, and --all adds more cases.\n');
  process.exitCode = 2;
} else if (options.list) for (const plan of plans) console.log(nameOf(plan));
else {
  const earlier = earlierPackage(options.from);
  const hosts = { packageFile: options.package, packages: ['nginx-light'] };
  await enterHosts(import.meta.url, hosts, (site) => runMatrix(site, earlier));
}
