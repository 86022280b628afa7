/**
 * One node of the configuration store's simulation: a disk, which survives crashes, and the store process, which does
 * not.
 */

import type { Result } from '../../../src/core/base/result.ts';
import { allFiles, currentFile, isLostFile, isRingFile } from '../../../src/core/cib/store/file-layout.ts';
import { createLoader, type Loaded } from '../../../src/core/cib/store/load.ts';
import type { StoreMessage } from '../../../src/core/cib/store/messages.ts';
import type { StoreEffect, StoreEvent, StoreState } from '../../../src/core/cib/store/state.ts';
import { createStore, dueUs, stepStore } from '../../../src/core/cib/store/store.ts';
import type { PrecedenceFacts, VersionFile } from '../../../src/core/cib/store/version-file.ts';
import { decodeVersionFile, noPrecedence } from '../../../src/core/cib/store/version-file.ts';
import { nodeSha256 } from '../../../src/io/files/configuration-store.ts';
import type { FileProcedure } from '../../../src/io/files/file-procedure.ts';
import { removePlain, replacePlain, syncPlain } from '../../../src/io/files/plain-files.ts';
import type { DiskFaults } from '../../../src/simulator/world/disk.ts';
import type { Draw } from '../../../src/simulator/world/draw.ts';
import type { WriteFailure } from '../../../src/simulator/world/file-steps.ts';
import type { StoreChecker } from './checker.ts';
import { StoreDisk } from './disk.ts';
import { short } from './world.ts';

export const directory = '/var/lib/heartbeat/crm';

export type Cut = 'power' | 'kill';

/** The simulation that contains the two nodes. */
export interface StoreWorld {
  readonly nowUs: number;
  readonly nodes: readonly [StoreNode, StoreNode];
  readonly checker: StoreChecker;
  peerOf(node: StoreNode): StoreNode;
  plan(delayUs: number, run: () => void, node?: StoreNode): void;
  trace(node: StoreNode, line: () => string): void;
  count(what: string): void;
  /** Called when the node's process has started or ended. */
  membershipChanged(node: StoreNode): void;
  send(from: StoreNode, message: StoreMessage): void;
  /** Called for the store's local effects: answers, reports and changes of the active version. */
  onLocalEffect(node: StoreNode, effect: StoreEffect): void;
  /** Called when the node is interrupted during a write. */
  cutShort(node: StoreNode, how: Cut): void;
}

export class StoreNode {
  readonly name: string;
  readonly parity: 0 | 1;
  readonly disk: StoreDisk;
  readonly draw: Draw;
  state: StoreState | undefined;
  /** Counts the starts of the process. */
  incarnation = 0;
  isPowered = true;
  /** Whether this node has been told that its peer is a member. */
  seesPeer = false;
  /** How often this node has met its peer. */
  meetings = 0;
  precedence: PrecedenceFacts = noPrecedence;
  /** Makes the power fail, or the process die, after this many more disk steps. */
  cut: { steps: number; readonly how: Cut } | undefined;
  readonly #world: StoreWorld;
  #tickAtUs = Number.POSITIVE_INFINITY;

  constructor(
    world: StoreWorld,
    name: string,
    parity: 0 | 1,
    draw: Draw,
    faults: DiskFaults = { fails: 0, slowness: 1 },
  ) {
    this.#world = world;
    this.name = name;
    this.parity = parity;
    this.draw = draw;
    this.disk = new StoreDisk(draw, (delayUs, run) => world.plan(delayUs, run, this), faults);
    this.disk.isCut = () => this.#isCut();
  }

