/**
 * The client of `npm run bench -- databases`. It inserts a new number every 10 ms at each address, and records which ones
 * were acknowledged. It speaks PostgreSQL's protocol itself, because starting `psql` takes longer than the times to
 * be measured.
 */
import { connect, type Socket } from 'node:net';
import { nowMs } from './contender.ts';

export interface Acknowledgement {
  readonly number: number;
  readonly atMs: number;
  /** The node that acknowledged the write. */
  readonly node: string;
  /** When the TCP connection was established. */
  readonly connectedAtMs: number;
}

const intervalMs = 10;
/** A crashed node never answers, so the client gives up a connection after this time. No failover is faster. */
const patienceMs = 250;

/** Encodes a message of the frontend. The startup message has no type. */
function message(type: string, body: string): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(body.length + 4);
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body, 'latin1')]);
}

const startup = message('', '\0\x03\0\0user\0postgres\0\0');

export class Writer {
  readonly acknowledged: Acknowledgement[] = [];
  readonly #timers: NodeJS.Timeout[];
  readonly #sockets = new Set<Socket>();
  #lastNumber = 0;

  constructor(addresses: readonly string[]) {
    this.#timers = addresses.map((address) => this.#writeTo(address));
  }

  stop(): void {
    for (const timer of this.#timers) clearInterval(timer);
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Without a connection, each tick begins another attempt, so that TCP's retransmission timer adds no delay. */
  #writeTo(address: string): NodeJS.Timeout {
    let write: (() => void) | undefined;
    return setInterval(() => {
      if (write !== undefined) return write();
      const socket = connect({ host: address, port: 5432, noDelay: true, timeout: patienceMs });
      this.#sockets.add(socket);
      // An error closes the socket, and the next tick connects again.
      socket.on('error', () => {}).on('timeout', () => socket.destroy());
      socket.on('close', () => this.#sockets.delete(socket));
      socket.on('connect', () => {
        if (write !== undefined) return void socket.destroy();
        write = this.#openSession(socket);
        socket.on('close', () => {
          write = undefined;
        });
      });
    }, intervalMs);
  }

  /** Logs in, and returns a function that inserts a number unless a reply is outstanding. A replica refuses each one. */
  #openSession(socket: Socket): () => void {
    const connectedAtMs = nowMs();
    let [isReady, isClean] = [false, false];
    let number: number | undefined;
    let node: string | undefined;
    let input = Buffer.alloc(0);
    const write = (): void => {
      if (!isReady) return;
      [isReady, isClean, node, number] = [false, true, undefined, ++this.#lastNumber];
      socket.write(message('Q', `insert into ledger values (${number}) returning pg_read_file('/etc/hostname')\0`));
    };
    const receive = (type: string, body: Buffer): void => {
      // A row of one column. An error, or the warning that a commit was not replicated, is no acknowledgement.
      if (type === 'D') node = body.subarray(6).toString().trim();
      if (type === 'E' || type === 'N') isClean = false;
      if (type !== 'Z') return;
      isReady = true;
      if (number === undefined) write();
      else if (isClean && node !== undefined) this.acknowledged.push({ number, atMs: nowMs(), node, connectedAtMs });
    };
    socket.on('data', (chunk: Buffer) => {
      input = Buffer.concat([input, chunk]);
      while (input.length >= 5 && input.length > input.readInt32BE(1)) {
        const end = 1 + input.readInt32BE(1);
        receive(input.toString('latin1', 0, 1), input.subarray(5, end));
        input = input.subarray(end);
      }
    });
    socket.write(startup);
    return write;
  }
}
