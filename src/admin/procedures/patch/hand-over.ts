/** Moves the services to a host, and finds out whether they work there. */

import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { type ClusterModel, type ClusterResource, startingCode } from '../../../protocol/cluster-model.ts';
import { type MoveView, openClientView } from '../../drill/client-view.ts';
import { peerOf } from '../../everyday/units.ts';
import { leavingData } from '../../readiness.ts';
import { nodeAsker } from '../../requests.ts';
import { moveAllTo } from '../rolling/move-all.ts';
import { awaitReady, movableFrom, readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { TaskContext } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import type { PatchPlan } from './plan.ts';

const tool = 'pairbeat patch';
const recoveryMsMax = 120_000;

const failedOn = (node: string, resource: string, reason: string): Result<never> =>
  failure('patch-service-failed', { node, resource, reason });

const failedIn = ({ resources }: ClusterModel, node: string): ClusterResource | undefined =>
  resources.find(({ on }) => on[node]?.state === 'failed' || (on[node]?.failCount ?? 0) > 0);

/** Returns the failure of a service that `before` had on either host, and that should serve on `node` now. */
function judge(before: ClusterModel, now: ClusterModel, node: string): Result<void> {
  const reason = now.verdict.reasons[0]?.text ?? '';
  const moved = before.nodes.flatMap(({ name }) => movableFrom(before, name)).flatMap(({ members }) => members);
  const left = now.resources.find(
    ({ key, servingOn }) =>
      !servingOn.includes(node) && moved.some((one) => one.key === key && one.servingOn.length > 0),
  );
  const failed = failedIn(now, node) ?? left;
  return failed === undefined ? success(undefined) : failedOn(node, failed.key, reason);
}

async function viewOf({ pair }: TaskContext, cluster: ClusterModel, to: string): Promise<MoveView | undefined> {
  const from = peerOf(cluster, to);
  // A forced patch leaves a unit with its data, so the requests that pass now cannot all pass after the move.
  if (cluster.resources.some(({ data }) => data?.node === from)) return undefined;
  const moving = movableFrom(cluster, from).flatMap(({ members }) => members);
  const round = { from, to, keys: [], addresses: moving.flatMap(({ address }) => address ?? []) };
  return (await openClientView(nodeAsker(pair.directories.runDir), round))(from, to);
}

/** Asks as a client does, and then follows the monitors for `seconds`. */
async function watch(
  context: TaskContext,
  before: ClusterModel,
  node: string,
  view: MoveView | undefined,
  seconds: number,
): Promise<Result<unknown>> {
  const { pair, interrupted } = context;
  const ended = new AbortController();
  const asking = view?.verify(ended.signal) ?? Promise.resolve(success(undefined));
  try {
    for (let watchedMs = 0; !interrupted.aborted; await pair.pause(500)) {
      const now = await readModel(pair);
      if (!now.ok) return now;
      if (now.value.nodes.some(({ online }) => !online))
        return failure('procedure-node-unavailable', { node, state: 'offline' });
      const judged = judge(before, now.value, node);
      if (!judged.ok) return judged;
      const answered = await Promise.race([asking, pair.pause(0)]);
      if (answered === undefined) continue;
      if (!answered.ok)
        return failedOn(node, String(answered.problem.fields['address']), describeLine(answered.problem));
      const down = leavingData(now.value).verdict.reasons.find(({ state }) => state === 'down');
      if (watchedMs >= seconds * 1000) return down === undefined ? now : failedOn(node, '', down.text);
      watchedMs += 500;
    }
    return failure('procedure-interrupted');
  } finally {
    ended.abort();
  }
}

/** Succeeds once every service works on `node`. */
export async function handOver(context: TaskContext, node: string, seconds: number): Promise<Result<unknown>> {
  const before = await awaitReady(context, node);
  if (!before.ok) return before;
  const view = await viewOf(context, before.value, node);
  const moved = await moveAllTo(context, node, tool);
  if (!moved.ok && moved.problem.code === 'move-unstable')
    return failedOn(node, String(moved.problem.fields['resource']), `${moved.problem.fields['reason']}.`);
  if (!moved.ok && moved.problem.code !== 'move-failed') return moved;
  if (moved.ok && seconds > 0) context.progress(`Watching them on ${node} for ${seconds} s ...`);
  return watch(context, before.value, node, view, seconds);
}

/** Waits for the end of a failover, and fails if a service stays down. */
export const awaitService = (context: TaskContext): Promise<Result<ClusterModel>> =>
  waitFor(context, recoveryMsMax, async () => {
    const cluster = await readModel(context.pair);
    const down =
      cluster.ok &&
      leavingData(cluster.value).verdict.reasons.find(({ state, code }) => state === 'down' || code === startingCode);
    return down ? failure('patch-refused', { reason: `${down.text} ${down.advice}` }) : cluster;
  });

/** Checks that the peer can serve alone, and frees `node`, to which a failover may have brought the services. */
export async function vacate(
  context: TaskContext,
  node: string,
  [first]: PatchPlan['order'],
): Promise<Result<unknown>> {
  const cluster = await readModel(context.pair);
  if (!cluster.ok) return cluster;
  const peer = peerOf(cluster.value, node);
  // The fail counts of the patched host were cleared, so each is a result of the patch.
  const failed = peer === first ? failedIn(cluster.value, peer) : undefined;
  if (failed !== undefined) return failedOn(peer, failed.key, cluster.value.verdict.reasons[0]?.text ?? '');
  const serving = await awaitService(context);
  if (!serving.ok) return serving;
  if (movableFrom(serving.value, node).length > 0) {
    context.progress(`Moving the services to ${peer} first ...`);
    const ready = await awaitReady(context, peer);
    if (!ready.ok) return ready;
  }
  // Even a needless move loads its code, whose files an upgrade of Pairbeat would remove.
  return moveAllTo(context, peer, tool);
}

/** Returns the services to `node`, and fails unless they serve there. */
export async function moveBack(context: TaskContext, node: string): Promise<Result<unknown>> {
  const move = async (): Promise<Result<unknown>> => {
    context.progress(`Moving the services back to ${node} ...`);
    const last = await waitFor(context, recoveryMsMax, async (): Promise<Result<Result<unknown>>> => {
      const tried = await moveAllTo(context, node, tool);
      // Another attempt would interrupt the clients again, or find the services there and hide the failure.
      return tried.ok || tried.problem.code === 'move-unstable' ? success(tried) : tried;
    });
    return last.ok ? last.value : last;
  };
  const returned = await inOrder(
    () => checkOnline(context.pair),
    move,
    () => awaitService(context),
  );
  if (returned.ok) return returned;
  const { code, fields } = returned.problem;
  const reason = code === 'patch-refused' ? String(fields['reason']) : describeLine(returned.problem);
  return failure('patch-not-moved-back', { node, reason });
}

/** A fail count expires, but this record stays in the status until the resource has worked on the node. */
export async function recordFailure({ pair }: TaskContext, node: string, resource: string): Promise<void> {
  await ask(pair.directories.runDir, 'recordDrill', {
    outcome: 'none',
    text: tool,
    results: [{ node, resource, result: 'failed' }],
  });
}
