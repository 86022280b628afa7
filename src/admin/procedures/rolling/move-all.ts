/** Moves every service to one node, as `pairbeat move` does. The cluster removes the constraints if the command dies. */
import { type Result, success } from '../../../core/base/result.ts';
import type { ClusterModel } from '../../../protocol/cluster-model.ts';
import { withPair } from '../../everyday/open-pair.ts';
import { move, type Outcome } from '../../everyday/operations.ts';
import { namesOf, type Unit, unitsOf } from '../../everyday/units.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { TaskContext } from '../runner/task.ts';
import { awaitReady, movableFrom, readModel } from './ready.ts';

const timeoutMs = 600_000;

/** A unit with local data stops, until `returnToData` has run. `tool` names the command in the history of the configuration. */
export const moveAllTo = (
  { pair, interrupted, progress }: TaskContext,
  node: string,
  tool: string,
): Promise<Result<Outcome>> =>
  withPair(
    { runDir: pair.directories.runDir, tool, timeoutMs, interrupted, readiness: 'leavesData', note: progress },
    (opened) =>
      move(
        opened,
        pair.nodes.flatMap((name) => movableFrom(opened.before, name)),
        node,
      ),
  );

/** Moves each group back that has been parted from the data of one of its units. */
export async function returnToData(context: TaskContext, tool: string): Promise<Result<unknown>> {
  const { pair, interrupted, progress } = context;
  for (const node of pair.nodes) {
    const partedIn = (cluster: ClusterModel): Unit[] =>
      unitsOf(cluster).filter(
        ({ members, nodes }) =>
          nodes.length > 0 && members.some((one) => one.data?.node === node && !one.servingOn.length && one.shouldRun),
      );
    const before = await readModel(pair);
    if (!before.ok) return before;
    if (partedIn(before.value).length === 0) continue;
    progress(`Moving ${namesOf(partedIn(before.value))} back to the data on ${node} ...`);
    const command = { runDir: pair.directories.runDir, tool, timeoutMs, interrupted, note: progress };
    const moved = await inOrder(
      () => awaitReady(context, node),
      () => withPair(command, (opened) => move(opened, partedIn(opened.before), node)),
    );
    if (!moved.ok) return moved;
  }
  return success(undefined);
}
