/**
 * Finds and removes the children of elements while a patch is applied. A patch may change each of thousands of siblings,
 * so they are indexed, and the removed ones are taken out of their lists together.
 */
import type { MutableElement } from '../mutable-tree.ts';
import { commentName } from '../xml/tree.ts';

export class ChildIndex {
  /** For each parent, its children by `keyOf`. The lists are in reverse order, so that the first child is at the end. */
  readonly #indexes = new Map<MutableElement, Map<string, MutableElement[]>>();
  readonly #parentsOfGone = new Set<MutableElement>();
  readonly #gone = new Set<MutableElement>();

  /** Returns the first child with this name and, if one is given, with this ID. */
  find(parent: MutableElement, name: string, id: string | undefined): MutableElement | undefined {
    const candidates = this.#indexOf(parent).get(keyOf(name, id)) ?? [];
    while (candidates.length > 0 && this.#gone.has(candidates.at(-1)!)) candidates.pop();
    return candidates.at(-1);
  }

  /** Returns the comment at a position among the remaining children, or without a position the first comment. */
  findComment(parent: MutableElement, position: number | undefined): MutableElement | undefined {
    const remaining = parent.children.filter((child) => !this.#gone.has(child));
    return remaining.find(({ name }, index) => name === commentName && (position ?? index) === index);
  }

  /** Returns false if the child has been removed before. It stays in `parent.children` until `applyRemovals`. */
  remove(parent: MutableElement, child: MutableElement): boolean {
    if (this.#gone.has(child)) return false;
    this.#gone.add(child);
    this.#parentsOfGone.add(parent);
    return true;
  }

  applyRemovals(): void {
    for (const parent of this.#parentsOfGone)
      parent.children = parent.children.filter((child) => !this.#gone.has(child));
  }

  /** The caller must call this if it changes the ID of a child. */
  forget(parent: MutableElement): void {
    this.#indexes.delete(parent);
  }

  #indexOf(parent: MutableElement): ReadonlyMap<string, MutableElement[]> {
    const known = this.#indexes.get(parent);
    if (known !== undefined) return known;
    const index = new Map<string, MutableElement[]>();
    for (const child of parent.children.toReversed())
      for (const key of new Set([keyOf(child.name, undefined), keyOf(child.name, child.attributes['id'])]))
        if (child.name !== commentName && index.get(key)?.push(child) === undefined) index.set(key, [child]);
    this.#indexes.set(parent, index);
    return index;
  }
}

/** A name in a path cannot contain a slash. */
const keyOf = (name: string, id: string | undefined): string => (id === undefined ? name : `${name}/${id}`);
