/**
 * A CIB as a tree of XML elements that can be changed in place.
 *
 * The typed model (model.ts) is immutable and knows only the parts that Pairbeat interprets. Code that addresses XML
 * elements directly, such as `cibadmin` and `crm_attribute`, copies the document into this tree, edits it, and writes
 * it out again.
 */
import type { RawElement } from './model.ts';

export interface MutableElement {
  name: string;
  attributes: Record<string, string>;
  children: MutableElement[];
  text?: string;
}

export function toMutableTree({ name, attributes, children, text }: RawElement): MutableElement {
  const element = { name, attributes: { ...attributes }, children: children.map(toMutableTree) };
  return text === undefined ? element : { ...element, text };
}

/** Returns the first child with this name. If there is none, it is created with the given attributes. */
export function ensureChild(
  parent: MutableElement,
  name: string,
  attributes: Record<string, string> = {},
): MutableElement {
  const existing = parent.children.find((child) => child.name === name);
  if (existing !== undefined) return existing;
  const created: MutableElement = { name, attributes, children: [] };
  parent.children.push(created);
  return created;
}

export const ensureSection = (root: MutableElement, name: string): MutableElement =>
  name === 'status' || name === 'configuration'
    ? ensureChild(root, name)
    : ensureChild(ensureChild(root, 'configuration'), name);

/** Yields an element and all its descendants in document order, each with its parent. */
export function* walk(
  element: MutableElement,
  parent?: MutableElement,
): Generator<{ readonly at: MutableElement; readonly parent?: MutableElement }> {
  yield parent === undefined ? { at: element } : { at: element, parent };
  for (const child of [...element.children]) yield* walk(child, element);
}

export function findId(root: MutableElement, id: string, names?: readonly string[]): MutableElement | undefined {
  for (const { at } of walk(root))
    if (at.attributes['id'] === id && (names === undefined || names.includes(at.name))) return at;
  return undefined;
}
