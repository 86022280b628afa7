/**
 * Computes a short digest of plain data, by which a replay compares states and effects with the recorded ones. It is
 * the same on every machine: fields are taken in order of their names, and an `undefined` field counts as absent. It
 * detects accidental differences, and is not cryptographic.
 */
import { compareText } from '../../base/types.ts';
import { secret } from './graph.ts';

/** Returns 16 hexadecimal digits. */
export function digestOf(value: unknown): string {
  // The start value and multiplier of `a` are those of FNV-1a. The multiplier of `b` is that of MurmurHash2.
  const lanes = { a: 0x811c9dc5 | 0, b: 0x9747b28c | 0 };
  mix(lanes, value);
  return hex(finish(lanes.a)) + hex(finish(lanes.b ^ lanes.a));
}

/** Two independent 32-bit hashes, which together form the digest. */
interface Lanes {
  a: number;
  b: number;
}

/** Adds a value to the hashes. A prefix such as `#` or `[` marks its type, so that 1 and [1] differ. */
function mix(lanes: Lanes, value: unknown): void {
  if (typeof value === 'string') return mixText(lanes, value);
  if (typeof value === 'number') return mixText(lanes, Object.is(value, -0) ? '#0' : `#${value}`);
  if (typeof value !== 'object' || value === null) return mixText(lanes, `!${value}`);
  if (value instanceof Uint8Array) {
    mixText(lanes, '<');
    for (const byte of value) mixUnit(lanes, byte);
  } else if (value instanceof Map) {
    mixText(lanes, '(');
    for (const [key, held] of value) {
      mix(lanes, key);
      mix(lanes, held);
    }
  } else if (Array.isArray(value) || value instanceof Set) {
    mixText(lanes, '[');
    for (const held of value) mix(lanes, held);
  } else mixFields(lanes, value as Readonly<Record<string, unknown>>);
  // No character has this value or 0x10000, so they mark the end of a container and of a text.
  mixUnit(lanes, 0x1ffff);
}

function mixFields(lanes: Lanes, fields: Readonly<Record<string, unknown>>): void {
  mixText(lanes, '{');
  for (const name of Object.keys(fields).sort(compareText)) {
    const held = fields[name];
    // Fields named `secret` are never written to the journal, so they must not affect the digest.
    if (held === undefined || name === secret) continue;
    mixText(lanes, name);
    mix(lanes, held);
  }
}

/** `mixUnit` for each character, inlined because the text of a large report dominates the cost of a digest. */
function mixText(lanes: Lanes, text: string): void {
  let { a, b } = lanes;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    a = Math.imul(a ^ unit, 0x01000193);
    b = Math.imul(b ^ unit, 0x5bd1e995) ^ (b >>> 15);
  }
  lanes.a = a;
  lanes.b = b;
  mixUnit(lanes, 0x10000);
}

function mixUnit(lanes: Lanes, unit: number): void {
  lanes.a = Math.imul(lanes.a ^ unit, 0x01000193);
  lanes.b = Math.imul(lanes.b ^ unit, 0x5bd1e995) ^ (lanes.b >>> 15);
}

/** Scrambles a hash once more, so that the last input affects all of its bits. */
function finish(lane: number): number {
  let mixed = lane ^ (lane >>> 16);
  mixed = Math.imul(mixed, 0x7feb352d);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x846ca68b | 0);
  return mixed ^ (mixed >>> 16);
}

const hex = (lane: number): string => (lane >>> 0).toString(16).padStart(8, '0');
