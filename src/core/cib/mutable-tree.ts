/** A configuration as a tree that is changed in place. */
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

/** The first child of that name, made if need be. */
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

/** Every element, outer ones first, each with the one around it. */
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
