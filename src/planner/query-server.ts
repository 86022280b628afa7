/**
 * Serves `query.sock`, on which the planner runs read-only command lines such as `crm_mon -1` for scripts, monitors and
 * resource agents. It already has the CIB and the code, so the caller starts no Node.js process.
 * `protocol/query-messages.ts` describes the protocol.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. That work comes first
 * (`query-queue.ts`). A query that is refused, surplus or malformed gets no reply. The client then runs the full
 * program, which also prints the reason for a refusal.
 */
import { rmSync, statSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { type Problem, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { admitClient, type ClientAccess, type ClientUser } from '../core/config/runtime/client-access.ts';
import { groupIdOf, listenAt } from '../io/system/listen.ts';
import { credentialsOf } from '../io/system/peer-credentials.ts';
import { productFile } from '../io/system/product-files.ts';
import {
  type Query,
  type QueryContext,
  type QueryReply,
  queryBytesMax,
  querySocket,
  readQuery,
} from '../protocol/query-messages.ts';
import { QueryQueue } from './query-queue.ts';

/** Returns what the full program would print, or undefined to decline. */
export type AnswerQuery = (query: Query, context: QueryContext) => Promise<QueryReply | undefined>;

export interface QueryServerOptions {
  readonly runDir: string;
  /** The `apiauth` rules of ha.cf. */
  readonly access: ClientAccess;
  readonly answer: AnswerQuery;
  readonly read: (isRoot: boolean, withStatus: boolean) => Promise<Result<Cib>>;
  /** Returns the size of the stored CIB. */
  readonly cibBytes: () => number;
  /** Is called for a query that the `apiauth` rules refuse. */
  readonly turnedAway?: (uid: number, problem: Problem) => void;
  /** Only tests pass this. */
  readonly identify?: (client: Socket) => ClientUser | undefined;
}

/** The number of connections for root, and again for all other users together. */
const clientsMax = 32;
/** The client gives up after 2 s, so a connection that is older than this belongs to another program. */
const deadlineMs = 5000;
/** A query about a larger CIB would keep the scheduler waiting for long, and starting Node.js is the lesser part of it. */
const cibBytesMax = 256 << 10;

/** Identifies one version of a file as query.pl does. Replacing the file, or a link to it, changes the result. */
function versionOf(path: string): string {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found === undefined ? '' : `${found.ino}:${found.ctimeMs / 1000n}`;
}

const zoneFile = '/etc/localtime';
/** Both are noted when the planner starts, because it keeps its code and its time zone when the files are replaced. */
const installation = versionOf(productFile('dist/commands/query.pl'));
const zoneVersion = versionOf(zoneFile);

export async function serveQueries(options: QueryServerOptions): Promise<Result<Server>> {
  const { runDir, access, answer, read, cibBytes, identify = credentialsOf } = options;
  const clients = { root: new Set<Socket>(), others: new Set<Socket>() };
  const queue = new QueryQueue();

  const server = createServer((client) => {
    // A client that disconnects early must not crash the planner with an unhandled `error` event.
    client.on('error', () => {});
    const user = identify(client);
    // The user that the cluster runs as has the same rights as root.
    const isRoot = user?.uid === 0 || user?.uid === access.ownerUid;
    const connected = isRoot ? clients.root : clients.others;
    if (user === undefined || connected.size >= clientsMax) return void client.destroy();
    connected.add(client);
    const deadline = setTimeout(() => client.destroy(), deadlineMs).unref();
    client.once('close', () => {
      connected.delete(client);
      clearTimeout(deadline);
      queue.remove(client);
    });
    receive(client, (query) => {
      if (query === undefined) return void client.destroy();
      const admitted = admitClient(access, { client: query.name, verb: 'read', reads: true }, user);
      if (!admitted.ok) options.turnedAway?.(user.uid, admitted.problem);
      const isAdmitted =
        query.installation === installation &&
        admitted.ok &&
        (query.file === undefined ? cibBytes() <= cibBytesMax : isRoot);
      if (!isAdmitted) return void client.destroy();
      queue.add(client, isRoot, () => {
        const hasSameTimeZone = query.timeZone === process.env['TZ'] && versionOf(zoneFile) === zoneVersion;
        return answer(query, { runDir, read: (withStatus) => read(isRoot, withStatus), hasSameTimeZone });
      });
    });
  });

  const path = join(runDir, querySocket.name);
  rmSync(path, { force: true });
  // Earlier releases answered agents through files in this folder, which can contain passwords.
  rmSync(join(runDir, 'asked'), { recursive: true, force: true });
  const listening = await listenAt(server, path, querySocket, groupIdOf(querySocket.group));
  return listening.ok ? success(server) : listening;
}

/** Calls `received` once, with undefined if the request is malformed or too long. */
function receive(client: Socket, received: (query: Query | undefined) => void): void {
  const pieces: Buffer[] = [];
  let missingBytes: number | undefined;
  const finish = (query: Query | undefined): void => {
    // Reading continues, so that the planner notices when the client gives up.
    client.removeAllListeners('data').resume();
    received(query);
  };
  client.on('data', (chunk: Buffer) => {
    // The client sends the first line in one piece.
    const head = missingBytes === undefined ? /^\d{1,8}\n/.exec(chunk.toString('latin1', 0, 9))?.[0] : '';
    if (head === undefined || Number(head) > queryBytesMax) return finish(undefined);
    pieces.push(chunk.subarray(head.length));
    missingBytes = (missingBytes ?? Number(head)) - (chunk.length - head.length);
    if (missingBytes <= 0) finish(missingBytes === 0 ? readQuery(Buffer.concat(pieces)) : undefined);
  });
}