  /** Reads and syncs the existing files, as openConfigurationStore does. */
  start(): void {
    if (this.state !== undefined || !this.isPowered) return;
    this.incarnation += 1;
    const loaded = this.load();
    this.#run(syncPlain(directory), (result) => {
      if (!result.ok) this.#world.plan(300_000, () => this.start(), this);
      else this.#begin(loaded);
    });
  }

  /** Returns what a start would load. */
  load(): Loaded {
    const loader = createLoader(nodeSha256);
    for (const name of allFiles) loader.add(name, this.file(name) ?? 'missing');
    return loader.finish();
  }

  #begin(loaded: Loaded): void {
    const { state, effects } = createStore({ node: this.name, parity: this.parity, sha256: nodeSha256 }, loaded);
    this.state = state;
    this.#world.trace(this, () => `starts ${loaded.condition} with ${short(loaded.current?.entry)}`);
    this.#world.checker.started(this, loaded);
    this.#carryOut(effects);
    this.handle({ type: 'precedence', precedence: this.precedence });
    this.#world.membershipChanged(this);
  }

  handle(event: StoreEvent): void {
    const { state } = this;
    if (state === undefined) return;
    if (event.type !== 'message' && event.type !== 'tick') this.#world.trace(this, () => short(event));
    this.#carryOut(stepStore(state, event, this.#world.nowUs));
    this.#planTick();
  }

  /** Kills the process. Its writes stay visible. */
  kill(): void {
    this.#world.trace(this, () => 'the process ends');
    if (this.state !== undefined) this.#world.checker.died(this);
    this.incarnation += 1;
    this.#tickAtUs = Number.POSITIVE_INFINITY;
    this.state = undefined;
    this.seesPeer = false;
    this.#world.membershipChanged(this);
  }

  losePower(): void {
    if (!this.isPowered) return;
    this.kill();
    this.isPowered = false;
    this.#world.trace(this, () => 'power lost');
    this.disk.diskModel.powerLost(this.draw);
  }

  powerOn(): void {
    this.isPowered = true;
    this.start();
  }

  failNext(how: WriteFailure, count: number): void {
    this.disk.failNext = { how, count };
  }

  file(name: string): Uint8Array | undefined {
    return this.disk.diskModel.seen(`${directory}/${name}`);
  }

  /** Returns the readable versions by digest: those visible now, or those that would survive any power failure. */
  versions(view: 'seen' | 'sure' = 'seen'): Map<string, VersionFile & { readonly name: string }> {
    const found = new Map<string, VersionFile & { readonly name: string }>();
    for (const name of allFiles) {
      const bytes = view === 'seen' ? this.file(name) : this.disk.diskModel.sure(`${directory}/${name}`);
      const file = decoded(bytes);
      if (file !== undefined && name !== currentFile) found.set(file.entry.digest, { ...file, name });
    }
    return found;
  }

  /** Flips one bit of one file, provided that a copy of the current version remains. */
  rot(): boolean {
    const { state } = this;
    if (state === undefined || state.job !== undefined || state.current === undefined) return false;
    const name = this.draw.pick(allFiles.filter((each) => this.file(each) !== undefined));
    const digest = this.#digestIn(name);
    if (digest === undefined) return false;
    const copies = allFiles.filter((each) => this.#digestIn(each) === digest);
    if (digest === state.current.entry.digest && copies.length < 2) return false;
    this.disk.diskModel.corrupt(`${directory}/${name}`, this.draw);
    this.#world.checker.rotted(this, name, digest);
    this.#world.count(
      isRingFile(name) ? 'rot in the ring' : isLostFile(name) ? 'rot in a lost version' : 'rot in cib.xml',
    );
    return true;
  }

  #digestIn(name: string): string | undefined {
    return decoded(this.file(name))?.entry.digest;
  }

  #carryOut(effects: readonly StoreEffect[]): void {
    const { incarnation } = this;
    for (const effect of effects) {
      if (this.incarnation !== incarnation) return;
      if (effect.type !== 'send') this.#world.trace(this, () => `  -> ${short(effect)}`);
      if (this.state?.job?.purpose.kind === 'settle' && this.state.job.at === 0) this.#world.checker.settles(this);
      if (effect.type === 'replace')
        this.#run(replacePlain(directory, effect.name, effect.bytes), (result) =>
          this.handle({ type: 'written', id: effect.id, result }),
        );
      else if (effect.type === 'remove')
        this.#run(removePlain(directory, effect.name), (result) =>
          this.handle({ type: 'written', id: effect.id, result }),
        );
      else if (effect.type === 'read')
        this.#world.plan(
          100,
          () => {
            if (this.incarnation === incarnation)
              this.handle({ type: 'read', digest: effect.digest, bytes: this.file(effect.name) });
          },
          this,
        );
      else if (effect.type === 'send') this.#world.send(this, effect.message);
      else this.#world.onLocalEffect(this, effect);
    }
  }

  #run(procedure: FileProcedure<Result<void>>, then: (result: Result<void>) => void): void {
    const { incarnation } = this;
    this.disk.run(procedure, () => this.incarnation !== incarnation, then);
  }

  #isCut(): boolean {
    const { cut } = this;
    if (cut === undefined || --cut.steps > 0) return false;
    this.cut = undefined;
    this.#world.count(cut.how === 'power' ? 'power lost at a step of a write' : 'killed at a step of a write');
    this.#world.cutShort(this, cut.how);
    return true;
  }

  #planTick(): void {
    const { state, incarnation } = this;
    if (state === undefined) return;
    const due = dueUs(state);
    if (!Number.isFinite(due) || due >= this.#tickAtUs) return;
    this.#tickAtUs = due;
    this.#world.plan(
      Math.max(0, due - this.#world.nowUs),
      () => {
        // This tick belongs to an earlier process, or has been rescheduled.
        if (this.incarnation !== incarnation || this.#tickAtUs !== due) return;
        this.#tickAtUs = Number.POSITIVE_INFINITY;
        this.handle({ type: 'tick' });
      },
      this,
    );
  }
}

/** A cache of decoded files. The disk model never changes a byte array in place. */
const known = new WeakMap<Uint8Array, { readonly file: VersionFile | undefined }>();

function decoded(bytes: Uint8Array | undefined): VersionFile | undefined {
  if (bytes === undefined) return undefined;
  const before = known.get(bytes);
  if (before !== undefined) return before.file;
  const file = decodeVersionFile(bytes, nodeSha256);
  known.set(bytes, { file });
  return file;
}
