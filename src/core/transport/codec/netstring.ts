/**
 * Encodes and decodes the format in which Heartbeat 3 sends messages over UDP: `###\n`, one netstring per field,
 * `%%%\n`, and a netstring with the MAC of everything before it. auth/packet.ts calls it.
 *
 * The MAC is located from the end, so no field is parsed before verification: safety rule S15 (authenticate first).
 * Consecutive keepalives are nearly identical, so the decoder reuses the unchanged fields of the last one.
 *
 * A status is a keepalive message.
 */
import { failure, type Result, success } from '../../base/result.ts';
import { ByteBuilder, decodeText, hasTextAt, textLength } from './bytes.ts';
import { wireLimits } from './limits.ts';
import type { Field, Message, OpaqueFieldType } from './message.ts';

export const netstringStart = '###\n';
const netstringEnd = '%%%\n';

const comma = 0x2c;
const colon = 0x3a;
const percent = 0x25;
const space = 0x20;
/** The length of an HMAC-SHA512. */
const macDigitsMax = 128;
/** The length of `66:1 <64 digits>,`. */
const usualSignatureBytes = 70;
const macText = /^[0-9a-f]+$/;

/** The cached encoding of the first fields of a message that is sent repeatedly. */
export interface EncodedHead {
  readonly fields: readonly Field[];
  readonly netstring: Uint8Array;
  /** Computed on demand, since most packets have no inner `auth` field. */
  classic: Uint8Array | undefined;
}

/** The unverified key index and MAC of a packet. */
export interface MacClaim {
  readonly keyIndex: number;
  readonly mac: string;
}

export interface NetstringSignature extends MacClaim {
  /** The MAC covers the bytes before this offset. */
  readonly coveredEnd: number;
}

/** Locates the MAC at the end of a datagram. It reads only about the last 140 bytes. */
export function findNetstringSignature(bytes: Uint8Array): Result<NetstringSignature> {
  if (bytes[bytes.length - 1] !== comma) return failure('truncated');
  // The search stops where the longest signature would begin. The extra bytes allow for its framing.
  const lowest = Math.max(netstringStart.length, bytes.length - wireLimits.macTextBytes - 10);
  // The common case is a MAC of 64 digits with a one-digit key index.
  const usual = bytes.length - usualSignatureBytes - netstringEnd.length;
  if (usual >= lowest && hasTextAt(bytes, usual, netstringEnd)) {
    const signature = readSignature(bytes, usual + netstringEnd.length);
    if (signature.ok) return signature;
  }
  for (let at = bytes.length - netstringEnd.length; at >= lowest; at--) {
    if (bytes[at] === percent && hasTextAt(bytes, at, netstringEnd))
      return readSignature(bytes, at + netstringEnd.length);
  }
  return failure('truncated');
}

/** Parses `<length>:<key index> <lower-case hex>,`. The caller has checked the final comma. */
function readSignature(bytes: Uint8Array, coveredEnd: number): Result<NetstringSignature> {
  const length = readLength(bytes, coveredEnd, bytes.length);
  if (length === undefined || length.contentStart + length.bytes !== bytes.length - 1) return failure('malformed');
  let keyIndex = 0;
  let at = length.contentStart;
  while (at < length.contentStart + 2 && isDigit(bytes[at]!)) keyIndex = keyIndex * 10 + bytes[at++]! - 0x30;
  if (at === length.contentStart || bytes[at] !== space) return failure('malformed');
  const start = at + 1;
  const end = bytes.length - 1;
  if (start >= end || end - start > macDigitsMax) return failure('malformed');
  const mac = decodeText(bytes, start, end);
  if (mac === undefined || !macText.test(mac)) return failure('malformed');
  return success({ keyIndex, mac, coveredEnd });
}

/** Encodes from `###\n` through `%%%\n`, which is exactly what the MAC covers. */
export function encodeNetstringBody(message: Message): Uint8Array {
  const output = new ByteBuilder();
  appendNetstringBody(output, message);
  return output.finish();
}

