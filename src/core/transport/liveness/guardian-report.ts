/**
 * Encodes and receives guardian reports. When a daemon is gone, its agent host (the guardian) stops the resources and
 * reports the progress to the peer, signed with the daemon's key. This file gives the local guardian its identity,
 * builds its messages, and reads those of the peer's guardian.
 *
 *  NS_pbguard  pbinc   the incarnation that has ended
 *              pbnum   grows with every report
 *              pbhold  `p:GROUP` still stopping, `f:GROUP` stop failed, `p:*` anything may run; the rest is stopped
 *              pbunm   one character for each entry of pbhold: `y` for an unmanaged resource that is left running
 *
 * A report ends its incarnation, whose later packets are rejected, and is void once a newer incarnation is heard. Only
 * a node that was in contact with that daemon can trust it. For a node that has restarted since, it may be a replay,
 * which can only make it wait: safety rule S16 (no replay).
 *
 * Terms:
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - `pbto` is the generation of the receiver that a report is meant for.
 */

import type { Microseconds } from '../../base/types.ts';
import { count, refuse } from '../accounts.ts';
import { bytesFromHex, parseHexNumber } from '../codec/bytes.ts';
import { type Field, type Message, textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { largeMessages, smallestLimit } from '../reliability/datagram-size.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';
import type { GuardianHold, GuardianIdentity } from './guardian-state.ts';
import { declareSilent } from './silence.ts';

export const guardianReportType = 'NS_pbguard';
/** The entry in the capability list (`pbcaps`) of a node that reads guardian reports. */
export const guardianCapability = 'guardian';
/** A regular expression, because this is tested in every step. */
const readsGuardian = /(?:^|,)guardian(?:,|$)/;

export const anyGroup = '*';

const noAddresses: readonly string[] = [];
const holdsMax = 512;

/**
 * Sends the guardian a new identity if any of its inputs has changed. The identity is what the guardian needs to
 * address its reports once this daemon is gone. Called after every event.
 */
export function updateGuardianIdentity(context: StepContext): void {
  const { state } = context;
  if (!state.started) return;
  const { options, authentication, generation, peer } = state;
  const peerReadsReports = peer?.accepted === true && readsGuardian.test(peer.capabilities);
  // The generation of the peer that the reports are addressed to, or 0.
  const listening = peerReadsReports ? peer.generation : 0;
  // With the detour enabled, the guardian also sends its reports by unicast to the peer's own addresses.
  const addresses = options.detour === true && peerReadsReports ? peer.addresses : noAddresses;
  // If the peer can reassemble split messages, the guardian splits a report at this size.
  const datagramBytes = peerReadsReports && largeMessages(state) === 'parts' ? smallestLimit(state) : undefined;
  const previous = state.guardianCredentials;
  const isSame =
    previous?.options === options &&
    previous.authentication === authentication &&
    previous.generation === generation &&
    previous.listening === listening &&
    previous.datagramBytes === datagramBytes &&
    previous.addresses === addresses;
  if (isSame) return;
  state.guardianCredentials = { options, authentication, generation, listening, datagramBytes, addresses };
  const identity: GuardianIdentity = {
    node: options.localNode,
    uuid: options.localUuid,
    generation,
    incarnation: state.incarnation,
    keepaliveMs: options.timing.keepaliveMs,
    addresses,
    ...(datagramBytes === undefined ? {} : { datagramBytes }),
    ...(peerReadsReports ? { listener: { node: peer.name, generation: listening } } : {}),
  };
  context.effects.push({ type: 'guardianIdentity', identity });
}

/** Builds a report. `number` must be higher than that of any earlier report, even of a previous agent host. */
export function guardianReport(
  identity: GuardianIdentity,
  holds: readonly GuardianHold[],
  { number, wallSeconds }: { readonly number: number; readonly wallSeconds: number },
): Message {
  return {
    fields: [
      { name: 't', value: guardianReportType },
      { name: 'dest', value: identity.listener?.node ?? '' },
      { name: 'pbver', value: '1' },
      { name: 'pbto', value: (identity.listener?.generation ?? 0).toString(16) },
      { name: 'pbinc', value: identity.incarnation },
      { name: 'pbnum', value: number.toString(16) },
      { name: 'pbhold', value: holds.map(({ letter, key }) => `${letter}:${key}`).join(' ') },
      ...(holds.some(({ isUnmanaged }) => isUnmanaged)
        ? [{ name: 'pbunm', value: holds.map(({ isUnmanaged }) => (isUnmanaged ? 'y' : '.')).join('') }]
        : []),
      { name: 'src', value: identity.node },
      { name: 'srcuuid', value: bytesFromHex(identity.uuid) },
      { name: 'hg', value: identity.generation.toString(16) },
      { name: 'ts', value: Math.max(1, wallSeconds).toString(16) },
      { name: 'ttl', value: '3' },
    ],
  };
}

/** Stores the incarnation name from an accepted keepalive. */
export function noteIncarnation(peer: TransportPeer, { message, uuid, generation }: VerifiedPacket): void {
  const name = textOf(message, 'pbinc');
  const { incarnation } = peer;
  if (incarnation?.uuid === uuid && incarnation.generation === generation && incarnation.name === name) return;
  peer.incarnation = { uuid, generation, name, lastReportNumber: undefined };
}

/** Rejects a packet of an incarnation whose guardian has already reported its end. */
export function isEndedByGuardian(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const { incarnation } = peer;
  const isSameIncarnation = incarnation?.uuid === packet.uuid && incarnation.generation === packet.generation;
  if (!isSameIncarnation || incarnation.lastReportNumber === undefined) return false;
  refuse(context, 'stale-generation', packet.link);
  return true;
}

/** Handles a report of the peer's guardian. Returns whether it was new. */
export function receiveGuardianReport(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const report = decodeGuardianReport(packet.message);
  if (report === undefined) {
    refuse(context, 'malformed', packet.link);
    return false;
  }
  const known = context.state.persistedGenerations.get(packet.uuid) ?? 0;
  const isPresent = packet.uuid === peer.uuid && packet.generation === peer.generation;
  // A newer incarnation is accepted or pending, which makes the report void. A report of another incarnation than the
  // accepted one is also void if its generation is not above the stored one, or the peer's daemon is being heard.
  const isPast = isPresent ? peer.pending !== undefined : packet.generation <= known || peer.heard === 'up';
  if (isPast) {
    refuse(context, 'stale-generation', packet.link);
    return false;
  }
  const isForUs = packet.forPairbeat?.acceptedGeneration === context.state.generation;
  const { incarnation } = peer;
  const isIncarnation = incarnation?.uuid === packet.uuid && incarnation.generation === packet.generation;
  // Only a report that is from the accepted incarnation, and addressed to our current one, cannot be a replay.
  if (!isPresent || !isForUs || !isIncarnation) return receiveUnconfirmed(context, peer, packet, report);
  if (incarnation.name !== report.incarnation) {
    refuse(context, 'stale-incarnation', packet.link);
    return false;
  }
  // The same report arrives on every link.
  if (report.number <= (incarnation.lastReportNumber ?? 0)) {
    count(context, 'duplicate');
    return false;
  }
  peer.incarnation = { ...incarnation, lastReportNumber: report.number };
  deliverReport(context, peer, packet, report, true);
  // The silence is declared after the report, so that the resource logic knows the report when it decides on starts.
  // The report proves that the daemon is gone, so the deadtime is not awaited.
  if (peer.heard === 'up') declareSilent(context, peer);
  return true;
}

interface GuardianReport {
  readonly incarnation: string;
  readonly number: number;
  readonly holds: readonly GuardianHold[];
  readonly unmanaged: readonly string[];
}

/** Handles a report that may be a replay. It counts once, and can only make this node wait. */
function receiveUnconfirmed(
  context: StepContext,
  peer: TransportPeer,
  packet: VerifiedPacket,
  report: GuardianReport,
): boolean {
  const { accounts } = context.state;
  const last = accounts.unconfirmedGuardianReport;
  const isNew =
    packet.generation > last.generation || (packet.generation === last.generation && report.number > last.number);
  // A report that lists nothing gives no reason to wait, and is not trusted to permit a start.
  if (!isNew || report.holds.length === 0) {
    refuse(context, 'unconfirmed', packet.link);
    return false;
  }
  accounts.unconfirmedGuardianReport = { generation: packet.generation, number: report.number };
  deliverReport(context, peer, packet, report, false);
  return true;
}

/**
 * Passes the report to the rest of the daemon. `certain` means that it cannot be a replay, so the groups that it does
 * not list may be started.
 */
function deliverReport(
  context: StepContext,
  peer: TransportPeer,
  packet: VerifiedPacket,
  report: GuardianReport,
  certain: boolean,
): void {
  const { generation } = packet;
  const { incarnation, number, holds, unmanaged } = report;
  const { nowUs } = context;
  const event = {
    type: 'guardianReport',
    nowUs,
    node: peer.name,
    generation,
    incarnation,
    number,
    certain,
    holds,
    ...(unmanaged.length === 0 ? {} : { unmanaged }),
  } as const;
  context.effects.push({ type: 'toNode', event });
}

function decodeGuardianReport(message: Message): GuardianReport | undefined {
  const incarnation = textOf(message, 'pbinc');
  const number = parseHexNumber(textOf(message, 'pbnum'));
  const text = textOf(message, 'pbhold');
  if (!incarnation || number === undefined || text === undefined) return undefined;
  const entries = text === '' ? [] : text.split(' ');
  const holds = entries.map((entry) => ({
    letter: entry.slice(0, 1),
    key: entry.slice(2),
    colon: entry.slice(1, 2),
  }));
  const isWellFormed = holds.every(
    ({ letter, key, colon }) => (letter === 'p' || letter === 'f') && colon === ':' && key !== '',
  );
  if (!isWellFormed || holds.length > holdsMax) return undefined;
  const unmanagedFlags = textOf(message, 'pbunm') ?? '';
  return {
    incarnation,
    number,
    holds: holds.flatMap(({ letter, key }, at) =>
      unmanagedFlags[at] === 'y' ? [] : [{ letter: letter as 'p' | 'f', key }],
    ),
    unmanaged: holds.flatMap(({ key }, at) => (unmanagedFlags[at] === 'y' ? [key] : [])),
  };
}

/** Returns the `pbinc` field for keepalives. */
export const incarnationField = (state: TransportState): Field => ({ name: 'pbinc', value: state.incarnation });

/** Returns when a report expires if it is not repeated. */
export function reportValidUntilUs(heardUs: Microseconds, deadtimeMs: number): Microseconds {
  return heardUs + deadtimeMs * 1000;
}
