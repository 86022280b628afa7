/** What somebody works on with his own hands (`pairbeat unmanage`) is for the policy as if the configuration said is-managed=false. */

import type { Cib, NvSet, Primitive, ResourceDefinition } from '../core/cib/model.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import { primitiveIdOf, primitivesById } from './status-section.ts';

const unmanagedMeta: NvSet = { id: 'by-hand', pairs: [{ id: 'by-hand-managed', name: 'is-managed', value: 'false' }] };

/** The name in the configuration of an instance or its role. */
export const primitiveIdOfKey = (key: string): string => primitiveIdOf(instanceOf(key));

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

/** What the configuration does not name any more cannot be marked, and would be stopped as left over: the policy is not told of it. */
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
