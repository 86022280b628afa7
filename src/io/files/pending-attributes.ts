/**
 * Holds the changes of permanent attributes that agents have requested and that the planner has not committed to the
 * CIB yet. Each change is a small file in the run directory. Its appearance tells the agent's `crm_attribute` script
 * (`src/commands/quick.sh`) that the change was accepted, and later queries read the value from it. If the daemon ends
 * before the commit, the next daemon picks the files up.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. A node attribute is stored as
 * `forever/NODE/NAME`, and a cluster option as `crm_config/NAME`. The first line of the file names the attribute set,
 * and the rest is the value.
 *
 * The attribute set is the CIB element that holds the attribute. The line is empty if the change names no set.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { PermanentChange } from '../../core/node/clients/script-messages.ts';
import type { PendingAttribute } from '../../ports/planner.ts';
import { fileNameOf, modeOfValue, nameOfFile } from './attribute-files.ts';

/** The limit on pending changes. Beyond it, the script commits its change itself. */
const pendingMax = 1000;

export class PendingAttributes {
  readonly #directory: string;
  readonly #failed: (error: NodeJS.ErrnoException) => void;
  /** The changes by node, set and name. A later change replaces an earlier one of the same attribute. */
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

  /** Returns false if the change was not accepted. No file is written then. */
  add(change: PermanentChange): boolean {
    if (!this.#pending.has(keyOf(change)) && this.#pending.size >= pendingMax) return false;
    return this.#attempt(() => {
      const file = this.#fileOf(change);
      const temporary = join(this.#directory, '.new');
      mkdirSync(dirname(file), { recursive: true, mode: 0o755 });
      // A file that an interrupted `add` has left would keep its mode.
      rmSync(temporary, { force: true });
      writeFileSync(temporary, `${change.set ?? ''}\n${change.value}\n`, {
        mode: modeOfValue(change.name, change.value),
      });
      renameSync(temporary, file);
      this.#remember(change);
    });
  }

  /**
   * Removes the changes that have been committed or finally rejected. A newer change of the same attribute stays
   * pending, because it has a new ID. The IDs are those in `list`.
   */
  settle(ids: readonly number[]): void {
    for (const [key, pending] of this.#pending) {
      if (!ids.includes(pending.id)) continue;
      this.#pending.delete(key);
      const file = this.#fileOf(pending);
      // Changes of one attribute in different sets share a file.
      if (!this.list.some((other) => this.#fileOf(other) === file)) this.#attempt(() => rmSync(file, { force: true }));
    }
  }

  #remember(change: PermanentChange): void {
    this.#lastId += 1;
    // The change moves to the end of the list, because later changes win.
    this.#pending.delete(keyOf(change));
    this.#pending.set(keyOf(change), { ...change, id: this.#lastId });
  }

  /** A change without a `node` is a cluster option. */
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
    // This is the temporary file of an `add` that was interrupted, so that change was never accepted.
    if (file === '.new') return [];
    const [set = '', ...lines] = readFileSync(join(parentPath, file), 'utf8').replace(/\n$/, '').split('\n');
    const isOption = parentPath === join(directory, 'crm_config');
    const change = { name: nameOfFile(file), value: lines.join('\n'), ...(set === '' ? {} : { set }) };
    return [isOption ? change : { ...change, node: nameOfFile(parentPath.slice(parentPath.lastIndexOf('/') + 1)) }];
  });
}
