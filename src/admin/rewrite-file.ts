/**
 * Changes a file in place, so that a program that holds it open reads the new text. pcs does that with the file of
 * `CIB_file`. The file keeps its owner, mode and links. replace-file.ts is the atomic alternative.
 */

import { closeSync, fsyncSync, ftruncateSync, openSync, readFileSync, statSync, writeSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Result, success } from '../core/base/result.ts';
import { syncParent } from '../durable/files.ts';
import { replaceFile } from './replace-file.ts';

/**
 * Writes an XML text. The file is never emptied first: it grows by white space, which is where a full disk fails, is
 * overwritten in one piece, and is cut only then. A file that does not exist is created with `mode`.
 */
export function rewriteFile(path: string, text: string, mode: number): Result<void> {
  try {
    const status = statSync(path, { throwIfNoEntry: false });
    if (status === undefined) return replaceFile(path, text, mode);
    if (!status.isFile()) return failure('file-not-writable', { path, error: 'it is not a regular file' });
    const file = openSync(path, 'r+');
    try {
      overwrite(file, Buffer.from(text));
    } finally {
      closeSync(file);
    }
    // The user may have created the file a moment ago.
    return success(syncParent(path));
  } catch (error) {
    return failure('file-not-writable', { path, error: (error as NodeJS.ErrnoException).code ?? String(error) });
  }
}

function overwrite(file: number, bytes: Buffer): void {
  const old = readFileSync(file);
  const padding = Buffer.alloc(Math.abs(bytes.length - old.length), '\n');
  try {
    if (bytes.length > old.length) writeAt(file, padding, old.length);
    writeAt(file, bytes.length < old.length ? Buffer.concat([bytes, padding]) : bytes, 0);
  } catch (error) {
    ftruncateSync(file, old.length);
    writeAt(file, old, 0);
    throw error;
  }
  ftruncateSync(file, bytes.length);
  fsyncSync(file);
}

function writeAt(file: number, bytes: Buffer, position: number): void {
  for (let done = 0; done < bytes.length;) done += writeSync(file, bytes, done, bytes.length - done, position + done);
}

const lockWaitMsMax = 10_000;

/**
 * Runs `action` while no other Pairbeat command reads or writes the file. The lock is an abstract socket named after
 * the inode: it needs no writable directory, and ends with its process. Any user can take such a name, so after 10 s
 * the action runs without it.
 */
export async function withFileLock<Value>(path: string, action: () => Value): Promise<Value> {
  const lock = await acquire(path);
  try {
    return action();
  } finally {
    lock?.close();
  }
}

async function acquire(path: string): Promise<Server | undefined> {
  let name: string;
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    name = `\0pairbeat-file-${dev}-${ino}`;
  } catch {
    return undefined;
  }
  for (
    const endMs = performance.now() + lockWaitMsMax;
    performance.now() < endMs;
    await delay(2 + Math.random() * 20)
  ) {
    const server = createServer((client) => client.destroy());
    const error = await new Promise<NodeJS.ErrnoException | undefined>((resolve) => {
      server.once('error', resolve).listen({ path: name, exclusive: true }, () => resolve(undefined));
    });
    if (error === undefined) return server;
    if (error.code !== 'EADDRINUSE') break;
  }
  return undefined;
}
