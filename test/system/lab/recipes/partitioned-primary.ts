/**
 * Tests a partitioned primary. It keeps running and accepting local writes until the peer fences it and takes over.
 * Every acknowledged write must then be on the peer.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { installPowerSwitch, type PowerSwitch } from '../../../../src/demo/lab/power-switch.ts';
import { withDevice } from '../crm-fencing.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { type DatabasePair, inSync, openDatabase, writtenOn } from './database-pair.ts';

/** The fence delay. It is longer than any database waits before it gives up on a silent replica. */
const fencingMs = 25_000;

const loop = (write: string): string => `
one=900000000
while :; do
  one=$((one + 1))
  ${write} && echo "$one" >> "$1"
  sleep 0.1
done`;

export function outOfSightTest(database: DatabasePair): LabTest {
  const name = `recipe: ${database.recipe}, a primary out of sight acknowledges nothing that its successor lacks`;
  return labTest(name, (context) => walk(context, database), 1_800_000);
}

async function walk(context: LabTestContext, database: DatabasePair): Promise<void> {
  for (const needed of database.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  let power: PowerSwitch | undefined;
  const scene = await openDatabase(context, database, ({ lab }) => {
    power = installPowerSwitch(lab);
    return withDevice;
  });
  const [primary, standby] = await inSync(scene, database);
  power!.behave('fails', primary);
  power!.behave(`slow ${fencingMs}`, standby);
  const file = join(primary.storage, 'acknowledged');
  await primary.spawn(['sh', '-c', loop(database.writeHere!), 'writer', file]);
  await eventually(
    'writes are acknowledged',
    () => numbersIn(file).length,
    (count) => count > 20,
  );
  primary.isolate(false);
  const before = numbersIn(file).length;
  await eventually(
    'the primary is switched off',
    () => primary.running,
    (isRunning) => !isRunning,
  );
  await eventually(
    'the other node has all',
    () => lostOn(standby, file, database),
    (lost) => lost.length === 0,
  );
  const acknowledged = numbersIn(file);
  context.note(`${acknowledged.length} acknowledged writes, ${acknowledged.length - before} of them out of sight`);
  expectEqual(await lostOn(standby, file, database), [], 'acknowledged writes that are gone');
}

const numbersIn = (file: string): string[] =>
  existsSync(file) ? readFileSync(file, 'latin1').split('\n').filter(Boolean) : [];

async function lostOn(host: Host, file: string, database: DatabasePair): Promise<string[]> {
  const there = new Set(await writtenOn(host, database));
  return numbersIn(file).filter((number) => !there.has(number));
}
