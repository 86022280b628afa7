/**
 * Compares two CIB configurations and describes the differences in readable lines.
 *
 * The crm shell prints them before a commit and with its previews. Elements are matched by ID, so a changed value is
 * one line, such as `~ primitive vip, op monitor 10s: timeout 20s -> 30s`. Passwords are masked.
 *
 * An nvpair is one setting with a name and a value. `cibToTree` converts the typed model to plain XML elements.
 */
import type { Cib, RawElement } from './model.ts';
import { shownValueOf } from './secret.ts';
import { commentName } from './xml/tree.ts';
import { cibToTree } from './xml.ts';

export interface Difference {
  readonly kind: 'added' | 'removed' | 'changed' | 'moved';
  /** The location of the difference, outermost element first: `primitive vip`, `op monitor 10s`, `timeout`. */
  readonly path: readonly string[];
  readonly before?: string;
  readonly after?: string;
}

/**
 * Returns the differences between the two `<configuration>` elements, in document order. Within an element, removals
 * come before additions.
 */
export function configurationDifferences(before: Cib, after: Cib): readonly Difference[] {
  if (before.configuration === after.configuration) return [];
  const found: Difference[] = [];
  compare(configurationOf(before), configurationOf(after), [], found);
  return found;
}

/**
 * Formats differences as lines, such as `+ primitive vip: class=ocf type=IPaddr2`. If there are more than `limit`, a
 * final line gives the number of the others.
 */
export function differenceLines(differences: readonly Difference[], limit = 1000): readonly string[] {
  const lines = differences.slice(0, limit).map(line);
  const left = differences.length - lines.length;
  return left === 0 ? lines : [...lines, `... and ${left} more`];
}

function line({ kind, path, before, after }: Difference): string {
  switch (kind) {
    case 'added':
      return `+ ${path.join(', ')}${after === undefined ? '' : `: ${after}`}`;
    case 'removed':
      return `- ${path.join(', ')}${before === undefined ? '' : `: ${before}`}`;
    case 'moved':
      return `~ ${path.join(', ')}: order ${before} -> ${after}`;
    case 'changed':
      return `~ ${path.slice(0, -1).join(', ')}: ${path.at(-1)} ${before ?? '(nothing)'} -> ${after ?? '(nothing)'}`;
  }
}

function configurationOf(cib: Cib): RawElement {
  return cibToTree(cib).children.find(({ name }) => name === 'configuration')!;
}

/** Compares two versions of the same element, and appends their differences to `found`. */
function compare(before: RawElement, after: RawElement, path: readonly string[], found: Difference[]): void {
  compareAttributes(before, after, path, found);
  const oldChildren = childrenByKey(before.children);
  const newChildren = childrenByKey(after.children);
  for (const [key, child] of oldChildren) if (!newChildren.has(key)) report('removed', child, path, found);
  for (const [key, child] of newChildren) {
    const old = oldChildren.get(key);
    if (old === undefined) report('added', child, path, found);
    else compare(old, child, pathTo(child, path), found);
  }
  compareOrder(oldChildren, newChildren, path, found);
}

function compareAttributes(before: RawElement, after: RawElement, path: readonly string[], found: Difference[]): void {
  const names = new Set([...Object.keys(before.attributes), ...Object.keys(after.attributes)]);
  for (const name of names) {
    const [old, value] = [before.attributes[name], after.attributes[name]];
    if (old === value) continue;
    // The path of an nvpair already ends with its name, so "value" is not added.
    const place = after.name === 'nvpair' && name === 'value' ? path : [...path, name];
    // `line` prints the last entry as the attribute, so at least one entry must come before it.
    const whole = place.length < 2 ? [after.name, ...place] : place;
    // A value is masked under the old name and under the new one, because an nvpair may have been renamed.
    const shown = (text: string | undefined) =>
      name === 'value' && text !== undefined ? shownAs(after, shownAs(before, text)) : text;
    found.push({ kind: 'changed', path: whole, ...optional('before', shown(old)), ...optional('after', shown(value)) });
  }
}

const shownAs = ({ name, attributes }: RawElement, value: string): string =>
  shownValueOf({ name, attributes: { ...attributes, value } }) ?? value;

