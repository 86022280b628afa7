/**
 * Sends and receives frames on one open serial line, for the daemon, and for the process that reports to the peer when
 * the daemon is gone. A keepalive that has waited in a long queue proves nothing about the present. So at most one
 * second's worth of bytes is queued, and further frames are dropped with an error.
 */
import { readSync, writeSync } from 'node:fs';
import { ReadStream } from 'node:tty';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import type { SerialLink } from '../../core/config/configuration.ts';
import { createSerialReader, readSerial } from '../../core/transport/links/serial-framing.ts';
import type { Libc } from '../system/libc.ts';
import { lockTty, openTty, unlockTty, waitingOutput } from './tty.ts';

export interface SerialPortHandlers {
  /** Called with each complete frame, from its start line to its end line. */
  frame(bytes: Uint8Array): void;
  /** Called when the line is gone, for example unplugged. The port is already closed. */
  broken(problem: Problem): void;
}

export interface SerialPort {
  /** Returns undefined if the frame was queued. Otherwise it is lost, and the name of the error is returned. */
  send(frame: Uint8Array): string | undefined;
  /** Delivers the frames that have arrived, without waiting for the event loop. */
  drain(): void;
  close(): void;
}

/** Each byte takes a start bit, eight data bits and a stop bit on the line. */
const bitsPerByte = 10;
/** On an idle line one frame up to this size is sent, even if that takes longer than a second. */
const largestFrameBytes = 16_384;
const readBytes = 4096;
/** The limit on reads per drain. The kernel buffers only a page or two for each line. */
const maximumReads = 64;

/** Fails with the problem code `serial-open-failed` or `serial-in-use`. */
export function openSerialPort(native: Libc, link: SerialLink, handlers: SerialPortHandlers): Result<SerialPort> {
  const opened = openTty(native, link.device, link.baud);
  if (!opened.ok) return opened;
  const fd = opened.value;
  // The stream reopens the line under the same descriptor number, so the lock is taken afterwards.
  const stream = new ReadStream(fd);
  // The lock keeps out other processes, because two readers would each get part of every frame.
  if (!lockTty(native, fd)) {
    stream.destroy();
    return failure('serial-in-use', { device: link.device });
  }
  return success(new OpenPort(native, link, fd, stream, handlers));
}

class OpenPort implements SerialPort {
  readonly #native: Libc;
  readonly #link: SerialLink;
  readonly #fd: number;
  readonly #stream: ReadStream;
  readonly #handlers: SerialPortHandlers;
  readonly #reader = createSerialReader();
  #unwritten: Uint8Array = new Uint8Array();
  #timer: NodeJS.Timeout | undefined;
  #closed = false;

  constructor(native: Libc, link: SerialLink, fd: number, stream: ReadStream, handlers: SerialPortHandlers) {
    this.#native = native;
    this.#link = link;
    this.#fd = fd;
    this.#stream = stream;
    this.#handlers = handlers;
    stream.on('data', (bytes: Buffer) => this.#take(bytes));
    stream.on('error', (error: NodeJS.ErrnoException) => this.#break(error.code ?? error.message));
    stream.on('end', () => this.#break('EIO'));
  }

  send(frame: Uint8Array): string | undefined {
    if (this.#closed) return 'EIO';
    const { baud } = this.#link;
    // The queue consists of the bytes held here and those that the kernel has accepted but not yet transmitted.
    const waiting = this.#unwritten.length + waitingOutput(this.#native, this.#fd);
    if (frame.length > largestFrameBytes) return 'EMSGSIZE';
    if (waiting > 0 && waiting + frame.length > baud / bitsPerByte) return 'EAGAIN';
    this.#unwritten = this.#unwritten.length === 0 ? frame : Buffer.concat([this.#unwritten, frame]);
    return this.#write();
  }

  drain(): void {
    const buffer = new Uint8Array(readBytes);
    for (let count = 0; count < maximumReads && !this.#closed; count += 1) {
      try {
        const length = readSync(this.#fd, buffer);
        if (length <= 0) return;
        this.#take(buffer.subarray(0, length));
      } catch {
        // Nothing is waiting. If the line is gone, the stream reports that.
        return;
      }
    }
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    clearTimeout(this.#timer);
    unlockTty(this.#native, this.#fd);
    this.#stream.destroy();
  }

  #take(bytes: Uint8Array): void {
    // `#reader` keeps an incomplete frame between calls, and `readSerial` returns the frames that these bytes complete.
    for (const frame of readSerial(this.#reader, bytes)) {
      if (this.#closed) return;
      this.#handlers.frame(frame);
    }
  }

  /** Writes as much as the kernel accepts, and retries the rest when the line should have sent that much. */
  #write(): string | undefined {
    try {
      this.#unwritten = this.#unwritten.subarray(writeSync(this.#fd, this.#unwritten));
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? 'EIO';
      if (code !== 'EAGAIN') {
        this.#break(code);
        return code;
      }
    }
    if (this.#unwritten.length > 0 && this.#timer === undefined) {
      const waitMs = Math.max(5, (this.#unwritten.length * bitsPerByte * 1000) / this.#link.baud);
      this.#timer = setTimeout(() => {
        this.#timer = undefined;
        this.#write();
      }, waitMs);
    }
    return undefined;
  }

  #break(error: string): void {
    if (this.#closed) return;
    this.close();
    this.#handlers.broken(failure('serial-lost', { device: this.#link.device, error }).problem);
  }
}
