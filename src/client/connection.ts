/**
 * The client side of the daemon's control sockets, used by every command that talks to the daemon. It connects, reads
 * the daemon's greeting, agrees on a protocol version, and sends requests. There is one socket for each class of rights
 * (`read`, `operate` and `admin`), and `ask` picks the one that a verb needs. A verb is a type of request, such as
 * `status`. Every failure is returned as a `Problem` whose message tells the user what to do.
 */
import { lstatSync } from 'node:fs';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { failure, type Result, success } from '../core/base/result.ts';
import { type Answer, commonVersion, type Hello, noRequest } from '../protocol/messages.ts';
import type { VerbArguments, VerbResults } from '../protocol/schemas.ts';
import { controlSockets, operatorGroup } from '../protocol/sockets.ts';
import { protocolVersion, type RightsClass, type Verb, verbs } from '../protocol/verbs.ts';
import { type Channel, createChannel } from './channel.ts';
import { clientName } from './client-name.ts';

export interface Connection {
  readonly hello: Hello;
  request<V extends Verb>(verb: V, args: VerbArguments[V], options?: RequestOptions): Promise<Result<VerbResults[V]>>;
  /**
   * Yields each answer to a request. It ends after the first failure, or after the answer that the daemon marks as the
   * last.
   */
  stream<V extends Verb>(verb: V, args: VerbArguments[V]): AsyncGenerator<Result<VerbResults[V]>, void, void>;
  close(): void;
}

export interface RequestOptions {
  /** A value of 0 waits for as long as the connection is open. */
  readonly timeoutMs?: number;
}

/** A daemon on the same machine that does not answer within this time is stalled rather than slow. */
export const defaultTimeoutMs = 5000;

export async function connect(
  runDir: string,
  rights: RightsClass,
  timeoutMs = defaultTimeoutMs,
): Promise<Result<Connection>> {
  const path = join(runDir, controlSockets[rights].name);
  const trusted = checkRunDirectory(runDir, path, rights);
  if (!trusted.ok) return trusted;
  const socket = createConnection({ path });
  // The channel encodes requests, and passes each answer to the listener for its request ID.
  const channel = createChannel(socket, path);
  const connected = await new Promise<Result<void>>((resolve) => {
    socket.once('connect', () => resolve(success(undefined)));
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(connectProblem(error, runDir, path, rights)));
  });
  if (!connected.ok) return connected;
  const hello = await channel.hello(timeoutMs);
  if (!hello.ok) {
    socket.destroy();
    return hello;
  }
  const version = commonVersion(hello.value);
  if (version === undefined) {
    socket.destroy();
    return failure('protocol-mismatch', {
      daemon: `${hello.value.product} ${hello.value.version}`,
      daemonMin: hello.value.min,
      daemonMax: hello.value.max,
      toolMin: protocolVersion.min,
      toolMax: protocolVersion.max,
    });
  }
  return success(connectionOver(channel, hello.value, version));
}

/** Sends one request on a new connection to the socket that the verb requires, and returns the answer. */
export async function ask<V extends Verb>(
  runDir: string,
  verb: V,
  args: VerbArguments[V],
  options: RequestOptions = {},
): Promise<Result<VerbResults[V]>> {
  // A timeout of 0 lifts the limit only for the answer. The greeting must still arrive within the default time.
  const connection = await connect(runDir, verbs[verb].rights, options.timeoutMs || defaultTimeoutMs);
  if (!connection.ok) return connection;
  try {
    return await connection.value.request(verb, args, options);
  } finally {
    connection.value.close();
  }
}

/**
 * Checks that only root or the current user can create a socket in the run directory. Otherwise another local user
 * could pose as the daemon (CVE-2018-16877).
 */
export function checkRunDirectory(runDir: string, path: string, rights: RightsClass): Result<void> {
  try {
    // Heartbeat's package leaves this directory owned by hacluster. So the socket is checked first: without one, the
    // daemon is just not running.
    lstatSync(path);
    const directory = lstatSync(runDir);
    if (!directory.isDirectory())
      return failure('run-directory-unsafe', { directory: runDir, reason: 'not a directory' });
    const hasTrustedOwner = directory.uid === 0 || directory.uid === process.geteuid?.();
    if (!hasTrustedOwner)
      return failure('run-directory-unsafe', { directory: runDir, reason: `owned by uid ${directory.uid}` });
    if ((directory.mode & 0o022) !== 0) {
      return failure('run-directory-unsafe', { directory: runDir, reason: 'writable by users other than its owner' });
    }
    return success(undefined);
  } catch (error) {
    return connectProblem(error as NodeJS.ErrnoException, runDir, path, rights);
  }
}

export function connectProblem(
  error: NodeJS.ErrnoException,
  runDir: string,
  path: string,
  rights: RightsClass,
): Result<never> {
  switch (error.code) {
    case 'ENOENT':
    case 'ECONNREFUSED':
      return failure('daemon-not-running', { directory: runDir });
    case 'EACCES':
    case 'EPERM':
      if (rights === 'operate') return failure('operator-rights-needed', { socket: path, group: operatorGroup });
      return failure('root-rights-needed', { socket: path });
    default:
      return failure('daemon-unreachable', { socket: path, error: error.code ?? error.message });
  }
}

function connectionOver(channel: Channel, hello: Hello, version: number): Connection {
  // `noRequest` is 0, the ID reserved for errors that belong to no request, so the first request gets 1.
  let lastId = noRequest;

  async function* stream<V extends Verb>(
    verb: V,
    args: VerbArguments[V],
    timeoutMs = 0,
  ): AsyncGenerator<Result<VerbResults[V]>, void, void> {
    lastId += 1;
    const id = lastId;
    const queuedAnswers: Result<Answer>[] = [];
    // Resumes the loop below when it is waiting for the next answer.
    let wake: () => void = () => {};
    channel.listen(id, (answer) => {
      queuedAnswers.push(answer);
      wake();
    });
    const timer = timeoutMs > 0 ? setTimeout(() => expire(), timeoutMs) : undefined;
    const expire = () => {
      queuedAnswers.push(failure('answer-timeout', { verb, timeoutMs }));
      wake();
    };
    try {
      // The name of the running program tells the daemon which command is asking.
      const name = clientName();
      const sent = channel.send({ v: version, id, verb, args, ...(name === undefined ? {} : { client: name }) });
      if (!sent.ok) return yield sent;
      while (true) {
        const next = queuedAnswers.shift();
        if (next === undefined) {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
          continue;
        }
        // The outer result fails if no answer arrived, and the inner one if the daemon refused the request.
        if (!next.ok) return yield next;
        if (!next.value.ok) return yield failure(next.value.problem.code, next.value.problem.fields);
        // The answer that ends a stream carries no result.
        if (next.value.result !== undefined) yield success(next.value.result as VerbResults[V]);
        // `more` means that further answers to this request follow.
        if (next.value.more !== true) return;
      }
    } finally {
      clearTimeout(timer);
      channel.forget(id);
    }
  }

  return {
    hello,
    async request(verb, args, options = {}) {
      for await (const answer of stream(verb, args, options.timeoutMs ?? defaultTimeoutMs)) return answer;
      return failure('connection-lost', { verb });
    },
    stream: (verb, args) => stream(verb, args),
    close: () => channel.close(),
  };
}
