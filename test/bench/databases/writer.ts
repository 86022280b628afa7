/** The client of `npm run bench -- databases`. It inserts a new number every 10 ms at each address, and records which ones were acknowledged. */
import { Session } from '../../system/postgresql/session.ts';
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
/** A crashed node never answers, so the client gives up a connection after this time. No crash is detected sooner. */
const patienceMs = 125;

export class Writer {
  readonly acknowledged: Acknowledgement[] = [];
  readonly #timers: NodeJS.Timeout[];
  readonly #sessions = new Set<Session>();
  #lastNumber = 0;

  constructor(addresses: readonly string[]) {
    this.#timers = addresses.map((address) => this.#writeTo(address));
  }

  stop(): void {
    for (const timer of this.#timers) clearInterval(timer);
    for (const session of this.#sessions) session.close();
  }

  /** Without a connection, each tick begins another attempt, so that TCP's retransmission timer adds no delay. */
  #writeTo(address: string): NodeJS.Timeout {
    let current: Session | undefined;
    let onTick = (): void => {};
    const nextTick = (): Promise<void> =>
      new Promise((resolve) => {
        onTick = resolve;
      });
    return setInterval(() => {
      onTick();
      if (current?.isClosed === false) return;
      const session = new Session(address, patienceMs);
      this.#sessions.add(session);
      session.socket.on('close', () => this.#sessions.delete(session));
      session.socket.on('connect', () => {
        if (current?.isClosed === false) return session.close();
        current = session;
        void this.#write(session, nextTick);
      });
    }, intervalMs);
  }

  /** A replica refuses each insert. A server that has just accepted the connection is alive, so its first answer may take longer. */
  async #write(session: Session, nextTick: () => Promise<void>): Promise<void> {
    const connectedAtMs = nowMs();
    session.socket.setTimeout(8 * patienceMs);
    if (!(await session.logIn('postgres'))) return session.close();
    while (!session.isClosed) {
      const number = ++this.#lastNumber;
      const node = (
        await session.query(`insert into ledger values (${number}) returning pg_read_file('/etc/hostname')`)
      )?.[0];
      if (node !== undefined) this.acknowledged.push({ number, atMs: nowMs(), node, connectedAtMs });
      if (session.isClosed) return;
      session.socket.setTimeout(patienceMs);
      await nextTick();
    }
  }
}
