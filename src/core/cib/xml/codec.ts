/**
 * Builds codecs, which convert between an XML element of the CIB and an object of the typed model, from one description
 * for both directions.
 *
 * The description (`Shape`) maps attributes to fields, and has a `Slot` for each kind of child (see slots.ts). A new
 * element is written in the order of that description. Whatever has no field is stored in the object's `rest`: unknown
 * attributes, unknown children with their positions, and an unusual order of known children. So encoding a decoded
 * element loses nothing.
 */
import type { Attributes, RawElement, Rest } from '../model.ts';
import { noChildren } from './tree.ts';

export interface Codec<Value> {
  /** @returns undefined if a required field is missing. The caller then keeps the element as an unknown child. */
  decode(element: RawElement): Value | undefined;
  encode(value: Value): RawElement;
}

/** The fields of a model object while it is decoded or encoded. */
export type Fields = Record<string, unknown>;

/** Describes how the child elements with certain names are stored in the parent's fields. */
export interface Slot {
  readonly names: readonly string[];
  /** The values of the slot's fields when there is no such child. */
  readonly initial?: Readonly<Fields>;
  /** Stores a child in the fields, and returns whether it could. */
  decodeChild(child: RawElement, fields: Fields): boolean;
  /**
   * Returns the children that the fields describe.
   * @param rest - the `rest` of the parent element.
   */
  encodeChildren(fields: Fields, rest: Rest | undefined): readonly RawElement[];
  /**
   * Marks a child that occurs once and contains others. It is written if it is not empty, or if the original document
   * had it.
   */
  readonly wrapper?: boolean;
  /** Marks a wrapper that a new document has even when it is empty. */
  readonly always?: boolean;
}

export interface Shape {
  /** The constant fields of the type, such as `kind`. */
  readonly constant?: Readonly<Fields>;
  /** Maps attribute names to field names. */
  readonly attributes: Readonly<Record<string, string>>;
  /** The fields without which decoding fails. */
  readonly required?: readonly string[];
  /** The field that receives the attributes without a field of their own, or all attributes if `whole` is true. */
  readonly others?: { readonly field: string; readonly whole: boolean };
  readonly slots: readonly Slot[];
}

export function codec<Value>(name: string, shape: Shape): Codec<Value> {
  const required = shape.required ?? [];
  const layout = layoutOf(shape);
  return {
    decode(element) {
      const fields: Fields = { ...layout.initial };
      decodeInto(fields, element, layout);
      for (const field of required) if (fields[field] === undefined) return undefined;
      return fields as Value;
    },
    encode: (value) => encodeFrom(value as Fields, (value as { readonly rest?: Rest }).rest, name, layout),
  };
}

/** A shape with lookup tables for the field of an attribute and the slot of a child. */
export interface Layout {
  readonly initial: Readonly<Fields>;
  readonly fieldOf: ReadonlyMap<string, string>;
  readonly attributes: readonly (readonly [attribute: string, field: string])[];
  readonly others: { readonly field: string; readonly whole: boolean } | undefined;
  readonly slots: readonly Slot[];
  readonly slotOf: ReadonlyMap<string, number>;
  /** The number of slots that are written even when they are empty. */
  readonly always: number;
}

export function layoutOf(shape: Shape): Layout {
  const attributes = Object.entries(shape.attributes);
  const initial: Fields = { ...shape.constant };
  for (const slot of shape.slots) Object.assign(initial, slot.initial);
  return {
    initial,
    fieldOf: new Map(attributes),
    attributes,
    others: shape.others,
    slots: shape.slots,
    slotOf: new Map(shape.slots.flatMap((slot, index) => slot.names.map((name) => [name, index] as const))),
    always: shape.slots.filter((slot) => slot.always === true).length,
  };
}

/** Adds the element's attributes and children to `fields`, and stores what has no field in `fields.rest`. */
export function decodeInto(fields: Fields, element: RawElement, layout: Layout): void {
  const attributes = decodeAttributes(fields, element.attributes, layout);
  const found =
    element.children.length === 0 && layout.always === 0 ? undefined : decodeChildren(fields, element, layout);
  if (attributes === undefined && found === undefined) return;
  const rest: Rest = {
    ...(fields['rest'] as Rest | undefined),
    ...(attributes === undefined ? {} : { attributes }),
    ...found,
  };
  fields['rest'] = rest;
}

/** @returns the attributes that no field has received. */
function decodeAttributes(fields: Fields, attributes: Attributes, layout: Layout): Attributes | undefined {
  const { others, fieldOf } = layout;
  if (others?.whole === true) {
    for (const [attribute, field] of layout.attributes) {
      const value = attributes[attribute];
      if (value !== undefined) fields[field] = value;
    }
    fields[others.field] = attributes;
    return undefined;
  }
  let unknown: Record<string, string> | undefined;
  for (const name in attributes) {
    const field = fieldOf.get(name);
    if (field !== undefined) {
      fields[field] = attributes[name];
    } else {
      unknown ??= {};
      unknown[name] = attributes[name]!;
    }
  }
  if (others === undefined) return unknown;
  fields[others.field] = unknown ?? {};
  return undefined;
}

/**
 * @returns the unknown children and the order of the known ones, for `rest`, or undefined if there is nothing to
 * record.
 */
