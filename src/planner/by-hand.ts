/** What somebody works on with his own hands (`pairbeat unmanage`) is for the policy as if the configuration said is-managed=false. */

import type { Cib, NvSet, Primitive, ResourceDefinition } from '../core/cib/model.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import { nameOf, primitivesById } from './situation.ts';

const handsOff: NvSet = { id: 'by-hand', pairs: [{ id: 'by-hand-managed', name: 'is-managed', value: 'false' }] };

/** The name in the configuration of an instance or its role. */
export const primitiveOf = (key: string): string => nameOf(instanceOf(key));

export function withHandsOff(cib: Cib, names: ReadonlySet<string>): Cib {
  if (names.size === 0) return cib;
  const mark = (primitive: Primitive): Primitive =>
    names.has(primitive.id) ? { ...primitive, meta: [handsOff, ...primitive.meta] } : primitive;
  const marked = <Resource extends ResourceDefinition>(resource: Resource): Resource => {
    if (resource.kind === 'primitive') return mark(resource) as Resource;
    if (resource.kind === 'group') return { ...resource, members: resource.members.map(mark) };
    return resource.kind === 'clone' ? { ...resource, child: marked(resource.child) } : resource;
  };
  return { ...cib, configuration: { ...cib.configuration, resources: cib.configuration.resources.map(marked) } };
}

/** What the configuration does not name any more cannot be marked, and would be stopped as left over: the policy is not told of it. */
export function withoutRemoved(question: CrmQuestion, cib: Cib, names: ReadonlySet<string>): CrmQuestion {
  if (names.size === 0) return question;
  const configured = primitivesById(cib);
  const isTold = ([key]: readonly [string, unknown]): boolean =>
    !names.has(primitiveOf(key)) || configured.has(primitiveOf(key));
  const nodes = question.nodes.map((node) => ({
    ...node,
    resources: Object.fromEntries(Object.entries(node.resources).filter(isTold)),
  }));
  return { ...question, nodes };
}
