/**
 * Encodes and splits the frames of the control sockets. A frame is one JSON object on one line, in both directions. A
 * reader fails as soon as a frame exceeds the size limit, so the other end cannot make the daemon or a command use
 * unbounded memory.
 */
import { jsonParser } from '../core/base/json.ts';
import { exceededJsonLimit, type JsonLimits } from '../core/base/json-limits.ts';
import { failure, type Result, success } from '../core/base/result.ts';

/**
 * A frame may hold any JSON value. The reader of requests or responses checks its shape, and reports a problem of its
 * own.
 */
const parseFrame = jsonParser({});

export const maximumFrameBytes = 1024 * 1024;

const newline = 0x0a;

/** Returns the bytes of the line, or `frame-oversized` if the receiver would refuse it. */
export function encodeFrame(message: object): Result<Uint8Array> {
  const bytes = new TextEncoder().encode(`${JSON.stringify(message)}\n`);
  if (bytes.byteLength > maximumFrameBytes) {
    return failure('frame-oversized', { bytes: bytes.byteLength, limit: maximumFrameBytes });
  }
  return success(bytes);
}

export interface FrameReader {
  /** Adds a chunk and returns the frames that it completes. After a failure, the caller must close the connection. */
  push(chunk: Uint8Array): Result<readonly unknown[]>;
}

export function createFrameReader(limitBytes = maximumFrameBytes): FrameReader {
  const splitter = createFrameSplitter(limitBytes);
  return {
    push(chunk) {
      const frames: unknown[] = [];
      splitter.feed(chunk);
      for (let frame = splitter.next(); frame !== undefined; frame = splitter.next()) {
        if (!frame.ok) return frame;
        if (frame.value.message !== undefined) frames.push(frame.value.message);
      }
      return success(frames);
    },
  };
}

export interface Frame {
  /** The parsed JSON value, or `undefined` for an empty line. */
  readonly message: unknown;
  readonly bytes: number;
}

/**
 * A reader that returns one frame per call. Frames are parsed only on demand, so the caller can limit its work per
 * client.
 */
export interface FrameSplitter {
  feed(chunk: Uint8Array): void;
  /**
   * Returns the next frame, or `undefined` if no complete frame is buffered. After a failure, the splitter must not be
   * used again.
   */
  next(): Result<Frame> | undefined;
}

export function createFrameSplitter(limitBytes = maximumFrameBytes, jsonLimits?: JsonLimits): FrameSplitter {
  const fed: Uint8Array[] = [];
  let pending: Uint8Array[] = [];
  let pendingBytes = 0;
  return {
    feed(chunk) {
      if (chunk.byteLength > 0) fed.push(chunk);
    },
    next() {
      for (let chunk = fed.shift(); chunk !== undefined; chunk = fed.shift()) {
        const end = chunk.indexOf(newline);
        const piece = end < 0 ? chunk : chunk.subarray(0, end);
        if (end >= 0 && end + 1 < chunk.byteLength) fed.unshift(chunk.subarray(end + 1));
        if (pendingBytes + piece.byteLength >= limitBytes) return failure('frame-oversized', { limit: limitBytes });
        pending.push(piece);
        pendingBytes += piece.byteLength;
        if (end < 0) continue;
        const bytes = pendingBytes;
        const parsed = parseLine(joined(pending, bytes), jsonLimits);
        pending = [];
        pendingBytes = 0;
        return parsed.ok ? success({ message: parsed.value, bytes }) : parsed;
      }
      return undefined;
    },
  };
}

/** Parses one line. An empty line is allowed, because a person may be typing into the socket, and gives `undefined`. */
function parseLine(bytes: Uint8Array, jsonLimits: JsonLimits | undefined): Result<unknown> {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes).trim();
    if (text === '') return success(undefined);
    const limit = jsonLimits && exceededJsonLimit(text, jsonLimits);
    if (limit !== undefined) return failure('frame-too-complex', { limit });
    const frame = parseFrame(text);
    return frame.ok ? frame : failure('frame-malformed', { bytes: bytes.byteLength });
  } catch {
    return failure('frame-malformed', { bytes: bytes.byteLength });
  }
}

function joined(pieces: readonly Uint8Array[], total: number): Uint8Array {
  const only = pieces[0];
  if (pieces.length === 1 && only !== undefined) return only;
  const whole = new Uint8Array(total);
  let offset = 0;
  for (const piece of pieces) {
    whole.set(piece, offset);
    offset += piece.byteLength;
  }
  return whole;
}
