/**
 * Permanent attributes that scripts have handed over and that are not committed yet. Each is a small file, which is the answer to the
 * script (src/commands/quick.sh): from then on it is read there, and a daemon that ends before the commit leaves it to the next one.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { PermanentChange } from '../../core/node/clients/script-messages.ts';
import type { PendingAttribute } from '../../ports/planner.ts';
import { fileNameOf, nameOfFile } from './attribute-files.ts';

/** More are not taken: who asked commits for himself then. */
const pendingMax = 1000;

export class PendingAttributes {
  readonly #directory: string;
  readonly #failed: (error: NodeJS.ErrnoException) => void;
  /** By what they change: a later wish takes the place of an earlier one. */
  readonly #pending = new Map<string, PendingAttribute>();
  #lastId = 0;

  constructor(directory: string, failed: (error: NodeJS.ErrnoException) => void) {
    this.#directory = directory;
    this.#failed = failed;
    this.#attempt(() => {
      mkdirSync(directory, { recursive: true, mode: 0o755 });
      for (const change of readChanges(directory)) this.#remember(change);
    });
  }

  get list(): readonly PendingAttribute[] {
    return [...this.#pending.values()];
  }

  /** False: it was not taken, and whoever waits for its file will see none. */
  add(change: PermanentChange): boolean {
    if (!this.#pending.has(keyOf(change)) && this.#pending.size >= pendingMax) return false;
    return this.#attempt(() => {
      const file = this.#fileOf(change);
      const temporary = join(this.#directory, '.new');
      mkdirSync(dirname(file), { recursive: true, mode: 0o755 });
      writeFileSync(temporary, `${change.set ?? ''}\n${change.value}\n`);
      renameSync(temporary, file);
      this.#remember(change);
    });
  }

  /** They are in force, or never will be. What has been asked for since is still owed. */
  settle(ids: readonly number[]): void {
    for (const [key, pending] of this.#pending) {
      if (!ids.includes(pending.id)) continue;
      this.#pending.delete(key);
      const file = this.#fileOf(pending);
      if (!this.list.some((other) => this.#fileOf(other) === file)) this.#attempt(() => rmSync(file, { force: true }));
    }
  }

  #remember(change: PermanentChange): void {
    this.#lastId += 1;
    // Behind all others: later ones win.
    this.#pending.delete(keyOf(change));
    this.#pending.set(keyOf(change), { ...change, id: this.#lastId });
  }

  #fileOf({ node, name }: PermanentChange): string {
    const folder = node === undefined ? ['crm_config'] : ['forever', fileNameOf(node)];
    return join(this.#directory, ...folder, fileNameOf(name));
  }

  #attempt(work: () => void): boolean {
    try {
      work();
      return true;
    } catch (error) {
      this.#failed(error as NodeJS.ErrnoException);
      return false;
    }
  }
}

const keyOf = ({ node, set, name }: PermanentChange): string => JSON.stringify([node, set, name]);

function readChanges(directory: string): PermanentChange[] {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((file) => file.isFile());
  return files.flatMap(({ parentPath, name: file }) => {
    if (file === '.new') return [];
    const [set = '', ...lines] = readFileSync(join(parentPath, file), 'utf8').replace(/\n$/, '').split('\n');
    const isOption = parentPath === join(directory, 'crm_config');
    const change = { name: nameOfFile(file), value: lines.join('\n'), ...(set === '' ? {} : { set }) };
    return [isOption ? change : { ...change, node: nameOfFile(parentPath.slice(parentPath.lastIndexOf('/') + 1)) }];
  });
}
