/**
 * Reads the first bytes of a file of any kind as Latin-1 text. The configuration check and the agent host use it to
 * inspect a script, for example its `#!` line, without reading or decoding all of it.
 */
import { closeSync, constants, openSync, readSync } from 'node:fs';

/** Returns an empty string if the file cannot be read. */
export function readStart(path: string, bytes: number): string {
  try {
    // Without O_NONBLOCK, a FIFO or another user's lease on the file would make this process wait.
    const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      const buffer = Buffer.alloc(bytes);
      return buffer.toString('latin1', 0, readSync(file, buffer, 0, bytes, 0));
    } finally {
      closeSync(file);
    }
  } catch {
    return '';
  }
}
