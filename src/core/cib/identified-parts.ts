/**
 * A generic walk over every part of a CIB configuration that has an ID: resources, constraints, attribute sets, rules
 * and so on.
 *
 * edit.ts and ids.ts use it to find, replace and remove parts. It walks the fields of the typed model, and also the raw
 * XML elements that the model keeps without interpreting them. Unchanged parts stay the same objects, so comparing two
 * configurations with `===` is cheap.
 */
import type { Cib, RawElement } from './model.ts';

export interface IdentifiedPart {
  readonly id: string;
  /**
   * The `kind` field of a resource, constraint or rule part. For other parts it follows from the field that holds them:
   * `node`, `set`, `pair` and so on.
   */
  readonly kind: string;
  readonly value: object;
}

/**
 * Returns the same part to keep it, another object to replace it, or undefined to remove it. The walk continues inside
 * the result.
 */
export type Change = (part: IdentifiedPart) => object | undefined;

/**
 * Applies `change` to every part of `<configuration>` that has an ID. The status section is not visited, because its
 * IDs are not unique.
 */
export function changeIdentified(cib: Cib, change: Change): Cib {
  const configuration = changeFields(cib.configuration, change);
  if (configuration === undefined || configuration === cib.configuration) return cib;
  return { ...cib, configuration: configuration as Cib['configuration'] };
}

/** Returns the first part with this ID. */
export function findById(cib: Cib, id: string): IdentifiedPart | undefined {
  let found: IdentifiedPart | undefined;
  changeIdentified(cib, (part) => {
    if (found === undefined && part.id === id) found = part;
    return part.value;
  });
  return found;
}

/** Returns every ID in use, including those of uninterpreted elements. */
export function idsOf(cib: Cib): Set<string> {
  const ids = new Set<string>();
  changeIdentified(cib, ({ id, value }) => {
    ids.add(id);
    return value;
  });
  return ids;
}

/** The fields that hold only the XML attributes of a child element, including its ID. */
const kindOfChild: Readonly<Record<string, string>> = { duration: 'duration', dateSpec: 'date_spec' };

const kindOfField: Readonly<Record<string, string>> = {
  properties: 'property-set',
  nodes: 'node',
  resourceDefaults: 'resource-defaults',
  operationDefaults: 'operation-defaults',
  fencingTopology: 'fencing-level',
  tags: 'tag',
  meta: 'set',
  params: 'set',
  utilization: 'set',
  attributes: 'set',
  pairs: 'pair',
  operations: 'operation',
  sets: 'resource-set',
  ...kindOfChild,
};

type Fields = Readonly<Record<string, unknown>>;

/** @returns undefined if the object cannot exist without a part that was removed, as a clone without its child. */
function changeFields(fields: object, change: Change): object | undefined {
  let changed: Record<string, unknown> | undefined;
  for (const [field, value] of Object.entries(fields)) {
    if (typeof value !== 'object' || value === null) continue;
    const next = Array.isArray(value) ? changeList(value, field, change) : changeObject(value, field, change);
    if (next === value) continue;
    // `child` is the resource that a clone runs.
    if (next === undefined && field === 'child') return undefined;
    changed ??= { ...fields };
    if (next === undefined) delete changed[field];
    else changed[field] = next;
  }
  return changed ?? fields;
}

function changeList(list: readonly unknown[], field: string, change: Change): readonly unknown[] {
  let changed = false;
  const next: unknown[] = [];
  for (const value of list) {
    const result = typeof value === 'object' && value !== null ? changeObject(value, field, change) : value;
    if (result !== value) changed = true;
    if (result !== undefined) next.push(result);
  }
  return changed ? next : list;
}

function changeObject(value: object, field: string, change: Change): object | undefined {
  if (isRaw(value)) return changeRaw(value, change);
  const fields = value as Fields;
  const id = fields['id'];
  // `attributes` is either a node's list of sets, or a record of XML attributes whose `id` is not a part.
  if (field === 'attributes' && fields['pairs'] === undefined) return value;
  if (typeof id !== 'string')
    return isRaw(fields['element'])
      ? changeUnknownChild(fields, fields['element'], change)
      : changeFields(value, change);
  const kind = fields['kind'];
  const next = change({ id, kind: typeof kind === 'string' ? kind : (kindOfField[field] ?? field), value });
  // A duration or date_spec has only attributes, so there is nothing inside it to walk.
  if (next === undefined || kindOfChild[field] !== undefined) return next;
  const { element } = next as { readonly element?: unknown };
  if (!isRaw(element)) return changeFields(next, change);
  // This is a bundle. Its `element` is the bundle itself, which `change` has already seen.
  const inner = changeChildren(element, change);
  return inner === element ? next : { ...next, element: inner };
}

/**
 * Walks an entry `{ index, element }` of `rest.children`, where the model keeps the XML children that it has no field
 * for. The entry is removed together with its element.
 */
function changeUnknownChild(unknownChild: Fields, element: RawElement, change: Change): object | undefined {
  const next = changeRaw(element, change);
  if (next === element) return unknownChild;
  return next === undefined ? undefined : { ...unknownChild, element: next };
}

/** The elements whose `id` is a reference: `<resource_ref id="vip"/>` refers to vip and does not define it. */
export const referringElements: ReadonlySet<string> = new Set(['resource_ref', 'obj_ref', 'role']);

function changeRaw(element: RawElement, change: Change): object | undefined {
  const id = element.attributes['id'];
  if (id === undefined || referringElements.has(element.name)) return changeChildren(element, change);
  const next = change({ id, kind: element.name, value: element });
  return isRaw(next) ? changeChildren(next, change) : next;
}

function changeChildren(element: RawElement, change: Change): RawElement {
  const children = changeList(element.children, 'children', change) as readonly RawElement[];
  return children === element.children ? element : { ...element, children };
}

/** Returns whether the value is a plain XML element, as opposed to an object of the typed model. */
function isRaw(value: unknown): value is RawElement {
  return typeof value === 'object' && value !== null && 'children' in value && 'attributes' in value && 'name' in value;
}
