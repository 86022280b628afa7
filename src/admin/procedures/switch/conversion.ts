/**
 * The result of converting a configuration from or to Pacemaker, and the directory that holds it. The files are not
 * written to their final places, because a node that rebooted would then start both cluster managers.
 */

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readBounded } from '../../../client/bounded-input.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import type { QnetdWitness } from '../../../core/migration/pacemaker/import-pacemaker.ts';
import { makeDirectoryDurably } from '../../../durable/files.ts';
import { replaceFile } from '../../replace-file.ts';

export interface Conversion {
  readonly nodes: readonly string[];
  /** The texts by file name. */
  readonly files: Readonly<Record<string, string>>;
  readonly remarks: readonly Problem[];
  readonly usesSbdDisk: boolean;
  readonly witness?: QnetdWitness | undefined;
}

/** A conversion, or every reason against it. */
export type Converted = Result<Conversion, readonly Problem[]>;
export type CibConverter = (cib: Cib) => Result<string>;

export const refused = (...problems: Problem[]): Converted => ({ ok: false, problem: problems });

export const settingsBytesMax = 1 << 20;
export const cibBytesMax = 16 << 20;

export function readInput(path: string, bytesMax = settingsBytesMax): Result<string> {
  const unreadable = (reason: string): Result<never> => failure('pacemaker-file-unreadable', { path, reason });
  try {
    const stats = statSync(path);
    if (!stats.isFile()) return unreadable(stats.isDirectory() ? 'it is a directory' : 'it is not a regular file');
    if (stats.size > bytesMax) return unreadable(`it is larger than ${bytesMax >> 20} MiB`);
    return success(readText(readBounded(path, bytesMax)));
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    return unreadable(code === 'ENOENT' ? 'it does not exist' : code);
  }
}

/** Writes all files, or none if one exists and `replaces` is false. Keys and the CIB are readable only by their owner. */
export function writeConversion(folder: string, files: Conversion['files'], replaces: boolean): Result<void> {
  const existing = Object.keys(files).find((name) => existsSync(join(folder, name)));
  if (existing !== undefined && !replaces) return failure('pacemaker-output-there', { path: join(folder, existing) });
  try {
    makeDirectoryDurably(folder);
  } catch (error) {
    return failure('file-not-writable', { path: folder, error: (error as NodeJS.ErrnoException).code ?? '' });
  }
  for (const [name, text] of Object.entries(files)) {
    const written = replaceFile(join(folder, name), text, /^(authkeys?|cib\.xml)$/.test(name) ? 0o600 : 0o644);
    if (!written.ok) return written;
  }
  return success(undefined);
}

/** Returns the files of an earlier conversion, which the user may have edited, or undefined if one is missing. */
export function readConversion(folder: string, names: readonly string[]): Result<Conversion['files'] | undefined> {
  if (!names.every((name) => existsSync(join(folder, name)))) return success(undefined);
  const files: Record<string, string> = {};
  for (const name of names) {
    const text = readInput(join(folder, name), cibBytesMax);
    if (!text.ok) return text;
    files[name] = text.value;
  }
  return success(files);
}
