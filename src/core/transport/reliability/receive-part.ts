/**
 * Handles one verified part of a large message (parts.ts), for receive.ts. A part of a message that this link has
 * already delivered is counted as a duplicate. Any other is stored for reassembly (reassembly.ts).
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. The detour is a route
 * to the peer's other addresses, used when the heartbeat links fail.
 */
import { count, refuse } from '../accounts.ts';
import { parseHexNumber } from '../codec/bytes.ts';
import { textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { detourLink } from '../detour-state.ts';
import type { StepContext, TransportPeer } from '../state.ts';
import { addPart, type PartOutcome } from './reassembly.ts';

/** Returns `complete` with the whole message if this part was the last one missing, or else what became of the part. */
export function receivePart(context: StepContext, peer: TransportPeer, part: VerifiedPacket): PartOutcome {
  const { accounts, options } = context.state;
  const outcome: PartOutcome = isOld(peer, part)
    ? { kind: 'duplicate' }
    : addPart(accounts.parts, part, options.hashes);
  if (outcome.kind === 'duplicate') count(context, 'duplicate');
  if (outcome.kind === 'malformed') refuse(context, 'malformed', part.link);
  return outcome;
}

/**
 * Returns whether the part is from the accepted incarnation and addressed to ours. Other parts count against the
 * sender's budget of useless packets (auth/admission.ts).
 */
export function isExpectedPart({ state }: StepContext, peer: TransportPeer, part: VerifiedPacket): boolean {
  return part.generation === peer.generation && part.forPairbeat?.acceptedGeneration === state.generation;
}

/**
 * Returns whether the part is from an earlier generation, or its sequence number has already arrived on this link and
 * is not awaited as a retransmission (`missing`). Such parts are not stored, so that replays cannot push those of a
 * peer that is heard out of the bounded table.
 */
function isOld(peer: TransportPeer, { uuid, generation, link, message }: VerifiedPacket): boolean {
  // Generations and sequence numbers under another UUID cannot be compared with the known ones.
  if (uuid !== peer.uuid) return false;
  // While the accepted incarnation is not heard, an earlier generation may be a peer that was restored from a backup.
  // Its status must be read, so that it can be given a new generation (liveness/stale-incarnation.ts).
  if (generation !== peer.generation) return generation < peer.generation && peer.heard === 'up';
  const sequence = parseHexNumber(textOf(message, 'seq'));
  const peerLink = link === detourLink ? peer.detour : peer.links.get(link);
  if (sequence === undefined || peerLink === undefined) return false;
  return sequence <= peerLink.highestSequence && !peer.window.missing.has(sequence);
}
