/**
 * The planner's socket for tools. The kernel says who asks; a question and its answer are one line each, and then the connection is
 * over. Whoever sends nonsense, too much, or nothing at all is cut off.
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
/** For a whole question to arrive, and for an answer to be taken. */
const idleTimeoutMs = 30_000;
const newline = 0x0a;

export async function serveCib(runDir: string, access: ClientAccess, handle: CibHandler): Promise<Result<Server>> {
  const path = join(runDir, cibSocket.name);
  let clients = 0;
  const server = createServer({ allowHalfOpen: true }, (client) => {
    clients += 1;
    client.once('close', () => {
      clients -= 1;
    });
    if (clients > clientsMax) return finish(client, failure('too-many-clients', { limit: clientsMax }));
    serve(client, access, handle);
  });
  // In its place from one moment to the next: without it, tools would take the cluster for stopped.
  const temporaryPath = `${path}.new`;
  rmSync(temporaryPath, { force: true });
  const listening = await listenAt(server, temporaryPath, cibSocket, groupIdOf(cibSocket.group));
  if (!listening.ok) return listening;
  renameSync(temporaryPath, path);
  return { ok: true, value: server };
}

function serve(client: Socket, access: ClientAccess, handle: CibHandler): void {
  const pieces: Buffer[] = [];
  let bytes = 0;
  client.on('error', () => {});
  client.setTimeout(idleTimeoutMs, () => client.destroy());
  client.on('data', (chunk) => {
    const end = chunk.indexOf(newline);
    pieces.push(end < 0 ? chunk : chunk.subarray(0, end));
    bytes += chunk.length;
    if (bytes > cibFrameBytesMax) return finish(client, failure('frame-oversized', { limit: cibFrameBytesMax }));
    if (end < 0) return;
    client.removeAllListeners('data').resume();
    // A commit may wait longer for the other node than anybody may keep silent.
    client.setTimeout(0);
    const request = readCibQuestion(Buffer.concat(pieces).toString('utf8'));
    const admitted = request === undefined ? failure('frame-malformed', { bytes }) : admit(client, access, request);
    if (!admitted.ok) return finish(client, admitted);
    void handle(request!, admitted.value).then((result) => finish(client, result));
  });
}

function admit(client: Socket, access: ClientAccess, request: CibQuestion): Result<CibUser> {
  // net.Socket does not show its descriptor; its handle does.
  const handle = (client as unknown as { readonly _handle?: { readonly fd?: number } })._handle;
  const user = peerCredentials(handle?.fd ?? -1);
  const { client: name = anonymousClient, ask: verb } = request;
  const admitted = admitClient(access, { client: name, verb, reads: verb === 'read' }, user);
  if (!admitted.ok) return admitted;
  const uid = user?.uid;
  const isRoot = uid === 0 || uid === access.ownerUid;
  return { ok: true, value: { name: uid === undefined ? 'unknown' : (findUserName(uid) ?? `uid ${uid}`), isRoot } };
}

function finish(client: Socket, result: Result<unknown>): void {
  client.setTimeout(idleTimeoutMs, () => client.destroy());
  client.resume();
  client.end(`${JSON.stringify(result satisfies Result<unknown> as CibAnswer)}\n`);
}
