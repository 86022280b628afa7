/**
 * `crm_resource --wait` and `--restart`. Both poll the CIB until the scheduler has nothing left to do, or until
 * `--timeout` has passed. The steps of a restart are in `src/admin/restart.ts`.
 */
import { commitCib, readSnapshot } from '../../../admin/cib-session.ts';
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { pendingWorkOf, previewCluster } from '../../../admin/preview/preview.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import { withoutInstanceNumber } from '../../../admin/resources.ts';
import { type RestartSteps, restartResources } from '../../../admin/restart.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { pause } from '../../common/pause.ts';
import { onTermination } from '../../common/termination.ts';
import { usageError } from './argument-checks.ts';
import { requestedNode } from './resource-placement.ts';

const pollMs = 250;
const defaultTimeoutMs = 3_600_000;

/**
 * Returns at once for a CIB in a file, which does not change by itself. `isLive` means that the CIB comes from the
 * running cluster.
 */
export const runWait = (call: Call, cluster: ClusterView): Promise<number> =>
  waitUntilSettled(call, cluster, call.terminal.interrupted);

async function waitUntilSettled(
  call: Call,
  { tree: { source } }: ClusterView,
  interrupted: AbortSignal,
): Promise<number> {
  if (!source.isLive) return exitCodes.ok;
  const deadlineMs = Date.now() + (parseMilliseconds(call.options.get('timeout') ?? '') ?? defaultTimeoutMs);
  for (;;) {
    const snapshot = await readSnapshot(source);
    const preview = snapshot.ok ? previewCluster(snapshot.value.cib) : snapshot;
    if (!preview.ok) return call.failWithProblem(preview.problem);
    // `previewCluster` has run the scheduler without changing anything. `planned` leaves out blocked actions, which
    // would never finish.
    const { inProgress, planned } = pendingWorkOf(preview.value);
    if (inProgress.length === 0 && planned.length === 0) return exitCodes.ok;
    if (interrupted.aborted) return exitCodes.error;
    if (Date.now() >= deadlineMs) return call.fail(exitCodes.timeout);
    await pause(pollMs, interrupted);
  }
}

export async function runRestart(call: Call, cluster: ClusterView, id: string): Promise<number> {
  const { source } = cluster.tree;
  if (!source.isLive) return call.failWithProblem({ code: 'crm-nothing-runs-here', fields: { source: source.name } });
  const resource = withoutInstanceNumber(id);
  const node = requestedNode(call, cluster);
  const activeNodes = locationsOf(cluster.clusterState, resource).map((location) => location.node);
  if (activeNodes.length === 0 || (node !== undefined && !activeNodes.includes(node))) {
    const where = node === undefined ? '' : ` on ${node}`;
    call.printError(`${call.name}: ${id} is not running${where}, so nothing was restarted`);
    return exitCodes.error;
  }
  // A restart changes the `target-role` of the whole clone, so it cannot be limited to one node or instance.
  if (activeNodes.length > 1 && (node !== undefined || resource !== id))
    return usageError(call, `${resource} can only be restarted on all nodes. For one node, use --ban and then --clear`);
  const termination = new AbortController();
  const interrupted = AbortSignal.any([call.terminal.interrupted, termination.signal]);
  const steps: RestartSteps = {
    source,
    interrupted,
    read: () => readSnapshot(source),
    commit: (before, after, options) => commitCib(source, before, after, { tool: call.name, ...options }),
    // `notice` warns that the commit is on this node only. With `isHeldUp`, nothing happens until the peer has it.
    async wait({ notice, isHeldUp }) {
      if (notice !== undefined) call.terminal.error(`${call.name}: ${notice}\n`);
      return isHeldUp ? exitCodes.error : waitUntilSettled(call, cluster, interrupted);
    },
  };
  const before = await steps.read();
  const removeHandlers = onTermination(() => termination.abort());
  // This sets `target-role=Stopped`, waits, restores the former role and waits again. Its value is 0, or the exit code
  // of the wait that failed.
  const restarted = before.ok ? await restartResources(steps, before.value, [resource]) : before;
  removeHandlers();
  return restarted.ok ? restarted.value : call.failWithProblem(restarted.problem);
}
