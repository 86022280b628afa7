/** `npm test -- first-pair [NAME...]`: sets up pairs with `pairbeat init` over real ssh. Each case begins with newly installed hosts. */
import { Command } from 'commander';
import { exitCode, keptResults } from '../../support/results.ts';
import type { Site } from '../hosts/site.ts';
import { reportRun } from '../hosts/steps.ts';
import type { Case } from './checks.ts';
import { enterNewHosts, reset } from './hosts.ts';
import { interruptionCases } from './interruptions.ts';
import { loginCases } from './logins.ts';
import { networkCases } from './networks.ts';
import { setUpCases } from './set-ups.ts';

const cases: readonly Case[] = [...setUpCases, ...loginCases, ...networkCases, ...interruptionCases];

const command: Command = new Command('npm test -- first-pair')
  .argument('[name...]', 'run only the cases whose names contain one of these texts')
  .option('--package <file>', 'a Debian package from npm run package (default: built from this checkout)')
  .option('--list', 'print the names of the cases without running them')
  .parse();
const options = command.opts<{ readonly package?: string; readonly list?: boolean }>();
const unknown: string | undefined = command.args.find((part) => !cases.some(([name]) => name.includes(part)));
if (unknown !== undefined) command.error(`No case has "${unknown}" in its name. --list prints the names.`);
const chosen: readonly Case[] = cases.filter(
  ([name]) => command.args.length === 0 || command.args.some((part) => name.includes(part)),
);

async function runCases(site: Site): Promise<number> {
  const finished = new Set(keptResults().map(({ name }) => name));
  for (const [name, run] of chosen) {
    if (finished.has(name)) continue;
    const hasPassed = await reportRun(name, async (): Promise<undefined> => {
      await reset(site);
      await run(site);
    });
    if (!hasPassed)
      for (const host of site.hosts) console.log(host.read('/var/log/ha-log').split('\n').slice(-15).join('\n'));
  }
  return exitCode();
}

if (options.list) for (const [name] of chosen) console.log(name);
else await enterNewHosts(import.meta.url, options.package, runCases);
