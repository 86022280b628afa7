/** Where things are, as the status of a configuration says it. */
import type { Cib } from '../core/cib/model.ts';
import { type ClusterState, promoted } from '../core/scheduler/model.ts';
import { primitivesOf } from '../core/scheduler/resource-queries.ts';
import { previewCluster } from './preview/preview.ts';

export interface ResourceLocation {
  readonly node: string;
  readonly isPromoted: boolean;
}

/** Of a group or clone: where its members are. Empty for what runs nowhere or is not there. */
export function locationsOf({ resourceById, primitives }: ClusterState, id: string): readonly ResourceLocation[] {
  const whole = resourceById.get(id);
  const leaves = whole === undefined ? primitives.filter(({ name }) => name === id) : primitivesOf(whole);
  const locations = new Map<string, ResourceLocation>();
  for (const { active } of leaves)
    for (const { node, role: rung } of active) {
      const isPromoted = rung === promoted || locations.get(node.name)?.isPromoted === true;
      locations.set(node.name, { node: node.name, isPromoted });
    }
  return [...locations.values()];
}

export function activeNodesOf(cib: Cib, id: string): readonly string[] {
  const preview = previewCluster(cib);
  return preview.ok ? locationsOf(preview.value.simulation.decision.cluster, id).map(({ node }) => node) : [];
}

/** What a move is about: of a promotable clone the promoted role, as the others run on both nodes anyway. */
export interface MovableRole {
  readonly role: 'Started' | 'Promoted';
  readonly nodes: readonly string[];
}

export function movableRoleOf(cib: Cib, id: string): MovableRole {
  const preview = previewCluster(cib);
  if (!preview.ok) return { role: 'Started', nodes: [] };
  const { cluster } = preview.value.simulation.decision;
  const resource = cluster.resourceById.get(id);
  const isPromotable = resource?.kind === 'clone' && resource.promotable;
  const locations = locationsOf(cluster, id).filter((location) => !isPromotable || location.isPromoted);
  return { role: isPromotable ? 'Promoted' : 'Started', nodes: locations.map(({ node }) => node) };
}
