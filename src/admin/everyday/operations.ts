/** `pairbeat move`, `standby`, `online` and `maintenance` for both modes: each checks, asks for the change, and waits for it. */

import { ask } from '../../client/connection.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { describe } from '../../messages/catalogue.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import { modelOf } from '../../protocol/model-of-status.ts';
import { isUniqueInstance, newFailureOn } from '../drill/plan.ts';
import { unsafeMoves } from '../replication.ts';
import type { Pair } from './mode.ts';
import { obstacleToMove } from './obstacles.ts';
import { waitUntilStable, withPlaces } from './stability.ts';
import { absentFrom, isManaged, namesOf, peerOf, type Unit, unitsOf } from './units.ts';
import { waitUntilIdle } from './wait.ts';

export interface Outcome {
  /** False if the pair was already in the requested state. */
  readonly changed: boolean;
  readonly cluster: ClusterModel;
}

const firstReason = ({ verdict }: ClusterModel): string => verdict.reasons[0]?.text ?? '';

const isInStandby = ({ nodes }: ClusterModel, node: string): boolean =>
  nodes.some(({ name, standby }) => name === node && standby);

export async function move(pair: Pair, units: readonly Unit[], node: string): Promise<Result<Outcome>> {
  const { before, mode } = pair;
  const away = units.filter(({ nodes }) => !nodes.includes(node));
  if (away.length === 0) return success({ changed: false, cluster: before });
  // A unit that is already there must stay, but a clone that serves on both nodes is not concerned.
  const placed = units.filter(({ nodes }) => nodes.length === 1);
  const obstacle = obstacleToMove(before, away, node) ?? mode.obstacleToMove(placed, node);
  if (obstacle !== undefined) return failure('move-refused', { ...obstacle, node });
  const absent = (now: ClusterModel): Unit[] => absentFrom(now, placed, node);
  const moved = await mode.move(placed, node, async () => {
    const idle = await waitUntilIdle(
      pair,
      (now) => absent(now).length === 0 || newFailureOn(before, now, node) !== undefined,
    );
    if (!idle.ok) return idle;
    if (absent(idle.value).length === 0) return waitUntilStable(pair, idle.value, away, node);
    return failure('move-failed', { resources: namesOf(absent(idle.value)), node, reason: firstReason(idle.value) });
  });
  if (!moved.ok) return located(pair, moved.problem, away);
  // The verdict must be that of the final configuration.
  const final = await waitUntilIdle(pair, () => true);
  return final.ok ? success({ changed: true, cluster: final.value }) : final;
}

/** Adds where the units are to a failure of their move. After a failure with a reason, the cluster may take them back. */
async function located(pair: Pair, problem: Problem, units: readonly Unit[]): Promise<Result<never>> {
  const { code, fields } = problem;
  if (!['move-failed', 'move-unstable', 'wait-timeout'].includes(code)) return failure(code, fields);
  if ('reason' in fields) await waitUntilIdle({ ...pair, timeoutMs: Math.min(pair.timeoutMs, 30_000) }, () => true);
  const status = await ask(pair.runDir, 'status', {});
  return status.ok ? withPlaces(problem, modelOf(status.value), units) : failure(code, fields);
}

export async function standby(pair: Pair, node: string, isForced: boolean): Promise<Result<Outcome>> {
  const { before, mode } = pair;
  const peer = peerOf(before, node);
  const changed = !isInStandby(before, node);
  // Without its peer, the node is also needed for the units that it has yet to take over.
  const isAlone = before.nodes.every(({ name, online }) => online === (name === node));
  const needsNode = ({ nodes, members }: Unit): boolean =>
    nodes.join() === node || (isAlone && members.some(({ shouldRun }) => shouldRun));
  const leaving = unitsOf(before).filter((unit) => (isManaged(unit) ? needsNode(unit) : isActiveOn(unit, node)));
  const obstacle = obstacleToMove(before, leaving, peer) ?? mode.obstacleToStandby(leaving, node);
  if (obstacle !== undefined && changed && !isForced) return failure('standby-refused', { ...obstacle, node });
  for (const unsafe of unsafeMoves(before.resources, node)) pair.note(describe(unsafe).what);
  const asked = await mode.setStandby(node, true);
  // A node with a sick disk still hands its resources over, and the outcome of that matters more.
  if (!asked.ok && asked.problem.code !== 'change-not-stored') return asked;
  // The peer may lack room for every instance of a unique clone.
  const expected = obstacle === undefined ? leaving.filter(({ members }) => !members.some(isUniqueInstance)) : [];
  const unmoved = (now: ClusterModel): Unit[] => {
    const staying = unitsOf(now).filter((unit) => isActiveOn(unit, node) && (isManaged(unit) || !isForced));
    return staying.length > 0 ? staying : absentFrom(now, expected, peer);
  };
  const idle = await waitUntilIdle(pair, (now) => isInStandby(now, node) && unmoved(now).length === 0);
  if (!idle.ok) return idle;
  const cluster = idle.value;
  if (!isInStandby(cluster, node)) return failure('command-not-applied', { node });
  const stuck = await failedStopsOn(pair, node);
  if (!stuck.ok) return stuck;
  const resources = stuck.value.join(', ') || namesOf(unmoved(cluster));
  if (resources !== '') return failure('standby-move-failed', { node, resources, reason: firstReason(cluster) });
  const stable = await waitUntilStable(pair, cluster, expected, peer);
  if (stable.ok) return asked.ok ? success({ changed, cluster: stable.value }) : asked;
  return located(pair, { ...stable.problem, fields: { ...stable.problem.fields, standby: node } }, expected);
}

/** The model does not tell a failed stop, after which a resource may still run, from a failed start. */
async function failedStopsOn({ runDir }: Pair, node: string): Promise<Result<string[]>> {
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return status;
  return success(status.value.groups.filter(({ holdings }) => holdings[node] === 'stop-failed').map(({ key }) => key));
}

const isActiveOn = ({ members }: Unit, node: string): boolean =>
  members.some(({ on }) => on[node]?.state === 'running' || on[node]?.isActive === true);

export async function online(pair: Pair, node: string): Promise<Result<Outcome>> {
  const changed = isInStandby(pair.before, node);
  const asked = await pair.mode.setStandby(node, false);
  if (!asked.ok) return asked;
  const idle = await waitUntilIdle(
    pair,
    (now) => !isInStandby(now, node) && (!changed || now.verdict.state !== 'down'),
  );
  if (!idle.ok) return idle;
  if (!isInStandby(idle.value, node)) return success({ changed, cluster: idle.value });
  return failure(pair.mode.name === 'crm' ? 'still-in-standby' : 'command-not-applied', { node });
}

export async function maintenance(pair: Pair, unit: Unit | undefined, isOn: boolean): Promise<Result<Outcome>> {
  const asked = await pair.mode.setMaintenance(unit, isOn);
  if (!asked.ok) return asked;
  const { changed, awaited } = asked.value;
  const pending = (now: ClusterModel): Unit | undefined =>
    unitsOf(now).find((one) => awaited.includes(one.name) && isManaged(one) === isOn);
  const idle = await waitUntilIdle(pair, (now) => pending(now) === undefined);
  if (!idle.ok) return idle;
  const left = pending(idle.value);
  if (left !== undefined) return failure('command-not-applied', { node: left.nodes[0] ?? pair.self });
  return success({ changed, cluster: idle.value });
}
