/** Queries the local server as its superuser, through the Unix socket with peer authentication. */
import { Socket } from 'node:net';
import pg from 'pg';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { attempt, errorCode, ServerError } from './outcome.ts';
import { findPostmaster } from './processes.ts';
import type { Installation, Outcome, Row, ServerProblemCode } from './types.ts';

export interface SessionOptions {
  readonly database?: string;
  /** Opens a session that also accepts the commands of the replication protocol. */
  readonly isReplication?: boolean;
  /** The database may belong to an application, whose login triggers and default role must not apply. */
  readonly isForeign?: boolean;
  /** A frequent statement, which the session plans only once. */
  readonly prepared?: string;
}

interface Session {
  readonly postmaster: number;
  readonly isReplication: boolean;
  readonly client: pg.Client;
  readonly socket: Socket;
  /** Settles when the connection is established and the earlier queries have ended. */
  idle: Promise<unknown>;
  isOpen: boolean;
}

/** These override what the administrator has set for applications. */
const sessionSettings = [
  'search_path=pg_catalog',
  'jit=off',
  // A wait for a client's lock must not look like a hung server.
  'lock_timeout=1000',
  'statement_timeout=0',
  'default_transaction_read_only=off',
  'default_transaction_isolation=read\\ committed',
  'log_statement=none',
  'log_min_duration_statement=-1',
  'log_min_error_statement=panic',
];

/** Version 13 refuses a session with this setting. */
export const noIdleTimeout = (version: number): string[] => (version >= 14 ? ['idle_session_timeout=0'] : []);

/** The SQLSTATE of a server that starts, recovers or shuts down. */
const cannotConnectNow = '57P03';
const tooManyConnections = '53300';
const outOfResources = ['53000', '53200'];
const lockNotAvailable = '55P03';
/** A connection occupies a WAL sender for this long, before it tries an ordinary session again. */
const asSenderMs = 30_000;
/** The SQLSTATEs of I/O errors, missing files, corruption, a full disk and wrong file permissions. */
const serverFault = /^(58...|XX...|53100|42501)$/;

export const sqlLiteral = (text: string): string => pg.escapeLiteral(text);
export const sqlName = (text: string): string => pg.escapeIdentifier(text);

function problemCodeOf(error: Error, isOpen: boolean): ServerProblemCode {
  const sqlState = errorCode(error) ?? '';
  // A postmaster that cannot fork reports that in an old protocol, of which the client notices only the end.
  const isDropped = !isOpen && /ECONNRESET|EPIPE|terminated unexpectedly/.test(error.message);
  if (isDropped || outOfResources.includes(sqlState)) return 'no-resources';
  if (sqlState === cannotConnectNow) return 'not-ready';
  if (sqlState === tooManyConnections) return 'no-connection';
  return serverFault.test(sqlState) ? 'server-fault' : 'query-failed';
}

/** A connection that is opened on demand, and closed by any failure but a lock's timeout. */
export class Connection {
  readonly #installation: Installation;
  readonly #options: SessionOptions;
  #session: Session | undefined;
  #asSenderUntilMs = 0;
  #pending = 0;

  constructor(installation: Installation, options: SessionOptions = {}) {
    this.#installation = installation;
    this.#options = options;
  }

  /** Returns the rows of the last statement. The timeout includes the time to connect. */
  async query(sql: string, timeoutMs: number, signal?: AbortSignal): Promise<Outcome<Row[]>> {
    const answer = await this.#query(sql, timeoutMs, signal);
    if (answer.ok || answer.problem.code !== 'no-connection') return answer;
    // A WAL sender also answers SQL, and does not count against max_connections.
    this.#asSenderUntilMs = performance.now() + asSenderMs;
    const second = await this.#query(sql, timeoutMs, signal);
    if (!second.ok) this.#asSenderUntilMs = 0;
    return second;
  }

  #query(sql: string, timeoutMs: number, signal: AbortSignal | undefined): Promise<Outcome<Row[]>> {
    return attempt(async () => {
      signal?.throwIfAborted();
      const session = this.#open();
      const timeout = (): ServerError =>
        new ServerError('timeout', `PostgreSQL did not answer within ${timeoutMs} ms.`);
      const cancel = (): void => void session.socket.destroy(timeout());
      const timer = setTimeout(cancel, timeoutMs);
      signal?.addEventListener('abort', cancel);
      this.#pending += 1;
      try {
        const answer = session.idle.then(() => {
          session.isOpen = true;
          // A WAL sender has no prepared statements.
          const isPrepared = sql === this.#options.prepared && !session.isReplication;
          return session.client.query<Row>({ text: sql, ...(isPrepared && { name: 'frequent' }) });
        });
        session.idle = answer;
        return [await answer].flat().at(-1)?.rows ?? [];
      } catch (error) {
        // The same lock could keep a new session from logging in.
        if (errorCode(error) === lockNotAvailable && session.isOpen) session.idle = Promise.resolve();
        else session.socket.destroy();
        signal?.throwIfAborted();
        if (error instanceof ServerError) throw error;
        throw new ServerError(
          problemCodeOf(error as Error, session.isOpen),
          `A query to PostgreSQL failed: ${(error as Error).message}.`,
        );
      } finally {
        this.#pending -= 1;
        clearTimeout(timer);
        signal?.removeEventListener('abort', cancel);
      }
    });
  }

  close(): void {
    void this.#session?.client.end().catch(() => {});
    this.#session?.socket.destroy();
    this.#session = undefined;
  }

  #open(): Session {
    const { user, pgdata, version } = this.#installation;
    const postmaster = findPostmaster(this.#installation);
    if (postmaster === undefined) throw new ServerError('query-failed', `No server is running on ${pgdata}.`);
    const isReplication = this.#options.isReplication === true || performance.now() < this.#asSenderUntilMs;
    const fits = this.#session?.isReplication === isReplication || this.#pending > 0;
    if (this.#session?.postmaster === postmaster.pid && !this.#session.socket.destroyed && fits) return this.#session;
    this.close();
    if (!postmaster.socketDirectory.startsWith('/'))
      throw new ServerError('query-failed', 'PostgreSQL has no Unix socket. Check unix_socket_directories.');
    const foreign = this.#options.isForeign ? ['role=none', ...(version >= 17 ? ['event_triggers=off'] : [])] : [];
    const socket = new Socket();
    const client = new pg.Client({
      host: postmaster.socketDirectory,
      port: postmaster.port,
      user: user.name,
      database: this.#options.database ?? 'postgres',
      password: () => Promise.reject(new Error(`pg_hba.conf must begin with "local all ${user.name} peer"`)),
      ssl: false,
      application_name: 'pairbeat',
      options: [...sessionSettings, ...noIdleTimeout(version), ...foreign].map((setting) => `-c ${setting}`).join(' '),
      types: { getTypeParser: () => String },
      stream: () => socket,
      ...(isReplication ? { replication: 'database' } : {}),
    });
    client.on('error', () => socket.destroy());
    // Node.js connects a Unix socket synchronously, so the kernel records the user's identity.
    this.#session = {
      postmaster: postmaster.pid,
      isReplication,
      isOpen: false,
      client,
      socket,
      idle: withRightsOf(user, () => client.connect()),
    };
    return this.#session;
  }
}

export function queryOnce(
  installation: Installation,
  sql: string,
  options: SessionOptions & { readonly timeoutMs: number; readonly signal?: AbortSignal },
): Promise<Outcome<Row[]>> {
  const connection = new Connection(installation, options);
  return connection.query(sql, options.timeoutMs, options.signal).finally(() => connection.close());
}
