/**
 * Opens the daemon's three control sockets in the run directory: status.sock for reading, oper.sock for operating and
 * admin.sock for administration. Their file modes decide who may use each. Commands never reach the core directly: each
 * request is checked in `client-connection.ts`, and then passed to `handle` as a verb with valid arguments.
 */
import { unlinkSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { createRefusalBudget } from '../../core/base/refusal-budget.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import type { ClientAccess } from '../../core/config/runtime/client-access.ts';
import { clearStaleSocket, groupIdOf, listenAt, prepareRunDirectory } from '../../io/system/listen.ts';
import type { Log } from '../../ports/log.ts';
import type { VerbArguments } from '../../protocol/schemas.ts';
import { type ControlSocket, controlSockets, operatorGroup } from '../../protocol/sockets.ts';
import type { RightsClass, Verb } from '../../protocol/verbs.ts';
import { serveClient } from './client-connection.ts';
import { type ControlLimits, defaultLimits } from './limits.ts';
import { createRequestQueue } from './request-queue.ts';

export interface Caller {
  readonly rights: RightsClass;
  /**
   * True for root, the daemon's user and members of the operators' group, and for any caller on a socket other than
   * status.sock, which every user may open. Only operators see confidential details in answers.
   */
  readonly isOperator: boolean;
  /** True for root and the daemon's user, who can read the configuration files. */
  readonly isRoot?: boolean;
  /** A description for the log and the journal, such as `root (pid 4711) on admin.sock`. No decision depends on it. */
  readonly who: string;
  /** Aborted when the client has disconnected. */
  readonly gone: AbortSignal;
}

/** The arguments of a handler. It is a union of tuples, so testing `verb` narrows the type of `args`. */
export type VerbCall = { [V in Verb]: [verb: V, args: VerbArguments[V], caller: Caller] }[Verb];

/** Returns one answer or a stream of answers. An exception means a broken invariant, and is passed to `fault`. */
export type RequestHandler = (...call: VerbCall) => Promise<Result<unknown>> | AsyncIterable<Result<unknown>>;

export interface ControlServerOptions {
  readonly runDir: string;
  readonly node: string;
  readonly version: string;
  readonly handle: RequestHandler;
  readonly log: Log;
  /**
   * Called when a handler has thrown, after the client has received an error. The caller decides whether the daemon
   * continues.
   */
  readonly fault: (error: unknown) => void;
  /** Returns the SO_PEERCRED credentials of a connection. Without this function, callers are logged as "unknown". */
  readonly credentials?: (
    descriptor: number,
  ) => { readonly pid: number; readonly uid: number; readonly gids?: readonly number[] } | undefined;
  /** The `apiauth` rules. Without them, only the file modes of the sockets restrict access. */
  readonly access?: ClientAccess;
  /** Returns true while only root and the daemon's user may use the verbs of the class `operate`. */
  readonly areOperatorsReadOnly?: () => boolean;
  readonly limits?: Partial<ControlLimits>;
}

export interface ControlServer {
  /** Returns the number of connected clients, and the numbers of connections refused or dropped since the start. */
  counters(): Readonly<Record<string, number>>;
  /** Closes all connections and removes the sockets. */
  close(): Promise<void>;
}

export async function createControlServer(options: ControlServerOptions): Promise<Result<ControlServer>> {
  const prepared = prepareRunDirectory(options.runDir);
  if (!prepared.ok) return prepared;
  const limits = { ...defaultLimits, ...options.limits };
  // All connections share this queue, which limits the rate of requests so that clients cannot delay keepalives.
  const requestQueue = createRequestQueue(limits);
  const mayLogRefusal = createRefusalBudget(() => performance.now());
  const tally = { refused: 0, slowReaders: 0, unreadable: 0, idle: 0 };
  const open: { readonly server: Server; readonly path: string; readonly clients: Set<Socket> }[] = [];

  const close = async () => {
    requestQueue.close();
    for (const { server, path, clients } of open) {
      for (const client of clients) client.destroy();
      await new Promise<void>((resolve) => server.close(() => resolve()));
      try {
        unlinkSync(path);
      } catch {
        // libuv may already have removed the path when it closed the server.
      }
    }
    open.length = 0;
  };

  const groupId = groupIdOf(operatorGroup);
  const operators = { uid: process.geteuid?.() ?? 0, ...(groupId === undefined ? {} : { gid: groupId }) };
  for (const socket of Object.values(controlSockets) as ControlSocket[]) {
    const path = join(options.runDir, socket.name);
    const clients = new Set<Socket>();
    // `allowHalfOpen` lets a client close its sending side after the request and still receive the answer.
    const server = createServer({ allowHalfOpen: true }, (client) => {
      // Each socket has its own limit, so that filling the public socket cannot lock the administrator out.
      if (clients.size >= limits.clientsPerSocket) return rejectClient(client, limits, tally);
      clients.add(client);
      client.once('close', () => clients.delete(client));
      serveClient(client, socket, { ...options, limits, requestQueue, tally, operators, mayLogRefusal });
    });
    // Removes a socket file that a dead daemon left, and fails if a process still listens on it.
    const cleared = await clearStaleSocket(path);
    const listening = cleared.ok ? await listenAt(server, path, socket, groupId) : cleared;
    if (!listening.ok) {
      await close();
      return listening;
    }
    server.on('error', (error) => options.log.write('error', serverProblem(path, error)));
    open.push({ server, path, clients });
  }
  return success({
    counters: () => ({
      controlClients: open.reduce((sum, { clients }) => sum + clients.size, 0),
      controlRefused: tally.refused,
      controlSlowReaders: tally.slowReaders,
      controlUnreadable: tally.unreadable,
      controlIdle: tally.idle,
    }),
    close,
  });
}

function rejectClient(client: Socket, limits: ControlLimits, tally: { refused: number }): void {
  tally.refused += 1;
  const problem = failure('too-many-clients', { limit: limits.clientsPerSocket }).problem;
  client.on('error', () => {});
  // `v` is the protocol version, and the ID 0 marks an answer that belongs to no request.
  client.end(`${JSON.stringify({ v: 1, id: 0, ok: false, problem })}\n`);
  // A client that does not close its end is disconnected, because each half-open connection costs a descriptor.
  client.setTimeout(1000, () => client.destroy());
  client.resume();
}

function serverProblem(path: string, error: Error): Problem {
  return { code: 'socket-unusable', fields: { path, error: (error as NodeJS.ErrnoException).code ?? error.message } };
}
