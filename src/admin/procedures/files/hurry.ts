/** Shortens the watch of a copy in the background while a move or a command waits for its turn. */
import { readFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, replaceDurably } from '../../../durable/files.ts';
import { orElse } from '../../../io/health/kernel-files.ts';
import { type Folders, volatileFolder } from '../../../io/kept-files/records.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { onBoth, type RunningPair } from '../runner/running-pair.ts';

/** A move waits no longer. It also covers a second run in the background that is queued before the waiting one. */
const hurrySeconds = 30;

const fileOf = (folders: Folders): string => join(volatileFolder(folders), 'hurry-until');

export const isHurried = (folders: Folders): boolean =>
  orElse(false, () => uptime() < Number(readFileSync(fileOf(folders), 'utf8')));

/** The steps of one table run in turn, so this one needs its own. */
export const hurrySteps: StepTable<{ readonly begin: NodeStep }> = {
  name: 'fileHurry',
  on: (context) => ({
    async begin() {
      makeDirectoryDurably(volatileFolder(context), 0o700);
      return success(replaceDurably(fileOf(context), String(uptime() + hurrySeconds), 0o600));
    },
  }),
};

/** A peer with release 1.2.0 refuses the step, but has no long watch either. */
export async function inHurry<Value>(pair: RunningPair, copy: () => Promise<Value>): Promise<Value> {
  const [, copied] = await Promise.all([onBoth(pair, hurrySteps, (steps) => steps.begin({})), copy()]);
  return copied;
}
