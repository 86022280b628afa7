/** Seeded pairs of XML documents for tests of patches: a random tree, and the same tree after random edits. */
import type { RawElement } from '../../../../../src/core/cib/model.ts';
import { type MutableElement, toMutableTree, walk } from '../../../../../src/core/cib/mutable-tree.ts';

/**
 * @param isAwkward - also makes what a valid CIB rarely has: like-named siblings with the same ID or none.
 */
export function randomDocuments(seed: number, isAwkward: boolean): readonly [RawElement, RawElement] {
  let state = seed * 7919 + 1;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 8) % limit;
  };
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;
  let count = 0;
  const element = (depth: number): MutableElement => {
    if (below(6) === 0)
      return { name: '#comment', attributes: {}, children: [], text: `note ${isAwkward ? below(2) : count++}` };
    const id = isAwkward && below(4) === 0 ? pick([{}, { id: 'twin' }, { id: "it's" }]) : { id: `e${count++}` };
    const head = {
      name: pick(['group', 'primitive', 'nvpair']),
      attributes: { ...id, value: pick(['1', '<&">', 'ü']) },
    };
    return {
      ...head,
      children: Array.from({ length: below(2 * depth + 1) }, () => element(depth - 1)),
    } as MutableElement;
  };
  const resources = { name: 'resources', attributes: {}, children: Array.from({ length: 6 }, () => element(2)) };
  const before = { name: 'cib', attributes: { admin_epoch: '0', epoch: '3', num_updates: '0' }, children: [resources] };
  const after = toMutableTree(before);
  const parents = () => [...walk(after.children[0]!)].map(({ at }) => at).filter(({ text }) => text === undefined);
  const insert = (parent: MutableElement, children: MutableElement[]) =>
    parent.children.splice(below(parent.children.length + 1), 0, ...children);
  for (let edits = 1 + below(12); edits > 0; edits--) {
    const at = below(3) === 0 ? after.children[0]! : pick(parents());
    const cut = (): MutableElement[] => at.children.splice(below(at.children.length + 1), 1);
    pick<() => unknown>([
      cut,
      () => insert(at, cut()),
      () => at.children.reverse(),
      () => insert(at, [element(1)]),
      () => {
        const moved = cut();
        insert(pick(parents()), moved);
      },
      () => Object.assign(at.attributes, { [pick(['value', 'score'])]: String(below(3)) }),
      () => delete at.attributes['value'],
      () => Object.assign(at, { attributes: Object.fromEntries(Object.entries(at.attributes).reverse()) }),
    ])();
  }
  return [before, after];
}
