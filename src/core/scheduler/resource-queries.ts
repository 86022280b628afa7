/** Small questions that every layer asks of a resource: what it is in, what is in it, where it is, whether to leave it. */
import type { Presence, Primitive, Reason, Resource } from './model.ts';

/** What a resource belongs to in the end: itself, its group or its clone. */
export function topLevelOf(resource: Resource): Resource {
  return resource.parent === undefined ? resource : topLevelOf(resource.parent);
}

/** The resource and what it is in: what is said of a group or clone is said of all that is inside. */
export function withParents(resource: Resource): readonly Resource[] {
  return resource.parent === undefined ? [resource] : [resource, ...withParents(resource.parent)];
}

/** The primitives inside a resource, in order. */
export function primitivesOf(resource: Resource): readonly Primitive[] {
  if (resource.kind === 'primitive') return [resource];
  return resource.kind === 'group' ? resource.members : resource.instances.flatMap(primitivesOf);
}

/** Where a primitive is, as far as its place is concerned: what is half moved is still where it came from. */
export function currentPresence({ active }: Primitive): Presence | undefined {
  return (
    active.find(({ migrating }) => migrating?.arrived === false) ??
    active.find(({ migrating }) => migrating === undefined)
  );
}

/** Why nothing may be done with it. */
export const untouchableReason = ({ blocked, options }: Primitive): Reason | undefined => blocked ?? options.unmanaged;