/** Reports children whose order changed. Order matters in groups and sets, and the scheduler breaks ties by it. */
function compareOrder(
  oldChildren: ReadonlyMap<string, RawElement>,
  newChildren: ReadonlyMap<string, RawElement>,
  path: readonly string[],
  found: Difference[],
): void {
  const common = [...oldChildren.keys()].filter((key) => newChildren.has(key));
  const now = [...newChildren.keys()].filter((key) => oldChildren.has(key));
  if (common.every((key, index) => key === now[index])) return;
  // Show only the stretch between the first and the last difference, and at most 8 elements of it.
  const first = common.findIndex((key, index) => key !== now[index]);
  let last = common.length - 1;
  while (common[last] === now[last]) last -= 1;
  const shown = (keys: readonly string[], children: ReadonlyMap<string, RawElement>) =>
    keys
      .slice(first, Math.min(last + 1, first + 8))
      .map((key) => labelOf(children.get(key)!))
      .join(', ');
  const where = path.length === 0 ? ['configuration'] : path;
  found.push({ kind: 'moved', path: where, before: shown(common, oldChildren), after: shown(now, newChildren) });
}

/** Records an added or removed element, and each of its descendants that is not shown on its parent's line. */
function report(kind: 'added' | 'removed', element: RawElement, path: readonly string[], found: Difference[]): void {
  if (isContainer(element)) {
    for (const child of element.children) report(kind, child, path, found);
    return;
  }
  const place = pathTo(element, path);
  const details = inlineText(element);
  const text = details === '' ? {} : { [kind === 'added' ? 'after' : 'before']: details };
  found.push({ kind, path: place, ...text });
  for (const child of element.children) if (!isShownInline(child)) report(kind, child, place, found);
}

/** Indexes children by name and ID. Children with equal keys are numbered. */
function childrenByKey(children: readonly RawElement[]): ReadonlyMap<string, RawElement> {
  const found = new Map<string, RawElement>();
  const numbers = new Map<string, number>();
  for (const child of children) {
    const { attributes, name, text } = child;
    const base = `${name} ${attributes['id'] ?? attributes['id-ref'] ?? text ?? ''}`;
    const number = (numbers.get(base) ?? 0) + 1;
    numbers.set(base, number);
    found.set(number === 1 ? base : `${base} ${number}`, child);
  }
  return found;
}

/** The elements that only contain others. They are left out of paths. */
const containerNames = new Set([
  'crm_config',
  'nodes',
  'resources',
  'constraints',
  'operations',
  'fencing-topology',
  'tags',
]);

function isContainer(element: RawElement): boolean {
  return containerNames.has(element.name);
}

function pathTo(element: RawElement, path: readonly string[]): readonly string[] {
  return isContainer(element) ? path : [...path, labelOf(element)];
}

const labelsByElementName: Readonly<Record<string, string>> = {
  cluster_property_set: 'properties',
  instance_attributes: 'params',
  meta_attributes: 'meta',
  resource_ref: 'resource',
  obj_ref: 'object',
  rsc_location: 'location',
  rsc_colocation: 'colocation',
  rsc_order: 'order',
  rsc_ticket: 'ticket',
  rsc_defaults: 'resource defaults',
  op_defaults: 'operation defaults',
};

function labelOf({ name, attributes, text }: RawElement): string {
  if (name === commentName) return `comment "${(text ?? '').trim()}"`;
  if (name === 'nvpair') return attributes['name'] ?? attributes['id-ref'] ?? attributes['id'] ?? name;
  if (name === 'op') return `op ${attributes['name'] ?? ''} ${attributes['interval'] ?? '0'}`;
  const label = labelsByElementName[name] ?? name;
  // The IDs of these sets are usually generated, and would only make the path longer.
  if (label === 'meta' || label === 'params' || name === 'utilization') return label;
  const id = name === 'node' ? (attributes['uname'] ?? attributes['id']) : attributes['id'];
  return id === undefined ? label : `${label} ${id}`;
}

/** Returns whether an element is printed on its parent's line, as nvpairs and references are. */
function isShownInline({ name, children }: RawElement): boolean {
  return (name === 'nvpair' || name === 'resource_ref' || name === 'obj_ref') && children.length === 0;
}

const attributesInLabel = new Set(['id', 'uname']);

function inlineText(element: RawElement): string {
  if (element.name === 'nvpair') return shownValue(element);
  const attributes = Object.entries(element.attributes)
    .filter(
      ([name]) => !attributesInLabel.has(name) && !(element.name === 'op' && (name === 'name' || name === 'interval')),
    )
    .map(([name, value]) => `${name}=${name === 'value' ? shownValue(element) : value}`);
  const details = element.children
    .filter(isShownInline)
    .map((child) =>
      child.name === 'nvpair' ? `${labelOf(child)}=${shownValue(child)}` : (child.attributes['id'] ?? ''),
    );
  return [...attributes, ...details].join(' ');
}

/** Secrets are masked, because these lines reach terminals, logs and reports. */
const shownValue = (element: RawElement): string => shownValueOf(element) ?? '';

function optional(field: 'before' | 'after', value: string | undefined): Partial<Pick<Difference, 'before' | 'after'>> {
  return value === undefined ? {} : { [field]: value };
}
