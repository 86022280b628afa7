/**
 * The history behind `crm undo` and `crm history changes`. Each commit of the shell stores the CIB before and after it,
 * as a numbered JSON file under `~/.local/state/pairbeat/undo`, which only the user can read. The cluster's store keeps
 * versions too, but this history also covers CIB files, and contains only this user's changes.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { type CibChange, haveSameConfiguration, revertChanges } from '../../../core/cib/revert/revert-changes.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import { makeDirectoryDurably, removeDurably } from '../../../durable/files.ts';
import type { SystemAccess } from './system-access.ts';

const parseEntry: JsonParser<UndoEntry> = jsonParser({
  type: 'object',
  properties: {
    before: { type: 'string' },
    after: { type: 'string' },
    tool: { type: 'string' },
    at: { type: 'string' },
    token: { type: 'string' },
    hadDeadline: { type: 'boolean' },
  },
  required: ['before', 'after', 'tool', 'at'],
});

export interface UndoEntry {
  readonly before: string;
  readonly after: string;
  /** The command that made the commit, such as `crm resource stop`. */
  readonly tool: string;
  /** The time of the commit, in ISO 8601. */
  readonly at: string;
  /** Present for a commit to a file that awaits `crm confirm`. */
  readonly token?: string;
  /** Set if this commit or an earlier one awaited `crm confirm` in the cluster. */
  readonly hadDeadline?: boolean;
}

const maxEntries = 20;

export function changeOf(entry: Pick<UndoEntry, 'before' | 'after'>): Result<CibChange> {
  const [before, after] = [parseCib(entry.before), parseCib(entry.after)];
  if (!before.ok) return before;
  return after.ok ? success({ before: before.value.cib, after: after.value.cib }) : after;
}

export class UndoStack {
  readonly #system: SystemAccess;

  constructor(system: SystemAccess) {
    this.#system = system;
  }

  /**
   * Records a commit, and deletes the oldest entries. A failure is ignored, because a read-only home directory must not
   * fail the commit.
   */
  push(source: string, entry: Omit<UndoEntry, 'at'>): void {
    const folder = this.#folderOf(source);
    try {
      makeDirectoryDurably(folder, 0o700);
      const names = this.#names(source);
      const next = String(Number(names.at(-1)?.slice(0, -'.json'.length) ?? 0) + 1).padStart(8, '0');
      this.#system.replaceFile(
        join(folder, `${next}.json`),
        JSON.stringify({ ...entry, at: new Date().toISOString().replace(/\.\d+Z$/, 'Z') }),
      );
      for (const old of names.slice(0, Math.max(0, names.length + 1 - maxEntries))) removeDurably(join(folder, old));
    } catch {
      // `crm undo` will report that there is nothing to undo.
    }
  }

  /**
   * Combines a commit with the newest entry of the same command, and drops that entry if the two cancel each other out.
   * Changes that came between them do not become part of the entry.
   */
  merge(source: string, entry: Omit<UndoEntry, 'at'>): void {
    const newest = this.list(source).findLast(({ tool }) => tool === entry.tool);
    if (newest === undefined) return;
    const [first, second] = [changeOf(newest), changeOf(entry)];
    if (!first.ok || !second.ok) return;
    const before = revertChanges(second.value.before, [first.value]);
    if (!before.ok) return;
    this.drop(source, [newest]);
    if (!haveSameConfiguration(before.value, second.value.after))
      this.push(source, { ...entry, before: printCib(before.value) });
  }

  /** Returns the entries for a CIB source, the newest last. */
  list(source: string): readonly UndoEntry[] {
    return this.#names(source).flatMap((name) => this.#read(source, name) ?? []);
  }

  #read(source: string, name: string): UndoEntry | undefined {
    try {
      const entry = parseEntry(readFileSync(join(this.#folderOf(source), name), 'utf8'));
      return entry.ok ? entry.value : undefined;
    } catch {
      return undefined;
    }
  }

  /** Removes entries after they have been undone. Another shell may have added newer ones meanwhile. */
  drop(source: string, entries: readonly UndoEntry[]): void {
    for (const name of this.#names(source)) {
      const stored = this.#read(source, name);
      if (entries.some((entry) => isDeepStrictEqual(entry, stored))) removeDurably(join(this.#folderOf(source), name));
    }
  }

  /** Returns the path of a marker file that exists from a failed rollback of a CIB file until the user has been told. */
  failedRollbackPath(source: string): string {
    return `${this.#folderOf(source)}-rollback-failed`;
  }

  /** Returns the path of a marker file that exists until a commit is confirmed or rolled back. */
  pendingPath(token: string): string {
    return join(this.#root(), `unconfirmed-${token}`);
  }

  /** Returns the tokens of the commits that await `crm confirm`. */
  pending(): readonly string[] {
    const root = this.#root();
    const names = existsSync(root) ? readdirSync(root) : [];
    return names.flatMap((name) => /^unconfirmed-(\w+)$/.exec(name)?.[1] ?? []);
  }

  #names(source: string): string[] {
    const folder = this.#folderOf(source);
    return existsSync(folder)
      ? readdirSync(folder)
          .filter((name) => /^\d+\.json$/.test(name))
          .sort()
      : [];
  }

  #folderOf(source: string): string {
    // Every live source is named "the cluster", so the run directory tells different clusters apart.
    const name = `${this.#system.directories.runDir} ${source}`;
    return join(this.#root(), createHash('sha256').update(name).digest('hex').slice(0, 16));
  }

  #root(): string {
    const { environment } = this.#system.terminal;
    const state = environment['XDG_STATE_HOME'] || join(environment['HOME'] || '/root', '.local', 'state');
    return join(state, 'pairbeat', 'undo');
  }
}
