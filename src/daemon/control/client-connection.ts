/**
 * Serves one connection to a control socket: it reads the requests, checks the rights for each, passes them to the
 * handler and writes the answers. The limits in `limits.ts` bound what a client can cost the daemon, whether it is
 * silent, floods it or sends garbage.
 *
 * Each socket grants one class of rights: `read`, `operate` or `admin`. A request names a verb, such as `status`, and a
 * frame is one line of JSON. In an answer, `v` is the protocol version, and `more` means that further answers follow.
 */
import type { Socket } from 'node:net';
import { requestJsonLimits } from '../../core/base/json-limits.ts';
import { failure, type Problem, type Result } from '../../core/base/result.ts';
import { admitClient, anonymousClient } from '../../core/config/runtime/client-access.ts';
import { isRootAttribute } from '../../core/node/attributes/attributes-state.ts';
import { createFrameSplitter, encodeFrame } from '../../protocol/frames.ts';
import { type Answer, noRequest, type Request, recordOf } from '../../protocol/messages.ts';
import type { VerbArguments } from '../../protocol/schemas.ts';
import { type ControlSocket, controlSockets, mayUse } from '../../protocol/sockets.ts';
import { readRequest, requestIdOf } from '../../protocol/validate.ts';
import { protocolVersion, verbs } from '../../protocol/verbs.ts';
import type { Caller, ControlServerOptions, VerbCall } from './control-server.ts';
import type { ControlLimits } from './limits.ts';
import type { RequestQueue } from './request-queue.ts';

export interface ClientService extends Omit<ControlServerOptions, 'limits'> {
  readonly limits: ControlLimits;
  readonly requestQueue: RequestQueue;
  readonly mayLogRefusal: (user: string) => boolean;
  /** The user and the group that may read everything, in addition to root. */
  readonly operators: { readonly uid: number; readonly gid?: number };
  /** Counts the connections that were closed for not reading their answers, sending garbage, or being idle. */
  readonly tally: { slowReaders: number; unreadable: number; idle: number };
}

/** A request costs one unit of the rate limit, and one more for each multiple of this size. */
const ordinaryRequestBytes = 8192;

/** An unknown verb or argument is not logged, because a command of a later release tries them in normal use. */
const loggedRefusals: ReadonlySet<string> = new Set([
  'rights-missing',
  'cib-read-only',
  'cib-root-needed',
  'client-refused',
  'client-unidentified',
  'frame-oversized',
  'frame-too-complex',
  'frame-malformed',
]);

