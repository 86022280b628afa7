/**
 * Marks primitives as unmanaged in the planner's copy of the CIB, before the scheduler runs. The daemon can report a
 * resource as unmanaged although the stored configuration does not say so, for example after `pairbeat unmanage`. The
 * scheduler then sees it with `is-managed=false`. If such a resource is no longer configured, it is hidden from the
 * scheduler instead.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. A question is the daemon's
 * description of both nodes, with their resources by key: the primitive's ID, possibly with an instance number and a
 * suffix for the promoted role.
 */

import type { Cib, NvSet, Primitive, ResourceDefinition } from '../core/cib/model.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import { primitiveIdOf, primitivesById } from './status-section.ts';

const unmanagedMeta: NvSet = { id: 'by-hand', pairs: [{ id: 'by-hand-managed', name: 'is-managed', value: 'false' }] };

/** Returns the ID of the configured primitive for the key of an instance or its promoted role. */
export const primitiveIdOfKey = (key: string): string => primitiveIdOf(instanceOf(key));

/** `names` are the IDs of the primitives. The added set comes first, because the first value of an attribute wins. */
export function withUnmanaged(cib: Cib, names: ReadonlySet<string>): Cib {
  if (names.size === 0) return cib;
  const unmanagePrimitive = (primitive: Primitive): Primitive =>
    names.has(primitive.id) ? { ...primitive, meta: [unmanagedMeta, ...primitive.meta] } : primitive;
  const unmanageResource = <Resource extends ResourceDefinition>(resource: Resource): Resource => {
    if (resource.kind === 'primitive') return unmanagePrimitive(resource) as Resource;
    if (resource.kind === 'group') return { ...resource, members: resource.members.map(unmanagePrimitive) };
    return resource.kind === 'clone' ? { ...resource, child: unmanageResource(resource.child) } : resource;
  };
  return {
    ...cib,
    configuration: { ...cib.configuration, resources: cib.configuration.resources.map(unmanageResource) },
  };
}

/**
 * Hides unmanaged resources that are no longer configured. They cannot be marked, so the scheduler would stop them as
 * orphans.
 */
export function withoutUnmanagedOrphans(question: CrmQuestion, cib: Cib, names: ReadonlySet<string>): CrmQuestion {
  if (names.size === 0) return question;
  const configured = primitivesById(cib);
  const isKept = ([key]: readonly [string, unknown]): boolean =>
    !names.has(primitiveIdOfKey(key)) || configured.has(primitiveIdOfKey(key));
  const nodes = question.nodes.map((node) => ({
    ...node,
    resources: Object.fromEntries(Object.entries(node.resources).filter(isKept)),
  }));
  return { ...question, nodes };
}
