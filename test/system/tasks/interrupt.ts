/** Interrupts a procedure when it announces a step. */
import assert from 'node:assert/strict';
import type { AnyHost } from '../hosts/any-host.ts';
import type { Outcome } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { until } from '../units/pair.ts';

export const recordPath: string = '/var/lib/heartbeat/procedure.json';

export const hasRecord = (host: Host): boolean => host.read(recordPath) !== '';

/** It asks the host itself, because the disk of a host that is being fenced shows no record either. */
export const hasEnded = async (host: AnyHost): Promise<boolean> =>
  (await host.read(recordPath)) === '' && (await host.run(['test', '!', '-e', recordPath])).code === 0;

export const untilEnded = (host: AnyHost): Promise<unknown> => until('the task has ended', () => hasEnded(host));

/** `words` follow `pairbeat`, and include `--yes`. */
export async function countSteps(host: AnyHost, words: readonly string[]): Promise<number> {
  const dry = words.flatMap((word) => (word === '--yes' ? ['--dry-run', '--json'] : [word]));
  return JSON.parse(await host.must(['pairbeat', ...dry])).steps.length;
}

async function atStep(
  host: AnyHost,
  words: readonly string[],
  step: number,
  act: () => Promise<unknown>,
): Promise<Outcome> {
  let acting: Promise<unknown> | undefined;
  const onOutput = (stdout: string): void => {
    if (stdout.includes(`[${step}/`)) acting ??= act();
  };
  const outcome = await host.run(
    ['setsid', '-w', 'sh', '-c', 'echo $$ >/run/task.pid; exec pairbeat "$@"', 'sh', ...words],
    { onOutput },
  );
  assert.ok(acting, `step ${step} never began: ${outcome.stdout}${outcome.stderr}`);
  await acting;
  return outcome;
}

/** Signals the process group, as a terminal does. A short last step may still complete. */
export const pressCtrlC = (host: AnyHost, words: readonly string[], step: number): Promise<Outcome> =>
  atStep(host, words, step, () => host.run(['bash', '-c', 'kill -INT -- -$(</run/task.pid)']));

/** Cuts the power of `victim`, boots it again, and returns when the task has ended without another command. */
export async function cutPower(host: AnyHost, words: readonly string[], step: number, victim = host): Promise<void> {
  await atStep(host, words, step, () => victim.powerOff().then(() => victim.powerOn()));
  await untilEnded(host);
}
