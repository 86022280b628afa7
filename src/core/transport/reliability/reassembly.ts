/**
 * Reassembles a message from its authenticated parts (parts.ts), for receive-part.ts. Only a complete message is passed
 * on, and it then goes through the same checks as one that arrived in a single datagram. A part alone does not count as
 * a keepalive.
 */
import type { LinkId } from '../../base/types.ts';
import type { Hashes } from '../auth/mac.ts';
import { ByteBuilder } from '../codec/bytes.ts';
import { wireLimits } from '../codec/limits.ts';
import { bytesOf, type Message, textOf } from '../codec/message.ts';
import { decodeNetstring } from '../codec/netstring.ts';
import { digestOfBody } from './parts.ts';

/** Incomplete messages, oldest first. */
export type Reassembly = Map<string, Incomplete>;

interface Incomplete {
  readonly parts: Map<number, Uint8Array>;
  bytes: number;
}

/** With at most 64 KiB each, incomplete messages hold at most 2 MiB. The oldest is evicted for a new one. */
export const incompleteMax = 32;

export interface ReceivedPart {
  readonly link: LinkId;
  /** The number of the key in authkeys that signed the part. Parts signed with different keys are never combined. */
  readonly keyIndex: number;
  readonly message: Message;
}

export type PartOutcome =
  | { readonly kind: 'stored' | 'duplicate' | 'malformed' }
  /** `bytes`: the size that the message would have had as one datagram. */
  | { readonly kind: 'complete'; readonly message: Message; readonly bytes: number };

export function addPart(
  reassembly: Reassembly,
  { link, keyIndex, message }: ReceivedPart,
  hashes: Hashes,
): PartOutcome {
  // `pbpart` is `DIGEST INDEX COUNT BYTES`: the digest of the whole message, this part's index, the number of parts,
  // and the whole packet's size.
  const position = /^([0-9a-f]{16}) (\d{1,4}) (\d{1,4}) (\d{1,5})$/.exec(textOf(message, 'pbpart') ?? '');
  const data = bytesOf(message, 'data');
  if (position === null || data === undefined) return { kind: 'malformed' };
  const [digest, index, count, bytes] = [position[1], Number(position[2]), Number(position[3]), Number(position[4])];
  if (index >= count || count > wireLimits.parts || bytes > wireLimits.receivedBytes) return { kind: 'malformed' };
  // Parts of different links are kept apart, because a complete message shows that its link works.
  const key = `${link} ${keyIndex} ${digest} ${count}`;
  const incomplete = reassembly.get(key) ?? begin(reassembly, key);
  if (incomplete.parts.has(index)) return { kind: 'duplicate' };
  // The data is copied, so that a stored part does not keep the buffer of its whole datagram alive.
  incomplete.parts.set(index, new Uint8Array(data));
  incomplete.bytes += data.length;
  const isTooLarge = incomplete.bytes > wireLimits.receivedBytes;
  if (!isTooLarge && incomplete.parts.size < count) return { kind: 'stored' };
  reassembly.delete(key);
  if (isTooLarge) return { kind: 'malformed' };
  const body = joined(incomplete);
  // The digest shows that the joined parts are the message that the sender split.
  const whole = digestOfBody(body, hashes) === digest ? decodeNetstring(body, body.length) : undefined;
  return whole?.ok === true ? { kind: 'complete', message: whole.value, bytes } : { kind: 'malformed' };
}

function begin(reassembly: Reassembly, key: string): Incomplete {
  const [oldest] = reassembly.keys();
  if (reassembly.size >= incompleteMax && oldest !== undefined) reassembly.delete(oldest);
  const incomplete: Incomplete = { parts: new Map(), bytes: 0 };
  reassembly.set(key, incomplete);
  return incomplete;
}

function joined({ parts }: Incomplete): Uint8Array {
  const body = new ByteBuilder();
  for (const [, data] of [...parts].sort(([left], [right]) => left - right)) body.raw(data);
  return body.finish();
}
