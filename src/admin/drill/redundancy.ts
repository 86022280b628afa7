/** The wait of a drill for replicas. A move without a current replica would lose writes. */
import { failure, type Result, success } from '../../core/base/result.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import { lostRedundancy } from '../replication.ts';
import { newFailureOn } from './plan.ts';
import type { RoundContext } from './switchover.ts';

/** Returns the resources of the round that report their replication and serve on the peer. */
export function replicatedAway({ round, before }: RoundContext, now: ClusterModel): ClusterResource[] {
  const away = now.resources.filter(({ key, servingOn }) => round.keys.includes(key) && servingOn.includes(round.to));
  return before.resources.filter(({ key, replication }) => replication && away.some((moved) => moved.key === key));
}

/** Waits before the way back. An interruption does not end this wait, because the way back is always taken. */
export function waitForSafeReturn(context: RoundContext, moved: ClusterModel): Promise<Result<ClusterModel>> {
  const away = replicatedAway(context, moved);
  return waitWhileLacking(context, ({ resources }) =>
    resources.filter(
      ({ id, key, replication }) => !replication?.redundant && away.some((one) => one.id === id && one.key === key),
    ),
  );
}

/** Waits at the end of a round, also for replicas that were only stopped by it. */
export function waitForRedundancy(context: RoundContext, interrupted: AbortSignal): Promise<Result<ClusterModel>> {
  return waitWhileLacking(context, (now) => lostRedundancy(context.before.resources, now.resources), interrupted);
}

async function waitWhileLacking(
  { before, watch }: RoundContext,
  lacking: (now: ClusterModel) => readonly ClusterResource[],
  interrupted?: AbortSignal,
): Promise<Result<ClusterModel>> {
  let missing: Result<never> | undefined;
  const waited = await watch.until('a current replica', (now) => {
    const resources = lacking(now);
    const [first] = resources;
    if (first === undefined) return success(undefined);
    missing = failure('drill-no-redundancy', { resource: first.key, state: first.replication?.state ?? '' });
    const hasFailed =
      resources.some(({ replication }) => replication?.state === 'failed') ||
      now.nodes.some(({ name }) => newFailureOn(before, { ...now, resources }, name));
    return hasFailed || interrupted?.aborted ? missing : undefined;
  });
  return !waited.ok && waited.problem.code === 'drill-timeout' ? (missing ?? waited) : waited;
}
