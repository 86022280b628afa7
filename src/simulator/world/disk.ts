/**
 * The simulated disk of one machine. It runs the product's real procedures for its state files
 * (`src/io/files/durable-file.ts`, `src/io/files/node-identity.ts`, `src/daemon/state/records.ts`) step by step in
 * simulated time. It can be slow, fail a write in several ways, flip a bit, and lose power between any two steps.
 *
 * A generation is the increasing number of a daemon's run; a node stores its own and the last one that it accepted from
 * its peer. Records are the other state files, such as the list of failed stops. A procedure is a generator that yields
 * file operations (steps).
 */

import { type Result, success } from '../../core/base/result.ts';
import type { PersistedPeer } from '../../core/transport/settings.ts';
import { essentialFiles } from '../../daemon/startup/full-disk.ts';
import { CoalescingWriter } from '../../daemon/state/coalescing-writer.ts';
import {
  peersContent,
  peersFile,
  peersNote,
  recordContent,
  type StoredRecords,
  withPeer,
} from '../../daemon/state/records.ts';
import { readDurableFile, writeDurableFile } from '../../io/files/durable-file.ts';
import type { FileProcedure, FileStep } from '../../io/files/file-procedure.ts';
import { beginGeneration } from '../../io/files/node-identity.ts';
import { AtomicFileChecker } from '../checkers/s14-atomic-files.ts';
import { type Backup, DiskModel } from './disk-model.ts';
import { Draw } from './draw.ts';
import { resumeProcedure, type WriteFailure, writeFailures } from './file-steps.ts';
import type { Machine } from './machine.ts';

export interface DiskFaults {
  /** The factor on the normal duration of a write. */
  slowness: number;
  /** The probability that a write fails. */
  fails: number;
}

const directory = '/var/lib/heartbeat';

/** The fraction of a write's duration that is spent on the content. The rest is the directory's fsync. */
const shareOfContent = 0.6;

