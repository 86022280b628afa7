/** A connection to PostgreSQL without a password. It shares no code with the agent, and is much faster than starting `psql`. */
import { connect, type Socket } from 'node:net';

/** The first column of each row, or undefined after an error or the loss of the connection. */
export type Reply = readonly string[] | undefined;

/** Encodes a message of the frontend. The startup message has no type. */
function message(type: string, body: string): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(body.length + 4);
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body, 'latin1')]);
}

export class Session {
  readonly socket: Socket;
  #input: Buffer = Buffer.alloc(0);
  #rows: string[] | undefined;
  #answer: (reply: Reply) => void = () => {};

  /** The connection ends after `timeoutMs` without traffic. TCP keepalives end it if the server's host is gone. */
  constructor(address: string, timeoutMs: number) {
    const options = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 1000 };
    this.socket = connect({ host: address, port: 5432, timeout: timeoutMs, ...options })
      .on('error', () => {})
      .on('timeout', () => this.close())
      .on('close', () => this.#answer(undefined))
      .on('data', (chunk: Buffer) => this.#read(chunk));
  }

  get isClosed(): boolean {
    return this.socket.destroyed;
  }

  async logIn(user: string): Promise<boolean> {
    return (await this.#send(message('', `\0\x03\0\0user\0${user}\0database\0postgres\0\0`))) !== undefined;
  }

  /** Only one query may be outstanding. */
  query(statement: string): Promise<Reply> {
    return this.#send(message('Q', `${statement}\0`));
  }

  close(): void {
    this.socket.destroy();
  }

  #send(bytes: Buffer): Promise<Reply> {
    if (this.isClosed) return Promise.resolve(undefined);
    this.#rows = [];
    this.socket.write(bytes);
    return new Promise((resolve) => {
      this.#answer = resolve;
    });
  }

  #read(chunk: Buffer): void {
    let input = Buffer.concat([this.#input, chunk]);
    while (input.length >= 5 && input.length > input.readInt32BE(1)) {
      const type = input.toString('latin1', 0, 1);
      if (type === 'D') this.#rows?.push(input.toString('utf8', 11, 11 + input.readInt32BE(7)).trim());
      if (type === 'E') this.#rows = undefined;
      if (type === 'Z') this.#answer(this.#rows);
      input = input.subarray(1 + input.readInt32BE(1));
    }
    this.#input = input;
  }
}

/** Runs one statement as the superuser, on a connection of its own. */
export async function queryAt(address: string, statement: string, timeoutMs: number = 5000): Promise<Reply> {
  const session = new Session(address, timeoutMs);
  const reply = (await session.logIn('postgres')) ? await session.query(statement) : undefined;
  session.close();
  return reply;
}

/** Asks the primary whether its commits wait for a replica that has caught up. */
export async function hasSynchronousReplica(address: string): Promise<boolean> {
  const statement = "select 1 from pg_stat_replication where state = 'streaming' and sync_state in ('sync', 'quorum')";
  return (await queryAt(address, statement))?.length === 1;
}
