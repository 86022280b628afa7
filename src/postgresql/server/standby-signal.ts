/** Leaves a stopped copy as a standby, so that a start by hand gives no second primary. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerOptions } from './types.ts';
import { exists, ifPresent, replaceFile } from './user-files.ts';

/**
 * A directory without a record stays as it is, because the first record depends on which copy was the primary. So does
 * a restored backup, whose recovery would never end in standby mode.
 */
export async function leaveStandbySignal({
  installation: { user, pgdata },
  recordedCreation,
}: ServerOptions): Promise<void> {
  const has = (name: string): boolean => exists(user, join(pgdata, name));
  if (has('standby.signal') || has('recovery.signal')) return;
  const created = ifPresent(user, () => statSync(join(pgdata, 'PG_VERSION'), { bigint: true }).birthtimeNs);
  if (created === undefined || String(created) !== (await recordedCreation?.())) return;
  replaceFile(user, join(pgdata, 'standby.signal'), Buffer.alloc(0), { mode: 0o600, flush: true });
}
