/**
 * What `crm undo` goes back to: each commit of this shell leaves the configuration before and after it in a folder that only its
 * user can read. The cluster's own store keeps versions too; this one also knows files, and what a person did last.
 */

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import type { SystemAccess } from './system-access.ts';

const parseEntry: JsonParser<UndoEntry> = jsonParser({
  type: 'object',
  properties: {
    before: { type: 'string' },
    after: { type: 'string' },
    tool: { type: 'string' },
    at: { type: 'string' },
    token: { type: 'string' },
  },
  required: ['before', 'after', 'tool', 'at'],
});

export interface UndoEntry {
  readonly before: string;
  readonly after: string;
  readonly tool: string;
  /** Wall clock. */
  readonly at: string;
  /** Of a commit that is to be confirmed. */
  readonly token?: string;
}

const maxEntries = 20;

export class UndoStack {
  readonly #system: SystemAccess;

  constructor(system: SystemAccess) {
    this.#system = system;
  }

  /** Losing it costs an undo, not the commit: a home that cannot be written is no reason to fail. */
  push(source: string, entry: Omit<UndoEntry, 'at'>): void {
    const folder = this.#folderOf(source);
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      const names = this.#names(source);
      const next = String(Number(names.at(-1)?.slice(0, -'.json'.length) ?? 0) + 1).padStart(8, '0');
      this.#system.replaceFile(
        join(folder, `${next}.json`),
        JSON.stringify({ ...entry, at: new Date().toISOString().replace(/\.\d+Z$/, 'Z') }),
      );
      for (const old of names.slice(0, Math.max(0, names.length + 1 - maxEntries)))
        rmSync(join(folder, old), { force: true });
    } catch {
      // Said when somebody wants to undo.
    }
  }

  /** The newest last. */
  list(source: string): readonly UndoEntry[] {
    return this.#names(source).flatMap((name) => {
      try {
        const entry = parseEntry(readFileSync(join(this.#folderOf(source), name), 'utf8'));
        return entry.ok ? [entry.value] : [];
      } catch {
        return [];
      }
    });
  }

  /** The last ones have been undone. */
  drop(source: string, count: number): void {
    for (const name of this.#names(source).slice(-count)) rmSync(join(this.#folderOf(source), name), { force: true });
  }

  /** A mark that stands until a commit is confirmed or taken back. */
  pendingPath(token: string): string {
    return join(this.#root(), `unconfirmed-${token}`);
  }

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
    // "The cluster" is another one where its daemon has another directory.
    const name = `${this.#system.directories.runDir} ${source}`;
    return join(this.#root(), createHash('sha256').update(name).digest('hex').slice(0, 16));
  }

  #root(): string {
    const { environment } = this.#system.terminal;
    const state = environment['XDG_STATE_HOME'] || join(environment['HOME'] || '/root', '.local', 'state');
    return join(state, 'pairbeat', 'undo');
  }
}
