/** Tells the commands that move resources whether the replicas are current, according to the cluster's model. */
import { ask } from '../client/connection.ts';
import type { Problem } from '../core/base/result.ts';
import type { ClusterResource } from '../protocol/cluster-model.ts';
import { unloggedRemedy } from '../protocol/readiness.ts';
import { replicationFields } from '../protocol/replication.ts';
import { unreadyTargets } from './readiness.ts';

/** Returns no resources if the daemon does not answer, so that a warning never keeps a command from working. */
export async function readResources(runDir: string): Promise<readonly ClusterResource[]> {
  const status = await ask(runDir, 'status', { immediately: true });
  return (status.ok && status.value.cluster?.resources) || [];
}

/** Returns a problem for each resource that serves on one node, or on `from`, and would lose data or has no ready peer. */
export function unsafeMoves(resources: readonly ClusterResource[], from?: string): Problem[] {
  return resources
    .filter(({ servingOn }) => servingOn.length === 1 && servingOn[0] === (from ?? servingOn[0]))
    .flatMap((resource) => [
      ...(resource.replication?.redundant === false
        ? [
            {
              code: 'replication-move-unsafe',
              fields: { resource: resource.key, ...replicationFields(resource.replication) },
            },
          ]
        : unreadyTargets(resource)),
      ...emptyingMoves([resource]),
    ]);
}

/** Returns a problem for each database whose move would empty unlogged tables, unless that loss has been accepted. */
export const emptyingMoves = (moved: readonly ClusterResource[]): Problem[] =>
  moved
    .filter(({ hasUnloggedData }) => hasUnloggedData)
    .map(({ id }) => ({ code: 'move-empties-tables', fields: { resource: id, remedy: unloggedRemedy } }));

/** A script is only warned of the other problems. */
export const losesData = ({ code }: Problem): boolean => code === 'move-leaves-data' || code === 'move-empties-tables';

/**
 * Returns whether a former primary stays out until an administrator has copied the data. The stock agent `pgsql` reports
 * nothing, and leaves a lock file at every move. A wrapper of it has the same type.
 */
export const needsManualRejoin = ({ replication, promotable, agent }: ClusterResource): boolean =>
  replication === undefined ? promotable === true && /^ocf:.+:pgsql$/.test(agent) : replication.rejoin === 'manual';

/**
 * Returns the resources that had a current replica `before`, and have none `now`. Without reports, only the promotion
 * score shows that, through the scheduler's answer for the loss of each node.
 */
export function lostRedundancy(before: readonly ClusterResource[], now: readonly ClusterResource[]): ClusterResource[] {
  const survives = ({ survivesLossOf }: ClusterResource): boolean =>
    Object.values(survivesLossOf).every(({ answer }) => answer === 'yes');
  const replicated = before.filter(({ promotable, replication }) => promotable || replication?.redundant);
  return replicated.flatMap((earlier) =>
    now.filter(
      (resource) =>
        resource.key === earlier.key &&
        resource.id === earlier.id &&
        ((earlier.replication?.redundant && !resource.replication?.redundant) ||
          (survives(earlier) && !survives(resource))),
    ),
  );
}
