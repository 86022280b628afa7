/**
 * Converts an object graph to JSON data and back without loss, for the checkpoints of the node machine (checkpoint.ts).
 * It preserves maps, sets, `undefined`, non-finite numbers, and shared references, because some rules compare objects
 * by identity. A function or a class instance in the state is a programming error, and fails an assertion.
 */
import { assert } from '../../base/assert.ts';

/** `{"~": kind, "v": content}` encodes a value that JSON lacks. No field of the state is named `~`. */
const tag = '~';
/** A field with this name holds confidential data. It is left out of every record, and so is not restored. */
export const secret = 'secret';

export function dumpGraph(value: unknown): unknown {
  // Objects are numbered in the order of their first visit, and a repeated one is written as `same` with its number.
  const seen = new Map<object, number>();
  const dump = (part: unknown): unknown => {
    if (part === undefined) return { [tag]: 'undefined' };
    if (typeof part === 'number' && !Number.isFinite(part)) return { [tag]: 'number', v: String(part) };
    if (typeof part !== 'object' || part === null) {
      assert(typeof part !== 'function' && typeof part !== 'symbol', 'the state must be plain data');
      return part;
    }
    // Byte arrays are never changed in place, so sharing does not matter. The journal's line encoder writes them.
    if (part instanceof Uint8Array) return part;
    const known = seen.get(part);
    if (known !== undefined) return { [tag]: 'same', v: known };
    seen.set(part, seen.size);
    if (Array.isArray(part)) return part.map(dump);
    if (part instanceof Map) return { [tag]: 'map', v: [...part].map(([key, held]) => [dump(key), dump(held)]) };
    if (part instanceof Set) return { [tag]: 'set', v: [...part].map(dump) };
    assert(isPlain(part), 'the state must be plain data');
    const fields: Record<string, unknown> = {};
    for (const [name, held] of Object.entries(part)) if (name !== secret) fields[name] = dump(held);
    return fields;
  };
  return dump(value);
}

/** Rebuilds the graph from the result of `dumpGraph`. Only byte arrays are shared with `plain`. */
export function restoreGraph(plain: unknown): unknown {
  // Each object is remembered before its contents, so that its index is the number that `dumpGraph` gave it.
  const made: object[] = [];
  const remember = <Made extends object>(one: Made): Made => {
    made.push(one);
    return one;
  };
  const restore = (part: unknown): unknown => {
    if (typeof part !== 'object' || part === null || part instanceof Uint8Array) return part;
    if (Array.isArray(part)) {
      const list = remember<unknown[]>([]);
      for (const held of part) list.push(restore(held));
      return list;
    }
    const fields = part as Record<string, unknown>;
    if (tag in fields) return special(fields);
    const object = remember<Record<string, unknown>>({});
    for (const [name, held] of Object.entries(fields)) object[name] = restore(held);
    return object;
  };
  const special = ({ [tag]: kind, v }: Record<string, unknown>): unknown => {
    if (kind === 'undefined') return undefined;
    if (kind === 'number') return Number(v);
    if (kind === 'same') return made[v as number];
    if (kind === 'set') {
      const set = remember(new Set<unknown>());
      for (const held of v as unknown[]) set.add(restore(held));
      return set;
    }
    assert(kind === 'map', 'the checkpoint must contain only known tags');
    const map = remember(new Map<unknown, unknown>());
    for (const [key, held] of v as [unknown, unknown][]) map.set(restore(key), restore(held));
    return map;
  };
  return restore(plain);
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}
