/** The file in the state directory that holds the folders with data. */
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

/** A damaged record counts as none, and the next writes restore it. */
export function readDataFolders(stateDir: string): DataFolder[] {
  const folders = parseFolders(readPlainFile(foldersFile(stateDir), 1 << 20)?.toString() ?? '');
  return folders.ok ? folders.value : [];
}

export const writeDataFolders = (stateDir: string, folders: readonly DataFolder[]): void =>
  replaceDurably(foldersFile(stateDir), JSON.stringify(folders), 0o600);
