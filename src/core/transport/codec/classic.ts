/**
 * Encodes and decodes Heartbeat's classic, line-based message format: `>>>\n`, one `name=value` line per field,
 * `<<<\n`. Heartbeat uses it on its FIFO and on serial links, and accepts it on the network.
 *
 * The MAC is a field named `auth` that covers the lines of all other fields. Before it is verified, the only processing
 * is a bounded scan for that line: safety rule S15 (authenticate first).
 */
import { failure, type Result, success } from '../../base/result.ts';
import { decodeBase64, encodeBase64 } from './base64.ts';
import { ByteBuilder, decodeText, hasTextAt } from './bytes.ts';
import { wireLimits } from './limits.ts';
import type { Field, Message } from './message.ts';
import { decodeName, type EncodedHead, type MacClaim } from './netstring.ts';

export const classicStart = '>>>\n';
const classicEnd = '<<<\n';
const newline = 0x0a;

/** Replaces a newline inside a value, since a newline ends the field. */
const newlineSubstitute = '\x13';

export interface ClassicSignature extends MacClaim {
  /** The bytes that the MAC covers: all lines except `auth`. */
  readonly covered: Uint8Array;
}

export function findClassicSignature(bytes: Uint8Array): Result<ClassicSignature> {
  const end = bytes.length - classicEnd.length;
  if (end < classicStart.length || !hasTextAt(bytes, end, classicEnd)) return failure('truncated');
  let found: { start: number; end: number } | undefined;
  let lines = 0;
  for (let at = classicStart.length; at < end;) {
    const lineEnd = bytes.indexOf(newline, at);
    if (lineEnd < 0 || lineEnd >= end) return failure('malformed');
    if (++lines > wireLimits.fields) return failure('too-many-fields');
    if (hasTextAt(bytes, at, 'auth=')) {
      if (found !== undefined) return failure('malformed');
      found = { start: at, end: lineEnd + 1 };
    }
    at = lineEnd + 1;
  }
  // The line consists of `auth=` (5 bytes), the value and a newline.
  if (found === undefined || found.end - found.start > wireLimits.macTextBytes + 6) return failure('malformed');
  const claim = parseAuthValue(decodeText(bytes, found.start + 5, found.end - 1));
  if (claim === undefined) return failure('malformed');
  return success({ ...claim, covered: withoutRange(bytes.subarray(0, end), classicStart.length, found) });
}

/** Parses the value of an `auth` field: `<key index> <hex>`. */
function parseAuthValue(text: string | undefined): MacClaim | undefined {
  const match = text === undefined ? null : /^([0-9]{1,2}) ([0-9a-f]{1,128})$/.exec(text);
  return match === null ? undefined : { keyIndex: Number(match[1]), mac: match[2]! };
}

function withoutRange(bytes: Uint8Array, from: number, range: { start: number; end: number }): Uint8Array {
  const rest = new Uint8Array(bytes.length - from - (range.end - range.start));
  rest.set(bytes.subarray(from, range.start));
  rest.set(bytes.subarray(range.end), range.start - from);
  return rest;
}

/**
 * Returns the lines that an `auth` field covers. Opaque fields (Heartbeat's structures and lists, kept as raw bytes)
 * have no known classic form, and Pairbeat never sends any.
 */
export function classicLines(fields: readonly Field[]): Uint8Array {
  const output = new ByteBuilder();
  appendClassicLines(output, fields);
  return output.finish();
}

/** Appends the lines of the fields. `head` holds the first fields already encoded. */
export function appendClassicLines(output: ByteBuilder, fields: readonly Field[], head?: EncodedHead): void {
  if (head !== undefined) {
    head.classic ??= classicLines(head.fields);
    output.raw(head.classic);
  }
  for (let at = head?.fields.length ?? 0; at < fields.length; at++) {
    const { name, value, opaqueType } = fields[at]!;
    if (typeof value !== 'string') output.text(`(${opaqueType ?? 1})${name}=${encodeBase64(value)}\n`);
    else if (value.includes('\n')) output.text(`${name}=${value.replaceAll('\n', newlineSubstitute)}\n`);
    else output.text(name).text('=').text(value).text('\n');
  }
}

/** Encodes a whole datagram. The fields must already include `auth`. */
export function encodeClassic(message: Message): Uint8Array {
  return new ByteBuilder().text(classicStart).raw(classicLines(message.fields)).text(classicEnd).finish();
}

/** Decodes the fields. For a datagram, the MAC must have been verified first. */
export function decodeClassic(bytes: Uint8Array): Result<Message> {
  const end = bytes.length - classicEnd.length;
  if (!hasTextAt(bytes, 0, classicStart) || !hasTextAt(bytes, end, classicEnd)) return failure('malformed');
  const fields: Field[] = [];
  for (let at = classicStart.length; at < end;) {
    const lineEnd = bytes.indexOf(newline, at);
    if (lineEnd < 0 || lineEnd >= end) return failure('malformed');
    if (fields.length === wireLimits.fields) return failure('too-many-fields');
    const field = decodeLine(bytes, at, lineEnd);
    if (field === undefined) return failure('malformed');
    fields.push(field);
    at = lineEnd + 1;
  }
  return fields.length > 0 ? success({ fields }) : failure('malformed');
}

function decodeLine(bytes: Uint8Array, start: number, end: number): Field | undefined {
  // A binary field is written as `(1)name=BASE64`. Other type markers in parentheses are not supported.
  const binary = hasTextAt(bytes, start, '(1)');
  if (!binary && bytes[start] === 0x28) return undefined;
  const nameStart = binary ? start + 3 : start;
  const name = decodeName(bytes, nameStart, end);
  if (name === undefined) return undefined;
  const text = decodeText(bytes, nameStart + name.length + 1, end);
  if (text === undefined) return undefined;
  if (!binary) return { name, value: text.replaceAll(newlineSubstitute, '\n') };
  const value = decodeBase64(text);
  return value === undefined ? undefined : { name, value };
}
