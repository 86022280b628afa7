/**
 * A file procedure is a generator that yields file operations one by one, and performs none itself. The daemon runs it
 * with the real file operations (`perform`). The simulator runs it in virtual time, and can cut the power between any
 * two steps. So both execute the same order of writes, renames and syncs.
 */
import type { FileOperations } from './file-operations.ts';

/**
 * Each step calls the method of `FileOperations` with the same name. `writeSynced` makes a file's content durable, and
 * `syncDirectory` makes the creations, renames and removals in a directory durable.
 */
export type FileStep =
  | { readonly do: 'read'; readonly path: string; readonly limitBytes: number }
  | { readonly do: 'writeSynced'; readonly path: string; readonly bytes: Uint8Array }
  | { readonly do: 'rename'; readonly from: string; readonly to: string }
  | { readonly do: 'remove'; readonly path: string }
  | { readonly do: 'syncDirectory'; readonly path: string };

/** The result of a step: the bytes for a `read` of an existing file, and otherwise undefined. */
export type FileAnswer = Uint8Array | undefined;

export type FileProcedure<Value> = Generator<FileStep, Value, FileAnswer>;

/** Runs a procedure to its end. The error of a failed step is thrown into the procedure at its `yield`. */
export async function perform<Value>(files: FileOperations, procedure: FileProcedure<Value>): Promise<Value> {
  let next = procedure.next();
  while (next.done !== true) {
    let answer: FileAnswer;
    try {
      answer = await performStep(files, next.value);
    } catch (error) {
      next = procedure.throw(error);
      continue;
    }
    next = procedure.next(answer);
  }
  return next.value;
}

async function performStep(files: FileOperations, step: FileStep): Promise<FileAnswer> {
  switch (step.do) {
    case 'read':
      return files.read(step.path, step.limitBytes);
    case 'writeSynced':
      await files.writeSynced(step.path, step.bytes);
      return undefined;
    case 'rename':
      await files.rename(step.from, step.to);
      return undefined;
    case 'remove':
      await files.remove(step.path);
      return undefined;
    case 'syncDirectory':
      await files.syncDirectory(step.path);
      return undefined;
  }
}
