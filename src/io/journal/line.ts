/**
 * Encodes and decodes one record of the daemon's journal as a JSON line with a checksum. Byte arrays, maps and sets are
 * stored as `{"$bytes": ...}`, `{"$map": ...}` and `{"$set": ...}`. The reader (`read.ts`) stops reading a segment at
 * the first line that fails to decode.
 *
 * `translateRecord` converts between the property names of the code and those in the file, which stay the same across
 * releases. `us` is the record's timestamp in microseconds.
 */

import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { KnownSecrets } from '../../core/base/known-secrets.ts';
import { translateRecord } from '../../core/journal/recorded-names.ts';
import type { JournalRecord } from '../../core/journal/records.ts';
import { verifiedJson, withChecksum } from '../files/checked-line.ts';

/**
 * The checkpoint of a large configuration fits. A longer record is not encoded, and the journal's writer counts it as
 * lost.
 */
export const lineLimitBytes = 4 * 1024 * 1024;

export type Masking = Pick<KnownSecrets, 'isEmpty' | 'mask'>;

/** Returns undefined if the record is too long. A record that held one of the `secrets` is marked with `isMasked`. */
export function encodeLine(record: JournalRecord, secrets?: Masking): Buffer | undefined {
  const line = Buffer.from(`${withChecksum(jsonOf(translateRecord(record, 'encode'), secrets))}\n`);
  return line.length > lineLimitBytes ? undefined : line;
}

/** These properties hold words of the format, which stay readable even if somebody has chosen one as a password. */
const formatProperties = new Set(['kind', 'type', 'code', 'to', 'verb', 'action', 'outcome', '$bytes']);

function jsonOf(record: unknown, secrets: Masking | undefined): string {
  if (secrets === undefined || secrets.isEmpty) return JSON.stringify(record, replaceForJson);
  let isMasked = false;
  const masked = (text: string): string => {
    const shown = secrets.mask(text);
    isMasked ||= shown !== text;
    return shown;
  };
  const json = JSON.stringify(record, function (this: unknown, name: string, value: unknown) {
    const plain = replaceForJson.call(this, name, value);
    return typeof plain === 'string' && !formatProperties.has(name) ? masked(plain) : plain;
  });
  return isMasked ? `${json.slice(0, -1)},"isMasked":true}` : json;
}

/** Only the properties that all kinds of record share are validated. The checksum vouches for the rest. */
const parseRecord: JsonParser<JournalRecord> = jsonParser(
  { type: 'object', properties: { kind: { type: 'string' }, us: { type: 'number' } }, required: ['kind', 'us'] },
  revive,
);

/** Decodes a line without its newline. Returns undefined if it is damaged. */
export function decodeLine(line: string): JournalRecord | undefined {
  // The checksum is the line's last property, `crc`. `verifiedJson` checks it and returns the JSON without it.
  const json = verifiedJson(line);
  if (json === undefined) return undefined;
  const record = parseRecord(json);
  return record.ok ? translateRecord(record.value, 'decode') : undefined;
}

/**
 * The `JSON.stringify` replacer for byte arrays, maps and sets. It also drops any property named `secret`, as a
 * precaution against journaling a key.
 */
function replaceForJson(this: unknown, name: string, json: unknown): unknown {
  if (name === 'secret') return undefined;
  // `json` is the result of the value's `toJSON`, which no longer shows that a Buffer is a byte array. So the original
  // value is used.
  const value = (this as Record<string, unknown>)[name];
  if (value instanceof Uint8Array) return { $bytes: Buffer.from(value).toString('base64') };
  if (value instanceof Map) return { $map: [...value] };
  if (value instanceof Set) return { $set: [...value] };
  return json;
}

function revive(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('$bytes' in value && typeof value.$bytes === 'string') return new Uint8Array(Buffer.from(value.$bytes, 'base64'));
  if ('$map' in value && Array.isArray(value.$map)) return new Map(value.$map as [unknown, unknown][]);
  if ('$set' in value && Array.isArray(value.$set)) return new Set(value.$set as unknown[]);
  return value;
}
