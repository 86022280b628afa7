/**
 * Runs the rule for the direction of a copy through random histories of edits, backups, restores, wipes and power cuts.
 * The model knows which edits each folder descends from, which the rule does not.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type Agreement,
  directionOf,
  driftOf,
  isDoubt,
  nextLineage,
  type Side,
} from '../../../../src/core/kept-files/direction.ts';
import { changesBetween, type DatedEntry, filesIn, identityOf } from '../../../../src/core/kept-files/entries.ts';

interface Folder {
  readonly entries: readonly DatedEntry[];
  readonly edits: ReadonlySet<number>;
}

interface Disk {
  folder: Folder;
  state: (Agreement & Folder) | undefined;
  proposal: (Agreement & Folder) | undefined;
  /** The number of edits at the time when the folder was wiped or restored, until the next agreement. */
  replacedAt: number | undefined;
}

const kinds = [
  'write',
  'delete',
  'undo',
  'backup',
  'restoreHost',
  'restoreFolder',
  'restoreState',
  'wipe',
  'loseState',
  'sync',
  'cutSync',
  'choose',
] as const;
type Action = readonly [kind: (typeof kinds)[number], host: 0 | 1, number: number];

const digestOf = ({ entries }: Folder): string => entries.map(identityOf).sort().join();

class Model {
  #clock = 1;
  #edits = 0;
  readonly hosts: [Disk, Disk];
  readonly #backups: [Disk[], Disk[]] = [[], []];
  copies = 0;

