/**
 * `npm test -- overload`: the pair of the bad week runs beside many busy loops, with `realtime on`, and an operator moves the
 * service meanwhile. Nothing may run twice, and the pair must recover by itself when the load has ended.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from 'commander';
import { ask } from '../../../src/client/connection.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { haCf } from './configuration.ts';
import { crm, Pair } from './pair.ts';
import { judgeStage, wholeNumber } from './run.ts';
import { recoveryBound, timing } from './timing.ts';

const busyLoops = 40;

const options = new Command('npm test -- overload')
  .description(`Runs the installed package beside ${busyLoops} busy loops. Needs root.`)
  .option('--seconds <count>', 'how long the load lasts', wholeNumber, 300)
  .option('--package <file>', 'the Debian package to test (default: built from this checkout)')
  .option('--keep <folder>', 'keep the logs there')
  .parse()
  .opts<{ readonly seconds: number; readonly package?: string; readonly keep?: string }>();

/** Each loop has a session of its own, because the kernel may share the CPU between sessions. Each one ends by itself. */
function runBusyLoops(): Promise<unknown> {
  const loop = (): Promise<unknown> =>
    once(
      spawn('timeout', [String(options.seconds), 'sha256sum', '/dev/zero'], { detached: true, stdio: 'ignore' }),
      'exit',
    );
  return Promise.all(Array.from({ length: busyLoops }, loop));
}

async function moveServiceAndBack(pair: Pair): Promise<void> {
  const { hosts } = pair.site;
  const name = pair.observer.view().find(({ isPromoted }) => isPromoted)?.name ?? hosts[0].name;
  for (const verb of ['standby', 'online']) {
    // Each command follows a tenth of the load, so that a short run also moves the service under load.
    await sleep(options.seconds * 100);
    await pair.until(() => pair.attempt(hosts.find((host) => host.isUp) ?? hosts[0], crm('node', verb, name)));
  }
}

async function printConditions(site: Site): Promise<void> {
  for (const host of site.hosts) {
    const status = await ask(host.path('/run/heartbeat'), 'status', {});
    console.log(`${host.name}: ${JSON.stringify(status.ok ? status.value.condition : status.problem)}`);
  }
}

async function runOverload(site: Site): Promise<number> {
  const pair = new Pair(site, recoveryBound(timing) + options.seconds * 1000);
  await pair.start(haCf.map((line) => line.replace('realtime off', 'realtime on')));
  const overload = async (): Promise<void> => {
    const [endedAtMs] = await Promise.all([runBusyLoops().then(() => performance.now()), moveServiceAndBack(pair)]);
    await pair.settle();
    console.log(
      `The pair was healthy and idle ${((performance.now() - endedAtMs) / 1000).toFixed(1)} s after the load.`,
    );
  };
  await judgeStage(pair, 'nothing runs twice under overload, and the pair recovers', overload, console.log);
  await printConditions(site);
  console.log(`Power cycles: ${site.hosts.map((host) => `${host.name} ${pair.observer.downs(host)}`).join(', ')}.`);
  if (options.keep !== undefined) site.keepLogs(options.keep);
  return exitCode();
}

await enterHosts(import.meta.url, { packageFile: options.package }, runOverload);
