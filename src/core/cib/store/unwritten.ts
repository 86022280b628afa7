/**
 * A version of the peer that this node cannot write to its disk. It is durable on the peer, so this node uses it from memory: two nodes
 * with different configurations would start and move nothing. It is never confirmed to the peer and no version is made from it here
 * before it is on this disk. The write is retried with a growing delay, also after the peer has gone.
 */
import type { Problem } from '../../base/result.ts';
import type { LoadedVersion } from './load.ts';
import { quickRetryUs, report, type StoreStep, send, slowRetryUs } from './state.ts';
import { versionText } from './version.ts';
import type { Digest } from './version-file.ts';
import { beginWriteJob } from './write-job.ts';

/** The problems with which a write fails. */
export function isDiskProblem(code: string): boolean {
  return code.startsWith('disk-') || code.startsWith('file-');
}

/** The write of the peer's version `next` has failed, for the first time or again. */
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
  if (before?.version.entry.digest !== digest)
    effects.push({ type: 'unwritten', version, digest, document: next.document });
  if (before === undefined) {
    report(step, problem);
    const fields = { node: state.options.node, version: versionText(version) };
    report(step, { code: 'configuration-unwritten', fields });
  }
  refuse(step, digest, problem);
}

/** Tells the peer that its version is not durable here. */
export function refuse(step: StoreStep, digest: Digest, { code, fields }: Problem): void {
  send(step, { kind: 'refused', digest, code, reason: String(fields['file'] ?? '') });
}

/** The peer offers the version again and waits for the outcome. The file is here already. */
export function catchUpNow({ state, nowUs }: StoreStep): void {
  if (state.unwritten !== undefined) state.unwritten = { ...state.unwritten, retryAtUs: nowUs };
}

/** Retries the write when its time has come, and at once for a commit that waits. The caller has seen that no work is under way. */
export function catchUpIfDue(step: StoreStep, isWaitedFor: boolean): void {
  const { unwritten } = step.state;
  if (unwritten === undefined || (step.nowUs < unwritten.retryAtUs && !isWaitedFor)) return;
  beginWriteJob(step, { kind: 'catch-up' }, unwritten.version, unwritten.versionsToKeep);
}
