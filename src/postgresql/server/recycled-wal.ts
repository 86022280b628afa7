/** Removes old WAL segments that the server has renamed for reuse. pg_rewind would copy them all to the peer. */
import { join } from 'node:path';
import { littleEndian } from '../../io/system/libc.ts';
import { laterLsn } from './lsn.ts';
import { runUtility } from './programs.ts';
import type { ControlData, Installation } from './types.ts';
import { listDirectory, readBytes } from './user-files.ts';

/** The header of a WAL page holds the page's own position at this offset. */
const pageAddressOffset = 8;
const filesPerStart = 1000;

/** The server must not be running. After a crash nothing is removed, because the end of the WAL is unknown. */
export async function removeRecycledWal(
  installation: Installation,
  control: ControlData,
  signal: AbortSignal,
): Promise<void> {
  if (!control.state.startsWith('shut down')) return;
  const { user, pgdata } = installation;
  const pathOf = (name: string): string => join(pgdata, 'pg_wal', name);
  const size = BigInt(control.segmentBytes);
  const isRecycled = (name: string): boolean => {
    const position = (BigInt(`0x${name.slice(8, 16)}`) << 32n) + BigInt(`0x${name.slice(16)}`) * size;
    if (position <= laterLsn(control.checkpoint, control.minRecoveryPoint) + size) return false;
    const bytes = readBytes(user, pathOf(name), pageAddressOffset, 8);
    if (bytes?.length !== 8) return false;
    const address = littleEndian ? bytes.readBigUInt64LE() : bytes.readBigUInt64BE();
    return address > 0n && address < control.redo && address % size === 0n;
  };
  const names = listDirectory(user, pathOf('.')).filter((name) => /^[0-9A-F]{24}$/.test(name) && isRecycled(name));
  if (names.length > 0)
    await runUtility(installation, 'rm', ['-f', '--', ...names.slice(-filesPerStart).map(pathOf)], signal);
}
