/**
 * Extracts messages in the classic format (lines between `>>>` and `<<<`) from the byte stream of Heartbeat's FIFO. The
 * daemon feeds it whatever scripts write there, which may be malformed or interleaved. The reader resynchronizes at the
 * next `>>>`, buffers at most one message, and reports discarded bytes with a reason.
 */
import { classicStart, decodeClassic } from './classic.ts';
import type { Message } from './message.ts';

export type ClassicItem =
  | { readonly kind: 'message'; readonly message: Message }
  | { readonly kind: 'refused'; readonly reason: ClassicRefusal; readonly bytes: number };

/**
 * `outside`: not in a message. `unfinished`: another message began. `endless`: too long. `malformed`: a line is not a
 * field. `silent`: the end did not arrive in time.
 */
export type ClassicRefusal = 'outside' | 'unfinished' | 'endless' | 'malformed' | 'silent';

export interface ClassicStream {
  /** The current line, without its newline. */
  line: number[];
  /** The current message, from `>>>` on. */
  frame: number[] | undefined;
  /** The number of bytes outside of messages that have not been reported yet. */
  outside: number;
  /** The current line is too long and is being discarded. */
  skipping: boolean;
}

/** Larger than any message that the daemon would forward. */
const frameBytesMax = 12_288;
const newline = 0x0a;

export function createClassicStream(): ClassicStream {
  return { line: [], frame: undefined, outside: 0, skipping: false };
}

/** Consumes the bytes, and returns the messages and refusals that they complete, in order. */
export function readClassicStream(stream: ClassicStream, bytes: Uint8Array): ClassicItem[] {
  const items: ClassicItem[] = [];
  for (const byte of bytes) {
    if (byte === newline) endLine(stream, items);
    else if (stream.skipping) stream.outside++;
    else if (stream.line.push(byte) + (stream.frame?.length ?? 0) > frameBytesMax) discardFrame(stream, items);
  }
  reportOutside(stream, items);
  return items;
}

/** Discards incomplete input. Called when nothing has arrived for a while. */
export function abandonClassicStream(stream: ClassicStream): ClassicItem[] {
  const items: ClassicItem[] = [];
  if (stream.frame !== undefined) refuse(items, 'silent', stream.frame.length + stream.line.length);
  else stream.outside += stream.line.length;
  reportOutside(stream, items);
  Object.assign(stream, createClassicStream());
  return items;
}

/** Returns whether `abandonClassicStream` would discard anything. */
export const hasPartialInput = (stream: ClassicStream): boolean =>
  stream.frame !== undefined || stream.line.length > 0 || stream.skipping;

function endLine(stream: ClassicStream, items: ClassicItem[]): void {
  const { line, frame } = stream;
  stream.line = [];
  if (stream.skipping) {
    stream.skipping = false;
    return;
  }
  if (isDelimiter(line, '>')) {
    if (frame !== undefined) refuse(items, 'unfinished', frame.length);
    reportOutside(stream, items);
    // The new message begins with the line `>>>` and its newline, which the decoder expects.
    stream.frame = [...classicStart].map((character) => character.charCodeAt(0));
    return;
  }
  if (frame === undefined) {
    stream.outside += line.length;
    return;
  }
  frame.push(...line, newline);
  if (!isDelimiter(line, '<')) return;
  stream.frame = undefined;
  const decoded = decodeClassic(Uint8Array.from(frame));
  if (decoded.ok) items.push({ kind: 'message', message: decoded.value });
  else refuse(items, 'malformed', frame.length);
}

/** Skips the rest of the line. The following lines count as outside of a message. */
function discardFrame(stream: ClassicStream, items: ClassicItem[]): void {
  if (stream.frame === undefined) stream.outside += stream.line.length;
  else refuse(items, 'endless', stream.frame.length + stream.line.length);
  stream.frame = undefined;
  stream.line = [];
  stream.skipping = true;
}

function reportOutside(stream: ClassicStream, items: ClassicItem[]): void {
  if (stream.outside > 0) refuse(items, 'outside', stream.outside);
  stream.outside = 0;
}

function refuse(items: ClassicItem[], reason: ClassicRefusal, bytes: number): void {
  items.push({ kind: 'refused', reason, bytes });
}

/** Returns whether the line is `>>>` or `<<<`. */
function isDelimiter(line: readonly number[], character: string): boolean {
  const code = character.charCodeAt(0);
  return line.length === 3 && line.every((byte) => byte === code);
}
