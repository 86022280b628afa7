/** Waits until a node could take over every service. Warnings, and units that stay with their data, do not count. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ClusterModel } from '../../../protocol/cluster-model.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import { isChanging, isUniqueInstance } from '../../drill/plan.ts';
import { obstacleToMove } from '../../everyday/obstacles.ts';
import { isManaged, isProbing, peerOf, type Unit, unitsOf } from '../../everyday/units.ts';
import { checkReadiness, leavingData } from '../../readiness.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

export async function readModel(pair: RunningPair): Promise<Result<ClusterModel>> {
  const status = await pair.status();
  return status.ok ? success(modelOf(status.value)) : status;
}

export const servedOnlyBy = (cluster: ClusterModel, node: string): Unit[] =>
  unitsOf(cluster).filter(({ nodes }) => nodes.join() === node);

/** The instances of a unique clone stay where they are in a move. */
export const movableFrom = (cluster: ClusterModel, node: string): Unit[] =>
  servedOnlyBy(cluster, node).filter(({ members }) => !members.some(isUniqueInstance));

export function checkReady(model: ClusterModel, node: string): Result<ClusterModel> {
  const cluster = leavingData(model);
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

/** The checks need this long to notice a repair, and an address to trust a carrier after a boot. */
const settleMs = 60_000;
/** A replica may have to copy a large database. */
const replicaWaits = 360;

const isCatchingUp = ({ resources }: ClusterModel): boolean =>
  resources.some(({ replication }) => ['catching-up', 'rewinding', 'copying'].includes(replication?.state ?? ''));

/** Waits for a minute, or for up to six hours while a replica catches up. */
export async function awaitReady(context: TaskContext, node: string): Promise<Result<ClusterModel>> {
  for (let waits = 1; ; waits += 1) {
    const ready = await waitUntilReady(context, node, settleMs);
    if (ready.ok || context.interrupted.aborted || waits === replicaWaits) return ready;
    const cluster = await readModel(context.pair);
    if (!cluster.ok || !(isCatchingUp(cluster.value) || cluster.value.resources.some(isChanging))) return ready;
    context.progress(`Still waiting: ${ready.problem.fields['reason'] ?? node}`);
  }
}
