/**
 * One version becomes durable: what must be kept aside first, then its file in the ring, then cib.xml. Only when all that is done
 * is it the current one, is anybody told, or is anything else begun. A ring file that could not be written is taken away again, so
 * that what was refused does not come back after a restart; where even that fails, the answer says that nobody can know.
 */
import type { Problem } from '../../base/result.ts';
import {
  currentFile,
  entriesOf,
  fileOf,
  isLostFile,
  isRingFile,
  lostFiles,
  nextFile,
  rejectedFile,
  ringFiles,
  surplusFile,
} from './file-layout.ts';
import type { LoadedVersion } from './load.ts';
import {
  currentDigest,
  type JobPurpose,
  report,
  type StoreState,
  type StoreStep,
  type Write,
  type WriteJob,
} from './state.ts';

/** How it ended. `uncertain`: it failed, and yet the version may be there after a restart. */
export type JobResult =
  | { readonly ok: true }
  | { readonly ok: false; readonly problem: Problem; readonly isUncertain: boolean };

/** `aside`: versions that lose to this one and are kept to go back to. */
export function beginWriteJob(
  step: StoreStep,
  purpose: JobPurpose,
  next: LoadedVersion,
  versionsToKeep: readonly LoadedVersion[] = [],
): void {
  const { state } = step;
  const ring = nextFile(state.files, ringFiles, protectedDigests(state, next));
  start(step, { purpose, next, versionsToKeep }, [
    ...rejectedWrite(state),
    ...versionsToKeep.flatMap((lost) => lostWrite(state, lost)),
    { name: ring, bytes: next.bytes, entry: next.entry, isRequired: true },
    { name: currentFile, bytes: next.bytes, entry: undefined, isRequired: false },
  ]);
}

/** What a start found wrong with the files of the current version. */
export function beginRepair(step: StoreStep, current: LoadedVersion): void {
  const { state } = step;
  const isInRing = fileOf(state.files, current.entry.digest, isRingFile) !== undefined;
  const ring = nextFile(state.files, ringFiles, protectedDigests(state, current));
  start(step, { purpose: { kind: 'repair' }, next: current, versionsToKeep: [] }, [
    ...rejectedWrite(state),
    ...(isInRing ? [] : [{ name: ring, bytes: current.bytes, entry: current.entry, isRequired: true }]),
    { name: currentFile, bytes: current.bytes, entry: undefined, isRequired: false },
  ]);
}

/** The work that is over, with its result; `undefined` while it goes on. */
export function onWritten(step: StoreStep, id: number, failed: Problem | undefined): [WriteJob, JobResult] | undefined {
  const { job: work, options } = step.state;
  if (work === undefined || work.id !== id) return undefined;
  const problem = failed && { code: failed.code, fields: { ...failed.fields, node: options.node } };
  const result = work.failed === undefined ? afterWrite(step, work, problem) : afterRollback(work.failed, problem);
  if (result === undefined) return undefined;
  step.state.job = undefined;
  return [work, result];
}

function start(step: StoreStep, task: Pick<WriteJob, 'purpose' | 'next' | 'versionsToKeep'>, writes: Write[]): void {
  const work: WriteJob = { ...task, writes, at: 0, id: 0, failed: undefined };
  step.state.job = work;
  emit(step, work, writes[0]!);
}

function emit({ state, effects }: StoreStep, work: WriteJob, { name, bytes }: Pick<Write, 'name' | 'bytes'>): void {
  work.id = state.nextId++;
  effects.push(
    bytes === undefined ? { type: 'remove', id: work.id, name } : { type: 'replace', id: work.id, name, bytes },
  );
}

function afterWrite(step: StoreStep, work: WriteJob, problem: Problem | undefined): JobResult | undefined {
  const { state } = step;
  const write = work.writes[work.at]!;
  if (problem === undefined) recordWrite(state, write);
  else if (write.isRequired) return afterRequiredWriteFailed(step, work, write, problem);
  else report(step, problem);
  work.at += 1;
  if (work.at === work.writes.length) work.writes.push(...surplusRemoval(state, work.next, problem));
  const next = work.writes[work.at];
  if (next === undefined) return { ok: true };
  emit(step, work, next);
  return undefined;
}

function afterRequiredWriteFailed(
  step: StoreStep,
  work: WriteJob,
  write: Write,
  problem: Problem,
): JobResult | undefined {
  const { state } = step;
  if (problem.fields['unchanged'] === true) return { ok: false, problem, isUncertain: false };
  state.files.delete(write.name);
  if (!isRingFile(write.name)) return { ok: false, problem, isUncertain: false };
  // Its number may have been used, whatever happens now.
  state.skipped += 1;
  work.failed = problem;
  emit(step, work, { name: write.name, bytes: undefined });
  return undefined;
}

function afterRollback(failed: Problem, problem: Problem | undefined): JobResult {
  return { ok: false, problem: failed, isUncertain: problem !== undefined };
}

function recordWrite({ files }: StoreState, { name, bytes, entry }: Write): void {
  if (bytes === undefined) files.delete(name);
  else if (entry !== undefined && (isRingFile(name) || isLostFile(name)))
    files.set(name, { entry, bytes: bytes.length });
}

/**
 * The current version, the one that comes back if nobody confirms it, and the one at which the peer stands. Without that last one, a
 * peer that is merely far behind would look as if it had committed alone, and its old version could win the settlement.
 */
function protectedDigests(state: StoreState, { entry }: LoadedVersion): readonly string[] {
  const lastShared = entriesOf(state.files, isRingFile).find(({ alone }) => alone === undefined);
  const atPeer = [state.lastAtPeer, lastShared?.digest ?? ''];
  return [currentDigest(state), entry.digest, entry.trial?.before ?? '', ...atPeer];
}

/** Nothing more is tried on a disk that has just failed. */
function surplusRemoval(state: StoreState, next: LoadedVersion, problem: Problem | undefined): readonly Write[] {
  const name = problem === undefined ? surplusFile(state.files, protectedDigests(state, next)) : undefined;
  return name === undefined ? [] : [{ name, bytes: undefined, entry: undefined, isRequired: false }];
}

/** Somebody else's cib.xml is kept before it is replaced, or it is not replaced. */
function rejectedWrite({ rejected }: StoreState): readonly Write[] {
  return rejected === undefined ? [] : [{ name: rejectedFile, bytes: rejected, entry: undefined, isRequired: true }];
}

function lostWrite({ files }: StoreState, { entry, bytes }: LoadedVersion): readonly Write[] {
  if (fileOf(files, entry.digest, isLostFile) !== undefined) return [];
  return [{ name: nextFile(files, lostFiles, []), bytes, entry, isRequired: true }];
}
