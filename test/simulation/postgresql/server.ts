/** A PostgreSQL server and its data directory: WAL, timelines, replication with a lag, and commits that may wait for it. */
import type { DataState, Lsn, Observation } from '../../../src/postgresql/server/types.ts';
import type { SimulatedNode } from './node.ts';
import { Lifetime } from './time.ts';

/** Records are compared by identity. Two copies that share a record also share all earlier ones. */
export interface WalRecord {
  readonly position: number;
  readonly timeline: number;
  readonly kind: 'commit' | 'checkpoint';
}

export interface DataDirectory {
  readonly systemId: string;
  readonly created: string;
  readonly wal: WalRecord[];
  checkpoint: number;
  isStandby: boolean;
  /** A rewind or copy has begun to change the files. */
  isUnfinished?: boolean;
}

/** A lag of 64 records is more than the manager counts as close. */
const recordBytes = 256 * 1024;
export const lsnOf = (position: number): Lsn => BigInt(position * recordBytes);

export function newDatabase(systemId: string): DataDirectory {
  const wal = [1, 2].map((position): WalRecord => ({ position, timeline: 1, kind: 'checkpoint' }));
  return { systemId, created: `initdb ${systemId}`, wal, checkpoint: wal.length, isStandby: false };
}

export const copyOf = (data: DataDirectory, changes: Partial<DataDirectory> = {}): DataDirectory => ({
  ...data,
  wal: [...data.wal],
  ...changes,
});

export const isUsable = (data: DataDirectory | undefined): boolean => data !== undefined && !data.isUnfinished;

export const contains = (data: DataDirectory | undefined, record: WalRecord | undefined): boolean =>
  record === undefined || (isUsable(data) && data!.wal[record.position - 1] === record);

export class SimulatedServer {
  readonly #node: SimulatedNode;
  #process: Lifetime;
  /** The commits whose clients have no answer yet. */
  #waiting: WalRecord[] = [];
  /** The position that the replica has reported as flushed. */
  #confirmed = 0;
  #isSending = false;
  state: 'stopped' | 'starting' | 'standby' | 'primary' | 'stopping' = 'stopped';
  data: DataDirectory | undefined;
  /** Whether primary_conninfo names the peer. */
  follows = false;
  setting: 'synchronous' | 'free' | 'overridden' = 'free';
  /** The setting takes effect only when the checkpointer has read it. */
  commitsWait = false;
  /** Lasts from an ALTER SYSTEM until the manager's own setting is in effect. */
  isOverridden = false;
  configurationError: string | undefined;
  /** Replaces the observation until the server stops. */
  symptom: Observation | undefined;

  constructor(node: SimulatedNode) {
    this.#node = node;
    this.#process = new Lifetime(node.world.time);
  }

