/** Queries the local server as its superuser, through the Unix socket with peer authentication. */
import { Socket } from 'node:net';
import pg from 'pg';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { attempt, errorCode, ServerError } from './outcome.ts';
import { findPostmaster } from './processes.ts';
import type { Installation, Outcome, Row } from './types.ts';

export interface SessionOptions {
  readonly database?: string;
  /** Opens a session that also accepts the commands of the replication protocol. */
  readonly isReplication?: boolean;
}

interface Session {
  readonly postmaster: number;
  readonly client: pg.Client;
  readonly socket: Socket;
  /** Settles when the connection is established and the earlier queries have ended. */
  idle: Promise<unknown>;
}

/** These override what the administrator has set for applications. */
const sessionSettings = [
  'search_path=pg_catalog',
  'jit=off',
  'statement_timeout=0',
  'idle_session_timeout=0',
  'default_transaction_read_only=off',
  'default_transaction_isolation=read\\ committed',
  'log_statement=none',
  'log_min_duration_statement=-1',
  'log_min_error_statement=panic',
];

/** The SQLSTATE of a server that starts, recovers or shuts down. */
const cannotConnectNow = '57P03';
/** The SQLSTATEs of I/O errors, missing files, corruption, a full disk and wrong file permissions. */
const serverFault = /^(58...|XX...|53100|42501)$/;

export const sqlLiteral = (text: string): string => pg.escapeLiteral(text);
export const sqlName = (text: string): string => pg.escapeIdentifier(text);

/** A connection that is opened on demand, and closed by any failure. */
export class Connection {
  readonly #installation: Installation;
  readonly #options: SessionOptions;
  #session: Session | undefined;

  constructor(installation: Installation, options: SessionOptions = {}) {
    this.#installation = installation;
    this.#options = options;
  }

  /** Returns the rows of the last statement. The timeout includes the time to connect. */
  query(sql: string, timeoutMs: number, signal?: AbortSignal): Promise<Outcome<Row[]>> {
    return attempt(async () => {
      signal?.throwIfAborted();
      const session = this.#open();
      const timeout = (): ServerError =>
        new ServerError('timeout', `PostgreSQL did not answer within ${timeoutMs} ms.`);
      const cancel = (): void => void session.socket.destroy(timeout());
      const timer = setTimeout(cancel, timeoutMs);
      signal?.addEventListener('abort', cancel);
      try {
        const answer = session.idle.then(() => session.client.query<Row>(sql));
        session.idle = answer;
        return [await answer].flat().at(-1)?.rows ?? [];
      } catch (error) {
        session.socket.destroy();
        signal?.throwIfAborted();
        if (error instanceof ServerError) throw error;
        const failure = serverFault.test(errorCode(error) ?? '') ? 'server-fault' : 'query-failed';
        const code = errorCode(error) === cannotConnectNow ? 'not-ready' : failure;
        throw new ServerError(code, `A query to PostgreSQL failed: ${(error as Error).message}.`);
      } finally {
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
    const { user, pgdata } = this.#installation;
    const postmaster = findPostmaster(this.#installation);
    if (postmaster === undefined) throw new ServerError('query-failed', `No server is running on ${pgdata}.`);
    if (this.#session?.postmaster === postmaster.pid && !this.#session.socket.destroyed) return this.#session;
    this.close();
    if (!postmaster.socketDirectory.startsWith('/'))
      throw new ServerError('query-failed', 'PostgreSQL has no Unix socket. Check unix_socket_directories.');
    const socket = new Socket();
    const client = new pg.Client({
      host: postmaster.socketDirectory,
      port: postmaster.port,
      user: user.name,
      database: this.#options.database ?? 'postgres',
      password: () => Promise.reject(new Error(`pg_hba.conf must begin with "local all ${user.name} peer"`)),
      ssl: false,
      application_name: 'pairbeat',
      options: sessionSettings.map((setting) => `-c ${setting}`).join(' '),
      types: { getTypeParser: () => String },
      stream: () => socket,
      ...(this.#options.isReplication ? { replication: 'database' } : {}),
    });
    client.on('error', () => socket.destroy());
    // Node.js connects a Unix socket synchronously, so the kernel records the user's identity.
    this.#session = { postmaster: postmaster.pid, client, socket, idle: withRightsOf(user, () => client.connect()) };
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
