/**
 * Reads, edits and writes the files that `pairbeat witness` changes: pairbeat.conf, ha.cf (for the watchdog), and the
 * credentials in the folder `witness`. The contents are held as base64, so that they can travel to the peer as JSON and
 * a rollback restores every byte.
 */

import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type CredentialName, credentialNames } from '../../../core/config/runtime/witness.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { makeDirectoryDurably, removeDurably, removeEmptyDirectoryDurably } from '../../../durable/files.ts';
import { replaceFile } from '../../replace-file.ts';

/** In the order of writing: the credentials are in place before the line that needs them. */
const fileNames = [...credentialNames, 'ha.cf', 'pairbeat.conf'] as const;
type FileName = (typeof fileNames)[number];

/** The contents in base64. A file that does not exist is absent. */
export type WitnessFiles = { readonly [Name in FileName]?: string };
/** The contents as text. */
export type Credentials = { readonly [Name in CredentialName]?: string };

const isCredential = (name: FileName): boolean => name !== 'ha.cf' && name !== 'pairbeat.conf';
const pathOf = (haDir: string, name: FileName): string => join(haDir, isCredential(name) ? 'witness' : '', name);
export const encode = (text: string): string => Buffer.from(text).toString('base64');
export const decode = (content = ''): string => readText(Buffer.from(content, 'base64'));
const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? String(error);

/** Returns whether each file is as in one of the versions. */
export const sameFiles = (files: WitnessFiles, ...versions: readonly WitnessFiles[]): boolean =>
  fileNames.every((name) => versions.some((version) => version[name] === files[name]));

/** Problem codes: file-not-readable. */
export function readFiles(haDir: string): Result<WitnessFiles> {
  const files: { [Name in FileName]?: string } = {};
  for (const name of fileNames) {
    const path = pathOf(haDir, name);
    try {
      files[name] = readFileSync(path, 'base64');
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') return failure('file-not-readable', { path, error: codeOf(error) });
    }
  }
  return success(files);
}

/** Writes or deletes each file that differs from `wanted`. Problem codes: file-not-readable, file-not-writable. */
export function writeFiles(haDir: string, wanted: WitnessFiles): Result<void> {
  const present = readFiles(haDir);
  if (!present.ok) return present;
  for (const name of fileNames.filter((candidate) => wanted[candidate] !== present.value[candidate])) {
    const written = writeFile(haDir, name, wanted[name]);
    if (!written.ok) return written;
  }
  return success(undefined);
}

function writeFile(haDir: string, name: FileName, content: string | undefined): Result<void> {
  const path = pathOf(haDir, name);
  const folder = join(haDir, 'witness');
  try {
    if (content === undefined) {
      removeDurably(path);
      if (isCredential(name) && readdirSync(folder).length === 0) removeEmptyDirectoryDurably(folder);
      return success(undefined);
    }
    const bytes = Buffer.from(content, 'base64');
    if (isCredential(name)) {
      makeDirectoryDurably(folder);
      return replaceFile(path, bytes, name === 'key.pem' || name === 'user' ? 0o600 : 0o644);
    }
    // A configuration file keeps its mode, and stays a symbolic link if it is one.
    const status = statSync(path, { throwIfNoEntry: false });
    return status === undefined
      ? replaceFile(path, bytes, 0o644)
      : replaceFile(realpathSync(path), bytes, status.mode & 0o777);
  } catch (error) {
    return failure('file-not-writable', { path, error: codeOf(error) });
  }
}

export function credentialsIn(files: WitnessFiles): Credentials {
  return Object.fromEntries(credentialNames.flatMap((name) => (name in files ? [[name, decode(files[name])]] : [])));
}

/** Returns the files with exactly these credentials. */
export function withCredentials(files: WitnessFiles, credentials: Credentials): WitnessFiles {
  const others = fileNames.filter((name) => !isCredential(name) && name in files).map((name) => [name, files[name]]);
  return Object.fromEntries([...others, ...Object.entries(credentials).map(([name, text]) => [name, encode(text)])]);
}

/** Returns the files with `line` in the place of the directive's line, or at the end. Without `line`, it is removed. */
export function withDirective(
  files: WitnessFiles,
  file: 'ha.cf' | 'pairbeat.conf',
  directive: 'witness' | 'watchdog' | 'replaced_uuids',
  line: string | undefined,
): WitnessFiles {
  const text = decode(files[file]);
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const lines = text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);
  const found = lines.findIndex((candidate) => candidate.trim().split(/\s/)[0] === directive);
  // A line that is right already keeps its comment.
  if (lines[found]?.replace(/#.*/, '').trim() === line) return files;
  lines.splice(found < 0 ? lines.length : found, 1, ...(line === undefined ? [] : [line]));
  return { ...files, [file]: encode(lines.map((kept) => kept + lineEnd).join('')) };
}
