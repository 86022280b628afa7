/**
 * Collects the standard output and standard error of a child process for `agent-process.ts`. Of each stream it keeps
 * the first and the last 32 KiB. A stream that produces output endlessly is read at a limited rate, because the agent
 * host runs at real-time priority and must not be kept busy. The agent host is the process that runs resource agents,
 * and this limit is part of invariant S18 (bounded resources).
 */
import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';

export interface ProcessOutput {
  stdout(): string;
  stderr(): string;
  /**
   * The number of bytes read so far. If it does not change during an iteration of the event loop, the pipes were empty.
   */
  bytesSeen(): number;
  /** Whether both pipes are closed. A background process that has inherited them can keep them open after the exit. */
  closed(): boolean;
  /**
   * Resumes reading at once, and postpones the next pause beyond what the pipes can hold. It is called when the process
   * has exited. Background processes that go on writing are still throttled.
   */
  readRemainder(): void;
}

const bytesKeptAtEachEnd = 32 * 1024;
/**
 * Up to this many bytes are read without throttling. After that, reading pauses after each burst, which limits it to
 * about 25 MB/s.
 */
const unthrottledBytes = 1 << 20;
const burstBytes = 256 * 1024;
const pauseMs = 10;
/** The capacity of a pipe, see pipe(7). */
const pipeBytes = 64 * 1024;

export function collectOutput(child: ChildProcess): ProcessOutput {
  const stdout = collectStream(child.stdout);
  const stderr = collectStream(child.stderr);
  return {
    stdout: stdout.text,
    stderr: stderr.text,
    bytesSeen: () => stdout.bytesSeen() + stderr.bytesSeen(),
    closed: () => stdout.closed() && stderr.closed(),
    readRemainder() {
      stdout.readRemainder();
      stderr.readRemainder();
    },
  };
}

interface StreamCollector {
  text(): string;
  bytesSeen(): number;
  closed(): boolean;
  readRemainder(): void;
}

function collectStream(stream: Readable | null): StreamCollector {
  let head = Buffer.alloc(0);
  let tail = Buffer.alloc(0);
  let seen = 0;
  let sincePause = 0;
  let closed = stream === null;
  stream?.on('data', (chunk: Buffer) => {
    seen += chunk.length;
    const toHead = chunk.subarray(0, Math.max(0, bytesKeptAtEachEnd - head.length));
    if (toHead.length > 0) head = Buffer.concat([head, toHead]);
    const rest = chunk.subarray(toHead.length);
    if (rest.length > 0) tail = lastBytes(tail, rest);
    sincePause += chunk.length;
    if (seen <= unthrottledBytes || sincePause < burstBytes) return;
    sincePause = 0;
    stream.pause();
    setTimeout(() => stream.resume(), pauseMs).unref();
  });
  stream?.once('close', () => {
    closed = true;
  });
  // A pipe error is ignored, because only the exit status decides the result.
  stream?.on('error', () => undefined);
  return {
    text() {
      const dropped = seen - head.length - tail.length;
      const gap = dropped > 0 ? `\n[... ${dropped} bytes dropped ...]\n` : '';
      return head.toString('utf8') + gap + tail.toString('utf8');
    },
    bytesSeen: () => seen,
    closed: () => closed,
    readRemainder() {
      // The negative count lets one more full pipe be read before the next pause.
      sincePause = -pipeBytes;
      stream?.resume();
    },
  };
}

function lastBytes(tail: Buffer, chunk: Buffer): Buffer<ArrayBuffer> {
  const joined = Buffer.concat([tail, chunk]);
  return Buffer.from(joined.subarray(Math.max(0, joined.length - bytesKeptAtEachEnd)));
}