export class SimDisk {
  readonly faults: DiskFaults = { slowness: 1, fails: 0 };
  /** Whether only the files that have spares (`io/files/spare-files.ts`) can be written. */
  isFull = false;
  /** The highest generation that a daemon on this machine has had. */
  generation = 0;
  /** The copy of the peer's generation in the run directory, which a power loss erases. */
  note: { readonly generation: number; readonly text: string } | undefined;
  /** A pending power loss, which happens after the given number of steps. */
  #pull: { steps: number; readonly pulled: () => void } | undefined;
  readonly #machine: Machine;
  /** The contents of the files, including what has not been synced yet. */
  readonly #model = new DiskModel();
  readonly #draw: Draw;
  /**
   * Is told of every read, write and corruption. It checks that a starting daemon reads what was last written (S14,
   * atomic files), and that no generation is used twice.
   */
  readonly #checker: AtomicFileChecker;
  #peers: readonly PersistedPeer[] = [];
  #writes = this.#newWrites();
  #waiting: (() => void)[] = [];
  #busy = false;
  #forgotPeer = false;
  #backup: Backup | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#draw = new Draw(machine.world.seed, `disk of ${machine.name}`);
    this.#checker = new AtomicFileChecker(machine);
  }

  /**
   * Does the disk work of a starting daemon: takes a new generation and reads the records. Returns `undefined` if that
   * fails or the power is lost.
   */
  open(): { readonly generation: number; readonly written: StoredRecords } | undefined {
    this.#waiting = [];
    this.#writes = this.#newWrites();
    this.#busy = false;
    const fails = this.faults.fails > 0 && this.#draw.chance(this.faults.fails);
    const generation = this.#runNow(this.#nextGeneration(), fails ? this.#draw.pick(writeFailures) : undefined);
    if (generation === undefined) return undefined;
    if (!generation.ok) return this.#cannotStart(generation.problem.code);
    const written = this.#readRecords();
    if (written === undefined) return undefined;
    if (!written.ok) return this.#cannotStart(written.problem.code);
    this.#peers = written.value.persistedPeers;
    this.#checker.usedGeneration(generation.value);
    this.generation = Math.max(this.generation, generation.value);
    this.#backup ??= this.#model.copy();
    return { generation: generation.value, written: written.value };
  }

  get peers(): readonly PersistedPeer[] {
    return this.#peers;
  }

  savePeer({ node, uuid, generation, incarnationId }: PersistedPeer, then: (ok: boolean) => void): void {
    this.#peers = withPeer(this.#peers, node, uuid, generation, incarnationId);
    this.#write(peersFile, peersContent(this.#peers), then);
  }

  notePeers(): void {
    this.note = { generation: this.#peers.at(-1)!.generation, text: peersNote(this.#peers) };
  }

  /** Writes a record together with the boot ID, because some records are valid only until the next boot. */
  save(name: string, content: string, then: (ok: boolean) => void): void {
    this.#write(name, recordContent(content, this.#bootId), then);
  }

  /** Writes a new generation for a daemon that rejoins. The callback gets `undefined` if the write fails. */
  nextGeneration(atLeast: number, then: (generation: number | undefined) => void): void {
    this.#runQueued(this.#nextGeneration(atLeast), { contents: 3, directories: 2 }, (result) => {
      if (result.ok) {
        this.#checker.usedGeneration(result.value);
        this.generation = Math.max(this.generation, result.value);
      }
      then(result.ok ? result.value : undefined);
    });
  }

  /** Simulates a power loss, after which unsynced data may be lost. */
  powerLost(): void {
    // `isUnsure` means that some data has not been synced.
    if (this.#model.isUnsure) this.#machine.world.count('power lost with a write under way');
    this.#pull = undefined;
    this.#waiting = [];
    this.#writes = this.#newWrites();
    this.#busy = false;
    this.note = undefined;
    this.#model.powerLost(this.#draw);
  }

  /** Schedules a power loss just before the given step of the coming writes. */
  pullPlugAfter(steps: number, pulled: () => void): void {
    this.#pull = { steps, pulled };
  }

  get plugIsToBePulled(): boolean {
    return this.#pull !== undefined;
  }

  /** Cancels the power loss that `pullPlugAfter` has scheduled. */
  noPlugPulled(): void {
    this.#pull = undefined;
  }

  /** Flips one bit in a file whose second copy is intact. Returns `false` if there is no such file. */
  corrupt(): boolean {
    const path = this.#draw.pick(
      this.#checker.copies((name) => this.#model.read(`${directory}/${name}`, 0) !== undefined),
    );
    if (path === undefined || !this.#model.corrupt(`${directory}/${path}`, this.#draw)) return false;
    this.#checker.corrupted(path);
    this.hasRotted = true;
    this.#machine.world.trace(this.#machine, 'fault', () => `a bit of ${path} is spoilt`);
    this.#machine.world.count('bit flipped on the disk');
    return true;
  }

  /** Restores the last backup while the machine is off, and keeps the current contents as the next backup. */
  restoreBackup(): boolean {
    const backup = this.#backup;
    this.#backup = this.#model.copy();
    const { other, version } = this.#machine;
    // The oldest release cannot readmit a restored peer without an operator, so the restore is skipped.
    if (backup === undefined || version === 'oldest' || other.version === 'oldest') return false;
    this.wasRestored = true;
    this.#model.restore(backup);
    this.#checker.restored();
    this.hasRotted = true;
    return true;
  }

  /** Whether a backup was ever restored. The run then does not downgrade a node to the oldest release. */
  wasRestored = false;

  /** Whether a file was ever corrupted or restored from a backup, so that a daemon may have read an old record. */
  hasRotted = false;

  /** Whether a corrupted file made this machine forget something about its peer. */
  get hasForgottenPeer(): boolean {
    return this.#forgotPeer;
  }

  /** Returns whether the stored peer generation has gone back since the last call. */
  takeForgotPeer(): boolean {
    const forgot = this.#checker.peersAreOld;
    this.#checker.peersAreOld = false;
    this.#forgotPeer ||= forgot;
    return forgot;
  }

  get #bootId(): string {
    return `boot ${this.#machine.boots}`;
  }

  *#nextGeneration(atLeast = 0): FileProcedure<Result<number>> {
    this.#checker.generating();
    const options = { wallSeconds: () => 0, makeUuid: () => this.#machine.uuid, atLeast };
    const identity = yield* beginGeneration(directory, options);
    return identity.ok ? success(identity.value.generation) : identity;
  }

  #readRecords(): Result<StoredRecords> | undefined {
    const { world, version } = this.#machine;
    const reading = world.coreOf(version).readRecords(this.#bootId, this.note?.text);
    let next = reading.next();
    while (next.done !== true) {
      const name = next.value;
      const content = this.#runNow(
        readDurableFile(directory, name, () => this.#machine.world.count('damaged file, older copy used')),
        undefined,
      );
      if (content === undefined) return undefined;
      if (content.ok) this.#checker.read(name, content.value);
      next = reading.next(content);
    }
    return next.value;
  }

  #cannotStart(code: string): undefined {
    const { world } = this.#machine;
    world.trace(this.#machine, 'disk', () => `the daemon cannot start: ${code}`);
    world.count('daemon refused to start on its disk');
    // A refusal to start on a disk without write faults is a violation.
    if (this.faults.fails === 0) this.#checker.refused(code);
    return undefined;
  }

  #write(name: string, bytes: Uint8Array, then: (ok: boolean) => void): void {
    this.#writes.write(name, bytes, ({ ok }) => then(ok));
  }

  /** Creates the product's own write queue, in which only the newest content of each file waits. */
  #newWrites(): CoalescingWriter {
    return new CoalescingWriter((name, bytes, done) => {
      this.#checker.writing(name, bytes);
      const lacksSpace = this.isFull && !essentialFiles.includes(name);
      this.#runQueued(
        writeDurableFile(directory, name, bytes),
        { contents: 1, directories: 1, lacksSpace },
        (result) => {
          if (result.ok) this.#checker.written(name, bytes);
          done(result);
        },
      );
    });
  }

  /**
   * Runs file procedures one at a time. A power loss or the death of the daemon ends a procedure between two steps.
   * `syncs` gives the number of file and directory fsyncs in the procedure, over which its duration is spread.
   */
  #runQueued<Value>(
    procedure: FileProcedure<Result<Value>>,
    syncs: { readonly contents: number; readonly directories: number; readonly lacksSpace?: boolean },
    then: (result: Result<Value>) => void,
  ): void {
    const machine = this.#machine;
    const { setup } = machine.world;
    const draw = machine.streams.disk;
    const [low, high] = setup.diskUs;
    const tookUs = Math.round(draw.between(low, high) * this.faults.slowness);
    const drawn = draw.chance(this.faults.fails) ? this.#draw.pick(writeFailures) : undefined;
    const failing = syncs.lacksSpace === true ? 'ENOSPC' : drawn;
    if (failing !== undefined) machine.world.coverage.count('disk write failed');
    const contentUs = Math.round((tookUs * shareOfContent) / syncs.contents);
    const directoryUs = Math.round((tookUs * (1 - shareOfContent)) / syncs.directories);
    const { boots, daemon } = machine;
    const isOver = (): boolean => machine.boots !== boots || machine.daemon !== daemon || !machine.powered;
    const finish = (result: Result<Value>): void => {
      this.#busy = false;
      then(result);
      if (!this.#busy) this.#waiting.shift()?.();
    };
    const go = (resume: () => IteratorResult<FileStep, Result<Value>>): void => {
      let next = resume();
      while (next.done !== true) {
        const step = next.value;
        const costUs = step.do === 'writeSynced' ? contentUs : step.do === 'syncDirectory' ? directoryUs : 0;
        if (costUs > 0) {
          // The bytes are written now and synced after the delay, so the power can fail before or between the two.
          // `#isPulled` cuts the power if a scheduled power loss is due.
          if (step.do === 'writeSynced' && this.#isPulled()) return;
          // On a read-only file system (EROFS) no byte is written. With the other failures the bytes may reach the
          // disk.
          if (step.do === 'writeSynced' && failing !== 'EROFS') this.#model.write(step.path, step.bytes);
          machine.world.schedule(costUs, () =>
            machine.runUnlessFrozen(() => {
              if (!isOver() && !this.#isPulled()) go(() => this.#resume(procedure, step, failing));
            }),
          );
          return;
        }
        if (this.#isPulled()) return;
        next = this.#resume(procedure, step, failing);
      }
      finish(next.value);
    };
    const begin = (): void => {
      this.#busy = true;
      go(() => procedure.next());
    };
    if (this.#busy) this.#waiting.push(begin);
    else begin();
  }

  /** Runs a procedure synchronously, as a starting daemon does. Returns `undefined` if the power is lost. */
  #runNow<Value>(procedure: FileProcedure<Value>, failing: WriteFailure | undefined): Value | undefined {
    let next = procedure.next();
    while (next.done !== true) {
      if (next.value.do === 'writeSynced' && failing !== 'EROFS') this.#model.write(next.value.path, next.value.bytes);
      if (this.#isPulled()) return undefined;
      next = this.#resume(procedure, next.value, failing);
    }
    return next.value;
  }

  #resume<Value>(
    procedure: FileProcedure<Value>,
    step: FileStep,
    failing: WriteFailure | undefined,
  ): IteratorResult<FileStep, Value> {
    return resumeProcedure(procedure, step, { model: this.#model, draw: this.#draw, failing });
  }

  /** Counts one step towards a scheduled power loss, and cuts the power if it is due. */
  #isPulled(): boolean {
    const pull = this.#pull;
    if (pull === undefined || --pull.steps > 0) return false;
    this.#pull = undefined;
    this.#machine.world.trace(this.#machine, 'fault', () => 'the power goes in the middle of a write');
    this.#machine.world.count('power lost between two steps of a write');
    pull.pulled();
    return true;
  }
}
