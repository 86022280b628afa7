/**
 * Executes the steps of the product's file procedures on the simulated disk model, with an optional injected failure.
 *
 * A file procedure is a generator that yields steps such as `writeSynced` and `rename`. The cluster simulator (disk.ts)
 * and the simulation of the configuration store each decide when a step happens, and call `resumeProcedure` for it.
 */
import type { FileAnswer, FileProcedure, FileStep } from '../../io/files/file-procedure.ts';
import { type DiskModel, fileError } from './disk-model.ts';
import type { Draw } from './draw.ts';

/**
 * The ways in which a write can fail: no space, an I/O error at the file's fsync or at the directory's fsync, and a
 * read-only file system.
 */
export const writeFailures = ['ENOSPC', 'EIO at fsync', 'EIO at the directory', 'EROFS'] as const;
export type WriteFailure = (typeof writeFailures)[number];

export interface StepEnvironment {
  readonly model: DiskModel;
  readonly draw: Draw;
  /** The failure that is injected into this procedure, if any. */
  readonly failing: WriteFailure | undefined;
}

/**
 * Executes `step`, passes its result or its error to the procedure, and returns the procedure's next step. For
 * `writeSynced`, the caller has already written the bytes to the model, so that the power can fail before the sync.
 */
export function resumeProcedure<Value>(
  procedure: FileProcedure<Value>,
  step: FileStep,
  environment: StepEnvironment,
): IteratorResult<FileStep, Value> {
  let answer: FileAnswer;
  try {
    answer = executeStep(step, environment);
  } catch (error) {
    return procedure.throw(error);
  }
  return procedure.next(answer);
}

function executeStep(step: FileStep, { model, draw, failing }: StepEnvironment): FileAnswer {
  if (failing === 'EROFS' && step.do !== 'read') throw fileError('EROFS');
  switch (step.do) {
    case 'read':
      return model.read(step.path, step.limitBytes);
    case 'writeSynced':
      if (failing === 'ENOSPC') {
        // The disk fills up in the middle of the write, so only the first half of the content stays.
        model.write(step.path, step.bytes.slice(0, step.bytes.length >> 1));
        throw fileError('ENOSPC');
      }
      if (failing === 'EIO at fsync') {
        model.loseUnsynced(step.path, draw);
        throw fileError('EIO');
      }
      model.sync(step.path);
      return undefined;
    case 'rename':
      model.rename(step.from, step.to);
      return undefined;
    case 'remove':
      model.remove(step.path);
      return undefined;
    case 'syncDirectory':
      if (failing === 'EIO at the directory') throw fileError('EIO');
      model.syncDirectory(step.path);
      return undefined;
  }
}
