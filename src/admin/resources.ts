/**
 * Resolves the ID that an administrator has typed to resource definitions. All operations in this folder use it, so
 * they agree on what a resource is: a primitive, group or clone at any depth, but not a constraint or node with that
 * ID. A tag stands for the resources that it lists.
 */
import { derived } from '../core/base/derived.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { finderBy } from '../core/cib/lookup.ts';
import type { Cib, Primitive, ResourceDefinition } from '../core/cib/model.ts';

/** The failure for an unknown name. `kind` is the noun for the message, such as "resource" or "node". */
export const noSuchObject = (id: string, kind = 'object'): Result<never> => failure('crm-no-such-object', { id, kind });

/** Returns the members of a group, or the child of a clone and that child's members. */
export function descendantsOf(resource: ResourceDefinition): readonly ResourceDefinition[] {
  if (resource.kind === 'group') return resource.members;
  return resource.kind === 'clone' ? [resource.child, ...descendantsOf(resource.child)] : [];
}

/** Returns a primitive itself, or the primitives in a group or clone. */
export const primitivesWithin = (resource: ResourceDefinition): readonly Primitive[] =>
  [resource, ...descendantsOf(resource)].filter((part) => part.kind === 'primitive');

export function findDefinition({ configuration }: Cib, id: string): ResourceDefinition | undefined {
  return findById(allDefinitions(configuration.resources), id);
}

const allDefinitions = derived((resources: readonly ResourceDefinition[]) =>
  resources.flatMap((resource) => [resource, ...descendantsOf(resource)]),
);
const findById = finderBy(({ id }: ResourceDefinition) => [id]);
const findByDescendant = finderBy((resource: ResourceDefinition) => descendantsOf(resource).map(({ id }) => id));

/** Returns the resource with this ID, or the resources of the tag with this ID. */
export function resourcesNamed(cib: Cib, id: string): Result<readonly ResourceDefinition[]> {
  const tag = cib.configuration.tags.find((candidate) => candidate.id === id);
  const resources: ResourceDefinition[] = [];
  for (const resourceId of tag?.references ?? [id]) {
    const resource = findDefinition(cib, resourceId);
    if (resource === undefined) return noSuchObject(resourceId, 'resource');
    resources.push(resource);
  }
  return success(resources);
}

/** Returns the IDs with each tag replaced by its resources, and without duplicates. */
export function expandTags(cib: Cib, ids: readonly string[]): Result<readonly string[]> {
  const expanded = new Set<string>();
  for (const id of ids) {
    const resources = resourcesNamed(cib, id);
    if (!resources.ok) return resources;
    for (const resource of resources.value) expanded.add(resource.id);
  }
  return success([...expanded]);
}

/** Returns the top-level clone or group that contains the resource, if there is one. */
export const outermostParentOf = ({ configuration }: Cib, id: string): ResourceDefinition | undefined =>
  findByDescendant(configuration.resources, id);

/** Returns the group and the clone that contain the resource, the innermost first. */
export function parentsOf(cib: Cib, id: string): ResourceDefinition[] {
  const outermost = outermostParentOf(cib, id);
  if (outermost === undefined) return [];
  const inner = descendantsOf(outermost).filter((part) => descendantsOf(part).some((member) => member.id === id));
  return [...inner, outermost];
}

/** Returns the configured ID for the ID of a clone instance: `db:1` becomes `db`. */
export const withoutInstanceNumber = (id: string): string => id.replace(/:\d+$/, '');

/** Returns whether the cluster calls an agent with this action. */
export const isOperationName = (name: string): boolean =>
  /^(monitor|start|stop|promote|demote|notify|migrate_to|migrate_from|reload|reload-agent)$/.test(name);
