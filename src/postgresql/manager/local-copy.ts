/** This node's data directory together with its record, which vouches only for the directory that it was written for. */
import { isDeepStrictEqual } from 'node:util';
import type { Copy } from '../eligibility/first-record.ts';
import type { CopyRecord } from '../eligibility/rules.ts';
import type { DataState } from '../server/types.ts';
import type { ClusterLink } from './cluster-link.ts';
import type { RecordFile, StoredRecord } from './record-file.ts';

export interface Inspection {
  readonly data: DataState;
  readonly created: string;
  readonly isStandby: boolean;
}

export class LocalCopy {
  readonly #file: RecordFile;
  readonly #inspect: () => Promise<Inspection>;
  readonly #link: ClusterLink;
  #stored: StoredRecord | undefined;
  #found: Inspection = { data: { kind: 'empty' }, created: '', isStandby: false };
  /** After `uncertain`, the disk may have either version, so the node must promise nothing to its peer. */
  lastWrite: 'done' | 'failed' | 'uncertain' = 'done';

  constructor(file: RecordFile, inspect: () => Promise<Inspection>, link: ClusterLink) {
    this.#link = link;
    this.#file = file;
    this.#inspect = inspect;
  }

  async load(): Promise<void> {
    [this.#stored, this.#found] = await Promise.all([this.#file.read(), this.#inspect()]);
    // The previous manager may have died before its write had reached the disk.
    if (this.#stored !== undefined && this.#link.marker('uncertain') !== undefined) this.lastWrite = 'uncertain';
    await this.rewrite();
    // A power cut could bring back a version that this manager does not know.
    if (this.lastWrite === 'uncertain') this.#stored = undefined;
    await this.#dropOutdatedPeriod();
  }

  get data(): DataState {
    return this.#found.data;
  }

  get created(): string {
    return this.#found.created;
  }

  get hasRecordedPeriod(): boolean {
    return this.#stored?.period !== undefined;
  }

  get recordedSystemId(): string | undefined {
    return this.#stored?.systemId;
  }

  get copy(): Copy {
    const { data, isStandby } = this.#found;
    if (data.kind !== 'present') return { kind: data.kind === 'empty' ? 'empty' : 'unusable' };
    const { systemIdentifier: systemId, timeline, checkpoint } = data.control;
    return { kind: isStandby ? 'standby' : 'primary', systemId, timeline, checkpoint: String(checkpoint) };
  }

  /** Whether the directory has another database than the record names, or was a primary's and has been lost or restored. */
  get isReplaced(): boolean {
    const { copy } = this;
    const stored = this.#stored;
    if (stored === undefined) return false;
    if (!('systemId' in copy)) return stored.standing !== 'replica';
    if (copy.systemId !== stored.systemId) return true;
    if (stored.standing === 'replica') return false;
    return !this.#matches(stored);
  }

  /** Whether a former primary has no data at all. Its record can still tell that the replica is complete. */
  get isLost(): boolean {
    return this.#stored?.standing === 'shared' && this.data.kind !== 'present';
  }

  get record(): CopyRecord | undefined {
    const stored = this.#stored;
    if (stored === undefined) return undefined;
    const { term, standing, period } = stored;
    return this.isLost || this.#matches(stored) ? { term, standing, period } : { term, standing: 'replica' };
  }

  /** Reads the directory again. The directory of a serving primary is the current one, whatever has happened to it. */
  async refresh(isServing: boolean): Promise<void> {
    // A read can fail for a passing reason.
    if (this.#stored === undefined) return this.load();
    const found = await this.#inspect();
    if (isServing && found.data.kind !== 'present') return;
    this.#found = found;
    const stored = this.#stored;
    if (!this.#matches(stored) && !(isServing && stored.standing !== 'replica')) return this.#dropOutdatedPeriod();
    if (stored.standing === 'replica' && stored.period === undefined) return;
    if (!isDeepStrictEqual(this.#describe(stored), stored)) await this.write(stored);
  }

  /** A node that has no data yet takes the system identifier from `source`. */
  write(record: CopyRecord, source?: Copy): Promise<boolean> {
    return this.#store(this.#describe(record, source));
  }

  async rewrite(): Promise<void> {
    if (this.#stored !== undefined) await this.#store(this.#stored);
  }

  #matches({ systemId, created, checkpoint }: StoredRecord): boolean {
    const { copy } = this;
    if (!('systemId' in copy) || copy.systemId !== systemId) return false;
    return created === this.created && BigInt(copy.checkpoint) >= BigInt(checkpoint);
  }

  /** A restored replica is started, and could pass the recorded checkpoint without having every write. */
  async #dropOutdatedPeriod(): Promise<void> {
    if (this.#stored?.standing !== 'replica' || this.data.kind !== 'present' || this.#matches(this.#stored)) return;
    const { period, ...rest } = this.#stored;
    this.#stored = rest;
    if (period !== undefined) await this.#store(rest);
  }

  #describe({ term, standing, period }: CopyRecord, source?: Copy): StoredRecord {
    // A directory that is unreadable for a moment must still match its record afterwards.
    const known = [this.copy, source].find((copy) => copy !== undefined && 'systemId' in copy) ?? this.#stored;
    return {
      term,
      standing,
      ...(period !== undefined && { period }),
      systemId: known?.systemId ?? '',
      created: this.created,
      checkpoint: known?.checkpoint ?? '0',
    };
  }

  async #store(record: StoredRecord): Promise<boolean> {
    this.#markUncertain('1');
    if (await this.#file.write(record)) {
      this.#markUncertain(undefined);
      this.#stored = record;
      this.lastWrite = 'done';
      return true;
    }
    const isUnchanged = this.lastWrite !== 'uncertain' && isDeepStrictEqual(await this.#file.read(), this.#stored);
    this.lastWrite = isUnchanged ? 'failed' : 'uncertain';
    if (isUnchanged) this.#markUncertain(undefined);
    return false;
  }

  #markUncertain(value: string | undefined): void {
    try {
      this.#link.setMarker('uncertain', value);
    } catch {
      // A full run directory must not keep the primary from continuing alone.
    }
  }
}