/** Appends the same body. `head` holds the first fields already encoded. */
export function appendNetstringBody(output: ByteBuilder, { fields }: Message, head?: EncodedHead): void {
  output.text(netstringStart);
  if (head !== undefined) output.raw(head.netstring);
  for (let at = head?.fields.length ?? 0; at < fields.length; at++) appendField(output, fields[at]!);
  output.text(netstringEnd);
}

/** Encodes the fields without the delimiters. */
export function encodeNetstringFields(fields: readonly Field[]): Uint8Array {
  const output = new ByteBuilder();
  for (const field of fields) appendField(output, field);
  return output.finish();
}

/** Returns the length of `encodeNetstringFields(fields)` without encoding them. */
export function netstringBytes(fields: readonly Field[]): number {
  let bytes = 0;
  for (const { name, value } of fields) {
    const content = '(0)='.length + name.length + (typeof value === 'string' ? textLength(value) : value.length);
    bytes += String(content).length + content + ':,'.length;
  }
  return bytes;
}

function appendField(output: ByteBuilder, { name, value, opaqueType }: Field): void {
  const isText = typeof value === 'string';
  // The four extra bytes are the type marker, such as `(0)`, and the `=`.
  const length = textLength(name) + (isText ? textLength(value) : value.length) + 4;
  output.number(length).text(isText ? ':(0)' : `:(${opaqueType ?? 1})`);
  output.text(name).text('=');
  if (isText) output.text(value);
  else output.raw(value);
  output.text(',');
}

export function encodeNetstringSignature(claim: MacClaim): string {
  const text = `${claim.keyIndex} ${claim.mac}`;
  return `${text.length}:${text},`;
}

/**
 * Decodes a verified datagram in one pass, and checks every length before using it. A field whose bytes equal those in
 * the last status (`memo`) is returned as the same object.
 */
export function decodeNetstring(
  bytes: Uint8Array,
  coveredEnd: number,
  memo?: FieldMemo,
  sameBytes: SameBytes = compareBytewise,
): Result<Message> {
  const again = memo === undefined ? undefined : decodeRenumbered(memo, bytes, coveredEnd, sameBytes);
  if (again !== undefined) return success(again);
  const end = coveredEnd - netstringEnd.length;
  if (!hasTextAt(bytes, 0, netstringStart) || !hasTextAt(bytes, end, netstringEnd)) return failure('malformed');
  const fields: Field[] = [];
  const ends: number[] = [];
  let at = netstringStart.length;
  while (at < end) {
    if (fields.length === wireLimits.fields) return failure('too-many-fields');
    const knownEnd = memo === undefined ? undefined : endOfKnown(memo, fields.length, bytes, at, end, sameBytes);
    if (knownEnd !== undefined) {
      fields.push(memo!.fields[fields.length]!);
      ends.push(knownEnd);
      at = knownEnd;
      continue;
    }
    const length = readLength(bytes, at, end);
    if (length === undefined) return failure('malformed');
    const valueEnd = length.contentStart + length.bytes;
    if (valueEnd >= end || bytes[valueEnd] !== comma) return failure('malformed');
    const field = decodeField(bytes, length.contentStart, valueEnd);
    if (field === undefined) return failure('malformed');
    fields.push(field);
    at = valueEnd + 1;
    ends.push(at);
  }
  if (at !== end || fields.length === 0) return failure('malformed');
  if (memo !== undefined && fields[0]?.value === 'status') {
    memo.bytes = bytes;
    memo.ends = ends;
    memo.fields = fields;
    memo.numberAt = fields.findIndex(({ name }) => name === 'seq');
  }
  return success({ fields });
}

/** The bytes and fields of the last decoded status. */
export interface FieldMemo {
  bytes: Uint8Array;
  /** The end offset of each field, including its comma. */
  ends: readonly number[];
  fields: readonly Field[];
  /** The index of the first `seq` field, or -1. */
  numberAt: number;
}

export const createFieldMemo = (): FieldMemo => ({ bytes: new Uint8Array(0), ends: [], fields: [], numberAt: -1 });

/** Compares the same range of two buffers. A caller can pass a faster function than `compareBytewise`. */
export type SameBytes = (left: Uint8Array, right: Uint8Array, start: number, end: number) => boolean;

