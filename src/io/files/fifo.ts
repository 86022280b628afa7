/**
 * Opens and reads a FIFO through which scripts send messages to the daemon. The FIFO is opened for reading and writing,
 * so that it does not reach end-of-file when a writer exits. Reading is non-blocking and rate-limited: a process that
 * floods the FIFO blocks in its own write(2) and does not load the daemon.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { chmodSync, closeSync, constants, fstatSync, lstatSync, openSync } from 'node:fs';
import { Socket } from 'node:net';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { libc } from '../system/libc.ts';

export interface Fifo {
  close(): void;
}

export interface FifoHandlers {
  data(bytes: Uint8Array): void;
  /** Called when reading has failed. The FIFO is already closed. */
  failed(problem: Problem): void;
}

/** The read limit. A message has a few hundred bytes. */
const bytesPerSecond = 256 * 1024;
const pauseMs = 1000;

/** Creates the FIFO if it is missing. Fails with the problem code `fifo-unusable`. */
export function openFifo(path: string, handlers: FifoHandlers): Result<Fifo> {
  const descriptor = openDescriptor(path);
  if (!descriptor.ok) return descriptor;
  // A `Socket` waits for data in the event loop, whereas a file stream would occupy a worker thread.
  const socket = new Socket({ fd: descriptor.value, readable: true, writable: false });
  // `budget` is the number of bytes that may still be read in this second, and `fill` renews it. When it is used up,
  // reading pauses for a second.
  let budget = bytesPerSecond;
  let filledAtMs = performance.now();
  let pausing: NodeJS.Timeout | undefined;
  socket.on('data', (bytes: Buffer) => {
    if (performance.now() - filledAtMs >= pauseMs) fill();
    budget -= bytes.length;
    handlers.data(bytes);
    if (budget > 0 || pausing !== undefined) return;
    socket.pause();
    pausing = setTimeout(() => {
      pausing = undefined;
      fill();
      socket.resume();
    }, pauseMs);
    pausing.unref();
  });
  const fill = (): void => {
    budget = bytesPerSecond;
    filledAtMs = performance.now();
  };
  const close = (): void => {
    clearTimeout(pausing);
    socket.destroy();
  };
  socket.on('error', (error: NodeJS.ErrnoException) => {
    close();
    handlers.failed(failure('fifo-unusable', { file: path, error: error.code ?? error.message }).problem);
  });
  // The FIFO must not keep the process alive.
  socket.unref();
  return success({ close });
}

function openDescriptor(path: string): Result<number> {
  const unusable = (error: string): Result<never> => failure('fifo-unusable', { file: path, error });
  try {
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) {
      const made = libc()?.mkfifo(path, 0o600);
      if (made === undefined) return unusable('it cannot be created without native calls');
      if (made < 0) return unusable(libc()?.lastError() ?? '');
    }
    const { O_RDWR, O_NONBLOCK, O_NOFOLLOW } = constants;
    const descriptor = openSync(path, O_RDWR | O_NONBLOCK | O_NOFOLLOW);
    const status = fstatSync(descriptor);
    const fault = !status.isFIFO()
      ? 'it is not a FIFO'
      : status.uid !== 0 && status.uid !== process.geteuid?.()
        ? `it belongs to uid ${status.uid}`
        : undefined;
    if (fault !== undefined) {
      closeSync(descriptor);
      return unusable(fault);
    }
    // Anyone who can write to the FIFO can control the cluster, so only its owner may.
    if ((status.mode & 0o077) !== 0) chmodSync(path, 0o600);
    return success(descriptor);
  } catch (error) {
    return unusable((error as NodeJS.ErrnoException).code ?? String(error));
  }
}
