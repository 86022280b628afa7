/** An operation of pcs with the effect that it must have, and the function that tries one. */
import { waitUntil, within } from '../../system/hosts/commands.ts';
import type { Pair } from './pair.ts';

/** A pattern that the output must match, or a condition that must hold soon after the command. */
export type Effect = RegExp | ((pair: Pair, output: string) => boolean | Promise<boolean>);

export interface Details {
  /** Brings about the situation that the command changes. */
  readonly before?: (pair: Pair) => unknown;
  /** Default: 0. */
  readonly exitCode?: number;
  /** The manual lists the operation as unsupported, so it must fail. */
  readonly isUnsupported?: true;
}

export type Operation = readonly [command: string, effect: Effect, details?: Details];

export const effectTimeoutMs = 20_000;

/** Returns what went wrong, or undefined if the command succeeded and had its effect. */
export async function attempt(pair: Pair, [command, effect, details = {}]: Operation): Promise<string | undefined> {
  try {
    await details.before?.(pair);
  } catch (error) {
    return `the preparation failed: ${(error as Error).message}`;
  }
  const { code, stdout, stderr } = await pair.pcs(command);
  const output = `${stdout}${stderr}`;
  if (code !== (details.exitCode ?? 0)) return `exit code ${code}\n${output}`;
  // pcs goes on with a warning if it cannot read an answer. Its file of known hosts only concerns pcsd.
  if (/^Warning: (Unable to(?! read the known-hosts)|Invalid)|Traceback/m.test(output))
    return `pcs could not use an answer\n${output}`;
  const hasEffect =
    effect instanceof RegExp ? effect.test(output) : await within(effectTimeoutMs, () => effect(pair, output), 300);
  return hasEffect ? undefined : `no effect: ${String(effect)}\n${output}`;
}

/** Waits for a condition that a preparation needs. */
export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  await waitUntil(what, 2 * effectTimeoutMs, holds, 500);
}
