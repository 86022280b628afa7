/**
 * The edits of `cibadmin --create`, `--modify`, `--replace` and `--delete`, applied in place to the CIB's XML tree.
 * Elements are matched by their name and ID. The caller validates and commits the result, and turns a `Refusal` into
 * Pacemaker's error.
 *
 * `section` is the value of `--scope`. `ensureSection` returns that section and creates it if necessary. `walk` yields
 * each element of a tree as `at`, with its `parent`.
 */

import { ensureChild, ensureSection, type MutableElement, walk } from '../../../admin/cib-session.ts';
import { applyIncrement } from '../../../core/base/increment.ts';
import type { RawElement } from '../../../core/cib/model.ts';

/**
 * Why an edit is refused: the element `exists` already, its target is `missing`, or the new CIB has an `old` version.
 */
export type Refusal = 'exists' | 'missing' | 'old';

/** The section into which each kind of element goes if `--scope` is not given. */
const sectionOfElement: Readonly<Record<string, string>> = {
  primitive: 'resources',
  group: 'resources',
  clone: 'resources',
  master: 'resources',
  bundle: 'resources',
  template: 'resources',
  rsc_location: 'constraints',
  rsc_colocation: 'constraints',
  rsc_order: 'constraints',
  rsc_ticket: 'constraints',
  cluster_property_set: 'crm_config',
  node: 'nodes',
  tag: 'tags',
  alert: 'alerts',
  'fencing-level': 'fencing-topology',
  node_state: 'status',
};

const sectionNames = new Set([
  ...Object.values(sectionOfElement),
  'rsc_defaults',
  'op_defaults',
  'acls',
  'configuration',
]);

/** Returns a section of a CIB, without creating it. */
export function findSection(root: MutableElement, section: string): MutableElement | undefined {
  const childOf = (parent: MutableElement | undefined, wanted: string) =>
    parent?.children.find(({ name }) => name === wanted);
  return childOf(section === 'status' || section === 'configuration' ? root : childOf(root, 'configuration'), section);
}

/** Returns the elements to process. If the input is a whole section, such as `<resources>`, they are its children. */
function contentOf(input: MutableElement): readonly MutableElement[] {
  return sectionNames.has(input.name) ? input.children : [input];
}

/**
 * Returns the section for a new element: that of `--scope`, the one that encloses it in the input, or its usual one.
 */
function sectionFor(
  root: MutableElement,
  section: string | undefined,
  element: MutableElement,
  input: MutableElement,
): MutableElement | undefined {
  const name = section ?? (input === element ? sectionOfElement[element.name] : input.name);
  return name === undefined ? undefined : ensureSection(root, name);
}

/** With `--scope configuration`, the content of a section such as `<op_defaults>` belongs in that section. */
const narrowScope = (scope: string | undefined, input: MutableElement): string | undefined =>
  scope === 'configuration' && sectionNames.has(input.name) ? input.name : scope;

export function create(root: MutableElement, scope: string | undefined, input: MutableElement): Refusal | undefined {
  const section = narrowScope(scope, input);
  for (const element of contentOf(input)) {
    const place = sectionFor(root, section, element, input);
    // No --scope was given, and this kind of element has no usual section.
    if (place === undefined) return 'missing';
    if (place.children.some((child) => isSame(child, element))) return 'exists';
    place.children.push(element);
  }
  return undefined;
}

/**
 * Merges the input into the elements with the same name and ID. With `mayCreate` (`--allow-create`), an element that
 * does not exist is added instead of being refused.
 */
export function modify(
  root: MutableElement,
  scope: string | undefined,
  input: MutableElement,
  mayCreate: boolean,
): Refusal | undefined {
  const section = narrowScope(scope, input);
  if (input.name === 'cib') {
    merge(root, input);
    return undefined;
  }
  for (const element of contentOf(input)) {
    const existing = find(section === undefined ? root : ensureSection(root, section), element);
    if (existing !== undefined) merge(existing, element);
    // What is new inside a section that exists is added to it, like the new child of any other element.
    else if (element !== input && findSection(root, input.name) !== undefined)
      ensureSection(root, input.name).children.push(element);
    else if (!mayCreate) return 'missing';
    else if (create(root, section, element) !== undefined) return 'missing';
  }
  return undefined;
}

