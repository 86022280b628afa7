/** Adds the agents' replication reports to the resources of the cluster's model, and derives their reasons for the verdict. */
import type { Problem } from '../../core/base/result.ts';
import { compareText } from '../../core/base/types.ts';
import type { NodeState } from '../../core/node/state.ts';
import {
  isRedundant,
  isReplicationAttribute,
  parseReplicationReport,
  type ReplicationReport,
  replicationAttribute,
  replicationStates,
} from '../../core/replication/report.ts';
import type { Outlook } from '../../ports/outlook.ts';
import type { Replication, ResourceOnNode } from '../../protocol/cluster-model.ts';
import { replicationFields } from '../../protocol/replication.ts';
import { isActive, reportOn } from './agent-reports.ts';
import { alternativesOf, type ListedResource } from './model-resources.ts';
import { isAffectedOn } from './model-sickness.ts';

/** Hides the configured secrets in a text. */
export type Mask = (text: string) => string;

export function withReplication(
  node: NodeState,
  resources: readonly ListedResource[],
  mask: Mask = (text) => text,
): readonly ListedResource[] {
  const { hidden, peerHidden } = node.attributes;
  if (![...hidden.keys(), ...peerHidden.keys()].some(isReplicationAttribute)) return resources;
  const reported = resources.map((resource) => withReports(node, resource, mask));
  const instancesOf = alternativesOf(node, reported);
  return reported.map((resource) => {
    const replication = replicationOf(resource, instancesOf(resource));
    if (replication === undefined) return resource;
    // The state stays, because the replica has every acknowledged write, and a move depends on that.
    const sick = replication.redundant && resource.servingOn.find((name) => isAffectedOn(node, name, resource));
    const { reportedBy: _, ...rest } = replication;
    const detail = `Writes may fail or hang, because ${sick} is sick.`;
    return { ...resource, replication: sick ? { ...rest, detail } : replication };
  });
}

function withReports(node: NodeState, resource: ListedResource, mask: Mask): ListedResource {
  const on = Object.entries(resource.on).map(([name, there]): [string, ResourceOnNode] => {
    const value = isActive(there) ? reportOn(node, resource, name, replicationAttribute) : undefined;
    return [name, value === undefined ? there : { ...there, replication: parseReplicationReport(value, mask) }];
  });
  return { ...resource, on: Object.fromEntries(on) };
}

type View = Pick<Replication, 'state' | 'isUnprotected' | 'detail' | 'reportedBy'>;

/** `instances` has several entries only for a unique clone. */
function replicationOf(resource: ListedResource, instances: readonly ListedResource[]): Replication | undefined {
  const active = instances.flatMap(({ on }) => Object.entries(on)).filter(([, there]) => isActive(there));
  if (active.every(([, { replication }]) => replication === undefined)) return undefined;
  const rejoin = active.some(([, { replication }]) => replication?.rejoin === 'manual') ? 'manual' : 'automatic';
  if (resource.unchecked)
    return { state: 'unknown', redundant: false, rejoin, detail: 'No monitor runs, so the reports may be old.' };

  const reports = active.flatMap(([reportedBy, there]) => {
    const report = currentReport(there);
    return report === undefined ? [] : [{ ...report, reportedBy }];
  });
  const [worst] = reports.sort(worstFirst);
  // An agent's own reason says more than a missing report.
  const gap = worst === undefined || isRedundant(worst.state) ? gapIn(resource, active) : undefined;
  const { state, isUnprotected, detail, reportedBy }: View = gap ?? worst ?? { state: 'unknown' };
  const figures = (['lagBytes', 'lagSeconds', 'progressPercent'] as const).flatMap((name) => {
    const values = reports.flatMap((report) => (report.state === state ? (report[name] ?? []) : []));
    return values.length === 0 ? [] : [[name, Math.max(...values)] as const];
  });
  return {
    state,
    redundant: isRedundant(state),
    rejoin,
    ...Object.fromEntries(figures),
    ...(isUnprotected && { isUnprotected }),
    ...(detail !== undefined && { detail }),
    ...(reportedBy !== undefined && { reportedBy }),
  };
}

function currentReport({ role, replication }: ResourceOnNode): ReplicationReport | undefined {
  const otherRole = role === 'promoted' ? 'replica' : 'primary';
  return role !== undefined && replication?.role === otherRole ? undefined : replication;
}

/** The last comparison makes both nodes choose the same report. */
const worstFirst = (left: View, right: View): number =>
  replicationStates.indexOf(right.state) - replicationStates.indexOf(left.state) ||
  Number(left.isUnprotected === true) - Number(right.isUnprotected === true) ||
  Number(left.detail === undefined) - Number(right.detail === undefined) ||
  compareText(left.reportedBy ?? '', right.reportedBy ?? '');

/** Returns why good reports are not enough: an agent notices the loss of its peer only in its next monitor. */
function gapIn(
  { clone, on }: ListedResource,
  active: readonly (readonly [string, ResourceOnNode])[],
): View | undefined {
  const names = Object.keys(on).sort();
  const absent = names.find((name) => !active.some(([node]) => node === name));
  if (clone !== undefined && absent !== undefined)
    return { state: 'disconnected', detail: `No instance is known to run on ${absent}.` };
  const silent = names.find((name) => active.some(([node, there]) => node === name && !currentReport(there)));
  if (silent === undefined) return undefined;
  return { state: 'unknown', detail: `The agent on ${silent} has not reported since its start or change of role.` };
}

/** Returns what the loss of a node means for the data, or else `other`, which is any other obstacle to a failover. */
export function withReplicationObstacle(
  { replication, servingOn, on }: ListedResource,
  lost: string,
  other: Problem | undefined,
): Problem | undefined {
  if (replication === undefined || replication.redundant || !servingOn.includes(lost)) return other;
  const [survivor = '', there] = Object.entries(on).find(([name]) => name !== lost) ?? [];
  // Of a running replica, the scheduler knows only that it has no promotion score. The agent knows why.
  const isVague = other?.code === 'survival-refused' && there !== undefined && isActive(there);
  if (other !== undefined && other.code !== 'survival-unknown' && !isVague) return other;
  return { code: 'survival-replication', fields: { lost, survivor, ...replicationFields(replication) } };
}

/** Gives the agent's reason for each resource that the scheduler can promote nowhere. */
export function missingPrimaries(resources: readonly ListedResource[], outlook: Outlook | undefined): Problem[] {
  const served = new Set(resources.flatMap(({ clone, servingOn }) => (servingOn.length > 0 ? [clone] : [])));
  return resources.flatMap(({ key, clone, promotable, replication }) => {
    if (!promotable || served.has(clone) || !Object.hasOwn(outlook?.idle ?? {}, key)) return [];
    if (replication?.reportedBy === undefined || replication.redundant) return [];
    return [{ code: 'replication-no-primary', fields: { resource: key, ...replicationFields(replication) } }];
  });
}
