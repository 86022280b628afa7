/**
 * Small queries about the resources and nodes of a `ClusterState`: what contains a resource, what it contains, where it
 * runs and whether the cluster may act on it. All stages of the scheduler use them, and so do the planner (the process
 * that runs the scheduler for the daemon) and the status commands.
 *
 * A presence (an entry of `active`) is the state of a primitive on one node where it runs.
 */

import {
  type Clone,
  type Node,
  type Presence,
  type Primitive,
  promoted,
  type Reason,
  type Resource,
  type ResourceOptions,
} from './model.ts';

/** Returns the outermost group or clone that contains `resource`, or `resource` itself if it has no parent. */
export function topLevelOf(resource: Resource): Resource {
  return resource.parent === undefined ? resource : topLevelOf(resource.parent);
}

/**
 * Returns `resource` and its ancestors, innermost first. A setting of a group or clone applies to everything inside it.
 */
export function withParents(resource: Resource): readonly Resource[] {
  return resource.parent === undefined ? [resource] : [resource, ...withParents(resource.parent)];
}

/** Returns the primitives inside `resource`, in order. For a primitive, that is the primitive itself. */
export function primitivesOf(resource: Resource): readonly Primitive[] {
  if (resource.kind === 'primitive') return [resource];
  return resource.kind === 'group' ? resource.members : resource.instances.flatMap(primitivesOf);
}

/** Returns the clone that contains the resource, directly or through a group. */
export function enclosingClone({ parent }: Resource): Clone | undefined {
  if (parent === undefined) return undefined;
  return parent.kind === 'clone' ? parent : enclosingClone(parent);
}

/** Returns whether the resource is an instance of a promotable clone, or a member of such an instance. */
export const isPromotable = (resource: Resource): boolean => enclosingClone(resource)?.promotable === true;

/**
 * Returns the name under which nodes record the resource: `web` for an anonymous instance, `web:1` for a unique one.
 */
export function historyName(resource: Resource): string {
  const clone = enclosingClone(resource);
  return clone === undefined || clone.unique ? resource.id : resource.name;
}

/**
 * Returns where a primitive runs for the purpose of placement. During a live migration, that is still the source node.
 * `migrating` is set on the source's presence, and `arrived` once the target has the resource; from then on the target
 * counts.
 */
export function currentPresence({ active }: Primitive): Presence | undefined {
  return (
    active.find(({ migrating }) => migrating?.arrived === false) ??
    active.find(({ migrating }) => migrating === undefined)
  );
}

/** Returns whether the primitive is active on `node`, in any role. */
export const isActiveOn = ({ active }: Primitive, node: Node | undefined): boolean =>
  active.some((presence) => presence.node === node);

/** Returns whether the primitive currently has the promoted role on any node. */
export const isPromotedNow = ({ active }: Primitive): boolean => active.some(({ role }) => role === promoted);

/**
 * Returns why the cluster must not act on a primitive (blocked, unmanaged or in maintenance), or undefined if it may.
 */
export const untouchableReason = ({ blocked, options }: Primitive): Reason | undefined => blocked ?? options.unmanaged;

/**
 * Returns whether a primitive is blocked by a failure, or frozen by a lost ticket. Other resources cannot rely on it.
 */
export const isBlockedOrFrozen = ({ blocked, options }: Primitive): boolean =>
  blocked !== undefined || options.unmanaged?.rule === 'ticket';

/** Returns whether any primitive inside `resource` has a failure that still needs recovery. */
export const hasFailed = (resource: Resource): boolean =>
  primitivesOf(resource).some(({ active }) => active.some(({ failure }) => failure !== undefined));

/**
 * Returns whether a resource with these options must wait until lost nodes have been fenced (meta attribute
 * `requires`).
 */
export const needsFencing = ({ requires }: ResourceOptions): boolean => requires !== 'nothing' && requires !== 'quorum';

/** Returns whether a node is cleanly offline, so that nothing can still be running there. */
export const hasLeft = ({ online, pending, unclean }: Node): boolean => !online && !pending && !unclean;

/**
 * Returns whether a resource's history on `node` is disregarded when counting the nodes on which it is active. That is
 * so if the node has left, or if the node is unclean and the resource does not require fencing.
 */
export const isDisregarded = (node: Node, options: ResourceOptions): boolean =>
  hasLeft(node) || (node.unclean && !needsFencing(options));
