/**
 * The basic types of the core: identifiers, time, and a text order that is the same on every machine. The identifiers
 * are branded strings, so that the compiler keeps them apart. Only the parsers of configuration and packets create
 * them.
 */
export type NodeName = string & { readonly brand: 'NodeName' };
/** A group's name. In haresources mode it is the first resource entry of the line, as in Heartbeat's tools. */
export type GroupKey = string & { readonly brand: 'GroupKey' };
/** A configured heartbeat link, such as `bcast/eth0`, `ucast/eth0/192.168.1.2` or `mcast/eth0/225.0.0.1`. */
export type LinkId = string & { readonly brand: 'LinkId' };

/** Converts to lower case, as Heartbeat does. The caller must have validated the characters. */
export const nodeName = (text: string): NodeName => text.toLowerCase() as NodeName;
export const groupKey = (text: string): GroupKey => text as GroupKey;
export const linkId = (text: string): LinkId => text as LinkId;

/** Integer microseconds of a monotonic clock that includes suspend. */
export type Microseconds = number;

export const usPerMs = 1000;
export const usPerSecond = 1_000_000;

/** Compares by code unit, without a locale, so that the order is the same on every machine. */
export function compareText(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}

/**
 * A mutable version of a type, for building an object field by field. With hundreds of objects, a spread for each
 * optional field is too slow.
 */
export type Unfinished<Whole> = { -readonly [Name in keyof Whole]: Whole[Name] };
