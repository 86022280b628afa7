/**
 * The framing layer of a control socket connection, used by `connection.ts`. It decodes the daemon's frames, and passes
 * the greeting (`Hello`) and each answer to the listener that waits for it. When the connection ends, every listener
 * that is still waiting receives the failure once.
 */
import type { Socket } from 'node:net';
import { failure, type Result, success } from '../core/base/result.ts';
import { createFrameReader, encodeFrame } from '../protocol/frames.ts';
import { type Answer, type Hello, noRequest, readAnswer, readHello } from '../protocol/messages.ts';

export type Listener = (answer: Result<Answer>) => void;

export interface Channel {
  /** Waits for the greeting, which the daemon sends unasked at the start of a connection. */
  hello(timeoutMs: number): Promise<Result<Hello>>;
  send(message: object): Result<void>;
  /** Passes every answer to the request with this ID to the listener, until `forget` is called. A stream has many. */
  listen(id: number, listener: Listener): void;
  forget(id: number): void;
  close(): void;
}

export function createChannel(socket: Socket, path: string): Channel {
  const reader = createFrameReader();
  const listeners = new Map<number, Listener>();
  let onHello: ((hello: Result<Hello>) => void) | undefined;
  let ended: Result<never> | undefined;

  const end = (problem: Result<never>) => {
    ended ??= problem;
    onHello?.(ended);
    onHello = undefined;
    for (const listener of [...listeners.values()]) listener(ended);
    listeners.clear();
    socket.destroy();
  };
  const receive = (frame: unknown) => {
    const hello = readHello(frame);
    if (hello !== undefined) {
      onHello?.(success(hello));
      onHello = undefined;
      return;
    }
    const answer = readAnswer(frame);
    // A frame that is neither a greeting nor an answer is ignored.
    if (answer === undefined) return;
    // A failure without a request ID concerns the whole connection, for example too many clients or an unreadable
    // frame.
    if (answer.id === noRequest && !answer.ok) end(answer);
    else listeners.get(answer.id)?.(success(answer));
  };
  socket.on('data', (chunk: Buffer) => {
    const frames = reader.push(chunk);
    if (!frames.ok) return end(failure('daemon-unreadable', { socket: path, reason: frames.problem.code }));
    for (const frame of frames.value) receive(frame);
  });
  // An error is followed by `close`, which reports it. Without a handler, it would crash the process.
  socket.on('error', () => {});
  socket.on('close', () => end(failure('connection-lost', { socket: path })));

  return {
    hello: (timeoutMs) =>
      new Promise((resolve) => {
        const timer = setTimeout(() => {
          onHello = undefined;
          resolve(failure('answer-timeout', { socket: path, timeoutMs }));
        }, timeoutMs);
        onHello = (hello) => {
          clearTimeout(timer);
          resolve(hello);
        };
        if (ended !== undefined) onHello(ended);
      }),
    send(message) {
      if (ended !== undefined) return ended;
      const frame = encodeFrame(message);
      if (!frame.ok) return frame;
      socket.write(frame.value);
      return success(undefined);
    },
    listen: (id, listener) => void listeners.set(id, listener),
    forget: (id) => void listeners.delete(id),
    close: () => socket.destroy(),
  };
}