/** Merges the input into its like below `place`, or with `mayCreate` adds it there. Returns false if it did neither. */
export function mergeBelow(place: MutableElement, input: MutableElement, mayCreate: boolean): boolean {
  const existing = find(place, input);
  if (existing !== undefined) merge(existing, input);
  else if (mayCreate) place.children.push(input);
  return existing !== undefined || mayCreate;
}

/** Replaces the whole CIB, a whole section or one element, depending on what the input is. */
export function replace(root: MutableElement, section: string | undefined, input: MutableElement): Refusal | undefined {
  if (input.name === 'cib') {
    if (isOlder(input, root)) return 'old';
    Object.assign(root, { attributes: { ...root.attributes, ...input.attributes }, children: input.children });
    return undefined;
  }
  if (input.name === section || (section === undefined && sectionNames.has(input.name))) {
    const place = ensureSection(root, input.name);
    Object.assign(place, { attributes: input.attributes, children: input.children });
    return undefined;
  }
  const existing = find(section === undefined ? root : ensureSection(root, section), input);
  if (existing === undefined) return 'missing';
  Object.assign(existing, { attributes: input.attributes, children: input.children });
  return undefined;
}

/**
 * Deletes the first element that has the input's name and attributes. As in Pacemaker, it is no error if there is none.
 */
export function remove(root: MutableElement, section: string | undefined, input: MutableElement): void {
  const place = section === undefined ? root : findSection(root, section);
  if (place === undefined) return;
  // An empty section stands for itself.
  for (const element of input.children.length === 0 ? [input] : contentOf(input))
    for (const { at, parent } of walk(place)) {
      const hasAttributes = Object.entries(element.attributes).every(([name, value]) => at.attributes[name] === value);
      if (parent === undefined || at.name !== element.name || !hasAttributes) continue;
      parent.children.splice(parent.children.indexOf(at), 1);
      break;
    }
}

function find(place: MutableElement, input: MutableElement): MutableElement | undefined {
  for (const { at } of walk(place)) if (isSame(at, input)) return at;
  return undefined;
}

const isSame = (first: MutableElement, other: MutableElement): boolean =>
  first.name === other.name && first.attributes['id'] === other.attributes['id'];

/** Returns a text that is equal for the elements that `isSame` matches. */
const keyOf = ({ name, attributes }: MutableElement): string => JSON.stringify([name, attributes['id']]);

/**
 * Merges `input` into `existing`. The input's attributes win, children with the same name and ID are merged, and others
 * are added.
 */
export function merge(existing: MutableElement, input: MutableElement): void {
  // A value such as `value++` or `value+=5` is added to the existing one.
  for (const [name, value] of Object.entries(input.attributes))
    existing.attributes[name] = applyIncrement(name, value, existing.attributes[name]);
  const known = new Map(existing.children.map((child) => [keyOf(child), child] as const).reverse());
  for (const child of input.children) {
    const same = known.get(keyOf(child));
    if (same !== undefined) merge(same, child);
    else if (sectionNames.has(child.name)) merge(ensureChild(existing, child.name), child);
    else {
      existing.children.push(child);
      known.set(keyOf(child), child);
    }
  }
}

/** Compares the versions of two CIBs, so that an older one does not replace a newer one by accident. */
export function isOlder(
  first: Pick<RawElement, 'attributes'>,
  other: Pick<RawElement, 'attributes'>,
  parts = ['admin_epoch', 'epoch', 'num_updates'],
): boolean {
  for (const name of parts) {
    const difference = Number(first.attributes[name] ?? '0') - Number(other.attributes[name] ?? '0');
    if (difference !== 0) return difference < 0;
  }
  return false;
}