  constructor() {
    const disk = (): Disk => ({
      folder: { entries: ['', 'a', 'b', 'c'].map((name) => this.#entry(name, name && 'first')), edits: new Set([0]) },
      state: undefined,
      proposal: undefined,
      replacedAt: undefined,
    });
    this.hosts = [disk(), disk()];
    this.act(['sync', 0, 0]);
  }

  get isEqual(): boolean {
    return digestOf(this.hosts[0].folder) === digestOf(this.hosts[1].folder);
  }

  act([kind, at, number]: Action): void {
    const host = this.hosts[at];
    const backup = this.#backups[at][number % this.#backups[at].length];
    const name = 'abcde'[number % 5]!;
    const restored = ({ entries, edits }: Folder): Folder => ({
      entries: entries.map((one) => ({ ...one, ctimeMs: this.#now(at) })),
      edits,
    });
    this.#clock += 1;
    if (kind === 'write') this.#edit(at, name, `edit ${this.#clock}`);
    if (kind === 'delete') this.#edit(at, name, undefined);
    if (kind === 'undo' && host.state)
      this.#edit(at, name, host.state.entries.find((one) => one.name === name)?.content);
    if (kind === 'backup') this.#backups[at].push({ ...host });
    if (kind === 'restoreHost' && backup)
      Object.assign(host, backup, number % 2 === 0 && { folder: restored(backup.folder) });
    if (kind === 'restoreFolder' && backup) host.folder = restored(backup.folder);
    // Edits can cover the signs of a restore. Only the state then knows of it, and no rule could do without that.
    const isCovered = [...host.folder.edits].some((edit) => edit > (host.replacedAt ?? Number.POSITIVE_INFINITY));
    if (kind === 'restoreFolder' || kind === 'wipe') host.replacedAt ??= this.#edits;
    if (kind === 'restoreState' && backup && !isCovered) [host.state, host.proposal] = [backup.state, backup.proposal];
    if (kind === 'wipe') host.folder = { entries: number % 2 === 0 ? [] : [this.#entry('', '', at)], edits: new Set() };
    if (kind === 'loseState') host.state = host.proposal = undefined;
    if (kind === 'sync' || kind === 'cutSync') this.#sync(kind === 'cutSync' ? at : undefined);
    if (kind === 'choose' && filesIn(host.folder.entries).length > 0) this.#copy(at, undefined);
    // Each host inspects its own files within a minute, also without the peer.
    if (kind.startsWith('restore') || kind === 'wipe') this.#sideOf(at);
  }

  /** The clocks of the hosts differ. */
  #now(at: number): number {
    return this.#clock + 1e6 * at;
  }

  #entry(name: string, content: string, at = 0): DatedEntry {
    const type = name === '' ? 'folder' : 'file';
    const now = this.#now(at);
    return {
      name,
      type,
      content,
      size: content.length,
      owner: 'root',
      group: 'root',
      mode: 0o644,
      mtimeMs: now,
      ctimeMs: now,
      birthtimeMs: 0,
    };
  }

  #edit(at: 0 | 1, name: string, content: string | undefined): void {
    const host = this.hosts[at];
    const { entries, edits } = host.folder;
    const former = entries.find((one) => one.name === name);
    if (former?.content === content) return;
    const written = [
      ...(former && content ? [] : [this.#entry('', '', at)]),
      ...(content ? [this.#entry(name, content, at)] : []),
    ];
    const others = entries.filter((one) => one.name !== name && !written.some((other) => other.name === one.name));
    this.#edits += 1;
    host.folder = { entries: [...others, ...written], edits: new Set([...edits, this.#edits]) };
    this.#forgetUndone(host);
  }

  /** A folder that equals its agreement has that history, whatever has led to it. */
  #forgetUndone(host: Disk): void {
    const equal = [host.proposal, host.state].find((record) => record && digestOf(record) === digestOf(host.folder));
    if (equal === undefined) return;
    const later = equal === host.state && host.proposal ? host.folder.edits : [];
    host.folder = { ...host.folder, edits: new Set([...equal.edits, ...later]) };
  }

  #sideOf(at: 0 | 1): Side {
    const host = this.hosts[at];
    this.#forgetUndone(host);
    const [since, proposed] = (['state', 'proposal'] as const).map((key) => {
      const record = host[key];
      const drift = record && driftOf(record, host.folder.entries, 0);
      if (record && isDoubt(drift)) host[key] = { ...record, doubt: drift };
      return record && drift && { ...record, drift };
    });
    return { node: String(at), digest: digestOf(host.folder), since, proposed };
  }

  #sync(cut: 0 | 1 | undefined): void {
    const [one, other] = [this.#sideOf(0), this.#sideOf(1)];
    const direction = directionOf(one, other);
    expect(directionOf(other, one).kind).toBe(direction.kind);
    if (direction.kind === 'equal') this.#agree(cut);
    if (direction.kind !== 'copy') return;
    const from = Number(direction.from) as 0 | 1;
    const [sender, receiver] = [this.hosts[from], this.hosts[1 - from]!];
    const endangered = filesIn(receiver.folder.entries).length === 0 ? [] : [...receiver.folder.edits];
    expect(
      endangered.filter((edit) => !sender.folder.edits.has(edit)),
      'lost edits',
    ).toEqual([]);
    this.copies += 1;
    this.#copy(from, cut === undefined ? undefined : from);
  }

  #copy(from: 0 | 1, cut: 0 | 1 | undefined): void {
    const [sender, receiver] = [this.hosts[from], this.hosts[1 - from]!];
    const changed = changesBetween(receiver.folder.entries, sender.folder.entries).map(({ name }) => name);
    const entries = sender.folder.entries.map(({ name, content }) =>
      name === '' || changed.includes(name)
        ? this.#entry(name, content, 1 - from)
        : receiver.folder.entries.find((one) => one.name === name)!,
    );
    receiver.folder = { ...receiver.folder, entries };
    this.#agree(cut);
  }

  /** The host `cut` loses power between its proposal and its record of the agreement. */
  #agree(cut: 0 | 1 | undefined): void {
    const edits = new Set(this.hosts.flatMap(({ folder, state }) => [...folder.edits, ...(state?.edits ?? [])]));
    const sides = this.hosts.map(({ state }) => ({
      node: '',
      digest: '',
      since: state && { ...state, drift: 'none' as const },
    }));
    const lineage = nextLineage(`agreement ${this.#clock}`, sides);
    for (const [at, host] of this.hosts.entries()) {
      host.folder = { ...host.folder, edits };
      host.replacedAt = undefined;
      const record = { ...lineage, ...host.folder };
      [host.state, host.proposal] = at === cut ? [host.state, record] : [record, undefined];
    }
  }
}

const host = fc.constantFrom(0 as const, 1 as const);
const action = fc.tuple(
  fc.constantFrom(...kinds, 'write', 'write', 'sync', 'sync', 'backup', 'choose'),
  host,
  fc.nat(29),
);

it('never copies over an edit from which the sender does not descend', async () => {
  let copies = 0;
  const run = (actions: Action[]): void => {
    const model = new Model();
    for (const one of actions) model.act(one);
    copies += model.copies;
  };
  await fc.assert(fc.property(fc.array(action, { maxLength: 40, size: 'max' }), run), { numRuns: 1500 });
  expect(copies).toBeGreaterThan(300);
});

it('copies an edit on either host once a choice has ended any history', async () => {
  const run = (actions: Action[], chosen: 0 | 1, editor: 0 | 1): void => {
    const model = new Model();
    const end: Action[] = [
      ['write', chosen, 0],
      ['choose', chosen, 0],
      ['write', editor, 1],
      ['sync', 0, 0],
    ];
    for (const one of [...actions, ...end]) model.act(one);
    expect(model.isEqual).toBe(true);
  };
  await fc.assert(fc.property(fc.array(action, { maxLength: 20 }), host, host, run), { numRuns: 200 });
});

it.each([0, 1] as const)('copies an edit after host %i has lost power between the records of an agreement', (cut) => {
  for (const isCopy of [false, true])
    for (const editor of [0, 1] as const) {
      const model = new Model();
      if (isCopy) model.act(['write', cut, 0]);
      model.act(['cutSync', cut, 0]);
      model.act(['write', editor, 1]);
      model.act(['sync', 0, 0]);
      expect(model.isEqual).toBe(true);
    }
});
