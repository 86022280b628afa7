/**
 * Reads the input of a command up to a limit, from a file, a device or a pipe. A mistaken path such as a disk image or
 * /dev/zero is therefore refused at once, and cannot fill the memory of a node. docs/reference/limits.md lists the limits.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { addAbortSignal, type Readable } from 'node:stream';
import { wasInterrupted } from './interruption.ts';

const mebibyte = 1024 * 1024;

export const inputBytesMax = {
  /** A CIB or a text of statements. A stored CIB has at most 16 MiB, but its status or another encoding adds to that. */
  configuration: 64 * mebibyte,
  /** Any other file, such as `ha.cf`, a certificate or a password. */
  settings: mebibyte,
} as const;

/** The message is a clause that can follow "FILE cannot be read:". */
export class InputRefused extends Error {}
export class InputTooLarge extends InputRefused {}

/** Returns a short reason for an error of this file's functions: the system's error code, or the refusal. */
export const reasonOf = (error: unknown): string =>
  error instanceof InputRefused ? error.message : ((error as NodeJS.ErrnoException).code ?? String(error));

/** Reads a path or an open descriptor to its end. Throws `InputTooLarge`, or the errors of `open` and `read`. */
export function readBounded(source: string | number, limitBytes: number): Buffer {
  const file = typeof source === 'number' ? source : openSync(source, 'r');
  try {
    // Pipes and devices report a size of zero.
    const { size } = fstatSync(file);
    if (size > limitBytes) throw tooLarge(limitBytes);
    const input = new Collector(limitBytes);
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let bytes = readSync(file, buffer); bytes > 0; bytes = readSync(file, buffer))
      input.add(buffer.subarray(0, bytes));
    return input.bytes();
  } finally {
    if (file !== source) closeSync(file);
  }
}

/**
 * Does the same for a stream, and throws `InputRefused` after an interruption. Ctrl-C also ends the writer of a pipe,
 * so the end of the stream does not prove that the input is complete.
 */
export async function readBoundedStream(
  stream: Readable,
  limitBytes: number,
  interrupted: AbortSignal,
  isEnough: (bytes: Buffer) => boolean = () => false,
): Promise<Buffer> {
  const input = new Collector(limitBytes);
  try {
    for await (const chunk of addAbortSignal(interrupted, stream) as AsyncIterable<string | Buffer>) {
      input.add(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
      if (isEnough(input.bytes())) break;
    }
  } catch (error) {
    if (!interrupted.aborted) throw error;
  }
  if (await wasInterrupted(interrupted)) throw new InputRefused('the command was interrupted');
  return input.bytes();
}

export const tooLarge = (limitBytes: number): InputTooLarge =>
  new InputTooLarge(`it is larger than the limit of ${limitBytes / mebibyte} MiB (${limitBytes} bytes)`);

const chunkBytes = 64 * 1024;

/** Copies chunks into one buffer, so that the memory does not depend on how small the chunks are. */
class Collector {
  readonly #limitBytes: number;
  #buffer = Buffer.allocUnsafe(chunkBytes);
  #length = 0;

  constructor(limitBytes: number) {
    this.#limitBytes = limitBytes;
  }

  add(chunk: Buffer): void {
    const length = this.#length + chunk.length;
    if (length > this.#limitBytes) throw tooLarge(this.#limitBytes);
    if (length > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(Math.min(this.#limitBytes, 4 * length));
      this.#buffer.copy(larger, 0, 0, this.#length);
      this.#buffer = larger;
    }
    this.#length += chunk.copy(this.#buffer, this.#length);
  }

  bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }
}
