/** Waits for the result of an everyday command. */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import { modelOf } from '../../protocol/model-of-status.ts';
import { isChanging } from '../drill/plan.ts';
import type { Pair } from './mode.ts';

const pollMs = 200;
/** One change can cause another, such as a failback, so a result must last for several polls. */
const confirmingPolls = 3;
/** This outlasts the daemons' repetitions of a lost request. */
const idlePollsMax = 60;

/** Returns the cluster once it is idle and `isDone`, or once it has been idle for so long that nothing more will happen. */
export async function waitUntilIdle(
  { runDir, mode, timeoutMs, interrupted }: Pair,
  isDone: (cluster: ClusterModel) => boolean,
): Promise<Result<ClusterModel>> {
  const deadlineMs = Date.now() + timeoutMs;
  let idlePolls = 0;
  let donePolls = 0;
  while (!interrupted.aborted) {
    const status = await ask(runDir, 'status', {});
    if (!status.ok) return status;
    const cluster = modelOf(status.value);
    const isIdle = !cluster.resources.some(isChanging) && !(await mode.hasPlans(cluster));
    idlePolls = isIdle ? idlePolls + 1 : 0;
    donePolls = isIdle && isDone(cluster) ? donePolls + 1 : 0;
    if (donePolls >= confirmingPolls || idlePolls >= idlePollsMax) return success(cluster);
    if (donePolls === 0 && Date.now() >= deadlineMs) return failure('wait-timeout', { seconds: timeoutMs / 1000 });
    await delay(pollMs);
  }
  return failure('wait-interrupted');
}
