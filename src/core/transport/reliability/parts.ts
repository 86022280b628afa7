/**
 * Splits a message that is too large for one datagram into parts, so that delivery never depends on IP fragments.
 * send.ts uses it, and so does the guardian, which reports to the peer after the daemon has died. Each part is a
 * complete packet that is signed or encrypted on its own, so the receiver stores only authenticated data
 * (reassembly.ts).
 *
 *  NS_pbpart  pbpart: `DIGEST INDEX COUNT BYTES`, data: a slice of the message in netstring form, without a MAC
 *
 * A part repeats the sender, generation and sequence number of its message. A retransmission has the same digest, so it
 * completes the parts that arrived earlier.
 *
 * A generation is the increasing number of one run of a daemon.
 */

import type { Hashes } from '../auth/mac.ts';
import { wireLimits } from '../codec/limits.ts';
import type { Field, Message } from '../codec/message.ts';
import { encodeNetstringBody } from '../codec/netstring.ts';

export const partType = 'NS_pbpart';
/** The capability of a node that reads parts and shortened keepalives, and answers probes of the datagram size. */
export const partsCapability = 'parts';

/** The header fields that each part repeats, so that the receiver can check it like any packet. */
const copiedNames: ReadonlySet<string> = new Set(['pbver', 'pbto', 'src', 'srcuuid', 'seq', 'hg', 'ts', 'pbdetour']);
/** Covers the digits that lengths and indexes gain over those of the empty part that is measured. */
const spareBytes = 16;

export interface SplitRequest {
  /** The message before compression, which has the header fields. */
  readonly plain: Message;
  /** The message as it would be signed, and the size of that packet. */
  readonly message: Message;
  readonly wholeBytes: number;
  readonly limitBytes: number;
  readonly hashes: Hashes;
  /** Signs or encrypts one part. Returns `undefined` if that fails. */
  readonly encode: (part: Message) => Uint8Array | undefined;
}

/**
 * Returns the datagrams, or none if a part cannot be signed. Each has at most `limitBytes`, unless that would take more
 * parts than a receiver accepts (`wireLimits.parts`).
 */
export function splitIntoParts({ plain, message, wholeBytes, limitBytes, hashes, encode }: SplitRequest): Uint8Array[] {
  const body = encodeNetstringBody(message);
  const digest = digestOfBody(body, hashes);
  const header = plain.fields.filter(({ name }) => copiedNames.has(name));
  const partOf = (index: number, count: number, data: Uint8Array): Message => {
    const position: Field = { name: 'pbpart', value: `${digest} ${index} ${count} ${wholeBytes}` };
    return { fields: [{ name: 't', value: partType }, position, { name: 'data', value: data }, ...header] };
  };
  const empty = encode(partOf(0, 0, new Uint8Array(0)));
  if (empty === undefined) return [];
  const payloadBytes = Math.max(limitBytes - empty.length - spareBytes, Math.ceil(body.length / wireLimits.parts));
  const count = Math.ceil(body.length / payloadBytes);
  const parts = Array.from({ length: count }, (_, index) =>
    encode(partOf(index, count, body.subarray(index * payloadBytes, (index + 1) * payloadBytes))),
  );
  return parts.every((part) => part !== undefined) ? parts : [];
}

/** Identifies a message among others of the same sender. It need not be secret: each part is authenticated. */
export function digestOfBody(body: Uint8Array, hashes: Hashes): string {
  return hashes.hmac('sha256', 'pairbeat parts', body).slice(0, 16);
}

export const supportsParts = (capabilities: string | undefined): boolean =>
  capabilities?.split(',').includes(partsCapability) === true;
