/** Lets the commands of crm mode find out that the running daemon is in haresources mode. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cibSocket } from '../protocol/cib-messages.ts';
import type { StatusReport } from '../protocol/status.ts';
import { ask } from './connection.ts';

/** Returns undefined in crm mode, and without a daemon. The CIB socket exists only in crm mode. */
export async function statusInHaresourcesMode(runDir: string): Promise<StatusReport | undefined> {
  if (existsSync(join(runDir, cibSocket.name)) || !existsSync(join(runDir, 'status.sock'))) return undefined;
  const status = await ask(runDir, 'status', {});
  return status.ok && status.value.resourceManager === 'haresources' ? status.value : undefined;
}
