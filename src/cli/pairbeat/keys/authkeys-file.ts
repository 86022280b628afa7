/** authkeys on disk: read without following links, written so that after any crash it is the old file or the new one. */
import { closeSync, constants, fstatSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../../admin/replace-file.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maxAuthkeysBytes } from '../../../core/config/parse/authkeys.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';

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
      return success({ path, text: readText(readFileSync(file)) });
    } finally {
      closeSync(file);
    }
  } catch (error) {
    return failure('file-not-readable', { path, error: codeOf(error) });
  }
}

export const backupOf = (path: string): string => `${path}.backup`;

/** The text before goes to `authkeys.backup`. Both files have mode 0600 from their first byte on. */
export function replaceAuthkeys({ path, text: before }: AuthkeysOnDisk, text: string): Result<void> {
  if (Buffer.byteLength(text) > maxAuthkeysBytes) {
    return failure('file-not-writable', { path, error: `more than ${maxAuthkeysBytes} bytes` });
  }
  const backup = writePrivate(backupOf(path), before);
  return backup.ok ? writePrivate(path, text) : backup;
}

export const writePrivate = (path: string, text: string): Result<void> => replaceFile(path, text, 0o600);

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? String(error);
}
