/**
 * The kinds of slots from which the codecs of the CIB model are built.
 *
 * A slot describes how child elements with certain names are stored in the fields of a model object, and how they are
 * written again: as a list, a single value, a list of IDs or a plain element. codec.ts defines the `Slot` interface and
 * uses it.
 *
 * `initial` has the values of the fields when there is no such child. `decodeChild` returns false for a child that the
 * fields cannot hold. That child is then kept in the object's `rest`, with all other XML that the model has no field
 * for.
 */
import type { RawElement, Rest } from '../model.ts';
import { type Codec, decodeInto, encodeFrom, type Fields, layoutOf, type Shape, type Slot } from './codec.ts';
import { newElement, noChildren } from './tree.ts';

type Codecs<Value> = Readonly<Record<string, Codec<Value>>>;

/** The empty list that all objects share. `addTo` replaces it instead of changing it. */
const emptyList: readonly unknown[] = Object.freeze([]);

function addTo(fields: Fields, field: string, value: unknown): void {
  const list = fields[field] as unknown[];
  if (list === emptyList) fields[field] = [value];
  else list.push(value);
}

/** Any number of children with one name, stored in a list that always exists. */
export function many<Value>(name: string, field: string, codec: Codec<Value>): Slot {
  return manyOf({ [name]: codec }, field, () => name);
}

/** Children with several names, stored in one list. `nameOf` returns the element name for a value. */
export function manyOf<Value>(codecs: Codecs<Value>, field: string, nameOf: (value: Value) => string): Slot {
  return {
    names: Object.keys(codecs),
    initial: { [field]: emptyList },
    decodeChild(child, fields) {
      const value = codecs[child.name]!.decode(child);
      if (value === undefined) return false;
      addTo(fields, field, value);
      return true;
    },
    encodeChildren(fields) {
      const list = fields[field] as readonly Value[];
      return list.length === 0 ? noChildren : list.map((value) => codecs[nameOf(value)]!.encode(value));
    },
  };
}

/** At most one child. A second one is kept as an unknown child. */
export function oneOf<Value>(codecs: Codecs<Value>, field: string, nameOf: (value: Value) => string): Slot {
  return {
    names: Object.keys(codecs),
    decodeChild(child, fields) {
      if (fields[field] !== undefined) return false;
      const value = codecs[child.name]!.decode(child);
      if (value === undefined) return false;
      fields[field] = value;
      return true;
    },
    encodeChildren(fields) {
      const value = fields[field] as Value | undefined;
      return value === undefined ? noChildren : [codecs[nameOf(value)]!.encode(value)];
    },
  };
}

/** Children that are only a reference, such as `<resource_ref id="web"/>`, stored as a list of IDs. */
export function references(name: string, field: string): Slot {
  return {
    names: [name],
    initial: { [field]: emptyList },
    decodeChild(child, fields) {
      const id = child.attributes['id'];
      if (id === undefined || Object.keys(child.attributes).length > 1 || child.children.length > 0) return false;
      addTo(fields, field, id);
      return true;
    },
    encodeChildren: (fields) => (fields[field] as readonly string[]).map((id) => newElement(name, { id })),
  };
}

/** A child without children, of which only the attributes are stored. */
export function attributesOf(name: string, field: string): Slot {
  return {
    names: [name],
    decodeChild(child, fields) {
      if (fields[field] !== undefined || child.children.length > 0) return false;
      fields[field] = child.attributes;
      return true;
    },
    encodeChildren(fields) {
      const attributes = fields[field] as RawElement['attributes'] | undefined;
      return attributes === undefined ? noChildren : [newElement(name, attributes)];
    },
  };
}

/** A child that is stored as a plain element. */
export function whole(name: string, field: string): Slot {
  return {
    names: [name],
    decodeChild(child, fields) {
      if (fields[field] !== undefined) return false;
      fields[field] = child;
      return true;
    },
    encodeChildren: (fields) => (fields[field] === undefined ? noChildren : [fields[field] as RawElement]),
  };
}

/**
 * A child that only wraps others, such as `<operations>`, `<lrm>` or a section. Its contents become fields of the
 * parent's object, and its unknown parts go into that object's `rest.within`. The flag `wrapper` has the element
 * written only if it has contents or the original document had it. With `always`, a new document has it even when it is
 * empty.
 */
export function wrapper(name: string, shape: Shape, always = false): Slot {
  const layout = layoutOf(shape);
  return {
    names: [name],
    wrapper: true,
    always,
    initial: layout.initial,
    decodeChild(child, fields) {
      // `decodeInto` puts the wrapper's unknown parts in `fields.rest`, so set the parent's own aside meanwhile.
      const outer = fields['rest'] as Rest | undefined;
      if (outer !== undefined) delete fields['rest'];
      decodeInto(fields, child, layout);
      const inner = fields['rest'] as Rest | undefined;
      if (inner !== undefined) fields['rest'] = { ...outer, within: { ...outer?.within, [name]: inner } };
      else if (outer !== undefined) fields['rest'] = outer;
      return true;
    },
    encodeChildren: (fields, rest) => [encodeFrom(fields, rest?.within?.[name], name, layout)],
  };
}

/** A child that becomes a model object of its own. The object exists, empty, even if the document lacks the element. */
export function section<Value>(name: string, field: string, codec: Codec<Value>): Slot {
  return {
    names: [name],
    wrapper: true,
    always: true,
    initial: { [field]: codec.decode(newElement(name)) },
    decodeChild(child, fields) {
      fields[field] = codec.decode(child);
      return true;
    },
    encodeChildren: (fields) => [codec.encode(fields[field] as Value)],
  };
}
