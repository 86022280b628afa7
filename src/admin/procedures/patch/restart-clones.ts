/** Stops the replicas and other clones of a node with a short standby, so that they start again with the new programs. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { temporaryLifetimeMs } from '../../../protocol/cib-messages.ts';
import type { ResourceOnNode } from '../../../protocol/cluster-model.ts';
import { setStandby } from '../../drill/open-drill.ts';
import { keepRenewing } from '../../temporary-change.ts';
import { readModel } from '../rolling/ready.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

const stopMsMax = 600_000;

const hasStopped = (there: ResourceOnNode | undefined): boolean =>
  there?.state === 'stopped' || (there?.state === 'failed' && there.isActive === undefined);

/** The standby ends by itself if this command, or its host, dies. */
export async function restartClones(
  context: TaskContext,
  node: string,
  clones: readonly string[],
): Promise<Result<unknown>> {
  const { runDir } = context.pair.directories;
  const renew = (): Promise<Result<unknown>> => setStandby(runDir, node, 'on', temporaryLifetimeMs);
  const begun = await renew();
  if (!begun.ok) return begun;
  const renewal = keepRenewing(renew);
  const stopped = await waitFor<unknown>(context, stopMsMax, async () => {
    const cluster = await readModel(context.pair);
    // Without its peer, the node must serve.
    if (!cluster.ok || cluster.value.nodes.some(({ online }) => !online)) return success(undefined);
    const left = cluster.value.resources.find(({ key, on }) => clones.includes(key) && !hasStopped(on[node]));
    return left === undefined
      ? cluster
      : failure('procedure-step-failed', { node, reason: `${left.key} did not stop.` });
  });
  await renewal.stopRenewing();
  const ended = await setStandby(runDir, node, undefined);
  return stopped.ok ? ended : stopped;
}
