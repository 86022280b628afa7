/** Finds the elements of any CIB that mutations change, and creates those that are missing. */
import type { Draw } from '../random-cib/draw.ts';
import { childNamed, childrenNamed, type Element, el, everyElement } from '../xml-tree.ts';

/** Changes the CIB and returns a short description, or undefined if there is nothing to change. */
export type Change = (draw: Draw, cib: Element) => string | undefined;

const resourceKinds = new Set(['primitive', 'group', 'clone', 'master']);

/** The section under `configuration`, or `status`. */
export function section(cib: Element, name: string): Element {
  const parent = name === 'status' ? cib : childOf(cib, 'configuration');
  return childOf(parent, name);
}

/** Every resource with the element it is listed in. */
export function resourcesOf(cib: Element): { resource: Element; parent: Element }[] {
  return [...everyElement(section(cib, 'resources'))].flatMap((parent) =>
    parent.children.filter(({ name }) => resourceKinds.has(name)).map((resource) => ({ resource, parent })),
  );
}

export function idOf(element: Element): string {
  return element.attributes['id'] ?? '';
}

/** One of them, or undefined where there are none. */
export function oneOf<T>(draw: Draw, list: readonly T[]): T | undefined {
  return list.length === 0 ? undefined : draw.pick(list);
}

export function remove(parent: Element, child: Element): void {
  parent.children.splice(parent.children.indexOf(child), 1);
}

/** Sets a value in the first set of that kind, and leaves any other sets unchanged. */
export function setPair(owner: Element, kind: string, name: string, value: string): void {
  const sets = childrenNamed(owner, kind);
  const existing = sets.flatMap(({ children }) => children).find(({ attributes }) => attributes['name'] === name);
  if (existing !== undefined) {
    existing.attributes['value'] = value;
    return;
  }
  const id = `changed-${kind}-${idOf(owner) || owner.name}`;
  let set = sets.find(({ attributes }) => attributes['id-ref'] === undefined);
  if (set === undefined) {
    set = el(kind, { id });
    owner.children.unshift(set);
  }
  set.children.push(el('nvpair', { id: `${id}-${name.replace(/[^\w.-]/g, '-')}`, name, value }));
}

/** Sets a transient attribute of a node. */
export function setTransient(state: Element, name: string, value: string): void {
  const id = idOf(state);
  let attributes = childNamed(state, 'transient_attributes');
  if (attributes === undefined) {
    attributes = el('transient_attributes', { id });
    state.children.push(attributes);
  }
  setPair(attributes, 'instance_attributes', name, value);
}

export function nodeStates(cib: Element): Element[] {
  return childrenNamed(section(cib, 'status'), 'node_state');
}

/** Returns the resource histories of a node. */
export function historiesOf(state: Element): Element[] {
  return childrenNamed(childNamed(childNamed(state, 'lrm'), 'lrm_resources'), 'lrm_resource');
}

function childOf(parent: Element, name: string): Element {
  let child = childNamed(parent, name);
  if (child === undefined) {
    child = el(name);
    parent.children.push(child);
  }
  return child;
}
