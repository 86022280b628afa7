/** Reads the cluster model as units: a line of haresources, or a group, clone or single resource of the CIB. A unit moves as a whole. */
import { failure, type Result, success } from '../../core/base/result.ts';
import type { ClusterModel, ClusterNode, ClusterResource } from '../../protocol/cluster-model.ts';

export interface Unit {
  readonly name: string;
  readonly members: readonly ClusterResource[];
  /** The nodes that serve any member. For a promotable clone, these are the promoted ones. */
  readonly nodes: readonly string[];
}

export function unitsOf({ resources }: ClusterModel): Unit[] {
  const byName = new Map<string, ClusterResource[]>();
  for (const resource of resources) {
    const name = resource.clone ?? resource.group ?? resource.id;
    byName.set(name, [...(byName.get(name) ?? []), resource]);
  }
  return [...byName].map(([name, members]) => ({
    name,
    members,
    nodes: [...new Set(members.flatMap(({ servingOn }) => servingOn))].sort(),
  }));
}

export const namesOf = (named: readonly { readonly name: string }[]): string =>
  named.map(({ name }) => name).join(', ');

export const isManaged = ({ members }: Unit): boolean => members.every(({ managed }) => managed);

/** Finds a unit by its name, or by the name or address of a member. */
export function requireUnit(cluster: ClusterModel, name: string): Result<Unit> {
  const units = unitsOf(cluster);
  const hasMember = ({ members }: Unit): boolean =>
    members.some(({ id, group, address }) => [id, group, address].includes(name));
  const exact = units.find((unit) => unit.name === name);
  const found = exact === undefined ? units.filter(hasMember) : [exact];
  if (found.length > 1) return failure('usage', { reason: `${name} is part of ${namesOf(found)}. Name one of these.` });
  if (found[0] !== undefined) return success(found[0]);
  return failure('resource-unknown', { kind: 'resource', name, names: namesOf(units) || '(none)' });
}

export function requireClusterNode({ nodes }: ClusterModel, name: string): Result<ClusterNode> {
  const node = nodes.find((known) => known.name === name.toLowerCase());
  return node === undefined
    ? failure('resource-unknown', { kind: 'node', name, names: namesOf(nodes) })
    : success(node);
}

export const peerOf = ({ nodes }: ClusterModel, node: string): string =>
  nodes.find(({ name }) => name !== node)?.name ?? '';

/** Returns the units of which a member that was serving does not serve on the node `now`. */
export function absentFrom(now: ClusterModel, units: readonly Unit[], node: string): Unit[] {
  const served = new Set(now.resources.filter(({ servingOn }) => servingOn.includes(node)).map(({ key }) => key));
  return units.filter(({ members }) => members.some(({ key, servingOn }) => servingOn.length > 0 && !served.has(key)));
}

export const isProbing = ({ nodes, resources }: ClusterModel): boolean =>
  nodes.some(({ name, online }) => online && resources.some(({ on }) => on[name]?.state === 'unknown'));