export function serveClient(client: Socket, socket: ControlSocket, service: ClientService): void {
  const { limits, tally } = service;
  const gone = new AbortController();
  const requests = createFrameSplitter(limits.frameBytes[socket.rights], requestJsonLimits);
  const credentials = credentialsOf(client, service);
  const who = describeCaller(credentials, socket);
  // Only operators see confidential details in answers. The file modes admit nobody else to the non-public sockets.
  const isOperator = socket.rights !== 'read' || isOperatorUser(service.operators, credentials);
  const isRoot = credentials !== undefined && [0, service.operators.uid].includes(credentials.uid);
  let inFlight = 0;
  let hasEndedInput = false;

  const write = (message: object) => {
    if (client.destroyed) return;
    const frame = encodeFrame(message);
    if (!frame.ok) {
      const id = requestIdOf(message);
      client.write(`${JSON.stringify(answerOf(id, failure('answer-too-large', frame.problem.fields), false))}\n`);
      return;
    }
    client.write(frame.value);
    if (client.writableLength > limits.unreadBytes) {
      tally.slowReaders += 1;
      client.destroy();
    }
  };
  const finishIfDone = () => {
    if (hasEndedInput && inFlight === 0) client.end();
  };
  const serve = async (request: Request) => {
    inFlight += 1;
    const caller: Caller = { rights: socket.rights, isOperator, isRoot, who, gone: gone.signal };
    try {
      await answerRequest(request, caller, service, write);
    } finally {
      inFlight -= 1;
      finishIfDone();
    }
  };
  const logRefusal = ({ code }: Problem, verb?: unknown): void => {
    if (!loggedRefusals.has(code) || !service.mayLogRefusal(String(credentials?.uid))) return;
    const fields = { who, reason: code, ...(typeof verb === 'string' ? { verb } : {}) };
    // Every user can open status.sock, and must not be able to add events to the history.
    service.log.write(isOperator ? 'warning' : 'info', { code: 'request-refused', fields });
  };
  const handleFrame = (frame: unknown) => {
    const request = admit(frame, socket, credentials, inFlight, service);
    if (request.ok) return void serve(request.value);
    logRefusal(request.problem, recordOf(frame)?.['verb']);
    write(answerOf(requestIdOf(frame), request, false));
  };

  const refuse = (unreadable: Result<never> & { readonly ok: false }) => {
    logRefusal(unreadable.problem);
    tally.unreadable += 1;
    write(answerOf(noRequest, unreadable, false));
    client.end();
    // Further input is read and discarded, so that the client's end of the stream is still noticed.
    client.removeAllListeners('data').resume();
  };
  /**
   * Serves the next buffered request and returns its cost. The socket stays paused until all buffered requests have
   * been served.
   */
  const serveNext = (): number => {
    const frame = client.destroyed ? undefined : requests.next();
    if (frame === undefined) {
      client.resume();
      return 0;
    }
    if (!frame.ok) {
      refuse(frame);
      return 0;
    }
    // An empty line has no message and gets no answer.
    if (frame.value.message !== undefined) handleFrame(frame.value.message);
    return 1 + Math.floor(frame.value.bytes / ordinaryRequestBytes);
  };
  const requestSource = { serveNext };

  client.on('data', (chunk: Buffer) => {
    client.pause();
    requests.feed(chunk);
    // The queue is shared by all clients, and calls `serveNext` as the rate limit permits.
    service.requestQueue.enqueue(socket.name, requestSource);
  });
  client.on('end', () => {
    hasEndedInput = true;
    finishIfDone();
  });
  client.on('error', () => {});
  client.once('close', () => gone.abort());
  client.setTimeout(limits.idleMs, () => {
    if (inFlight > 0) return;
    tally.idle += 1;
    client.destroy();
  });
  // The daemon speaks first: its greeting names the protocol versions that it supports and the rights of this socket.
  const { min, max } = protocolVersion;
  write({
    hello: { min, max, product: 'pairbeat', version: service.version, node: service.node, rights: socket.rights },
  });
}

/**
 * Validates a request and checks the caller's rights. Rights are checked for every request, not once per connection
 * (compare CVE-2016-7035).
 */
function admit(
  frame: unknown,
  socket: ControlSocket,
  credentials: ClientCredentials | undefined,
  inFlight: number,
  { limits, access, operators, areOperatorsReadOnly }: ClientService,
): Result<Request> {
  if (inFlight >= limits.requestsInFlight) return failure('too-many-requests', { limit: limits.requestsInFlight });
  const request = readRequest(frame);
  if (!request.ok) return request;
  const needed = verbs[request.value.verb].rights;
  if (!mayUse(socket.rights, needed)) {
    return failure('rights-missing', {
      verb: request.value.verb,
      socket: socket.name,
      needed: controlSockets[needed].name,
    });
  }
  const isRoot = socket.rights === 'admin' || credentials?.uid === 0 || credentials?.uid === operators.uid;
  // The history needs an operator because it is confidential, but it changes nothing.
  const isQuery = needed === 'read' || request.value.verb === 'history';
  if (!isRoot && !isQuery && areOperatorsReadOnly?.() === true) return failure('cib-read-only');
  if (!isRoot && changesRootAttribute(request.value)) return failure('cib-root-needed');
  // `access` holds the `apiauth` rules of ha.cf, which name the users and groups that may run each client program.
  if (access === undefined) return request;
  // `client` is the program name that the request claims. Without one, the rule for `anon` applies.
  const { client = anonymousClient, verb } = request.value;
  const user = credentials === undefined ? undefined : { uid: credentials.uid, gids: credentials.gids ?? [] };
  const admitted = admitClient(access, { client, verb, reads: needed === 'read' }, user);
  return admitted.ok ? request : admitted;
}

