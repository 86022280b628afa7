/**
 * Builds and recognizes a short status: a keepalive without the report of the node's resource states, small enough for
 * one datagram. send.ts sends one before a status that needs several. It shows only that the sender is alive, so a lost
 * part can delay a report but never makes a node count as dead.
 */
import { type Field, type Message, textOf } from './message.ts';

export const shortField: Field = { name: 'pbshort', value: '1' };

/**
 * The transport's own fields, and the small ones that an earlier release expects in every status.
 * docs/internals/wire-protocol.md describes each; the names with `pb` are Pairbeat's additions to Heartbeat's.
 */
// biome-ignore format: one name a line would say no more
/**
 * The fields that a short status keeps. Heartbeat's are the type, status, deadtime, protocol, sender, sequence number,
 * generation, time, load and hop limit. Pairbeat's (`pb...`) identify its version, capabilities, keys and the runs of
 * both daemons, and carry the configuration digest and the fencing state, which an earlier release expects in every
 * status.
 */
const keptNames: ReadonlySet<string> = new Set([
  't', 'st', 'dt', 'protocol', 'pbdig', 'pbprot', 'pbalive', 'pbver', 'pbcaps', 'pbto', 'pblife', 'pbsees', 'pbkeys', 'pbinc',
  'pbold', 'pbread', 'pbintent', 'src', 'srcuuid', 'seq', 'hg', 'ts', 'ld', 'ttl',
]);

/** Returns the short form of a status: only the kept fields, with the marker `pbshort` after the type. */
export function shortened(fields: readonly Field[]): Field[] {
  return fields.flatMap((field) =>
    field.name === 't' ? [field, shortField] : keptNames.has(field.name) ? [field] : [],
  );
}

export const isShortStatus = (status: Message): boolean => textOf(status, shortField.name) !== undefined;
