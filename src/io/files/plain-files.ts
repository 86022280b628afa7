/**
 * Implements the `PlainFiles` port, which holds the stored versions of the CIB (the configuration store). Other
 * programs read them too, so they have no checksum header. Each operation is a generator (`file-procedure.ts`), so that
 * the simulator can crash between any two steps:
 *
 *    replace   write and sync NAME.new, rename it to NAME, sync the directory
 *    remove    remove NAME, sync the directory
 *    sync      sync the directory; a file's content was already synced before it got its name
 */
import { join } from 'node:path';
import { assert } from '../../core/base/assert.ts';
import { type Result, success } from '../../core/base/result.ts';
import type { PlainFiles } from '../../ports/plain-files.ts';
import { type FileOperations, fileProblem, realFileOperations } from './file-operations.ts';
import { type FileProcedure, perform } from './file-procedure.ts';

const namePattern = /^[A-Za-z0-9_][A-Za-z0-9._-]{0,99}$/;

/** `perform` runs a generator by carrying out each file operation that it yields. */
export function createPlainFiles(directory: string, files: FileOperations = realFileOperations): PlainFiles {
  return {
    read: (name, limitBytes) => perform(files, readPlain(directory, name, limitBytes)),
    replace: (name, bytes) => perform(files, replacePlain(directory, name, bytes)),
    remove: (name) => perform(files, removePlain(directory, name)),
    sync: () => perform(files, syncPlain(directory)),
  };
}

/** Gives undefined for a missing file. It reads at most `limitBytes + 1` bytes, so that a larger file is noticed. */
export function readPlain(
  directory: string,
  name: string,
  limitBytes: number,
): FileProcedure<Result<Uint8Array | undefined>> {
  return withProblems(pathOf(directory, name), function* (path): FileProcedure<Uint8Array | undefined> {
    return yield { do: 'read', path, limitBytes };
  });
}

export function replacePlain(directory: string, name: string, bytes: Uint8Array): FileProcedure<Result<void>> {
  return withProblems(pathOf(directory, name), function* (path) {
    const temporary = `${path}.new`;
    try {
      yield { do: 'writeSynced', path: temporary, bytes };
    } catch (error) {
      yield* removeIfPossible(temporary);
      throw new Unchanged(error);
    }
    try {
      yield { do: 'rename', from: temporary, to: path };
    } catch (error) {
      throw new Unchanged(error);
    }
    yield { do: 'syncDirectory', path: directory };
  });
}

export function removePlain(directory: string, name: string): FileProcedure<Result<void>> {
  return withProblems(pathOf(directory, name), function* (path) {
    yield { do: 'remove', path };
    yield { do: 'syncDirectory', path: directory };
  });
}

/** Syncs the directory. A missing directory has nothing to lose, and is not an error. */
export function* syncPlain(directory: string): FileProcedure<Result<void>> {
  try {
    yield { do: 'syncDirectory', path: directory };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
      return { ok: false, problem: fileProblem(error, directory) };
  }
  return success(undefined);
}

function pathOf(directory: string, name: string): string {
  assert(namePattern.test(name) && !name.endsWith('.new'), `invalid name for a plain file: ${name}`);
  return join(directory, name);
}

/** Wraps an error that occurred before the file itself was touched. */
class Unchanged extends Error {
  readonly error: unknown;

  constructor(error: unknown) {
    super('the file is unchanged');
    this.error = error;
  }
}

/** Runs the procedure, and turns errors of the file operations into problems. */
function* withProblems<Value>(
  path: string,
  procedure: (path: string) => FileProcedure<Value>,
): FileProcedure<Result<Value>> {
  try {
    return success(yield* procedure(path));
  } catch (error) {
    if (!(error instanceof Unchanged)) return { ok: false, problem: fileProblem(error, path) };
    // `unchanged` tells the store that the file certainly has its old content. After other errors it may have either.
    const { code, fields } = fileProblem(error.error, path);
    return { ok: false, problem: { code, fields: { ...fields, unchanged: true } } };
  }
}

/** Frees the space, in case the disk is full. An error here is ignored, because the earlier one matters. */
function* removeIfPossible(path: string): FileProcedure<void> {
  try {
    yield { do: 'remove', path };
  } catch {
    // The file stays, and the next write overwrites it.
  }
}
