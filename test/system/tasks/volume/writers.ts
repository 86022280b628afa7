/** The client of a volume. It writes files through nginx and rows to MariaDB, and remembers what was acknowledged. */
import { request } from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../hosts/commands.ts';
import { serviceAddress } from '../pair.ts';

export interface Write {
  readonly number: number;
  readonly sentAtMs: number;
  readonly acknowledgedAtMs: number;
}

/** Returns whether the server has acknowledged the write. */
export type Send = (number: number, connectMs: number) => Promise<boolean>;

interface Tally {
  readonly connectMs: number;
  sent: number;
  ended: number;
  failed: number;
}

const pauseMs: number = 200;
const connectTimeoutMs: number = 500;
/** A client never gives up a write while its server lives, because a late acknowledgement is the most likely to be wrong. */
const keepAlive = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 1000 } as const;

export function open(port: number, connectMs: number = connectTimeoutMs): ReturnType<typeof connect> {
  const socket = connect({ host: serviceAddress, port, timeout: connectMs, ...keepAlive });
  return socket
    .on('connect', () => socket.setTimeout(0))
    .on('timeout', () => socket.destroy())
    .on('error', () => {});
}

function putFile(number: number, connectMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const options = { method: 'PUT', path: `/${number}`, createConnection: () => open(80, connectMs) };
    request(options, (answer) => resolve(answer.resume().statusCode! < 300))
      .on('error', () => resolve(false))
      .end(`${number}\n`);
  });
}

function packet(sequence: number, body: string): Buffer {
  return Buffer.concat([Buffer.from([body.length, 0, 0, sequence]), Buffer.from(body, 'latin1')]);
}

/** Logs in without a password, inserts the row and leaves. Each of the server's three answers is one short packet. */
function insertRow(number: number, connectMs: number): Promise<boolean> {
  const protocol41 = '\x00\x82\x00\x00';
  const login = `${protocol41}\0\0\0\x01\x21${'\0'.repeat(23)}client\0\0`;
  const requests = [packet(1, login), packet(0, `\x03insert into shop.ledger values (${number})`)];
  return new Promise((resolve) => {
    const socket = open(3306, connectMs).on('close', () => resolve(false));
    socket.on('data', (answer: Buffer) => {
      const next = requests.shift();
      if (answer[4] === 0xff) return void socket.destroy();
      if (next !== undefined) return void socket.write(next);
      resolve(answer[4] === 0);
      socket.end(packet(0, '\x01'));
    });
  });
}

export class Writers {
  readonly files: Write[] = [];
  readonly rows: Write[] = [];
  #lastNumber: number = 0;
  #isStopped: boolean = false;
  #tally: Tally | undefined;
  #uploads: number = 0;
  #uploadsHeld: Promise<unknown> = Promise.resolve();

  writeFiles(write: Send = putFile): void {
    void this.#write(async (number, connectMs) => {
      await this.#uploadsHeld;
      this.#uploads += 1;
      return write(number, connectMs).finally(() => {
        this.#uploads -= 1;
      });
    }, this.files);
  }

  /** Runs `work` while no file is being written. The rows continue. */
  async betweenUploads(work: () => Promise<unknown>): Promise<void> {
    const done = waitUntil('no upload is under way', 60_000, () => this.#uploads === 0).then(work);
    this.#uploadsHeld = done.catch(() => {});
    await done;
  }

  writeRows(write: Send = insertRow): void {
    void this.#write(write, this.rows);
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Counts the writes that are sent during `work`, and waits for each. They do not give up on a slow host. */
  async countDuring(work: () => Promise<unknown>, patienceMs: number): Promise<Pick<Tally, 'sent' | 'failed'>> {
    const tally = { connectMs: patienceMs, sent: 0, ended: 0, failed: 0 };
    this.#tally = tally;
    await work().finally(() => {
      this.#tally = undefined;
    });
    await waitUntil('every write has ended', patienceMs, () => tally.ended === tally.sent);
    return tally;
  }

  /** Starts a write at each interval, so that one which hangs does not hide the return of the service. */
  async #write(write: Send, acknowledged: Write[]): Promise<void> {
    const mostAtOnce = 20;
    let pending = 0;
    for (; !this.#isStopped; await sleep(pauseMs)) {
      if (pending >= mostAtOnce) continue;
      const [number, sentAtMs] = [++this.#lastNumber, performance.now()];
      const tally = this.#tally ?? { connectMs: connectTimeoutMs, sent: 0, ended: 0, failed: 0 };
      pending += 1;
      tally.sent += 1;
      void write(number, tally.connectMs).then((isAcknowledged) => {
        pending -= 1;
        tally.ended += 1;
        if (!isAcknowledged) tally.failed += 1;
        if (isAcknowledged) acknowledged.push({ number, sentAtMs, acknowledgedAtMs: performance.now() });
      });
    }
  }
}