export const compareBytewise: SameBytes = (left, right, start, end) => {
  for (let at = start; at < end; at++) if (left[at] !== right[at]) return false;
  return true;
};

/** The fast path for a status that differs from the last one only in a sequence number of the same length. */
function decodeRenumbered(
  memo: FieldMemo,
  bytes: Uint8Array,
  coveredEnd: number,
  sameBytes: SameBytes,
): Message | undefined {
  const { bytes: known, ends, fields, numberAt } = memo;
  if (numberAt < 1 || bytes.length !== known.length || coveredEnd !== ends.at(-1)! + netstringEnd.length)
    return undefined;
  const start = ends[numberAt - 1]!;
  const end = ends[numberAt]!;
  if (!sameBytes(bytes, known, 0, start) || !sameBytes(bytes, known, end, coveredEnd)) return undefined;
  const length = readLength(bytes, start, end);
  if (length === undefined || length.contentStart + length.bytes !== end - 1 || bytes[end - 1] !== comma)
    return undefined;
  const number = decodeField(bytes, length.contentStart, end - 1);
  if (number?.name !== 'seq') return undefined;
  const now = fields.slice();
  now[numberAt] = number;
  memo.bytes = bytes;
  memo.fields = now;
  return { fields: now };
}

/** Returns the end of the field at `at` if its bytes equal those of the cached field with the same index. */
function endOfKnown(
  memo: FieldMemo,
  index: number,
  bytes: Uint8Array,
  at: number,
  end: number,
  sameBytes: SameBytes,
): number | undefined {
  const knownEnd = memo.ends[index];
  if (knownEnd === undefined) return undefined;
  const start = index === 0 ? netstringStart.length : memo.ends[index - 1]!;
  if (at + knownEnd - start > end) return undefined;
  const known = memo.bytes;
  if (at === start) return sameBytes(bytes, known, start, knownEnd) ? knownEnd : undefined;
  for (let from = start, to = at; from < knownEnd; from++, to++) if (known[from] !== bytes[to]) return undefined;
  return at + knownEnd - start;
}

function readLength(
  bytes: Uint8Array,
  start: number,
  end: number,
): { bytes: number; contentStart: number } | undefined {
  let value = 0;
  let at = start;
  while (at < end && at - start < wireLimits.lengthDigits && isDigit(bytes[at]!))
    value = value * 10 + bytes[at++]! - 0x30;
  const leadingZero = bytes[start] === 0x30;
  if (at === start || leadingZero || at >= end || bytes[at] !== colon) return undefined;
  return { bytes: value, contentStart: at + 1 };
}

/**
 * Decodes `(<type digit>)<name>=<value>`. Type 0 is text and 1 is binary. Types 2 to 5 are Heartbeat's structures and
 * lists, which are kept as raw bytes (`opaqueType`).
 */
function decodeField(bytes: Uint8Array, start: number, end: number): Field | undefined {
  if (end - start < 5 || bytes[start] !== 0x28 || bytes[start + 2] !== 0x29) return undefined;
  const type = bytes[start + 1]! - 0x30;
  const name = decodeName(bytes, start + 3, end);
  if (name === undefined || type < 0 || type > 5) return undefined;
  const valueStart = start + 4 + name.length;
  if (type !== 0) {
    const value = bytes.slice(valueStart, end);
    return type === 1 ? { name, value } : { name, value, opaqueType: type as OpaqueFieldType };
  }
  const value = decodeText(bytes, valueStart, end);
  return value === undefined ? undefined : { name, value };
}

/** Decodes a field name: printable ASCII up to the first `=`, within the length limit. */
export function decodeName(bytes: Uint8Array, start: number, end: number): string | undefined {
  const last = Math.min(end, start + wireLimits.nameBytes + 1);
  let name = '';
  for (let at = start; at < last; at++) {
    const byte = bytes[at]!;
    if (byte === 0x3d) return name.length > 0 ? name : undefined;
    if (byte <= 0x20 || byte > 0x7e) return undefined;
    name += String.fromCharCode(byte);
  }
  return undefined;
}

function isDigit(byte: number): boolean {
  return byte >= 0x30 && byte <= 0x39;
}
