/**
 * Serves `cib.sock`, the planner's socket for `crm`, `cibadmin` and similar tools. Each connection carries one request
 * and one reply, each a line of JSON. The kernel's peer credentials identify the user. A client that sends malformed
 * data, too much data or nothing is disconnected. `cib-service.ts` handles the requests.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. `access` holds the `apiauth` rules
 * of ha.cf.
 */
import { renameSync, rmSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { failure, type Result } from '../core/base/result.ts';
import { admitClient, anonymousClient, type ClientAccess } from '../core/config/runtime/client-access.ts';
import { groupIdOf, listenAt } from '../io/system/listen.ts';
import { peerCredentials } from '../io/system/peer-credentials.ts';
import { findUserName } from '../io/system/users.ts';
import {
  type CibAnswer,
  type CibQuestion,
  cibFrameBytesMax,
  cibSocket,
  readCibQuestion,
} from '../protocol/cib-messages.ts';
import type { CibUser } from './cib-service.ts';

export type CibHandler = (request: CibQuestion, user: CibUser) => Promise<Result<unknown>>;

const clientsMax = 32;
/** How long a client may be idle while it sends a request or reads the reply. */
const idleTimeoutMs = 30_000;
const newline = 0x0a;

export async function serveCib(runDir: string, access: ClientAccess, handle: CibHandler): Promise<Result<Server>> {
  const path = join(runDir, cibSocket.name);
  let clients = 0;
  // With `allowHalfOpen`, a client that closes its sending side after the request still gets the reply.
  const server = createServer({ allowHalfOpen: true }, (client) => {
    clients += 1;
    client.once('close', () => {
      clients -= 1;
    });
    if (clients > clientsMax) return finish(client, failure('too-many-clients', { limit: clientsMax }));
    serve(client, access, handle);
  });
  // The socket replaces the old one atomically, because tools take a missing socket for a stopped cluster.
  const temporaryPath = `${path}.new`;
  rmSync(temporaryPath, { force: true });
  // `cibSocket` gives the socket's file mode, and the group whose members may connect too.
  const listening = await listenAt(server, temporaryPath, cibSocket, groupIdOf(cibSocket.group));
  if (!listening.ok) return listening;
  renameSync(temporaryPath, path);
  return { ok: true, value: server };
}

function serve(client: Socket, access: ClientAccess, handle: CibHandler): void {
  const pieces: Buffer[] = [];
  let bytes = 0;
  // A client that disconnects early must not crash the planner with an unhandled `error` event.
  client.on('error', () => {});
  client.setTimeout(idleTimeoutMs, () => client.destroy());
  client.on('data', (chunk) => {
    const end = chunk.indexOf(newline);
    pieces.push(end < 0 ? chunk : chunk.subarray(0, end));
    bytes += chunk.length;
    if (bytes > cibFrameBytesMax) return finish(client, failure('frame-oversized', { limit: cibFrameBytesMax }));
    if (end < 0) return;
    // Anything after the first line is read and discarded.
    client.removeAllListeners('data').resume();
    // A commit may wait for the peer for longer than the idle timeout.
    client.setTimeout(0);
    const request = readCibQuestion(Buffer.concat(pieces).toString('utf8'));
    const admitted = request === undefined ? failure('frame-malformed', { bytes }) : admit(client, access, request);
    if (!admitted.ok) return finish(client, admitted);
    void handle(request!, admitted.value).then((result) => finish(client, result));
  });
}

function admit(client: Socket, access: ClientAccess, request: CibQuestion): Result<CibUser> {
  // net.Socket exposes its file descriptor only through its handle.
  const handle = (client as unknown as { readonly _handle?: { readonly fd?: number } })._handle;
  const user = peerCredentials(handle?.fd ?? -1);
  const { client: name = anonymousClient, ask: verb } = request;
  // `ask` is the type of the request: read, commit or confirm. `client` is the tool's name, which `apiauth` rules
  // match.
  const admitted = admitClient(access, { client: name, verb, reads: verb === 'read' }, user);
  if (!admitted.ok) return admitted;
  const uid = user?.uid;
  // The user that the cluster runs as has the same rights as root.
  const isRoot = uid === 0 || uid === access.ownerUid;
  return { ok: true, value: { name: uid === undefined ? 'unknown' : (findUserName(uid) ?? `uid ${uid}`), isRoot } };
}

function finish(client: Socket, result: Result<unknown>): void {
  client.setTimeout(idleTimeoutMs, () => client.destroy());
  client.resume();
  client.end(`${JSON.stringify(result satisfies Result<unknown> as CibAnswer)}\n`);
}
