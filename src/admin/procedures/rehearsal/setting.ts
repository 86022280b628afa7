/** Reads and changes whether the pair rehearses by itself. A peer that is offline or runs 1.2.0 adopts that later. */
import { type Result, success } from '../../../core/base/result.ts';
import type { Records } from '../../../readiness/rehearsal/record.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import { rehearsalSteps } from './host-steps.ts';

type Setting = Records['setting'];

export async function readSetting(pair: RunningPair): Promise<Result<Setting>> {
  const read = (node: string): Promise<Result<Setting>> => pair.on(node, rehearsalSteps).readSetting({});
  const [here, there] = await Promise.all([read(pair.nodes[0]), read(pair.nodes[1])]);
  return here.ok && there.ok && there.value.serial > here.value.serial ? there : here;
}

/** Returns whether the peer has the new setting now. */
export async function replaceSetting(
  pair: RunningPair,
  former: Setting,
  choice: Omit<Setting, 'serial'>,
): Promise<Result<boolean>> {
  const write = (node: string): Promise<Result<void>> =>
    pair.on(node, rehearsalSteps).writeSetting({ serial: former.serial + 1, ...choice });
  const written = await write(pair.nodes[0]);
  return written.ok ? success((await write(pair.nodes[1])).ok) : written;
}
