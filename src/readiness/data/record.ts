/** The files in the state directory that hold the folders with data, and whether those count in the verdict. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { replaceDurably } from '../../durable/files.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import type { WrittenFile } from './data-files.ts';

/** `file` is the one by which the folder was found. */
export interface DataFolder extends WrittenFile {
  readonly unit: string;
  /** The file was only seen at one moment, so it may be a temporary one that is still being written. */
  readonly isTentative?: true;
}

const text = { type: 'string' } as const;
export const parseFolders: JsonParser<DataFolder[]> = jsonParser({
  type: 'array',
  items: { type: 'object', required: ['folder', 'file', 'unit'], properties: { folder: text, file: text, unit: text } },
});
const foldersFile = (stateDir: string): string => join(stateDir, 'data-folders.json');
const judgedFile = (stateDir: string): string => join(stateDir, 'data-judged');

/** A damaged record counts as none, and the next writes restore it. */
export function readDataFolders(stateDir: string): DataFolder[] {
  const folders = parseFolders(readPlainFile(foldersFile(stateDir), 1 << 20)?.toString() ?? '');
  return folders.ok ? folders.value : [];
}

export const writeDataFolders = (stateDir: string, folders: readonly DataFolder[]): void =>
  replaceDurably(foldersFile(stateDir), JSON.stringify(folders), 0o600);

export const isDataJudged = (stateDir: string): boolean => existsSync(judgedFile(stateDir));

/** The peer adopts this. It needs no way back, because each folder can be accepted. */
export const judgeData = (stateDir: string): void => replaceDurably(judgedFile(stateDir), '', 0o600);
