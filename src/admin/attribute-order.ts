/** A tree with the attributes of each element in the order in which somebody has written them. */
import type { RawElement } from '../core/cib/model.ts';

/** Elements are the same by name and id; those without an id by their place among their like. */
export function withAttributeOrderOf(typed: RawElement, tree: RawElement): RawElement {
  const known = new Map<string, RawElement>();
  for (const [key, child] of childrenByKey(typed.children)) known.set(key, child);
  const children = childrenByKey(tree.children).map(([key, child]) => {
    const before = known.get(key);
    return before === undefined ? child : withAttributeOrderOf(before, child);
  });
  const names = [...Object.keys(typed.attributes), ...Object.keys(tree.attributes)];
  const attributes = Object.fromEntries(
    names.flatMap((name) => (tree.attributes[name] === undefined ? [] : [[name, tree.attributes[name]] as const])),
  );
  return { ...tree, attributes, children };
}

function childrenByKey(children: readonly RawElement[]): readonly (readonly [string, RawElement])[] {
  const seen = new Map<string, number>();
  return children.map((child) => {
    const name = `${child.name} ${child.attributes['id'] ?? ''}`;
    const count = seen.get(name) ?? 0;
    seen.set(name, count + 1);
    return [`${name} ${count}`, child];
  });
}
