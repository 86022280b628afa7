/** Converts WAL positions from and to PostgreSQL's notation, such as `0/3000148`. */
import type { Lsn } from './types.ts';

/** Returns 0, PostgreSQL's invalid position, for an absent or malformed text. */
export function parseLsn(text: string | null | undefined): Lsn {
  const match = /^([0-9A-F]{1,8})\/([0-9A-F]{1,8})$/i.exec(text ?? '');
  return match === null ? 0n : (BigInt(`0x${match[1]}`) << 32n) | BigInt(`0x${match[2]}`);
}

export function formatLsn(lsn: Lsn): string {
  return `${(lsn >> 32n).toString(16)}/${(lsn & 0xffffffffn).toString(16)}`.toUpperCase();
}

export const earlierLsn = (left: Lsn, right: Lsn): Lsn => (left - right < 0n ? left : right);
export const laterLsn = (left: Lsn, right: Lsn): Lsn => (left - right > 0n ? left : right);