function decodeChildren(
  fields: Fields,
  element: RawElement,
  layout: Layout,
): Pick<Rest, 'children' | 'order'> | undefined {
  const { slots, slotOf } = layout;
  const { children } = element;
  let unknownChildren: { readonly index: number; readonly element: RawElement }[] | undefined;
  let isDefaultOrder = true;
  let last = -1;
  // Counts the `always` wrappers that are present. If one is missing, the order is recorded, so that encoding does not
  // add it.
  let always = 0;
  // A bit for each wrapper slot that has been filled. A second wrapper of that name is kept as an unknown child.
  let wrappers = 0;
  for (let index = 0; index < children.length; index += 1) {
    const child = children[index]!;
    const slotIndex = slotOf.get(child.name) ?? -1;
    const slot = slots[slotIndex];
    if (slot === undefined || (wrappers & (1 << slotIndex)) !== 0 || !slot.decodeChild(child, fields)) {
      unknownChildren ??= [];
      unknownChildren.push({ index, element: child });
      continue;
    }
    if (slotIndex < last) isDefaultOrder = false;
    last = slotIndex;
    if (slot.wrapper !== true) continue;
    wrappers |= 1 << slotIndex;
    if (slot.always === true) always += 1;
    // The default order leaves out an empty wrapper, so record the order to have it written again.
    else if (isEmpty(child)) isDefaultOrder = false;
  }
  const order =
    isDefaultOrder && always === layout.always ? undefined : knownChildNames(children, unknownChildren ?? []);
  if (unknownChildren === undefined && order === undefined) return undefined;
  return {
    ...(unknownChildren === undefined ? {} : { children: unknownChildren }),
    ...(order === undefined ? {} : { order }),
  };
}

function knownChildNames(
  children: readonly RawElement[],
  unknownChildren: readonly { readonly index: number }[],
): readonly string[] {
  const unknownIndexes = new Set(unknownChildren.map(({ index }) => index));
  return children.filter((_child, index) => !unknownIndexes.has(index)).map(({ name }) => name);
}

function isEmpty(element: RawElement): boolean {
  if (element.children.length > 0) return false;
  for (const _name in element.attributes) return false;
  return true;
}

export function encodeFrom(fields: Fields, rest: Rest | undefined, name: string, layout: Layout): RawElement {
  return { name, attributes: encodeAttributes(fields, rest, layout), children: encodeChildren(fields, rest, layout) };
}

function encodeAttributes(fields: Fields, rest: Rest | undefined, layout: Layout): Attributes {
  const { others } = layout;
  if (others?.whole === true && rest?.attributes === undefined) return encodeWhole(fields, others.field, layout);
  const attributes: Record<string, string> = {};
  if (others?.whole === true) Object.assign(attributes, fields[others.field]);
  for (const [attribute, field] of layout.attributes) {
    const value = fields[field];
    if (value !== undefined) attributes[attribute] = value as string;
  }
  if (others?.whole === false) Object.assign(attributes, fields[others.field]);
  if (rest?.attributes !== undefined) Object.assign(attributes, rest.attributes);
  return attributes;
}

/** Returns the attributes as they were read, with the values of fields that have changed since. */
function encodeWhole(fields: Fields, others: string, layout: Layout): Attributes {
  const known = fields[others] as Attributes;
  const changed = layout.attributes.filter(
    ([attribute, field]) => fields[field] !== undefined && fields[field] !== known[attribute],
  );
  return changed.length === 0
    ? known
    : { ...known, ...Object.fromEntries(changed.map(([attribute, field]) => [attribute, fields[field] as string])) };
}

function encodeChildren(fields: Fields, rest: Rest | undefined, layout: Layout): readonly RawElement[] {
  const { slots } = layout;
  if (slots.length === 0 && rest === undefined) return noChildren;
  const children =
    rest?.order === undefined ? inDefaultOrder(fields, rest, slots) : inRecordedOrder(fields, rest, rest.order, layout);
  return rest?.children === undefined ? children : withUnknownChildren(children, rest.children);
}

/** Inserts the unknown children at their original positions, or at the end if there are now fewer children. */
function withUnknownChildren(
  known: readonly RawElement[],
  unknownChildren: NonNullable<Rest['children']>,
): RawElement[] {
  const children: RawElement[] = [];
  let next = 0;
  for (const element of known) {
    while (next < unknownChildren.length && unknownChildren[next]!.index <= children.length)
      children.push(unknownChildren[next++]!.element);
    children.push(element);
  }
  for (const { element } of unknownChildren.slice(next)) children.push(element);
  return children;
}

function inDefaultOrder(fields: Fields, rest: Rest | undefined, slots: readonly Slot[]): RawElement[] {
  const children: RawElement[] = [];
  for (const slot of slots) {
    for (const element of slot.encodeChildren(fields, rest)) {
      if (slot.wrapper !== true || slot.always === true || !isEmpty(element)) children.push(element);
    }
  }
  return children;
}

/** Returns the children in their recorded order. New children are appended, and removed ones are skipped. */
function inRecordedOrder(fields: Fields, rest: Rest, order: readonly string[], layout: Layout): RawElement[] {
  // For each slot, `given` has its children, and `taken` counts those that have been placed.
  const given = layout.slots.map((slot) => slot.encodeChildren(fields, rest));
  const taken = given.map(() => 0);
  const children: RawElement[] = [];
  for (const name of order) {
    const slotIndex = layout.slotOf.get(name);
    const next = slotIndex === undefined ? undefined : given[slotIndex]![taken[slotIndex]!];
    if (next === undefined) continue;
    children.push(next);
    taken[slotIndex!]! += 1;
  }
  given.forEach((elements, slotIndex) => {
    const { wrapper } = layout.slots[slotIndex]!;
    for (const element of elements.slice(taken[slotIndex]))
      if (wrapper !== true || !isEmpty(element)) children.push(element);
  });
  return children;
}
