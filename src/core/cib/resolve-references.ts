/**
 * Replaces each `id-ref` in a CIB tree with the content of its target. The checks of rights use it, because they must
 * judge the values that the scheduler will see, wherever those are written.
 */
import type { RawElement } from './model.ts';

/** Returns the elements that an `id-ref` can name, given the `<cib>` element. */
export function targetsById(root: RawElement): ReadonlyMap<string, RawElement> {
  const byId = new Map<string, RawElement>();
  // As in the scheduler, only the configuration has targets. The IDs in the status section need not even be unique.
  for (const element of root.children.filter(({ name }) => name === 'configuration').flatMap(elementsIn)) {
    const { id } = element.attributes;
    // These elements use `id` to name something else, so they are no targets.
    const isTarget = !['resource_ref', 'obj_ref', 'role', 'acl_target', 'node'].includes(element.name);
    if (id !== undefined && isTarget && !byId.has(id)) byId.set(id, element);
  }
  return byId;
}

/**
 * Returns the `<cib>` element with its references resolved. One without a target, or in a cycle, stays as it is. The
 * result can be exponentially larger, so check the limits first (`limits/limits.ts`).
 */
export function resolveReferences(root: RawElement): RawElement {
  const byId = targetsById(root);
  const resolve = (element: RawElement, followed: readonly string[]): RawElement => {
    const { 'id-ref': reference, ...own } = element.attributes;
    const target = reference === undefined || followed.includes(reference) ? undefined : byId.get(reference);
    if (target === undefined)
      return { ...element, children: element.children.map((child) => resolve(child, followed)) };
    // A pair takes the value of its target, but may give it another name.
    const merged = { ...element, attributes: { ...target.attributes, ...own }, children: target.children };
    return resolve(merged, [...followed, reference!]);
  };
  return resolve(root, []);
}

/** Returns the element and everything in it, in document order. */
export function elementsIn(root: RawElement): RawElement[] {
  const found: RawElement[] = [];
  const visit = (element: RawElement): void => {
    found.push(element);
    for (const child of element.children) visit(child);
  };
  visit(root);
  return found;
}
