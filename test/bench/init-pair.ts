/** What the benchmarks of a pair from `pairbeat init` do before and after each power cut. */
import assert from 'node:assert/strict';
import { servingHost } from '../system/first-pair/client.ts';
import type { Host } from '../system/hosts/host.ts';
import type { Site } from '../system/hosts/site.ts';
import { queryWhenAdmitted } from '../system/postgresql/database.ts';
import { serviceAddress as databaseAddress } from '../system/postgresql/pair.ts';
import { untilHealthy, webAddress } from '../system/tasks/web-pair.ts';
import { canFailOver, pairbeat } from '../system/units/pair.ts';
import type { Writer } from './databases/writer.ts';

/** Pairbeat asks a device for this timeout if the deadtime is 2 s. */
export const watchdogSeconds: number = 3;
export const restMs: number = 5000;

/** Returns the host that runs all services. */
export async function gather(site: Site, writer: Writer | undefined): Promise<Host> {
  await (writer ? untilHealthy(site) : site.both(canFailOver));
  const serving = await servingHost(site.hosts, webAddress);
  if (writer === undefined || serving.hasAddress(databaseAddress)) return serving;
  await pairbeat(serving, 'move', 'service', site.peerOf(serving).name);
  return site.peerOf(serving);
}

export async function assertKept(primary: Host, { acknowledged }: Writer): Promise<void> {
  const numbers = acknowledged.map(({ number }) => String(number));
  const stored = new Set(await queryWhenAdmitted(primary, 'select number from ledger'));
  assert.deepEqual(
    numbers.filter((number) => !stored.has(number)),
    [],
    `${primary.name} lacks acknowledged writes.`,
  );
}
