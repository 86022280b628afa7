/** Replaces a file atomically and durably, for commands that write ha.cf, keys or a CIB file. */
import { failure, type Result, success } from '../core/base/result.ts';
import { replaceDurably } from '../durable/files.ts';

/** The file keeps its owner, and its group unless `gid` is given. Fails with `file-not-writable`. */
export function replaceFile(path: string, text: string | Uint8Array, mode: number, gid?: number): Result<void> {
  try {
    return success(replaceDurably(path, text, mode, gid));
  } catch (error) {
    return failure('file-not-writable', { path, error: (error as NodeJS.ErrnoException).code ?? String(error) });
  }
}
