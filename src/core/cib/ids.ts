/**
 * Generates the IDs of CIB elements that the user did not name, such as attribute sets, nvpairs and operations.
 *
 * An ID is the parent's ID plus the element's kind or name, for example `vip-instance_attributes-ip`. If it is taken,
 * `-0`, `-1` and so on is appended. The IDs are exactly those that crmsh generates, because scripts refer to them.
 */
import { idsOf, referringElements } from './identified-parts.ts';
import type { Attributes, Cib, RawElement } from './model.ts';
import { cibFromTree, cibToTree } from './xml.ts';

type IdSet = Pick<ReadonlySet<string>, 'has'>;

/** Returns `base` as a valid ID, or the first free one of `base-0`, `base-1` and so on. */
export function newId(taken: IdSet, base: string): string {
  return new IdGenerator(taken).named(base);
}

/**
 * Returns the first free `base-N`, counting from `from`. Resource sets and alert recipients are always numbered like
 * this.
 */
export function numberedId(taken: IdSet, base: string, from: number): string {
  return new IdGenerator(taken).numbered(base, from);
}

/** Generates IDs that differ from each other, and from those that were taken before. */
class IdGenerator {
  readonly #taken: IdSet;
  readonly #reserved = new Set<string>();
  /** The number at which the search continues for each base, because one constraint may have thousands of sets. */
  readonly #nextNumbers = new Map<string, number>();

  constructor(taken: IdSet) {
    this.#taken = taken;
  }

  /** Reserves the IDs that an element and its descendants already have. */
  reserveIn({ name, attributes, children }: RawElement): void {
    if (attributes['id'] !== undefined && !referringElements.has(name)) this.#reserved.add(attributes['id']);
    for (const child of children) this.reserveIn(child);
  }

  named(base: string): string {
    const id = wellFormedId(base);
    return this.#reserve(id) ? id : this.numbered(id, 0);
  }

  numbered(base: string, from: number): string {
    const key = `${from} ${base}`;
    let number = this.#nextNumbers.get(key) ?? from;
    while (!this.#reserve(`${base}-${number}`)) number += 1;
    this.#nextNumbers.set(key, number + 1);
    return `${base}-${number}`;
  }

  /** Returns false if the ID is not free. */
  #reserve(id: string): boolean {
    if (this.#taken.has(id) || this.#reserved.has(id)) return false;
    this.#reserved.add(id);
    return true;
  }
}

export function pairId(setId: string, name: string): string {
  return `${setId}-${name}`;
}

export function operationId(resource: string, name: string, interval: string | undefined): string {
  return `${resource}-${name}-${interval ?? '0'}`;
}

/** Returns whether the text is a valid XML ID: a letter or `_`, followed by letters, digits, `_`, `-` and `.`. */
export function isWellFormedId(id: string): boolean {
  return /^[\p{L}_][\p{L}\p{N}\p{M}_.-]*$/u.test(id);
}

function wellFormedId(base: string): string {
  const legal = base.replace(/[^\p{L}\p{N}\p{M}_.-]/gu, '_');
  return /^[\p{L}_]/u.test(legal) ? legal : `id-${legal}`;
}

/** Gives an ID to every part that needs one and has none. */
export function completeIds(cib: Cib): Cib {
  const root = cibToTree(cib);
  const completed = withIds(root, { owner: '', section: '' }, new IdGenerator(idsOf(cib)));
  // The second argument supplies the comments before and after the root element, which the tree lacks.
  return completed === root ? cib : cibFromTree(completed, cib);
}

/** Gives an ID to every element of a tree that needs one and has none. */
export function completeElementIds(root: RawElement): RawElement {
  return completeChildIds([root], { owner: '', section: '' }, new Set())[0]!;
}

/** Does the same for new children of an element. `taken` has the IDs in the rest of the tree. */
export function completeChildIds(children: readonly RawElement[], parent: ParentContext, taken: IdSet): RawElement[] {
  const ids = new IdGenerator(taken);
  for (const child of children) ids.reserveIn(child);
  return children.map((child) => withIds(child, parent, ids));
}

/** Returns the context of an element's children. `owner` is the owner in the element's own context. */
export function parentContextOf(element: RawElement, owner: string, id = element.attributes['id']): ParentContext {
  return { owner: ownerName(element, id) ?? owner, section: element.name };
}

export interface ParentContext {
  /** The ID of the nearest enclosing element that has one. For a node, it is the node's name. */
  readonly owner: string;
  /** The name of the parent element. */
  readonly section: string;
}

function withIds(element: RawElement, parent: ParentContext, ids: IdGenerator): RawElement {
  const { attributes } = element;
  const given = attributes['id'];
  const generated =
    given === undefined && attributes['id-ref'] === undefined ? generateId(element, parent, ids) : undefined;
  const inside = parentContextOf(element, parent.owner, given ?? generated);
  let changed = generated !== undefined;
  const children = element.children.map((child) => {
    const next = withIds(child, inside, ids);
    if (next !== child) changed = true;
    return next;
  });
  if (!changed) return element;
  return { ...element, attributes: generated === undefined ? attributes : withId(element, generated), children };
}

/**
 * Adds the ID as the first attribute. In a bundle's mapping it comes last, because `show` prints it there and crmsh
 * puts it last.
 */
function withId({ name, attributes }: RawElement, id: string): Attributes {
  return name.endsWith('-mapping') ? { ...attributes, id } : { id, ...attributes };
}

function ownerName({ name, attributes }: RawElement, id: string | undefined): string | undefined {
  return name === 'node' ? (attributes['uname'] ?? id) : id;
}

/** The sets in these sections have no owner whose ID could be used, so they get fixed names. */
const defaultSetIds: Readonly<Record<string, string>> = { rsc_defaults: 'rsc-options', op_defaults: 'op-options' };

const suffixes: Readonly<Record<string, string>> = {
  instance_attributes: 'instance_attributes',
  meta_attributes: 'meta_attributes',
  utilization: 'utilization',
  rule: 'rule',
  expression: 'expression',
  date_expression: 'expression',
  rsc_expression: 'expression',
  op_expression: 'expression',
  date_spec: 'date_spec',
  duration: 'duration',
};

/** @returns undefined for an element that needs no ID, or whose ID only the user can choose. */
function generateId(element: RawElement, { owner, section }: ParentContext, ids: IdGenerator): string | undefined {
  const { name, attributes } = element;
  switch (name) {
    case 'cluster_property_set':
      return ids.named('cib-bootstrap-options');
    case 'nvpair':
      return attributes['name'] === undefined ? undefined : ids.named(pairId(owner, attributes['name']));
    case 'op':
      return ids.named(operationId(owner, attributes['name'] ?? '', attributes['interval']));
    case 'fencing-level':
      return ids.named('fencing');
    case 'resource_set':
    case 'port-mapping':
    case 'storage-mapping':
    case 'acl_permission':
      return ids.numbered(owner, 0);
    // Inside `<select_attributes>`, this element names a node attribute whose changes trigger an alert.
    case 'attribute':
      return section === 'select_attributes' ? ids.numbered(owner, 0) : undefined;
    case 'recipient':
      return ids.numbered(`${owner}-recipient`, 1);
    default:
      return suffixes[name] === undefined
        ? undefined
        : ids.named(defaultSetIds[section] ?? `${owner}-${suffixes[name]}`);
  }
}
