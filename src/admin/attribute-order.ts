/**
 * Keeps the order of XML attributes across a commit. The typed CIB model does not record that order, so without this
 * step every change would rewrite unrelated lines, and `crm configure show` would not print what the administrator
 * typed.
 */
import type { RawElement } from '../core/cib/model.ts';

/** The order in which Pacemaker's tools write a new location constraint. Scripts match such lines as text. */
const locationOrder = ['id', 'rsc', 'role', 'node', 'score'];

/** Returns `tree` with the attributes of each element in the order that the same element has in `original`. */
export function withAttributeOrderOf(original: RawElement, tree: RawElement): RawElement {
  const originalChildren = new Map(keyed(original.children));
  const children = keyed(tree.children).map(([key, child]) => {
    const originalChild = originalChildren.get(key);
    if (originalChild !== undefined) return withAttributeOrderOf(originalChild, child);
    return child.name === 'rsc_location' ? withLeadingAttributes(child, locationOrder) : child;
  });
  return { ...withLeadingAttributes(tree, Object.keys(original.attributes)), children };
}

function withLeadingAttributes(element: RawElement, names: readonly string[]): RawElement {
  const leading = names.flatMap((name) => {
    const value = element.attributes[name];
    return value === undefined ? [] : [[name, value] as const];
  });
  return { ...element, attributes: { ...Object.fromEntries(leading), ...element.attributes } };
}

/** Identifies elements by name and ID. Those without an ID are told apart by their position among equals. */
function keyed(children: readonly RawElement[]): readonly (readonly [string, RawElement])[] {
  const counts = new Map<string, number>();
  return children.map((child) => {
    const name = `${child.name} ${child.attributes['id'] ?? ''}`;
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return [`${name} ${count}`, child];
  });
}
