/** Lists the replication slots that are not the agent's. */
import { parseLsn } from './lsn.ts';
import { replicaSlot, rewindSlot } from './slots.ts';
import type { Lsn } from './types.ts';
import { slots } from './views.ts';

export interface UserSlot {
  readonly name: string;
  readonly isFailover: boolean;
  /** The slot was created as a copy of another primary's. It keeps this mark after a promotion. */
  readonly isSynced: boolean;
  readonly isValid: boolean;
  readonly restart: Lsn;
}

/** Debian's pg_receivewal@ reads its own node's server in either role, so its slot need not move. */
export const debianReceiverSlot: string = 'pg_receivewal_service';

/** Returns one value, `slots`. A synchronized slot is temporary until it is usable. */
export function userSlotsSql(version: number): string {
  const flags =
    version >= 17
      ? 'failover, synced, invalidation_reason IS NULL'
      : "false, false, wal_status IS DISTINCT FROM 'lost'";
  return `SELECT string_agg(concat_ws(',', slot_name, ${flags}, restart_lsn), ' ' ORDER BY slot_name) AS slots
    FROM ${slots} WHERE NOT temporary AND slot_name NOT IN ('${replicaSlot}', '${rewindSlot}')
    AND NOT (active AND slot_name = '${debianReceiverSlot}')`;
}

export function parseUserSlots(text: string | null | undefined): UserSlot[] {
  return [...(text ?? '').matchAll(/(\w+),(.),(.),(.),?(\S*)/g)].map(
    ([, name = '', failover, synced, valid, restart]) => ({
      name,
      isFailover: failover === 't',
      isSynced: synced === 't',
      isValid: valid === 't',
      restart: parseLsn(restart),
    }),
  );
}
