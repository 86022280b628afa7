/**
 * Back from a backup. A status that is refused as old is a recording, or it comes from a living node whose state directory is
 * older than what is known of it here: restored, set back, or copied to another machine. Alive is only who has read what we
 * wrote after the refusal. Such a peer is believed nothing, but nothing is started beside it, and nobody fences it.
 *
 *   pbold   in a status: `GENERATION LIFE` of the peer's that is refused, then `twin` if the believed one goes on talking,
 *           or the generation that the peer is invited to take
 *   pbread  in the status of who is refused: `GENERATION SEQUENCE` of the status in which it read so
 *
 * Only the peer invites a node to a newer generation, and only after the incarnation that it believes in has been silent for
 * a deadtime. The life is random, so an invitation to an earlier one invites nobody.
 */

import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { StaleIncarnation } from '../accounts-state.ts';
import { parseHexNumber } from '../codec/bytes.ts';
import { type Field, textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';

/** Called for each status that is refused as old, or waits because the peer's present incarnation goes on talking. */
export function noteStaleIncarnation(
  context: StepContext,
  peer: TransportPeer,
  packet: VerifiedPacket,
  firstUs = context.nowUs,
): void {
  const { state, nowUs } = context;
  const incarnationId = packet.forPairbeat?.incarnationId;
  if (packet.type !== 'status' || incarnationId === undefined) return;
  const { uuid, generation } = packet;
  const known = presentRefusal(state, peer);
  const isSame = known?.uuid === uuid && known.generation === generation && known.incarnationId === incarnationId;
  const refused: StaleIncarnation = isSame
    ? known
    : {
        uuid,
        generation,
        incarnationId,
        firstUs,
        lastUs: nowUs,
        sequenceBeforeChallenge: state.sequence,
        aliveUs: undefined,
      };
  refused.lastUs = nowUs;
  state.accounts.staleIncarnation = refused;
  const [readGeneration, readSequence] = numbersIn(textOf(packet.message, 'pbread'));
  if (readGeneration !== state.generation || readSequence === undefined) return;
  if (readSequence <= refused.sequenceBeforeChallenge || readSequence > state.sequence) return;
  // The next sign of life has to answer something newer: a recording of this one is none.
  refused.sequenceBeforeChallenge = state.sequence;
  refused.aliveUs = nowUs;
  const twin = hasSentSince(state, peer, refused.firstUs);
  context.effects.push({ type: 'toNode', event: { type: 'refusedPeer', nowUs, node: peer.name, generation, twin } });
}

/** What a status adds while somebody is refused, here or there. */
export function refusalFields(state: TransportState): Field[] {
  const { peer, accounts, nowUs } = state;
  const { refusal } = accounts;
  const fields: Field[] = [];
  const refused = peer === undefined ? undefined : presentRefusal(state, peer);
  if (peer !== undefined && refused !== undefined) {
    const suffix = hasSentSince(state, peer, refused.firstUs) ? ' twin' : invitationSuffix(state, peer, refused);
    fields.push({ name: 'pbold', value: `${refused.generation.toString(16)} ${refused.incarnationId}${suffix}` });
  }
  if (refusal !== undefined && nowUs - refusal.atUs <= refusalLifetimeUs(state))
    fields.push({ name: 'pbread', value: `${refusal.generation.toString(16)} ${refusal.sequence.toString(16)}` });
  return fields;
}

/** Whatever is thought of the peer's own incarnation: nobody else can have written that it refuses this very life of ours. */
export function readRefusal(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const { state, nowUs } = context;
  const text = packet.type === 'status' ? textOf(packet.message, 'pbold') : undefined;
  const [generation, incarnationId, suffix] = text?.split(' ') ?? [];
  if (parseHexNumber(generation) !== state.generation || incarnationId !== state.incarnationId) return false;
  const before = state.accounts.refusal;
  if (before?.generation === packet.generation && before.sequence >= packet.sequence) return false;
  state.accounts.refusal = { generation: packet.generation, sequence: packet.sequence, atUs: nowUs };
  const invited = suffix === 'twin' ? undefined : parseHexNumber(suffix);
  const event = { type: 'refusedHere', nowUs, node: peer.name, twin: suffix === 'twin' } as const;
  context.effects.push({ type: 'toNode', event: invited === undefined ? event : { ...event, invited } });
  return before === undefined;
}

/** Nobody is refused any more who has been silent for a while. */
function presentRefusal(state: TransportState, peer: TransportPeer): StaleIncarnation | undefined {
  const { nowUs } = state;
  const { staleIncarnation: refused } = state.accounts;
  if (refused === undefined || nowUs - refused.lastUs > refusalLifetimeUs(state)) return undefined;
  const isAccepted =
    refused.uuid === peer.uuid &&
    refused.generation === peer.generation &&
    refused.incarnationId === peer.incarnationId &&
    peer.accepted;
  return isAccepted ? undefined : refused;
}

/** Two machines use one identity: the incarnation that is believed has spoken since the other one did. */
export function hasSentSince({ options }: TransportState, peer: TransportPeer, otherSinceUs: Microseconds): boolean {
  return peer.heard === 'up' && peer.lastStatusUs > otherSinceUs + options.timing.keepaliveMs * usPerMs;
}

function invitationSuffix(state: TransportState, peer: TransportPeer, refused: StaleIncarnation): string {
  const silentSinceUs = peer.heard === 'never' ? state.startedUs : peer.lastStatusUs;
  const isSilent = peer.heard !== 'up' && state.nowUs - silentSinceUs >= peer.deadtimeMs * usPerMs;
  if (!isSilent || refused.aliveUs === undefined) return '';
  const known = state.persistedGenerations.get(refused.uuid) ?? 0;
  return ` ${(Math.max(known, refused.generation) + 1).toString(16)}`;
}

const refusalLifetimeUs = ({ options }: TransportState): Microseconds => 2 * options.timing.deadtimeMs * usPerMs;

const numbersIn = (text = ''): (number | undefined)[] => text.split(' ').map((suffix) => parseHexNumber(suffix));
