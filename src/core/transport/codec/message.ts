/**
 * The decoded form of a Heartbeat message, and functions to read and build one. All parts of the daemon's core use it.
 * A message is an ordered list of named fields, of which `t` is its type. The order matters only for the MAC, and
 * unknown fields are ignored. docs/internals/wire-protocol.md lists the types and fields.
 */
export type FieldValue = string | Uint8Array;

/** Heartbeat's field types struct, list, compressed and uncompressed struct. They are kept as raw bytes. */
export type OpaqueFieldType = 2 | 3 | 4 | 5;

export interface Field {
  readonly name: string;
  readonly value: FieldValue;
  /** Present only if the field is neither text nor plain bytes. `value` is then its raw content. */
  readonly opaqueType?: OpaqueFieldType;
}

export interface Message {
  readonly fields: readonly Field[];
}

/** Returns the first field with this name, or `undefined` if it is absent or binary. */
export function textOf(message: Message, name: string): string | undefined {
  const value = fieldOf(message, name)?.value;
  return typeof value === 'string' ? value : undefined;
}

/** Returns the first field with this name, or `undefined` if it is absent, text or opaque. */
export function bytesOf(message: Message, name: string): Uint8Array | undefined {
  const field = fieldOf(message, name);
  if (field === undefined || field.opaqueType !== undefined) return undefined;
  return typeof field.value === 'string' ? undefined : field.value;
}

export function messageOf(type: string, fields: Readonly<Record<string, string>> = {}): Message {
  return { fields: [{ name: 't', value: type }, ...Object.entries(fields).map(([name, value]) => ({ name, value }))] };
}

function fieldOf(message: Message, name: string): Field | undefined {
  const { fields } = message;
  // An index loop, because this runs a dozen times per keepalive and an iterator would double the cost.
  for (let at = 0; at < fields.length; at++) if (fields[at]!.name === name) return fields[at];
  return undefined;
}

/** Returns a text by which lists of fields can be compared, including their names. */
export const textOfFields = (fields: readonly Field[]): string =>
  fields.map(({ name, value }) => `${name} ${value}`).join('\n');
