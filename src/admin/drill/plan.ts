/**
 * Decides from the status whether `pairbeat drill` may run, and what it moves. A drill has one round for each node that
 * serves something alone: the node gives all of that to its peer, and gets it back.
 */
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { unreadyTargets } from '../readiness.ts';
import { emptyingMoves, needsManualRejoin } from '../replication.ts';

export interface DrillPlan {
  readonly mode: 'haresources' | 'crm';
  /** The node on which the command runs and measures. */
  readonly node: string;
  readonly rounds: readonly Round[];
}

export interface Round {
  readonly from: string;
  readonly to: string;
  /** The keys of what moves: haresources lines, or primitives. Of a promotable clone, the promoted role moves. */
  readonly keys: readonly string[];
  readonly addresses: readonly string[];
  /** The keys of those that report their replication. It is absent if there are none. */
  readonly replicated?: readonly string[];
}

export const notReady = (reason: string): Result<never> => failure('drill-not-ready', { reason });

/** Plans the rounds of both nodes, or only that of `onlyNode`. */
export function planDrill(status: StatusReport, onlyNode?: string): Result<DrillPlan> {
  const { cluster, node, resourceManager: mode = 'haresources' } = status;
  if (cluster === undefined) return failure('drill-daemon-too-old');
  const names = cluster.nodes.map(({ name }) => name);
  if (onlyNode !== undefined && !names.includes(onlyNode.toLowerCase()))
    return failure('node-unknown', { node: onlyNode, nodes: names.join(' ') });
  if (status.nodes.some(({ product }) => product === 'heartbeat')) return notReady('The peer runs Heartbeat 3.');
  const obstacle = obstacleOf(cluster);
  const advice = names.flatMap((name) => cleanupAdvice(cluster.resources, name) ?? []).join('. ');
  if (obstacle !== undefined) return notReady(`${obstacle} ${advice}`.trim());
  const rounds = names
    .filter((name) => onlyNode === undefined || name === onlyNode.toLowerCase())
    .map((from) => roundOf(cluster, from))
    .filter(({ keys }) => keys.length > 0);
  if (rounds.length === 0) return failure('drill-nothing-to-move', { nodes: onlyNode ?? names.join(' or ') });
  const manual = cluster.resources
    .filter(needsManualRejoin)
    .find(({ servingOn }) => rounds.some(({ from }) => servingOn.includes(from)));
  if (manual !== undefined) return failure('drill-manual-rejoin', { resource: manual.key, agent: manual.agent });
  return success({ mode, node, rounds });
}

/** A drill is the way to find out whether a finding matters. */
const findingCode = /^(agent-finding$|readiness-|earlier-|survival-not-ready$)/;

/** Each node must be ready, because the resources also return. */
export function unreadyNodeOf(cluster: ClusterModel, { rounds }: DrillPlan): Problem | undefined {
  const moving = cluster.resources.filter(({ key }) => rounds.some(({ keys }) => keys.includes(key)));
  return moving.flatMap((resource) => unreadyTargets({ ...resource, servingOn: [] }))[0] ?? emptyingMoves(moving)[0];
}

/** Returns why no round may begin now, as a sentence. */
export function obstacleOf({ verdict, nodes, resources }: ClusterModel): string | undefined {
  const reason = verdict.reasons.find(({ state, code }) => state === 'down' || !findingCode.test(code));
  if (reason !== undefined) return reason.text;
  if (verdict.reasons.length === 0 && !verdict.canFailOver) return 'The pair cannot fail over.';
  const absent = nodes.find(({ online, standby, maintenance }) => !online || standby || maintenance);
  if (absent !== undefined) return `${absent.name} is offline, in standby or in maintenance.`;
  const unmanaged = resources.find(({ managed, servingOn }) => !managed && servingOn.length > 0);
  if (unmanaged !== undefined) return `${unmanaged.key} is not managed.`;
  const changing = resources.find(isChanging);
  return changing === undefined ? undefined : `${changing.key} is starting or stopping.`;
}

export const isChanging = ({ on }: ClusterResource): boolean =>
  Object.values(on).some(({ state }) => state === 'starting' || state === 'stopping');

/** Such an instance usually just stops while its node is in standby, as that of an anonymous clone does. */
export const isUniqueInstance = ({ clone, key }: ClusterResource): boolean => clone !== undefined && /:\d+$/.test(key);

function roundOf({ nodes, resources }: ClusterModel, from: string): Round {
  const moving = resources.filter(
    (resource) => resource.shouldRun && resource.servingOn.join() === from && !isUniqueInstance(resource),
  );
  const replicated = [...new Set(moving.flatMap(({ key, replication }) => (replication === undefined ? [] : [key])))];
  return {
    from,
    to: nodes.find(({ name }) => name !== from)?.name ?? '',
    keys: [...new Set(moving.map(({ key }) => key))],
    addresses: [...new Set(moving.flatMap(({ address }) => address ?? []))],
    ...(replicated.length > 0 && { replicated }),
  };
}

/** Returns the resources of a round that do not serve on `node`. */
export function missingOn({ resources }: ClusterModel, round: Round, node: string): ClusterResource[] {
  return resources.filter(({ key, servingOn }) => round.keys.includes(key) && !servingOn.includes(node));
}

/** Returns the keys of all resources, clones included, that run elsewhere or in another role than in `before`. */
export function displacedKeys(before: ClusterModel, now: ClusterModel): string[] {
  const placeOf = ({ on }: ClusterResource): string =>
    before.nodes.map(({ name }) => (on[name]?.state === 'running' ? (on[name].role ?? 'running') : '')).join();
  const places = new Map(before.resources.map((resource) => [resource.key, placeOf(resource)]));
  const displaced = now.resources.filter(
    (resource) => places.has(resource.key) && places.get(resource.key) !== placeOf(resource),
  );
  return [...new Set(displaced.map(({ key }) => key))];
}

/** Returns a resource that has failed on `node` since `before`. */
export function newFailureOn(before: ClusterModel, now: ClusterModel, node: string): ClusterResource | undefined {
  const earlier = new Map(before.resources.map(({ key, on }) => [key, on[node]]));
  return now.resources.find(({ key, on }) => {
    const { state, failCount = 0 } = earlier.get(key) ?? {};
    return (on[node]?.state === 'failed' && state !== 'failed') || (on[node]?.failCount ?? 0) > failCount;
  });
}

/** Returns the advice for those of the resources that have failed on `node`, if any has. */
export function cleanupAdvice(resources: readonly ClusterResource[], node: string): string | undefined {
  const failed = resources.filter(({ on }) => on[node]?.state === 'failed' || (on[node]?.failCount ?? 0) > 0);
  const commands = [...new Set(failed.map(({ key }) => `"pairbeat cleanup ${key}"`))];
  return failed.length === 0 ? undefined : `Fix the cause, then run ${commands.join(' and ')} on ${node}`;
}
