/**
 * Reads and replaces the authkeys file for `pairbeat rotate-key`. Reading does not follow symbolic links. Writing is
 * atomic, so after a crash the file is either the old one or the new one.
 */

import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { readBounded } from '../../client/bounded-input.ts';
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { maxAuthkeysBytes } from '../../core/config/parse/authkeys.ts';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { generatedMark } from '../../messages/in-container.ts';
import { replaceFile } from '../replace-file.ts';

export interface AuthkeysOnDisk {
  readonly path: string;
  readonly text: string;
}

/** Problem codes: file-not-readable, file-not-writable. */
export function readAuthkeys(haDir: string): Result<AuthkeysOnDisk> {
  const path = join(haDir, 'authkeys');
  try {
    const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW);
    try {
      const { size } = fstatSync(file);
      if (size > maxAuthkeysBytes) return failure('file-not-readable', { path, error: `${size} bytes` });
      return success({ path, text: readText(readBounded(file, maxAuthkeysBytes)) });
    } finally {
      closeSync(file);
    }
  } catch (error) {
    return failure('file-not-readable', { path, error: codeOf(error) });
  }
}

export const backupOf = (path: string): string => `${path}.backup`;

/** Saves the previous text as `authkeys.backup`, and then replaces the file. Both are created with mode 0600. */
export function replaceAuthkeys({ path, text: before }: AuthkeysOnDisk, text: string): Result<void> {
  if (before.includes(generatedMark)) return failure('container-key-generated', { path });
  if (Buffer.byteLength(text) > maxAuthkeysBytes) {
    return failure('file-not-writable', { path, error: `more than ${maxAuthkeysBytes} bytes` });
  }
  const backup = writePrivate(backupOf(path), before);
  return backup.ok ? writePrivate(path, text) : backup;
}

/** Replaces the file, and has the daemon reload it. If the daemon refuses it, the old file remains. */
export async function applyAuthkeys(runDir: string, file: AuthkeysOnDisk, text: string): Promise<Result<void>> {
  const replaced = replaceAuthkeys(file, text);
  if (!replaced.ok) return replaced;
  const read = await ask(runDir, 'reloadKeys', {});
  if (read.ok) return success(undefined);
  const restored = writePrivate(file.path, file.text);
  return restored.ok ? read : restored;
}

export const writePrivate = (path: string, text: string): Result<void> => replaceFile(path, text, 0o600);

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? String(error);
}
