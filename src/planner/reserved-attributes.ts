/**
 * Keeps the attributes that the cluster maintains out of the CIB's `<nodes>`. The scheduler would use such a permanent
 * value whenever the node has no transient one.
 */
import type { Problem } from '../core/base/result.ts';
import type { Cib, RawElement } from '../core/cib/model.ts';
import { elementsIn, resolveReferences } from '../core/cib/resolve-references.ts';
import { cibToTree } from '../core/cib/xml.ts';
import { mayBelongToCheck, reservationOf } from '../core/node/attributes/reserved-attributes.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';

/** Returns whether `addedReservedAttribute` can find anything. A pair or set without a name may be a reference. */
export const mayHaveReservedAttribute = ({ configuration }: Cib): boolean =>
  configuration.nodes
    .flatMap(({ attributes }) => attributes)
    .some(
      ({ pairs }) =>
        pairs.length === 0 ||
        pairs.some(({ name }) => name === undefined || mayBelongToCheck(name) || reservationOf(name, []) !== undefined),
    );

/** A value that is already stored may stay or be deleted, so that it blocks no other change. */
export function addedReservedAttribute(
  stored: () => RawElement | undefined,
  submitted: Cib,
  situation: CrmQuestion | undefined,
  isRoot: boolean,
): Problem | undefined {
  if (!mayHaveReservedAttribute(submitted)) return undefined;
  const transient = situation?.nodes.map(({ attributes }) => new Map(Object.entries(attributes))) ?? [];
  const before = stored();
  const known = before && permanentAttributes(before);
  for (const [key, name] of permanentAttributes(cibToTree(submitted))) {
    const problem = known?.has(key) ? undefined : reservationOf(name, transient, isRoot);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Returns the names, under keys that also hold the node and the value. */
function permanentAttributes(root: RawElement): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const node of elementsIn(resolveReferences(root)).filter(({ name }) => name === 'node')) {
    const pairs = node.children.flatMap(({ name, children }) => (name === 'instance_attributes' ? children : []));
    for (const { name = '', value } of pairs.map(({ attributes }) => attributes))
      found.set(JSON.stringify([node.attributes['uname'], name, value]), name);
  }
  return found;
}
