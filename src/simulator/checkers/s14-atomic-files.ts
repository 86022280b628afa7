/**
 * The simulator's checker for S14 (atomic files). A starting daemon must read either the last content that its
 * predecessor wrote, or the content that it was writing when it died. It must never read an older version, a mixture or
 * nothing. The checker also verifies that a generation number is never used twice (S16, no replay). Each simulated disk
 * has one instance and reports every read and write to it.
 *
 * A generation is the increasing number of a daemon's run. It is stored in both identity files. Every other file keeps
 * its last content in `NAME.previous`, which is read if the current copy is corrupted.
 */
import { peersFile } from '../../daemon/state/records.ts';
import type { Machine } from '../world/machine.ts';
import { isExcused } from './exceptions.ts';

/** The contents that one file may legitimately have. */
interface Versions {
  /** The last content whose write was reported as durable. */
  sure: string | undefined;
  /** The contents whose writes began after that. Any of them may have reached the disk. */
  possible: string[];
  /** Set after a restore from a backup, until the file is read. Any content is then allowed. */
  unknown: boolean;
  /** Earlier contents. One of them is read if the current copy is corrupted. */
  before: (string | undefined)[];
}

const olderKept = 16;
const identity = ['hb_generation', 'pairbeat-identity'] as const;

/** The two identity files, each mapped to the file that serves as its second copy. */
const copyOf: Readonly<Record<string, string>> = {
  hb_generation: 'pairbeat-identity',
  'pairbeat-identity': 'hb_generation',
};

export class AtomicFileChecker {
  readonly #machine: Machine;
  readonly #files = new Map<string, Versions>();
  readonly #corrupted = new Set<string>();
  /**
   * The files that were already corrupted when their latest write began. That write repairs them; a later corruption
   * may hit the new copy.
   */
  readonly #corruptedBefore = new Set<string>();
  #generation = 0;
  #isRestored = false;
  /**
   * Set when a corrupted file or a restore made this machine forget the peer generation that it had accepted. The disk
   * passes this on to the S16 checkers, which then excuse the acceptance of an older packet.
   */
  peersAreOld = false;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Records that a write has begun. `written` follows if the write is reported as durable. */
  writing(name: string, bytes: Uint8Array): void {
    this.#of(name).possible.push(textOf(bytes));
    this.#writeBegins(name);
  }

  /** Records that a new generation is being written. `usedGeneration` follows if that succeeds. */
  generating(): void {
    for (const name of identity) this.#writeBegins(name);
  }

  #writeBegins(name: string): void {
    if (this.#corrupted.has(name)) this.#corruptedBefore.add(name);
    else this.#corruptedBefore.delete(name);
  }

  #writeEnds(name: string): void {
    if (this.#corruptedBefore.delete(name)) this.#corrupted.delete(name);
  }

  written(name: string, bytes: Uint8Array): void {
    const versions = this.#of(name);
    const text = textOf(bytes);
    // A write that was reported as failed may still have reached the disk, and may now be the previous copy.
    const overtaken = versions.possible.splice(0, versions.possible.indexOf(text) + 1).slice(0, -1);
    versions.before = withOlder(versions.before, [versions.sure, ...overtaken]);
    versions.sure = text;
    versions.unknown = false;
    this.#writeEnds(name);
  }

  /** Checks what a starting daemon has read. `bytes` is `undefined` if the file does not exist. */
  read(name: string, bytes: Uint8Array | undefined): void {
    const versions = this.#of(name);
    const found = bytes === undefined ? undefined : textOf(bytes);
    // The content of a backup is not known here, so the first read after a restore defines the expected content.
    if (
      isExcused('S14: the disk was restored from a backup', versions.unknown) &&
      !versions.possible.includes(found ?? '')
    )
      versions.sure = found;
    versions.unknown = false;
    const allowed = [versions.sure, ...versions.possible];
    if (isExcused('S14: the current copy is corrupted', this.#corrupted.has(name))) allowed.push(...versions.before);
    if (!allowed.includes(found))
      this.#machine.world.violate('S14', `${this.#machine.name}: ${name} reads as ${found}, not as ${versions.sure}`);
    if (versions.possible.includes(found ?? '')) this.#machine.world.count('unfinished write survived');
    // `peersFile` stores the last generation that this node accepted from its peer.
    else if (found !== versions.sure && name === peersFile) this.peersAreOld = true;
    // A content that did not become the file may have become its previous copy.
    versions.before = withOlder(versions.before, [versions.sure, ...versions.possible]);
    versions.sure = found;
    versions.possible = [];
  }

  /** Records a restore from a backup, after which any earlier content is allowed. */
  restored(): void {
    this.#files.clear();
    this.#corrupted.clear();
    this.#corruptedBefore.clear();
    this.#generation = 0;
    this.#isRestored = true;
    this.peersAreOld = true;
  }

  /** Checks that the generation which a daemon has stored and now uses is higher than every earlier one. */
  usedGeneration(generation: number): void {
    if (generation <= this.#generation)
      this.#machine.world.violate(
        'S16',
        `${this.#machine.name}: is generation ${generation} after ${this.#generation}`,
      );
    this.#generation = generation;
    for (const name of identity) this.#writeEnds(name);
  }

  /** Reports a violation: the daemon refused to start although the disk had no fault. */
  refused(code: string): void {
    this.#machine.world.violate('S14', `${this.#machine.name}: cannot start on a disk that works: ${code}`);
  }

  /** Returns the files that a fault may corrupt: those that have a second, intact copy. */
  copies(exists: (name: string) => boolean): string[] {
    // A backup may already contain a corrupted copy.
    if (this.#isRestored) return [];
    // At a node's first start, the generation is briefly in only one of the two files.
    const ofIdentity = identity.every(exists) ? identity : [];
    const all = [...ofIdentity, ...[...this.#files.keys()].filter((name) => exists(`${name}.previous`))];
    return all.filter((name) => !this.#corrupted.has(name) && !this.#corrupted.has(copyOf[name] ?? ''));
  }

  corrupted(name: string): void {
    this.#corrupted.add(name);
  }

  #of(name: string): Versions {
    let versions = this.#files.get(name);
    if (versions === undefined) {
      versions = { sure: undefined, possible: [], unknown: this.#isRestored, before: [] };
      this.#files.set(name, versions);
    }
    return versions;
  }
}

/** Appends versions to the history without duplicates, newest last. */
function withOlder(before: Versions['before'], more: Versions['before']): Versions['before'] {
  const others = before.filter((each) => !more.includes(each));
  return [...others, ...more].slice(-olderKept);
}

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');
