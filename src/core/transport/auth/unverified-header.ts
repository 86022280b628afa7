/**
 * Reads a packet's sender, generation and sequence number before its MAC is verified. admission.ts uses the result
 * during a flood, only to decide whether to verify the packet at all.
 *
 * Forging these fields gains nothing: a packet that claims to be new is verified as usual, and one that claims to be
 * old is dropped. So replaying the peer's packets from the peer's address costs only one short scan each, whatever
 * their size.
 *
 * A generation is the increasing number of one run of a daemon.
 */

import type { LinkId } from '../../base/types.ts';
import { hasTextAt, parseHexNumber } from '../codec/bytes.ts';
import { classicStart } from '../codec/classic.ts';
import { netstringStart } from '../codec/netstring.ts';
import type { PeerLink, TransportPeer, TransportState } from '../state.ts';
import type { ClaimedAge } from './admission.ts';
import { clearPartOf, encryptedStart } from './encryption.ts';

const latin1 = new TextDecoder('latin1');

/** A sequence number further ahead of the link's last one is implausible. */
const farAhead = 1000;

/**
 * The sender, sequence number and generation are near the end of a packet (docs/internals/wire-protocol.md). Scanning
 * the tail takes 1 µs, whereas decoding a large packet would take longer than its MAC.
 */
const tailBytes = 2_048;

/** The delimiters around `name=value` in one wire format. */
interface Form {
  readonly before: string;
  readonly after: string;
}

const netstrings: Form = { before: ':(0)', after: ',' };
const classicLines: Form = { before: '\n', after: '\n' };

/**
 * Returns `new` if the packet claims to be one of the next on its link or a missing one, `old` if it could have no
 * effect, and `unknown` if that cannot be judged.
 */
export function claimedAgeOf(state: TransportState, link: LinkId, bytes: Uint8Array): ClaimedAge {
  const { peer } = state;
  if (peer === undefined) return 'unknown';
  const peerLink = peer.links.get(link);
  // The peer is not tracked on this link, so the packet is not worth verifying during a flood.
  if (peerLink === undefined) return 'old';
  if (hasTextAt(bytes, 0, netstringStart)) return ageFromFields(peer, peerLink, bytes, netstrings);
  if (hasTextAt(bytes, 0, classicStart)) return ageFromFields(peer, peerLink, bytes, classicLines);
  return hasTextAt(bytes, 0, encryptedStart) ? ageOfEncrypted(peerLink, bytes) : 'old';
}

/** Stores the nonce of a new encrypted packet. The sender's next packet has a higher counter. */
export function rememberNonce(link: PeerLink, bytes: Uint8Array): void {
  if (!hasTextAt(bytes, 0, encryptedStart)) return;
  const clear = clearPartOf(bytes);
  if (clear !== undefined) link.lastNonce = { salt: clear.salt, counter: clear.counter };
}

/** An encrypted packet shows only its nonce: a salt that changes with each run of the sender, and a counter. */
function ageOfEncrypted({ lastNonce }: PeerLink, bytes: Uint8Array): ClaimedAge {
  const clear = clearPartOf(bytes);
  if (clear === undefined) return 'old';
  if (lastNonce === undefined || clear.salt.some((byte, index) => byte !== lastNonce.salt[index])) return 'unknown';
  return ageOfNumber(lastNonce.counter, clear.counter);
}

function ageOfNumber(highest: number, number: number): ClaimedAge {
  if (number <= highest) return 'old';
  return number <= highest + farAhead ? 'new' : 'unknown';
}

function ageFromFields(peer: TransportPeer, link: PeerLink, bytes: Uint8Array, form: Form): ClaimedAge {
  const text = latin1.decode(bytes.subarray(-tailBytes));
  const sender = fieldValue(text, 'src', form);
  if (sender === undefined) return isCompressed(text, form) ? 'unknown' : 'old';
  if (sender.toLowerCase() !== peer.name) return 'old';
  // `hg` is Heartbeat's field for the generation.
  const generation = parseHexNumber(fieldValue(text, 'hg', form));
  const sequence = parseHexNumber(fieldValue(text, 'seq', form));
  if (generation === undefined || generation < peer.generation) return 'old';
  // A restarted peer numbers its packets afresh, and control messages have no number, so neither can be compared.
  if (generation > peer.generation || sequence === undefined) return 'unknown';
  // `missing` holds the skipped sequence numbers, whose retransmission is awaited.
  return peer.window.missing.has(sequence) ? 'new' : ageOfNumber(link.highestSequence, sequence);
}

/** The sender of a fully compressed message is known only after verification. */
function isCompressed(text: string, form: Form): boolean {
  return fieldValue(text, '_compression_algorithm', form) !== undefined;
}

/**
 * Searches the text instead of parsing field by field, which is thirty times slower. A sender that hides such a field
 * inside another value only harms its own packet.
 */
function fieldValue(text: string, name: string, { before, after }: Form): string | undefined {
  const prefix = `${before}${name}=`;
  const at = text.indexOf(prefix);
  const end = at < 0 ? -1 : text.indexOf(after, at + prefix.length);
  return end < 0 ? undefined : text.slice(at + prefix.length, end);
}
