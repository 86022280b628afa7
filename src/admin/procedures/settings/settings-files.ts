/** Files of the configuration directory as data, so that a plan can hold their former and their new state. */
import { existsSync, lstatSync, readlinkSync, realpathSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { inputBytesMax, readBounded } from '../../../client/bounded-input.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { removeDurably, replaceDurably, syncParent } from '../../../durable/files.ts';
import type { NodeStep } from '../runner/node-steps.ts';
import type { Notes, TaskStep } from '../runner/task.ts';

export interface SettingsFile {
  /** One character for each byte, so that an undo restores any encoding. */
  readonly bytes: string;
  readonly mode: number;
  readonly gid?: number;
  /** The target, if the file is a symbolic link. */
  readonly link?: string;
}

/** The files by name, in the order of writing. A file that does not exist is null. */
export type SettingsFiles = Readonly<Record<string, SettingsFile | null>>;

export interface FileSteps {
  readonly readFiles: NodeStep<object, SettingsFiles>;
  readonly writeFiles: NodeStep<{ readonly files: SettingsFiles }>;
}

export interface FileChange {
  readonly node: string;
  readonly before: SettingsFiles;
  readonly after: SettingsFiles;
}

export const textOf = (file: SettingsFile | null | undefined): string =>
  readText(Buffer.from(file?.bytes ?? '', 'latin1'));

export const fileOf = (text: string, mode: number): SettingsFile => ({
  bytes: Buffer.from(text).toString('latin1'),
  mode,
});

export const isSameFile = (one: SettingsFile | null | undefined, other: SettingsFile | null | undefined): boolean =>
  one?.bytes === other?.bytes &&
  one?.mode === other?.mode &&
  one?.link === other?.link &&
  (one?.gid ?? other?.gid) === (other?.gid ?? one?.gid);

export const changedNames = ({ before, after }: FileChange): string[] =>
  Object.keys(after).filter((name) => !isSameFile(before[name], after[name]));

function readFile(path: string): SettingsFile | null {
  if (!existsSync(path)) return null;
  const status = statSync(path);
  if (!status.isFile()) throw new Error(`${path} is not a regular file`);
  const bytes = readBounded(path, inputBytesMax.settings).toString('latin1');
  const link = lstatSync(path).isSymbolicLink() ? { link: readlinkSync(path) } : {};
  return { bytes, mode: status.mode & 0o777, gid: status.gid, ...link };
}

function writeFile(path: string, file: SettingsFile | null): void {
  if (file?.link !== undefined && readFile(path)?.link !== file.link) {
    removeDurably(path);
    symlinkSync(file.link, path);
    syncParent(path);
  }
  if (isSameFile(readFile(path), file)) return;
  if (file === null) return removeDurably(path);
  const target = file.link === undefined ? path : realpathSync(path);
  replaceDurably(target, Buffer.from(file.bytes, 'latin1'), file.mode, file.gid);
}

export const readFiles = (haDir: string, names: readonly string[]): SettingsFiles =>
  Object.fromEntries(names.map((name) => [name, readFile(join(haDir, name))]));

export const fileSteps = (haDir: string, names: readonly string[]): FileSteps => ({
  readFiles: async () => success(readFiles(haDir, names)),
  async writeFiles({ files }) {
    // The last file refers to the others, so they are removed only after it has changed.
    const removed = names.filter((name) => files[name] === null).reverse();
    for (const name of [...names.filter((one) => files[one]), ...removed]) writeFile(join(haDir, name), files[name]!);
    return success(undefined);
  },
});

/**
 * Returns the two halves of a step that writes a node's files and then applies them. Neither overwrites an edit that
 * somebody has made since the plan.
 */
export function changeFiles(
  change: FileChange,
  steps: FileSteps,
  apply: (state: 'before' | 'after') => Promise<Result<unknown>>,
): Required<Pick<TaskStep, 'perform' | 'undo'>> {
  const { node, before, after } = change;
  const names = changedNames(change);
  const begun = `writing on ${node}`;
  async function goTo(state: 'before' | 'after', notes: Notes): Promise<Result<unknown>> {
    const present = await steps.readFiles({});
    if (!present.ok) return present;
    const name = names.find((one) => ![before, after].some((files) => isSameFile(files[one], present.value[one])));
    if (name !== undefined) return failure('settings-file-edited', { node, name });
    notes.set(begun, 'yes');
    const written = await steps.writeFiles({
      files: Object.fromEntries(names.map((one) => [one, change[state][one] ?? null])),
    });
    return written.ok ? apply(state) : written;
  }
  return {
    perform: (notes) => goTo('after', notes),
    undo: async (notes) => (notes.get(begun) === undefined ? success(undefined) : goTo('before', notes)),
  };
}
