/**
 * Detects a live peer whose generation is out of date, for example after a restore from backup or the cloning of a VM.
 * A status with an old generation is either a replay or comes from such a peer. To tell them apart, this node announces
 * the rejection and waits for the sender to echo that announcement's sequence number, which a replay cannot do. While
 * such a peer is alive, its messages are ignored, but it is neither fenced nor taken over.
 *
 *  pbold   `GENERATION INCARNATION-ID` of the rejected peer, followed by `twin` if the accepted incarnation is
 *          sending too, or by a new generation that the peer is invited to adopt
 *  pbread  from the rejected node: `GENERATION SEQUENCE` of the status in which it read `pbold`
 *
 * An invitation is sent only after the accepted incarnation has been silent for a deadtime. It names the random
 * incarnation ID, so a replayed invitation has no effect.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A status is a
 * keepalive message.
 */

import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { StaleIncarnation } from '../accounts-state.ts';
import { parseHexNumber } from '../codec/bytes.ts';
import { type Field, textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';

/**
 * Called for each status that is rejected as outdated, or that waits because the accepted incarnation is still sending.
 * Records its sender, and emits `refusedPeer` if its `pbread` echoes a sequence number that we sent after
 * `sequenceBeforeChallenge`. `firstUs` is when the sender first appeared.
 */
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
  // The next proof must echo a newer sequence number, so that a replay of this one does not count.
  refused.sequenceBeforeChallenge = state.sequence;
  refused.aliveUs = nowUs;
  const isDuplicate = hasSentSince(state, peer, refused.firstUs);
  context.effects.push({
    type: 'toNode',
    event: { type: 'refusedPeer', nowUs, node: peer.name, generation, isDuplicate },
  });
}

/** Returns the `pbold` and `pbread` fields for our status, while either node rejects the other. */
export function refusalFields(state: TransportState): Field[] {
  const { peer, accounts, nowUs } = state;
  // `refusal` is the peer's rejection of this node. `refused`, below, is the peer's incarnation that we reject.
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

/**
 * Reads the peer's rejection of this incarnation, even if the peer's own incarnation is not accepted. Returns true for
 * the first one.
 */
export function readRefusal(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const { state, nowUs } = context;
  const text = packet.type === 'status' ? textOf(packet.message, 'pbold') : undefined;
  const [generation, incarnationId, suffix] = text?.split(' ') ?? [];
  if (parseHexNumber(generation) !== state.generation || incarnationId !== state.incarnationId) return false;
  const before = state.accounts.refusal;
  if (before?.generation === packet.generation && before.sequence >= packet.sequence) return false;
  state.accounts.refusal = { generation: packet.generation, sequence: packet.sequence, atUs: nowUs };
  // `twin` says that another machine is sending under this node's identity, so no new generation is offered.
  const invited = suffix === 'twin' ? undefined : parseHexNumber(suffix);
  const event = { type: 'refusedHere', nowUs, node: peer.name, isDuplicate: suffix === 'twin' } as const;
  context.effects.push({ type: 'toNode', event: invited === undefined ? event : { ...event, invited } });
  return before === undefined;
}

/** Returns the rejected incarnation, unless it has been silent for a while or has been accepted since. */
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

/**
 * Returns whether the accepted incarnation has sent a status since the other one appeared. Then two machines share one
 * identity.
 */
export function hasSentSince({ options }: TransportState, peer: TransportPeer, otherSinceUs: Microseconds): boolean {
  // The margin of one keepalive interval allows for a last status that was still on its way during a restart.
  return peer.heard === 'up' && peer.lastStatusUs > otherSinceUs + options.timing.keepaliveMs * usPerMs;
}

/**
 * Returns the invited generation, one above any that is known, once the rejected peer has proved to be alive
 * (`aliveUs`) and the accepted incarnation has been silent for a deadtime. Otherwise returns an empty text.
 */
function invitationSuffix(state: TransportState, peer: TransportPeer, refused: StaleIncarnation): string {
  const silentSinceUs = peer.heard === 'never' ? state.startedUs : peer.lastStatusUs;
  const isSilent = peer.heard !== 'up' && state.nowUs - silentSinceUs >= peer.deadtimeMs * usPerMs;
  if (!isSilent || refused.aliveUs === undefined) return '';
  const known = state.persistedGenerations.get(refused.uuid) ?? 0;
  return ` ${(Math.max(known, refused.generation) + 1).toString(16)}`;
}

/** Returns how long a rejection, by either node, is still announced after the last status that renewed it. */
const refusalLifetimeUs = ({ options }: TransportState): Microseconds => 2 * options.timing.deadtimeMs * usPerMs;

const numbersIn = (text = ''): (number | undefined)[] => text.split(' ').map((token) => parseHexNumber(token));
