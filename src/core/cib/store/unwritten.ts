/**
 * The part of the configuration store that handles a version from the peer that this node cannot write to its disk.
 *
 * The peer has the version on disk, so this node uses it from memory; otherwise the nodes would have different
 * configurations, and no resource would start or move. Until the write succeeds, this node neither acknowledges the
 * version nor creates a version based on it. The write is retried with a growing delay, even after the peer has left.
 *
 * `versionsToKeep` are older versions that must be saved with the new one, such as the one to restore if a commit made
 * with `--confirm` is not confirmed in time.
 *
 * The store performs no I/O itself. A `StoreStep` is its handling of one event: the state, the time, and the effects
 * that the caller will carry out. `report` adds a problem to those effects, and `send` a message to the peer.
 */
import type { Problem } from '../../base/result.ts';
import type { LoadedVersion } from './load.ts';
import { quickRetryUs, report, type StoreStep, send, slowRetryUs } from './state.ts';
import { versionText } from './version.ts';
import type { Digest } from './version-file.ts';
import { beginWriteJob } from './write-job.ts';

/** Returns whether a problem code describes a failed write. */
export function isDiskProblem(code: string): boolean {
  return code.startsWith('disk-') || code.startsWith('file-');
}

/** Activates the peer's version `next` from memory after its write has failed, and schedules the next attempt. */
export function keepUnwritten(
  step: StoreStep,
  next: LoadedVersion,
  versionsToKeep: readonly LoadedVersion[],
  problem: Problem,
): void {
  const { state, nowUs, effects } = step;
  const before = state.unwritten;
  const delayUs = before === undefined ? quickRetryUs : Math.min(2 * before.delayUs, slowRetryUs);
  state.unwritten = { version: next, versionsToKeep, problem, delayUs, retryAtUs: nowUs + delayUs };
  const { version, digest } = next.entry;
  // This effect announces that the version is now active. A failed retry of the same version does not repeat it.
  if (before?.version.entry.digest !== digest)
    effects.push({ type: 'unwritten', version, digest, document: next.document });
  // Only the first failure is reported, so that the retries do not repeat the messages.
  if (before === undefined) {
    report(step, problem);
    const fields = { node: state.options.node, version: versionText(version) };
    report(step, { code: 'configuration-unwritten', fields });
  }
  refuse(step, digest, problem);
}

/** Tells the peer that this node could not store its version. */
export function refuse(step: StoreStep, digest: Digest, { code, fields }: Problem): void {
  send(step, { kind: 'refused', digest, code, reason: String(fields['file'] ?? '') });
}

/** Makes the retry due at once, because the peer has offered the version again and waits for the result. */
export function catchUpNow({ state, nowUs }: StoreStep): void {
  if (state.unwritten !== undefined) state.unwritten = { ...state.unwritten, retryAtUs: nowUs };
}

/**
 * Retries the write if it is due, or if a commit is waiting for it. The caller ensures that no write job is running.
 */
export function catchUpIfDue(step: StoreStep, isWaitedFor: boolean): void {
  const { unwritten } = step.state;
  if (unwritten === undefined || (step.nowUs < unwritten.retryAtUs && !isWaitedFor)) return;
  // A write job is the sequence of file writes for one version. `catch-up` marks it as a retry of this kind.
  beginWriteJob(step, { kind: 'catch-up' }, unwritten.version, unwritten.versionsToKeep);
}
