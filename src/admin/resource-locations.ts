/**
 * Reports where a resource is active and which options apply to it, as the scheduler reads them from a CIB. Commands
 * use this to find the node to move a resource away from, and to check that a change has had its effect.
 */
import { derived } from '../core/base/derived.ts';
import type { Cib } from '../core/cib/model.ts';
import { append } from '../core/scheduler/collections.ts';
import { type ClusterState, promoted, type Resource } from '../core/scheduler/model.ts';
import { primitivesOf } from '../core/scheduler/resource-queries.ts';
import { previewCluster } from './preview/preview.ts';
import { outermostParentOf, withoutInstanceNumber } from './resources.ts';

export interface ResourceLocation {
  readonly node: string;
  readonly isPromoted: boolean;
}

/** Returns the scheduler's resource with this ID or, for a resource inside a clone, all of its instances. */
export function instancesOf({ resourceById }: ClusterState, id: string): readonly Resource[] {
  const resource = resourceById.get(id);
  if (resource !== undefined) return [resource];
  return instancesById(resourceById).get(id) ?? [];
}

const instancesById = derived((resources: ClusterState['resourceById']): ReadonlyMap<string, readonly Resource[]> => {
  const instances = new Map<string, Resource[]>();
  for (const instance of resources.values()) append(instances, withoutInstanceNumber(instance.id), instance);
  return instances;
});

/** Returns the nodes on which a resource, or any member of it, is active. An unknown resource has none. */
export function locationsOf(cluster: ClusterState, id: string): readonly ResourceLocation[] {
  const locations = new Map<string, ResourceLocation>();
  for (const { active } of instancesOf(cluster, id).flatMap((resource) => primitivesOf(resource)))
    for (const { node, role } of active) {
      const isPromoted = role === promoted || locations.get(node.name)?.isPromoted === true;
      locations.set(node.name, { node: node.name, isPromoted });
    }
  return [...locations.values()];
}

export function clusterStateOf(cib: Cib): ClusterState | undefined {
  const preview = previewCluster(cib);
  return preview.ok ? preview.value.simulation.decision.cluster : undefined;
}

export function locationsIn(cib: Cib, id: string): readonly ResourceLocation[] {
  const cluster = clusterStateOf(cib);
  return cluster === undefined ? [] : locationsOf(cluster, id);
}

export const activeNodesOf = (cib: Cib, id: string): readonly string[] => locationsIn(cib, id).map(({ node }) => node);

/** Returns the options of a resource, including those that it inherits from its parents and the resource defaults. */
export function scheduledOptionsOf(cib: Cib, id: string): Resource['options'] | undefined {
  const cluster = clusterStateOf(cib);
  return cluster === undefined ? undefined : instancesOf(cluster, id)[0]?.options;
}

/** Returns whether the resource is a promotable clone, or part of one. */
export function isPromotable(cib: Cib, id: string): boolean {
  const outermost = clusterStateOf(cib)?.resourceById.get(outermostParentOf(cib, id)?.id ?? id);
  return outermost?.kind === 'clone' && outermost.promotable;
}

/** The role that `crm resource move` moves, and the nodes that have it now. */
export interface MovableRole {
  readonly role: 'Started' | 'Promoted';
  readonly nodes: readonly string[];
}

/** A promotable clone is moved by its promoted role, because its instances usually run on both nodes. */
export function movableRoleOf(cib: Cib, id: string): MovableRole {
  const cluster = clusterStateOf(cib);
  if (cluster === undefined) return { role: 'Started', nodes: [] };
  const resource = cluster.resourceById.get(id);
  const movesPromotedRole = resource?.kind === 'clone' && resource.promotable;
  const locations = locationsOf(cluster, id).filter((location) => !movesPromotedRole || location.isPromoted);
  return { role: movesPromotedRole ? 'Promoted' : 'Started', nodes: locations.map(({ node }) => node) };
}
