/**
 * Reads and writes the agent host's inventory file, `<run-dir>/host-inventory.ndjson`. The next host reads it after a
 * crash, and the daemon reads it to show the operations in progress. It has a header line and then one JSON line per
 * change, each with a checksum; the last line for a key counts. When it grows too large, it is replaced by the current
 * state.
 *
 * A damaged file must never be read as "nothing runs", so it is reported as incomplete. If a write fails, for example
 * in a full run directory, the file's first byte is overwritten, which needs no space and makes it incomplete until it
 * can be rewritten.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. The inventory is the agent
 * host's list of the resources that it has started and not stopped, which are called held.
 */

import { closeSync, constants, openSync, renameSync, writeFileSync, writeSync } from 'node:fs';
import type { JSONSchema } from 'json-schema-to-ts';
import { jsonParser } from '../../core/base/json.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import { verifiedJson, withChecksum } from '../files/checked-line.ts';
import { readPlainFile } from '../files/plain-file.ts';
import { type ProcessIdentity, processRecord } from '../process/process-identity.ts';
import { bootId } from '../system/boot-id.ts';
import { inventoryEntrySchema } from './host-schemas.ts';

/** One line of the file. Without `entry`, the resource is not held. */
export interface InventoryRecord {
  /** Identifies one resource of one group. */
  readonly key: string;
  readonly entry?: InventoryEntry;
  /**
   * The ID of the operation in progress, if there is one. `process` is added once its agent has been started. With
   * both, the next host finds and kills the agent that a crashed host left behind.
   */
  readonly token?: string;
  readonly process?: ProcessIdentity;
}

export interface InventoryFile {
  /** `present` returns the complete current state, in case the file has to be rewritten. */
  append(record: InventoryRecord, present: () => readonly InventoryRecord[]): void;
}

export interface InventoryHeader {
  /** The kernel's boot ID. Records of another boot describe nothing that still runs. */
  readonly boot: string;
  readonly hostPid: number;
  readonly hostStartTime: number;
}

export interface InventoryFileContent {
  readonly records: readonly InventoryRecord[];
  /** False if more resources may run than the records list. */
  readonly complete: boolean;
}

/** After this many appended bytes, the file is replaced by the current state. */
const maximumBytes = 256 * 1024;
/** The read limit. It is far above the size that a file can reach, which is its current state plus `maximumBytes`. */
const readableBytes = 16 * 1024 * 1024;
const incompleteByte = '!';

const parseHeader = jsonParser({
  type: 'object',
  properties: { boot: { type: 'string' }, hostPid: { type: 'integer' }, atFirst: { type: 'integer' } },
  required: ['boot', 'hostPid'],
});

const parseRecord = jsonParser<JSONSchema, InventoryRecord>({
  type: 'object',
  properties: {
    key: { type: 'string' },
    entry: inventoryEntrySchema,
    token: { type: 'string' },
    process: {
      type: 'object',
      properties: { pid: { type: 'integer' }, startTime: { type: 'number' } },
      required: ['pid', 'startTime'],
    },
  },
  required: ['key'],
});

/**
 * Returns undefined if there is no file from this boot. A torn last line is dropped, because its change had not begun.
 */
export function readInventoryFile(path: string, boot: string = bootId()): InventoryFileContent | undefined {
  const text = textOf(path);
  if (text === undefined) return undefined;
  const lines = (text.length < readableBytes ? text : '').split('\n').slice(0, -1);
  const header = readHeader(lines[0]);
  if (header === undefined) return { records: [], complete: false };
  if (header.boot !== boot) return undefined;
  // Hosts of earlier releases wrote no checksums.
  const records = lines.slice(1).map((line) => parseRecord(header.checked ? (verifiedJson(line) ?? '') : line));
  const valid = records.flatMap((record) => (record.ok ? [record.value] : []));
  // Fewer records than the file was created with (`atFirst`) mean that it has been truncated.
  return { records: valid, complete: valid.length === records.length && valid.length >= header.atFirst };
}

/** Returns the last record of each key, if it describes a held resource or an operation in progress. */
export function currentRecords(records: readonly InventoryRecord[]): InventoryRecord[] {
  const last = new Map<string, InventoryRecord>();
  for (const record of records) last.set(record.key, record);
  return [...last.values()].filter((record) => record.entry !== undefined || record.token !== undefined);
}

/**
 * Replaces the file with `present`, and opens it for appending. A failed append only calls `onWriteError`, because a
 * stop must never depend on a disk.
 */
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
    // A short write raises no error of its own, and its usual cause is a full file system.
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

/** Overwrites the first byte in place, which works even on a full disk. */
function markIncomplete(descriptor: number): void {
  try {
    writeSync(descriptor, incompleteByte, 0);
  } catch {
    // The disk accepts no writes at all. The caller reports the error.
  }
}

/**
 * Writes a new file and renames it into place. The old descriptor is closed only afterwards, so that it stays usable if
 * this fails.
 */
function replace(
  path: string,
  header: InventoryHeader,
  records: readonly InventoryRecord[],
  old: number | undefined,
): number {
  const temporary = `${path}.new`;
  // A symbolic link at this path must not be followed, and a FIFO must not block the host.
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

/** Returns undefined if there is no file, and an empty text if it is unreadable or not a regular file. */
function textOf(path: string): string | undefined {
  try {
    return readPlainFile(path, readableBytes)?.toString();
  } catch {
    return '';
  }
}

/**
 * Parses the header line. `atFirst` is the number of records that the file was created with. `checked` means that its
 * lines have checksums.
 */
function readHeader(
  line: string | undefined,
): { readonly boot: string; readonly checked: boolean; readonly atFirst: number } | undefined {
  const verified = line === undefined ? undefined : verifiedJson(line);
  const parsed = parseHeader(verified ?? line ?? '');
  if (!parsed.ok) return undefined;
  const header = parsed.value;
  // A header with a checksum that does not verify is damaged.
  if (verified === undefined && 'crc' in header) return undefined;
  return { boot: header.boot, checked: verified !== undefined, atFirst: header.atFirst ?? 0 };
}
