/** Decides whether a part of the peer is worth storing, and stores it (reassembly.ts). */
import { count, refuse } from './accounts.ts';
import { parseHexNumber } from './bytes.ts';
import { detourLink } from './detour-state.ts';
import { textOf } from './message.ts';
import type { VerifiedPacket } from './packet-header.ts';
import { addPart, type PartOutcome } from './reassembly.ts';
import type { PeerState, Turn } from './state.ts';

export function receivePart(turn: Turn, peer: PeerState, part: VerifiedPacket): PartOutcome {
  const { accounts, options } = turn.state;
  const outcome: PartOutcome = isOld(peer, part)
    ? { kind: 'duplicate' }
    : addPart(accounts.parts, part, options.hashes);
  if (outcome.kind === 'duplicate') count(turn, 'duplicate');
  if (outcome.kind === 'malformed') refuse(turn, 'malformed', part.link);
  return outcome;
}

/** A part of a message that can have no effect counts against the sender's limit for useless packets (admission.ts). */
export function isExpectedPart({ state }: Turn, peer: PeerState, part: VerifiedPacket): boolean {
  return part.generation === peer.generation && part.forPairbeat?.acceptedGeneration === state.generation;
}

/** Replayed parts must not push current ones out of the table. */
function isOld(peer: PeerState, { uuid, generation, link, message }: VerifiedPacket): boolean {
  if (uuid !== peer.uuid) return false;
  if (generation !== peer.generation) return generation < peer.generation;
  const sequence = parseHexNumber(textOf(message, 'seq'));
  const heard = link === detourLink ? peer.detour : peer.links.get(link);
  if (sequence === undefined || heard === undefined) return false;
  return sequence <= heard.highestSequence && !peer.window.missing.has(sequence);
}