  get #peer(): SimulatedServer {
    return this.#node.peer.server;
  }

  get isWorking(): boolean {
    return (this.state === 'primary' || this.state === 'standby') && this.symptom?.kind !== 'unresponsive';
  }

  get reachesPeer(): boolean {
    const { faults, peer } = this.#node;
    return this.#peer.isWorking && !faults.has('replication') && !peer.faults.has('replication');
  }

  /** A standby reconnects by itself, also to a peer that has become a standby. */
  get isStreaming(): boolean {
    return this.follows && this.isWorking && this.reachesPeer && contains(this.#peer.data, this.data?.wal.at(-1));
  }

  get dataState(): DataState {
    if (this.data === undefined) return { kind: 'empty' };
    const { systemId: systemIdentifier, checkpoint, wal, isUnfinished } = this.data;
    if (isUnfinished) return { kind: 'unfinished', systemIdentifier };
    const { timeline } = wal[checkpoint - 1]!;
    const unused = { state: '', redo: 0n, minRecoveryPoint: 0n, segmentBytes: 1, limits: {} };
    return { kind: 'present', control: { systemIdentifier, checkpoint: lsnOf(checkpoint), timeline, ...unused } };
  }

  get observation(): Observation {
    const { configurationError } = this;
    return this.symptom ?? (configurationError ? { ...this.#status(), configurationError } : this.#status());
  }

  start(recoveryMs: number): void {
    this.data!.isStandby = true;
    this.setting = 'synchronous';
    this.commitsWait = true;
    this.#enter('starting');
    this.#process.after(recoveryMs, () => this.state === 'starting' && this.#enter('standby'));
  }

  /** Like a start and a shutdown, a promotion continues without the manager. */
  promote(afterMs: number): void {
    this.follows = false;
    this.#process.after(afterMs, () => {
      if (this.state === 'starting') return this.promote(100);
      if (this.state !== 'standby') return;
      this.#node.world.checks.promoted(this.#node);
      this.becomeWritable();
    });
  }

  becomeWritable(): void {
    const data = this.data!;
    const known = [data, this.#peer.data].map((copy) => copy?.wal.at(-1)?.timeline ?? 0);
    if (data.isStandby) this.#append('checkpoint', Math.max(...known) + 1);
    data.isStandby = this.follows = false;
    this.#enter('primary');
    this.commit();
  }

  configure(setting: SimulatedServer['setting']): void {
    if (this.configurationError !== undefined) return;
    if (setting !== this.setting) this.#node.trace(`commits are ${setting}`);
    this.setting = setting;
    if (setting === 'synchronous') return;
    this.commitsWait = false;
    this.isOverridden = setting === 'overridden';
    this.commit();
  }

  commit(): void {
    if (this.state !== 'primary' || !this.isWorking) return;
    this.#waiting.push(this.#append('commit'));
    this.#acknowledge();
    this.send();
  }

  /** A standby can only adopt a checkpoint that it has received. */
  checkpoint(): void {
    if (!this.isWorking) return;
    if (this.state === 'primary') this.#append('checkpoint');
    this.data!.checkpoint = this.data!.wal.findLast(({ kind }) => kind === 'checkpoint')!.position;
    this.commitsWait = this.setting === 'synchronous';
  }

  /** A fast shutdown sends the remaining WAL to a replica that keeps up. */
  shutDown(afterMs: number): void {
    if (this.state === 'stopped') return;
    this.checkpoint();
    if (!this.#node.peer.faults.has('lag')) this.#deliver(this.data!.wal.length);
    this.#enter('stopping');
    this.#process.after(afterMs, () => this.kill());
  }

  kill(): void {
    this.#process.end();
    this.#process = new Lifetime(this.#node.world.time);
    this.#waiting = [];
    this.#confirmed = 0;
    this.#isSending = this.follows = false;
    this.symptom = undefined;
    if (this.state !== 'stopped') this.#enter('stopped');
  }

  /** Sends the next part of the WAL. The replica's confirmation takes its own time. */
  send(): void {
    if (this.#isSending || !this.#peer.isStreaming || this.#confirmed === this.data!.wal.length) return;
    const { world, peer } = this.#node;
    const isSlow = peer.faults.has('lag');
    const end = Math.min(this.data!.wal.length, this.#peer.data!.wal.length + (isSlow ? 1 : 200));
    this.#isSending = true;
    this.#process.after(isSlow ? 400 : world.disturbance.delayMs('wal'), () => {
      const hasArrived = this.#deliver(end);
      this.#process.after(world.disturbance.delayMs('wal'), () => {
        this.#isSending = false;
        if (hasArrived && this.#peer.isStreaming) this.#confirmed = end;
        this.#acknowledge();
        this.send();
      });
    });
  }

  #deliver(end: number): boolean {
    const { isStreaming, data } = this.#peer;
    if (isStreaming) data!.wal.push(...this.data!.wal.slice(data!.wal.length, end));
    return isStreaming;
  }

  #acknowledge(): void {
    while (this.isWorking && this.#waiting[0] && (!this.commitsWait || this.#waiting[0].position <= this.#confirmed))
      this.#node.world.checks.acknowledged(this.#node, this.#waiting.shift()!);
  }

  #append(kind: WalRecord['kind'], timeline: number = this.data!.wal.at(-1)!.timeline): WalRecord {
    const record = { position: this.data!.wal.length + 1, timeline, kind };
    this.data!.wal.push(record);
    return record;
  }

  #enter(state: SimulatedServer['state']): void {
    this.state = state;
    this.#node.trace(`server is ${state} at record ${this.data?.wal.length}`);
  }

  #status(): Observation {
    const { state, data } = this;
    if (state === 'stopped') return { kind: 'stopped', hasOrphans: false };
    if (state === 'starting' || state === 'stopping')
      return { kind: 'refusing', isStandby: data!.isStandby, reason: `PostgreSQL is ${state}.`, cause: state };
    const { position, timeline } = data!.wal.at(-1)!;
    const flushed = lsnOf(position);
    if (state === 'standby')
      return { kind: 'standby', isStreaming: this.isStreaming, received: flushed, replayed: lsnOf(data!.checkpoint) };
    const isSynchronous = this.setting === 'synchronous';
    const confirmed = lsnOf(this.#confirmed);
    const lagBytes = Number(flushed - confirmed);
    const row = { isStreaming: true, isSynchronous, flushed: confirmed, lagBytes, replayLagMs: 0 };
    const replica = this.#peer.isStreaming && confirmed > 0n ? row : undefined;
    return { kind: 'primary', timeline, flushed, isSynchronousConfigured: isSynchronous, replica };
  }
}