/** Some node attributes need the rights of an administrator, such as `terminate`, which fences the node. */
const changesRootAttribute = ({ verb, args }: Request): boolean =>
  verb === 'attribute' && isRootAttribute((args as VerbArguments['attribute']).name);

async function answerRequest(
  request: Request,
  caller: Caller,
  service: ClientService,
  write: (message: object) => void,
): Promise<void> {
  const { verb, args, id } = request;
  // A notice is an event of the history, which a reader of the history would then have to read again.
  // A drill and a copy of files send many requests in a second.
  const isPiece = verb === 'procedureStep' && /^(files|work)$/.test((args as VerbArguments['procedureStep']).table);
  const level = ['history', 'askAsClient', 'plannedWork'].includes(verb) || isPiece ? 'debug' : 'notice';
  if (verbs[verb].rights !== 'read') service.log.write(level, auditLine(request, caller));
  try {
    const outcome = service.handle(...([verb, args, caller] as VerbCall));
    if (!(Symbol.asyncIterator in outcome)) return write(answerOf(id, await outcome, false));
    for await (const item of outcome) {
      if (caller.gone.aborted) return;
      write(answerOf(id, item, item.ok));
      if (!item.ok) return;
    }
    // An answer without `more` and without a result ends the stream.
    write({ v: protocolVersion.max, id, ok: true });
  } catch (error) {
    write(answerOf(id, failure('internal-fault', { verb }), false));
    service.fault(error);
  }
}

function answerOf(id: number, outcome: Result<unknown>, more: boolean): Answer {
  const v = protocolVersion.max;
  if (!outcome.ok) return { v, id, ok: false, problem: outcome.problem };
  return { v, id, ok: true, ...(more ? { more: true } : {}), result: outcome.value ?? null };
}

function auditLine(request: Request, caller: Caller): Problem {
  const who = request.client === undefined ? caller.who : `${request.client} of ${caller.who}`;
  const fields: Record<string, string | number | boolean> = { verb: request.verb, who };
  // The input of a set-up step may hold a password.
  for (const [name, value] of Object.entries(request.args))
    if (name !== 'packed')
      fields[name] =
        typeof value === 'boolean'
          ? value
          : String(name === 'requests' || name === 'job' ? JSON.stringify(value) : value);
  return { code: 'operator-request', fields };
}

type ClientCredentials = NonNullable<ReturnType<NonNullable<ControlServerOptions['credentials']>>>;

function credentialsOf(client: Socket, service: ClientService): ClientCredentials | undefined {
  // net.Socket exposes its file descriptor only through its internal handle.
  const handle = (client as unknown as { readonly _handle?: { readonly fd?: number } })._handle;
  return service.credentials?.(handle?.fd ?? -1);
}

function isOperatorUser({ uid, gid }: ClientService['operators'], credentials: ClientCredentials | undefined): boolean {
  if (credentials === undefined) return false;
  return (
    credentials.uid === 0 || credentials.uid === uid || (gid !== undefined && (credentials.gids ?? []).includes(gid))
  );
}

function describeCaller(credentials: ClientCredentials | undefined, socket: ControlSocket): string {
  if (credentials === undefined) return `unknown on ${socket.name}`;
  return `${credentials.uid === 0 ? 'root' : `uid ${credentials.uid}`} (pid ${credentials.pid}) on ${socket.name}`;
}
