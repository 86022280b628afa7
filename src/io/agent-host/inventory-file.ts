/**
 * An append-only file of JSON lines, bounded: when it grows, it is replaced by the present state (write, rename). Every
 * line carries its checksum. A file in which something is missing or does not verify never counts as one that says that
 * nothing runs: it says that it is not complete. So does one that could not be written for a while (a full run
 * directory): its first byte is overwritten, which takes no room, until the whole of it could be written anew.
 */

import { closeSync, constants, openSync, renameSync, writeFileSync, writeSync } from 'node:fs';
import type { InventoryEntry } from '../../ports/agents.ts';
import { verifiedJson, withChecksum } from '../files/checked-line.ts';
import { readPlainFile } from '../files/plain-file.ts';
import { type ProcessIdentity, processRecord } from '../process/process-identity.ts';
import { bootId } from '../system/boot-id.ts';

/** One line of the file. */
export interface InventoryRecord {
  readonly key: string;
  readonly entry?: InventoryEntry;
  /** An operation is in flight, and its process if it has one. */
  readonly token?: string;
  readonly process?: ProcessIdentity;
}

export interface InventoryFile {
  append(record: InventoryRecord, present: () => readonly InventoryRecord[]): void;
}

export interface InventoryHeader {
  /** /proc/sys/kernel/random/boot_id: records of another boot describe nothing that still runs. */
  readonly boot: string;
  readonly hostPid: number;
  readonly hostStartTime: number;
}

export interface InventoryFileContent {
  readonly records: readonly InventoryRecord[];
  /** False: more may run than the records say. */
  readonly complete: boolean;
}

const maximumBytes = 256 * 1024;
/** A file grows to twice its limit and the present state; this is far more than any can have. */
const readableBytes = 16 * 1024 * 1024;
const incompleteByte = '!';

/** Undefined when there is none of this boot. A torn last line is dropped: it stands for a change that had not begun. */
export function readInventoryFile(path: string, boot: string = bootId()): InventoryFileContent | undefined {
  const text = textOf(path);
  if (text === undefined) return undefined;
  const lines = (text.length < readableBytes ? text : '').split('\n').slice(0, -1);
  const header = readHeader(lines[0]);
  if (header === undefined) return { records: [], complete: false };
  if (header.boot !== boot) return undefined;
  // A host of an earlier version wrote no checksums.
  const read = header.checked ? (line: string) => parse(verifiedJson(line)) : parse;
  const records = lines.slice(1).map((line) => read(line) as InventoryRecord | undefined);
  const valid = records.filter((record) => typeof record?.key === 'string') as InventoryRecord[];
  return { records: valid, complete: valid.length === records.length && valid.length >= header.atFirst };
}

/** Reads what an earlier host wrote: the entries it held, and operations that were in flight. */
export function currentRecords(records: readonly InventoryRecord[]): InventoryRecord[] {
  const last = new Map<string, InventoryRecord>();
  for (const record of records) last.set(record.key, record);
  return [...last.values()].filter((record) => record.entry !== undefined || record.token !== undefined);
}

/** `problem`: the file cannot be written (disk full). Agents go on: stopping must never wait for a disk. */
export function openInventoryFile(
  path: string,
  present: readonly InventoryRecord[],
  onWriteError: (reason: string) => void,
): InventoryFile {
  const hostStartTime = processRecord(process.pid)?.startTime ?? 0;
  const header: InventoryHeader = { boot: bootId(), hostPid: process.pid, hostStartTime };
  let descriptor = replace(path, header, present, undefined);
  let bytes = 0;
  let incomplete = false;

  const write = (record: InventoryRecord, state: () => readonly InventoryRecord[]): void => {
    if (incomplete) {
      descriptor = replace(path, header, state(), descriptor);
      incomplete = false;
      bytes = 0;
      return;
    }
    const line = lineOf(record);
    const length = Buffer.byteLength(line);
    let written = 0;
    try {
      written = writeSync(descriptor, line);
    } finally {
      if (written !== length) incomplete = true;
    }
    if (incomplete) throw new Error('ENOSPC: no space left on device, write');
    bytes += length;
    if (bytes < maximumBytes) return;
    descriptor = replace(path, header, state(), descriptor);
    bytes = 0;
  };

  return {
    append(record, state) {
      try {
        write(record, state);
      } catch (error) {
        if (incomplete) markIncomplete(descriptor);
        onWriteError(error instanceof Error ? error.message : String(error));
      }
    },
  };
}

/** In place, so that even a full disk takes it. */
function markIncomplete(descriptor: number): void {
  try {
    writeSync(descriptor, incompleteByte, 0);
  } catch {
    // A disk that takes nothing at all: the caller has reported it.
  }
}

/** The old file stays open until the new one is in place: without a free descriptor or room it goes on. */
function replace(
  path: string,
  header: InventoryHeader,
  records: readonly InventoryRecord[],
  old: number | undefined,
): number {
  const temporary = `${path}.new`;
  const { O_WRONLY, O_CREAT, O_TRUNC, O_NOFOLLOW, O_NONBLOCK } = constants;
  const descriptor = openSync(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_NONBLOCK, 0o600);
  try {
    writeFileSync(descriptor, [{ ...header, atFirst: records.length }, ...records].map(lineOf).join(''));
    renameSync(temporary, path);
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
  if (old !== undefined) closeSync(old);
  return descriptor;
}

const lineOf = (record: object): string => `${withChecksum(JSON.stringify(record))}\n`;

/** Undefined: no file. Empty: one that says nothing, or something else in its place. */
function textOf(path: string): string | undefined {
  try {
    return readPlainFile(path, readableBytes)?.toString();
  } catch {
    return '';
  }
}

/** `atFirst`: how many records the file began with. */
function readHeader(
  line: string | undefined,
): (InventoryHeader & { readonly checked: boolean; readonly atFirst: number }) | undefined {
  const verified = line === undefined ? undefined : verifiedJson(line);
  const header = parse(verified ?? line) as Partial<InventoryHeader & { readonly atFirst: number }> | undefined;
  if (typeof header?.boot !== 'string' || !Number.isInteger(header.hostPid)) return undefined;
  // Changed: it says that it has been checked, and does not verify.
  if (verified === undefined && 'crc' in header) return undefined;
  return { ...(header as InventoryHeader), checked: verified !== undefined, atFirst: header.atFirst ?? 0 };
}

function parse(line: string | undefined): object | undefined {
  if (line === undefined || line === '') return undefined;
  try {
    const value: unknown = JSON.parse(line);
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
