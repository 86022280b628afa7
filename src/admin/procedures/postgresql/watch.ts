/** Waits for the pair to stop the database, to promote it, or to give it a replica. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { resourceWithAddress } from './make-plan.ts';
import type { Pair } from './pair.ts';

export interface Watcher {
  readonly pair: Pick<Pair, 'status' | 'pause'>;
  readonly interrupted?: AbortSignal;
  progress(line: string): void;
}

const pollMs = 250;
/** The agent retries a server that fails to start, and reports that only as the state of the replication. */
const failedMsMax = 15_000;
const stalledMsMax = 180_000;

/** A copy can take hours, so neither it nor a shrinking lag counts towards the time limit. */
async function watch(
  { pair, interrupted, progress }: Watcher,
  id: string,
  goal: string,
  judge: (resource: ClusterResource, status: StatusReport) => 'reached' | 'failed' | 'pending',
): Promise<Result<ClusterResource>> {
  const shown = new Set<string>();
  let failedMs = 0;
  let leastLag = Number.POSITIVE_INFINITY;
  for (let stalledMs = 0; interrupted?.aborted !== true; stalledMs += pollMs) {
    const status = await pair.status();
    if (!status.ok) return status;
    const { cluster, groups } = status.value;
    const resource = cluster?.resources.find((candidate) => candidate.id === id);
    const verdict = resource === undefined ? 'pending' : judge(resource, status.value);
    if (resource !== undefined && verdict === 'reached') return success(resource);
    const { state = '', progressPercent, lagBytes = leastLag, detail } = resource?.replication ?? {};
    const line = `  ${state}${progressPercent === undefined ? '' : `, ${Math.floor(progressPercent / 5) * 5}%`}`;
    if (['copying', 'rewinding', 'catching-up'].includes(state) && !shown.has(line)) progress(line);
    shown.add(line);
    if (state === 'copying' || state === 'rewinding') stalledMs -= pollMs;
    if (lagBytes < leastLag) [leastLag, stalledMs] = [lagBytes, 0];
    if (state === 'failed' && goal !== 'stopped') failedMs += pollMs;
    if (verdict === 'failed' || failedMs >= failedMsMax || stalledMs >= stalledMsMax) {
      const lastFailure = groups.find(({ key }) => key === resource?.key)?.lastFailure;
      return failure('postgresql-not-ready', {
        resource: id,
        goal,
        reason: lastFailure ?? detail ?? cluster?.verdict.reasons[0]?.text ?? 'No cause is known.',
      });
    }
    await pair.pause(pollMs);
  }
  return failure('postgresql-interrupted');
}

const hasFailedToStart = ({ on }: ClusterResource): boolean =>
  Object.values(on).some(({ failCount }) => failCount >= 1_000_000);

export const awaitStop = (watcher: Watcher, id: string): Promise<Result<ClusterResource>> =>
  watch(watcher, id, 'stopped', ({ key }, { groups }) => {
    const states = groups.filter((group) => group.key === key).flatMap(({ holdings }) => Object.values(holdings));
    return states.every((state) => state === 'stopped' || state === 'start-failed') ? 'reached' : 'pending';
  });

export const awaitPrimary = (watcher: Watcher, id: string): Promise<Result<ClusterResource>> =>
  watch(watcher, id, 'been promoted', (resource) => {
    if (resource.servingOn.length > 0) return 'reached';
    return hasFailedToStart(resource) ? 'failed' : 'pending';
  });

export const awaitReplica = (watcher: Watcher, id: string, ip: string): Promise<Result<ClusterResource>> =>
  watch(watcher, id, 'got its address and a synchronous replica', (resource, status) => {
    const hasAddress = resourceWithAddress(status, ip)?.servingOn.some((node) => resource.servingOn.includes(node));
    if (hasAddress && resource.replication?.state === 'synchronous') return 'reached';
    return hasFailedToStart(resource) || !resource.shouldRun ? 'failed' : 'pending';
  });
