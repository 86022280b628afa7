/**
 * Restarts resources, for `crm resource restart` and `crm_resource --restart`. It sets `target-role=Stopped`, waits for
 * the cluster, restores the former target roles, and waits again. The roles are restored even if the first wait fails
 * or is interrupted, so that a failed restart does not leave a resource disabled. If the command dies, the cluster
 * restores them. A role that another command has set meanwhile stays.
 */

import type { CibCommitted, CibSource, CommitRequestOptions } from '../client/cib-source.ts';
import { wasInterrupted } from '../client/interruption.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { type CibSnapshot, type CommitSteps, commitEdit } from './cib-session.ts';
import { activeNodesOf } from './resource-locations.ts';
import { readOption, restoreMeta, setMetaOnResources, withMembers } from './resource-options.ts';
import { expandTags } from './resources.ts';
import { type TemporaryCommits, temporaryChange } from './temporary-change.ts';

/** How a front end reads, commits and waits. */
export interface RestartSteps extends CommitSteps<CibCommitted> {
  readonly source: Pick<CibSource, 'renew'>;
  readonly interrupted: AbortSignal;
  commit(before: CibSnapshot, after: Cib, options?: CommitRequestOptions): Promise<Result<CibCommitted>>;
  /** Waits until the cluster has acted on the commit. Returns 0, or an exit code after it has reported a failure. */
  wait(committed: CibCommitted): Promise<number>;
}

/** Returns the IDs with tags expanded. Fails if a resource is unknown or not running. */
export function restartableResources(cib: Cib, ids: readonly string[]): Result<readonly string[]> {
  const expanded = expandTags(cib, ids);
  if (!expanded.ok) return expanded;
  const resource = expanded.value.find((id) => activeNodesOf(cib, id).length === 0);
  return resource === undefined ? expanded : failure('crm-runs-nowhere', { resource });
}

/** Returns 0 after a restart, or the exit code of the wait that failed. */
export async function restartResources(
  steps: RestartSteps,
  before: CibSnapshot,
  ids: readonly string[],
): Promise<Result<number>> {
  if (await wasInterrupted(steps.interrupted)) return failure('commit-interrupted');
  const change = temporaryChange(steps.source);
  return stopAndStart(steps, before, ids, change).finally(change.stopRenewing);
}

async function stopAndStart(
  steps: RestartSteps,
  before: CibSnapshot,
  ids: readonly string[],
  { begin, end, noteBegun, isOverruled }: TemporaryCommits,
): Promise<Result<number>> {
  const stepsWith = (options: CommitRequestOptions): CommitSteps<CibCommitted> => ({
    read: steps.read,
    commit: (snapshot, after) => steps.commit(snapshot, after, options),
  });
  let stop = { before: before.cib, after: before.cib };
  const stopping = await commitEdit(stepsWith(begin), before, (cib) => {
    const changed = setMetaOnResources(cib, ids, 'target-role', 'Stopped');
    if (changed.ok) stop = { before: cib, after: changed.value };
    return changed;
  });
  if (!stopping.ok) return stopping;
  noteBegun(await steps.read());
  const stopCode = await steps.wait(stopping.value);

  const stopped = await steps.read();
  if (!stopped.ok) return stopped;
  let kept: readonly string[] = [];
  const starting = await commitEdit(stepsWith(end), stopped.value, (cib, reading) => {
    kept = withMembers(stop.before, ids).filter((id) => isOverruled(reading, id));
    return success(restoreMeta(cib, { ...stop, kept }, ids, 'target-role'));
  });
  if (!starting.ok) return starting;
  if (stopCode !== 0) return success(stopCode);
  // The cluster also settles without a stop if the resource is unmanaged or blocked.
  const notStopped = ids.find((id) => activeNodesOf(stopped.value.cib, id).length > 0);
  if (notStopped !== undefined)
    return failure(kept.includes(notStopped) ? 'crm-restart-overruled' : 'crm-restart-not-stopped', {
      resource: notStopped,
    });
  const startCode = await steps.wait(starting.value);
  if (startCode !== 0) return success(startCode);

  const started = await steps.read();
  if (!started.ok) return started;
  const isDown = (id: string): boolean => activeNodesOf(started.value.cib, id).length === 0;
  // The temporary change has ended, so a stop during the start shows only in the configuration.
  const stoppedSince = withMembers(stop.before, ids).filter(
    (id) => isDisabled(started.value.cib, id) && !isDisabled(stop.before, id),
  );
  const keptDown = [...kept, ...(ids.some(isDown) ? stoppedSince : [])].find(isDown);
  if (keptDown !== undefined) return failure('crm-restart-overruled', { resource: keptDown });
  const notStarted = ids.find(isDown);
  return notStarted === undefined ? success(0) : failure('crm-restart-not-started', { resource: notStarted });
}

const isDisabled = (cib: Cib, owner: string): boolean =>
  readOption(cib, { owner, kind: 'meta', name: 'target-role' })?.toLowerCase() === 'stopped';
