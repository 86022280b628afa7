/**
 * The clients of a database pair. Three write through the service address. At each node's own address, one writes whenever
 * that server permits it, and one only asks whether it would, because a commit may wait for a long time.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost } from '../hosts/any-host.ts';
import type { WritablePeriod, Write } from './judge.ts';
import { serviceAddress } from './pair.ts';
import { Session } from './session.ts';

export const schema: string = `create role client login;
create table ledger (number bigint primary key);
grant all on ledger to client;
create function node() returns text security definer language sql as $$ select pg_read_file('/etc/hostname') $$`;

const pauseMs: number = 20;
const newClientMs: number = 200;
const reconnectMs: number = 200;
const connectTimeoutMs: number = 500;

const isWritable = async (session: Session): Promise<boolean> =>
  (await session.query('select pg_is_in_recovery()'))?.[0] === 'f';

export class Clients {
  readonly acknowledged: Write[] = [];
  readonly periods: WritablePeriod[] = [];
  /** Makes the replication of the following writes asynchronous. */
  commitsLocally: boolean = false;
  readonly #sessions = new Set<Session>();
  #lastNumber: number = 0;
  #isStopped: boolean = false;

  constructor(hosts: readonly AnyHost[], meanPauseMs: number = pauseMs) {
    for (const address of [serviceAddress, serviceAddress, serviceAddress, ...hosts.map((host) => host.address)])
      void this.#stayConnected(address, (session) => this.#write(session, address, meanPauseMs));
    for (const { address, name } of hosts)
      void this.#stayConnected(address, (session) => this.#probe(session, name, meanPauseMs));
  }

  /**
   * Returns whether each request during `work` has succeeded. One client keeps its connection, and others connect for a
   * single write. None repeats a request, and none gives up on a slow host before `patienceMs`.
   */
  async requestsDuring(work: () => Promise<unknown>, patienceMs: number): Promise<boolean[]> {
    const writeOnce = async (): Promise<boolean> => {
      const session = new Session(serviceAddress, patienceMs);
      const isWritten = (await session.logIn('client')) && (await this.#insert(session, serviceAddress));
      session.close();
      return isWritten;
    };
    const kept = new Session(serviceAddress, patienceMs);
    let latest = kept.logIn('client');
    const requests = [latest];
    const timer = setInterval(() => {
      latest = latest.then(() => this.#insert(kept, serviceAddress));
      requests.push(latest, writeOnce());
    }, newClientMs);
    await work().finally(() => clearInterval(timer));
    return Promise.all(requests).finally(() => kept.close());
  }

  stop(): void {
    this.#isStopped = true;
    for (const session of this.#sessions) session.close();
  }

  async #stayConnected(address: string, use: (session: Session) => Promise<void>): Promise<void> {
    while (!this.#isStopped) {
      const session = new Session(address, connectTimeoutMs);
      // A client never gives up a commit, because a late acknowledgement is the most likely one to be wrong.
      session.socket.on('connect', () => session.socket.setTimeout(0));
      this.#sessions.add(session);
      if (await session.logIn('client')) await use(session);
      session.close();
      this.#sessions.delete(session);
      await sleep(reconnectMs);
    }
  }

  async #write(session: Session, address: string, meanPauseMs = pauseMs): Promise<void> {
    while (!session.isClosed && !(await isWritable(session))) await sleep(meanPauseMs);
    while (await this.#insert(session, address)) await sleep(Math.random() * 2 * meanPauseMs);
  }

  /** Returns whether the server has acknowledged the write. */
  async #insert(session: Session, address: string): Promise<boolean> {
    const [number, sentAtMs] = [++this.#lastNumber, performance.now()];
    const setting = this.commitsLocally ? 'set local synchronous_commit = local; ' : '';
    const node = (await session.query(`${setting}insert into ledger values (${number}) returning node()`))?.[0];
    if (node !== undefined) this.acknowledged.push({ number, node, address, sentAtMs });
    return node !== undefined;
  }

  async #probe(session: Session, node: string, intervalMs: number): Promise<void> {
    let period: WritablePeriod | undefined;
    for (; !session.isClosed; await sleep(intervalMs)) {
      const lastAskedAtMs = performance.now();
      if (!(await isWritable(session))) continue;
      if (period === undefined) {
        period = { node, firstAnsweredAtMs: performance.now(), lastAskedAtMs };
        this.periods.push(period);
      }
      period.lastAskedAtMs = lastAskedAtMs;
    }
  }
}
