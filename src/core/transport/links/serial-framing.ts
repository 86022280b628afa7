/**
 * Frames packets for serial heartbeat links, and extracts them from the received bytes. Heartbeat uses the classic text
 * format there, because its line settings strip the eighth bit: a frame runs from a line `>>>` to a line `<<<`. Serial
 * lines lose bytes and pick up noise, so anything outside a frame is skipped. An encrypted packet is sent in base64, as
 * the only line of a frame.
 */

import { encryptedStart } from '../auth/encryption.ts';
import { decodeBase64, encodeBase64 } from '../codec/base64.ts';
import { ByteBuilder, decodeText, hasTextAt } from '../codec/bytes.ts';
import { wireLimits } from '../codec/limits.ts';

export interface SerialReader {
  /** The current frame, including its start line. It is empty between frames. */
  readonly frame: number[];
  /** The current line, without its newline. */
  readonly line: number[];
  /** The number of bytes that belonged to no frame. */
  discarded: number;
}

const newline = 0x0a;
const carriageReturn = 0x0d;
const startByte = 0x3e;
const endByte = 0x3c;
const delimiterLength = 3;

export function createSerialReader(): SerialReader {
  return { frame: [], line: [], discarded: 0 };
}

const encryptedFrameStart = '>>>\npbsealed=';
const frameEnd = '\n<<<\n';

/** Returns the bytes to write: a classic packet as it is, or an encrypted one inside a frame. */
export function frameForSerial(packet: Uint8Array): Uint8Array {
  if (!hasTextAt(packet, 0, encryptedStart)) return packet;
  return new ByteBuilder().text(encryptedFrameStart).text(encodeBase64(packet)).text(frameEnd).finish();
}

/** Consumes the bytes, and returns the packets that they complete, ready to be authenticated and decoded. */
export function readSerial(reader: SerialReader, bytes: Uint8Array): Uint8Array[] {
  const frames: Uint8Array[] = [];
  for (const byte of bytes) {
    // A terminal driver may send CR LF for a newline, and the CR is not part of the packet.
    if (byte === carriageReturn) continue;
    if (byte !== newline) {
      reader.line.push(byte);
      if (reader.frame.length + reader.line.length >= wireLimits.receivedBytes) abandon(reader);
      continue;
    }
    const frame = endLine(reader);
    if (frame !== undefined) frames.push(frame);
  }
  return frames;
}

function endLine(reader: SerialReader): Uint8Array | undefined {
  const { frame, line } = reader;
  // Noise may precede the start delimiter. Inside a frame only a whole line is a delimiter, since a value may end like
  // one.
  const starts = endsWithDelimiter(line, startByte) && (frame.length === 0 || line.length === delimiterLength);
  if (starts) {
    reader.discarded += frame.length + line.length - delimiterLength;
    frame.length = 0;
    frame.push(startByte, startByte, startByte, newline);
    line.length = 0;
    return undefined;
  }
  if (frame.length === 0) {
    reader.discarded += line.length + 1;
    line.length = 0;
    return undefined;
  }
  const ends = endsWithDelimiter(line, endByte) && line.length === delimiterLength;
  for (const byte of line) frame.push(byte);
  frame.push(newline);
  line.length = 0;
  if (!ends) return undefined;
  const complete = Uint8Array.from(frame);
  frame.length = 0;
  return unwrap(complete);
}

/** Decodes an encrypted frame. One with invalid base64 is returned unchanged, and is rejected later. */
function unwrap(frame: Uint8Array): Uint8Array {
  if (!hasTextAt(frame, 0, encryptedFrameStart)) return frame;
  const text = decodeText(frame, encryptedFrameStart.length, frame.length - frameEnd.length);
  return (text === undefined ? undefined : decodeBase64(text)) ?? frame;
}

/** Discards input that is longer than any message: its end was lost, or it is not from a peer. */
function abandon(reader: SerialReader): void {
  reader.discarded += reader.frame.length + reader.line.length - delimiterLength;
  reader.frame.length = 0;
  // The last bytes are kept, since they may begin a start delimiter.
  reader.line.splice(0, reader.line.length - delimiterLength);
}

function endsWithDelimiter(line: readonly number[], delimiterByte: number): boolean {
  const { length } = line;
  return (
    length >= delimiterLength &&
    line[length - 1] === delimiterByte &&
    line[length - 2] === delimiterByte &&
    line[length - 3] === delimiterByte
  );
}
