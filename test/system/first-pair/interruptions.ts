/** The cases in which init does not reach its end. */
import assert from 'node:assert/strict';
import { script } from '../hosts/commands.ts';
import type { Site } from '../hosts/site.ts';
import { type Case, changesNothing, initCommand, isRefused, settledOwner, succeeds, type } from './checks.ts';
import { reset } from './hosts.ts';

export const interruptionCases: readonly Case[] = [
  ['a service that cannot start on the peer leaves both hosts as they were', brokenService],
  ['SIGINT at each step leaves both hosts as they were', interruptEachStep],
  ['after SIGKILL at each step, the next run succeeds', killAtEachStep],
];

/** Sends the signal when init announces the step, and returns the number of steps that init has. */
async function interrupt(site: Site, signal: NodeJS.Signals, step: number): Promise<number> {
  const wrapper = site.share(script('../first-pair/interrupt.sh'));
  const { code, stdout } = await type(site.hosts[0], [wrapper, signal, `[${step}/`, ...initCommand()]);
  assert.match(stdout, /\(signal sent\)/);
  assert.doesNotMatch(stdout, /heartbeat\.kept-/, 'The undo took its own files for those of others.');
  assert.notEqual(code, 0, `init ignored ${signal} at step ${step}:\n${stdout}`);
  return Number(/^\[1\/(\d+)\]/m.exec(stdout)?.[1] ?? assert.fail(`init numbers no steps:\n${stdout}`));
}

async function interruptEachStep(site: Site): Promise<void> {
  let steps = 1;
  for (let step = 1; step <= steps; step++)
    await changesNothing(site, async () => {
      steps = await interrupt(site, 'SIGINT', step);
    });
  await succeeds(site, initCommand());
  await settledOwner(site);
}

async function killAtEachStep(site: Site): Promise<void> {
  for (let step = 1, steps = 1; step <= steps; step++) {
    if (step > 1) await reset(site);
    steps = await interrupt(site, 'SIGKILL', step);
    await succeeds(site, [...initCommand(), '--no-drill']);
    await settledOwner(site);
  }
}

async function brokenService(site: Site): Promise<void> {
  const [, node2] = site.hosts;
  await node2.must(['systemctl', 'stop', 'nginx']);
  node2.write('/etc/systemd/system/nginx.service.d/broken.conf', '[Service]\nExecStartPre=/bin/false\n');
  await node2.must(['systemctl', 'daemon-reload']);
  await isRefused(site, initCommand(), /nginx/);
}
