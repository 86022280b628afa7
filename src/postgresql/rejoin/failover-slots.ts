/**
 * Gives a rejoining node the primary's failover slots. PostgreSQL's own synchronization creates a usable copy only after
 * the slot's consumer has advanced, so a second move would lose the slot of a consumer that is away.
 */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { readConfiguration } from '../server/configuration.ts';
import { requireUsableData } from '../server/data-state.ts';
import { attempt } from '../server/outcome.ts';
import { replicaSlot, rewindSlot } from '../server/slots.ts';
import { segmentSuffix } from '../server/timelines.ts';
import type { Installation } from '../server/types.ts';
import { ensureDirectory, exists, listDirectory } from '../server/user-files.ts';
import { parseUserSlots, type UserSlot, userSlotsSql } from '../server/user-slots.ts';
import { type RejoinContext, stopStandby } from './context.ts';
import type { Primary } from './primary.ts';
import { flush, removeTree } from './storage.ts';

export async function failoverSlotsOf(primary: Primary, { version }: Installation): Promise<UserSlot[]> {
  const [text] = await primary.ask(userSlotsSql(version));
  return parseUserSlots(text).filter(({ isFailover, isValid }) => isFailover && isValid);
}

/** Returns whether the primary has failover slots. It stops the standby if it copies one. */
export async function copyFailoverSlots(context: RejoinContext): Promise<boolean> {
  const { installation, server, primary } = context;
  const { user, pgdata, version } = installation;
  const { values } = readConfiguration(installation);
  // With another wal_level, or with too many slots, the server would refuse to start.
  if (version < 17 || values.get('wal_level')?.toLowerCase() !== 'logical') return false;
  const slots = await failoverSlotsOf(primary, installation);
  if (slots.length === 0) return false;
  const all = new Set([
    replicaSlot,
    rewindSlot,
    ...listDirectory(user, join(pgdata, 'pg_replslot')),
    ...slots.map(({ name }) => name),
  ]);
  // The synchronization accepts only a slot with this mark, which every slot has that came through a move.
  const marked = slots.filter(({ isSynced }) => isSynced);
  if (marked.length === 0 || all.size > Number(values.get('max_replication_slots') ?? 10)) return true;
  await stopStandby(context);
  const { segmentBytes, checkpoint } = await requireUsableData(server.options);
  const segments = new Set(listDirectory(user, join(pgdata, 'pg_wal')).map((file) => file.slice(8)));
  for (const { name, restart } of marked) {
    const hasWal = restart >= checkpoint || segments.has(segmentSuffix(restart, segmentBytes));
    const copied = hasWal ? await attempt(() => copySlot(context, name)) : undefined;
    if (copied?.ok === false)
      server.options.log('warning', `The slot ${name} could not be copied from the primary. ${copied.problem.message}`);
  }
  return true;
}

/** At its start, the server removes a directory with the suffix `.tmp`. */
async function copySlot(context: RejoinContext, name: string): Promise<void> {
  const { user, pgdata } = context.installation;
  const parent = join(pgdata, 'pg_replslot');
  const [target, staging] = [join(parent, name), join(parent, `${name}.tmp`)];
  ensureDirectory(user, staging);
  await context.primary.download(`pg_replslot/${name}/state`, join(staging, 'state'));
  await flush(context, [join(staging, 'state'), staging]);
  const entry = exists(user, target) ? 'state' : '';
  withRightsOf(user, () => renameSync(join(staging, entry), join(target, entry)));
  await removeTree(context, staging);
  await flush(context, [target, parent]);
}
