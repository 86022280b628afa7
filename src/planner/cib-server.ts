/**
 * Serves `cib.sock`, the planner's socket for `crm`, `cibadmin` and similar tools. Each connection carries one request
 * and one reply, each a line of JSON. The kernel's peer credentials identify the user. A client that sends malformed
 * data or too much data, or that takes too long, is disconnected. Root has places of its own, so that operators cannot
 * lock it out. `cib-service.ts` handles the requests.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. `access` holds the `apiauth` rules
 * of ha.cf.
 */
import { mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { exceededJsonLimit, requestJsonLimits } from '../core/base/json-limits.ts';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import {
  admitClient,
  anonymousClient,
  type ClientAccess,
  type ClientUser,
} from '../core/config/runtime/client-access.ts';
import { groupIdOf, listenAt } from '../io/system/listen.ts';
import { credentialsOf } from '../io/system/peer-credentials.ts';
import { findUserName } from '../io/system/users.ts';
import {
  type CibAnswer,
  type CibQuestion,
  cibFrameBytesMax,
  cibSocket,
  isCibQuery,
  readCibQuestion,
} from '../protocol/cib-messages.ts';
import type { CibUser } from './cib-service.ts';

export type CibHandler = (request: CibQuestion, user: CibUser) => Promise<Result<unknown>>;

export interface CibServerOptions {
  /** Is called for a commit or confirmation that the `apiauth` rules refuse, so that it can be logged. */
  readonly refused?: (tool: string, user: CibUser, problem: Problem) => void;
  /** Is called for any other request that is refused before it is handled. */
  readonly turnedAway?: (uid: number | undefined, problem: Problem) => void;
  /** Returns the size of the stored CIB. */
  readonly cibBytes?: () => number;
  /** Only tests pass these two. */
  readonly identify?: (client: Socket) => ClientUser | undefined;
  readonly deadlineMs?: number;
}

/** The number of connections for root, and again for all other users together. */
const clientsMax = 32;
/** The total time in which a client must send its request, and again to read the reply. Activity does not extend it. */
const defaultDeadlineMs = 30_000;
/** How long a client for which there is no place may take to read that. */
const rejectionDeadlineMs = 1000;
const newline = 0x0a;
/** An operator sends the stored CIB back, escaped. This is the room for its status section and for the change. */
export const operatorExtraBytes = 8 << 20;

/** The memory for the requests of root, or for those of all other users together. */
interface Room {
  freeBytes: number;
}

export async function serveCib(
  runDir: string,
  access: ClientAccess,
  handle: CibHandler,
  {
    refused,
    turnedAway,
    cibBytes = () => 0,
    identify = credentialsOf,
    deadlineMs = defaultDeadlineMs,
  }: CibServerOptions = {},
): Promise<Result<Server>> {
  const path = join(runDir, cibSocket.name);
  const counts = { root: 0, others: 0 };
  const rooms = { root: { freeBytes: 2 * cibFrameBytesMax }, others: { freeBytes: cibFrameBytesMax } };
  // With `allowHalfOpen`, a client that closes its sending side after the request still gets the reply.
  const server = createServer({ allowHalfOpen: true }, (client) => {
    // A client that disconnects early must not crash the planner with an unhandled `error` event.
    client.on('error', () => {});
    const credentials = identify(client);
    // The user that the cluster runs as has the same rights as root.
    const isRoot = credentials?.uid === 0 || credentials?.uid === access.ownerUid;
    const kind = isRoot ? 'root' : 'others';
    counts[kind] += 1;
    client.once('close', () => {
      counts[kind] -= 1;
    });
    // Even a rejected connection costs a descriptor until it is closed.
    if (counts[kind] > 2 * clientsMax) return void client.destroy();
    if (counts[kind] > clientsMax)
      return finish(client, failure('too-many-clients', { limit: clientsMax }), rejectionDeadlineMs);
    // The size is rounded, because the refusal names the limit, which must not reveal the length of a secret.
    const operatorBytes = operatorExtraBytes + 2 * ((cibBytes() >> 20) << 20);
    const limit = isRoot ? cibFrameBytesMax : Math.min(cibFrameBytesMax, operatorBytes);
    serve(client, { deadlineMs, limit, room: rooms[kind] }, (received) => {
      if (!received.ok) {
        turnedAway?.(credentials?.uid, received.problem);
        return Promise.resolve(received);
      }
      const request = received.value;
      const user = { name: userNameOf(credentials?.uid), isRoot };
      // `ask` is the type of the request: read, versions, commit or confirm. `client` is the name that `apiauth` rules match.
      const { client: name = anonymousClient, ask: verb } = request;
      const admitted = admitClient(access, { client: name, verb, reads: isCibQuery(request) }, credentials);
      if (admitted.ok) return handle(request, user);
      if (isCibQuery(request)) turnedAway?.(credentials?.uid, admitted.problem);
      else refused?.(request.tool, user, admitted.problem);
      return Promise.resolve(admitted);
    });
  });
  // The socket replaces the old one atomically, because tools take a missing socket for a stopped cluster.
  const temporaryPath = `${path}.new`;
  rmSync(temporaryPath, { force: true });
  // `cibSocket` gives the socket's file mode, and the group whose members may connect too.
  const listening = await listenAt(server, temporaryPath, cibSocket, groupIdOf(cibSocket.group));
  if (!listening.ok) return listening;
  renameSync(temporaryPath, path);
  linkForMonitoring(runDir);
  return { ok: true, value: server };
}

/** Checkmk's agent reports on the cluster only if there is a socket at `crm/cib_ro`. It never connects to it. */
function linkForMonitoring(runDir: string): void {
  try {
    mkdirSync(join(runDir, 'crm'), { recursive: true });
    symlinkSync(join('..', cibSocket.name), join(runDir, 'crm/cib_ro'));
  } catch {
    // The link usually exists from an earlier start, and the cluster works without it.
  }
}

export const userNameOf = (uid: number | undefined): string =>
  uid === undefined ? 'unknown' : (findUserName(uid) ?? `uid ${uid}`);

function serve(
  client: Socket,
  { deadlineMs, limit, room }: { readonly deadlineMs: number; readonly limit: number; readonly room: Room },
  answer: (request: Result<CibQuestion>) => Promise<Result<unknown>>,
): void {
  const pieces: Buffer[] = [];
  let bytes = 0;
  const deadline = closeAfter(client, deadlineMs);
  const release = (): void => {
    room.freeBytes += bytes;
    bytes = 0;
    pieces.length = 0;
  };
  const conclude = (request: Result<CibQuestion>): void => {
    // Anything further is read and discarded.
    client.removeAllListeners('data').resume();
    // A commit may wait for the peer for longer than the deadline.
    clearTimeout(deadline);
    release();
    void answer(request).then((result) => finish(client, result, deadlineMs));
  };
  client.once('close', release);
  client.on('data', (chunk: Buffer) => {
    const end = chunk.indexOf(newline);
    pieces.push(end < 0 ? chunk : chunk.subarray(0, end));
    bytes += chunk.length;
    room.freeBytes -= chunk.length;
    if (bytes > limit) conclude(failure('frame-oversized', { limit }));
    else if (end >= 0) conclude(requestIn(Buffer.concat(pieces)));
    // Commands send their request again after this answer.
    else if (room.freeBytes < 0) conclude(failure('too-many-clients', { limit: clientsMax }));
  });
}

function requestIn(line: Buffer): Result<CibQuestion> {
  const text = line.toString('utf8');
  const limit = exceededJsonLimit(text, requestJsonLimits);
  if (limit !== undefined) return failure('frame-too-complex', { limit });
  const request = readCibQuestion(text);
  return request === undefined ? failure('frame-malformed', { bytes: line.length + 1 }) : success(request);
}

function finish(client: Socket, result: Result<unknown>, deadlineMs: number): void {
  if (client.destroyed) return;
  closeAfter(client, deadlineMs);
  client.resume();
  client.end(`${JSON.stringify(result satisfies Result<unknown> as CibAnswer)}\n`);
}

function closeAfter(client: Socket, delayMs: number): NodeJS.Timeout {
  const timer = setTimeout(() => client.destroy(), delayMs).unref();
  client.once('close', () => clearTimeout(timer));
  return timer;
}
