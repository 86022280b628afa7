/** Waits until a node could take over every service. Warnings, such as differences between the hosts, do not count. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ClusterModel } from '../../../protocol/cluster-model.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import { isChanging } from '../../drill/plan.ts';
import { obstacleToMove } from '../../everyday/obstacles.ts';
import { isManaged, isProbing, peerOf, type Unit, unitsOf } from '../../everyday/units.ts';
import { checkReadiness } from '../../readiness.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

export async function readModel(pair: RunningPair): Promise<Result<ClusterModel>> {
  const status = await pair.status();
  return status.ok ? success(modelOf(status.value)) : status;
}

export const servedOnlyBy = (cluster: ClusterModel, node: string): Unit[] =>
  unitsOf(cluster).filter(({ nodes }) => nodes.join() === node);

export function checkReady(cluster: ClusterModel, node: string): Result<ClusterModel> {
  if (!cluster.nodes.some(({ name, online }) => name === node && online))
    return failure('procedure-node-unavailable', { node, state: 'offline' });
  const obstacle = obstacleToMove(cluster, servedOnlyBy(cluster, peerOf(cluster, node)).filter(isManaged), node);
  if (obstacle !== undefined) return failure('move-refused', { ...obstacle, node });
  return isProbing(cluster) || cluster.resources.some(isChanging)
    ? failure('procedure-step-failed', { node, reason: 'Resources are still being probed, started or stopped.' })
    : success(cluster);
}

export async function waitUntilReady(
  context: TaskContext,
  node: string,
  timeoutMs: number,
): Promise<Result<ClusterModel>> {
  await checkReadiness(context.pair.directories.runDir);
  return waitFor(context, timeoutMs, async () => {
    const cluster = await readModel(context.pair);
    return cluster.ok ? checkReady(cluster.value, node) : cluster;
  });
}
