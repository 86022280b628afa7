/**
 * The part of the configuration store that writes one version to disk, as a job of several file writes.
 *
 * The job first writes any versions that must be kept, then the new file in the ring (cib-00.xml to cib-63.xml, the
 * recent versions), and then cib.xml. Only after that does the version become current, and no other job starts before.
 * If the ring file cannot be written, it is removed again, so that a refused commit does not reappear after a restart.
 * If that fails too, the result is reported as uncertain.
 */

import type { Problem } from '../../base/result.ts';
import { rollbackDigests } from './confirmation.ts';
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
import { temporaryDigests } from './temporary.ts';

/** The result of a job. `isUncertain` means that it failed, but the version may still be on disk after a restart. */
export type JobResult =
  { readonly ok: true } | { readonly ok: false; readonly problem: Problem; readonly isUncertain: boolean };

/**
 * Starts writing the version `next`. A failed write fails the whole job only if it `isRequired`. The write of cib.xml
 * is not, because the version is committed once it is in the ring.
 * @param versionsToKeep - versions that are saved as `lost-NN.xml` first, so that a user can go back to them.
 */
export function beginWriteJob(
  step: StoreStep,
  purpose: JobPurpose,
  next: LoadedVersion,
  versionsToKeep: readonly LoadedVersion[] = [],
): void {
  const { state } = step;
  // `nextFile` picks an unused name, or else the file of the oldest version that is not protected.
  const ring = nextFile(state.files, ringFiles, protectedDigests(state, next));
  start(step, { purpose, next, versionsToKeep }, [
    ...rejectedWrite(state),
    ...lostWrites(state, next, versionsToKeep),
    { name: ring, bytes: next.bytes, entry: next.entry, isRequired: true },
    { name: currentFile, bytes: next.bytes, entry: undefined, isRequired: false },
  ]);
}

/** Starts rewriting the files of the current version that were missing or damaged at startup. */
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

/** Handles the result of one write. Returns the job and its result if the job has ended, and undefined otherwise. */
export function onWritten(step: StoreStep, id: number, failed: Problem | undefined): [WriteJob, JobResult] | undefined {
  const { job, options } = step.state;
  if (job === undefined || job.id !== id) return undefined;
  const problem = failed && { code: failed.code, fields: { ...failed.fields, node: options.node } };
  // `job.failed` is set if this result is that of removing a ring file whose write had failed.
  const result = job.failed === undefined ? afterWrite(step, job, problem) : afterRollback(job.failed, problem);
  if (result === undefined) return undefined;
  step.state.job = undefined;
  return [job, result];
}

function start(step: StoreStep, task: Pick<WriteJob, 'purpose' | 'next' | 'versionsToKeep'>, writes: Write[]): void {
  const job: WriteJob = { ...task, writes, at: 0, id: 0, failed: undefined };
  step.state.job = job;
  emit(step, job, writes[0]!);
}

function emit({ state, effects }: StoreStep, job: WriteJob, { name, bytes }: Pick<Write, 'name' | 'bytes'>): void {
  job.id = state.nextId++;
  effects.push(
    bytes === undefined ? { type: 'remove', id: job.id, name } : { type: 'replace', id: job.id, name, bytes },
  );
}

function afterWrite(step: StoreStep, job: WriteJob, problem: Problem | undefined): JobResult | undefined {
  const { state } = step;
  const write = job.writes[job.at]!;
  if (problem === undefined) recordWrite(state, write);
  else if (write.isRequired) return afterRequiredWriteFailed(step, job, write, problem);
  else report(step, problem);
  job.at += 1;
  if (job.at === job.writes.length) job.writes.push(...surplusRemoval(state, job.next, problem));
  const next = job.writes[job.at];
  if (next === undefined) return { ok: true };
  emit(step, job, next);
  return undefined;
}

function afterRequiredWriteFailed(
  step: StoreStep,
  job: WriteJob,
  write: Write,
  problem: Problem,
): JobResult | undefined {
  const { state } = step;
  // `unchanged` means that the write failed before it replaced the old file, so there is nothing to undo.
  if (problem.fields['unchanged'] === true) return { ok: false, problem, isUncertain: false };
  // `files` lists the valid version files on disk, and the contents of this one are now unknown.
  state.files.delete(write.name);
  if (!isRingFile(write.name)) return { ok: false, problem, isUncertain: false };
  // The version may have reached the disk, so its number must not be used again.
  state.skipped += 1;
  job.failed = problem;
  emit(step, job, { name: write.name, bytes: undefined });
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
 * Returns the versions that must stay in the ring: the current and the new one, those that a rollback
 * needs, and the peer's. Without the peer's, a peer that is only far behind would seem to have diverged, and its
 * old version could win.
 */
function protectedDigests(state: StoreState, { entry }: LoadedVersion): readonly string[] {
  // `lastAtPeer` is the last version that the peer was known to have. That field does not survive a restart, so also
  // keep the newest version that was made with the peer present, which is one without `alone`.
  const ring = entriesOf(state.files, isRingFile);
  const lastShared = ring.find(({ alone }) => alone === undefined);
  // After a divergence, the peer's version is in no ring file of this node. Only the settlement names it, as its parent
  // or as the loser.
  const settlement = ring.find(
    ({ parent, settled }) => settled !== undefined && ['', parent, settled.lost].includes(state.lastAtPeer),
  );
  const atPeer = [state.lastAtPeer, lastShared?.digest ?? '', settlement?.digest ?? ''];
  return [
    currentDigest(state),
    entry.digest,
    ...rollbackDigests(state.files, entry),
    ...temporaryDigests(entry),
    ...atPeer,
  ];
}

/**
 * Returns a write that removes the oldest unprotected file if the ring takes more than 256 MiB. It is skipped if the
 * last write has just failed.
 */
function surplusRemoval(state: StoreState, next: LoadedVersion, problem: Problem | undefined): readonly Write[] {
  const name = problem === undefined ? surplusFile(state.files, protectedDigests(state, next)) : undefined;
  return name === undefined ? [] : [{ name, bytes: undefined, entry: undefined, isRequired: false }];
}

/** Returns a write that saves a cib.xml from another program. If it fails, cib.xml is not replaced. */
function rejectedWrite({ rejected }: StoreState): readonly Write[] {
  return rejected === undefined ? [] : [{ name: rejectedFile, bytes: rejected, entry: undefined, isRequired: true }];
}

/** Returns the writes that save versions as `lost-NN.xml`, where new commits do not displace them, unless they are there. */
function lostWrites({ files }: StoreState, next: LoadedVersion, versions: readonly LoadedVersion[]): readonly Write[] {
  const writes: Write[] = [];
  for (const { entry, bytes } of versions) {
    if (fileOf(files, entry.digest, isLostFile) !== undefined) continue;
    const names = lostFiles.filter((name) => writes.every((write) => write.name !== name));
    const kept = [next.entry.settled?.lost ?? '', ...rollbackDigests(files, next.entry)];
    writes.push({ name: nextFile(files, names, kept), bytes, entry, isRequired: true });
  }
  return writes;
}
