/**
 * Reads the header fields of a message after its MAC has been verified: type, sender, generation, sequence number, and
 * Pairbeat's additions. receive.ts passes the resulting `VerifiedPacket` to all further checks. A packet that lacks a
 * required field is rejected.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. The detour is a route
 * to the peer's other addresses, used when the heartbeat links fail.
 */
import type { LinkId } from '../../base/types.ts';
import { detourLink } from '../detour-state.ts';
import { hexOf, parseHexNumber } from './bytes.ts';
import { bytesOf, type Message, textOf } from './message.ts';

export interface VerifiedPacket {
  readonly link: LinkId;
  readonly message: Message;
  /** The index of the key that authenticated the packet. */
  readonly keyIndex: number;
  readonly type: string;
  /** The sender's name in lower case. */
  readonly node: string;
  readonly uuid: string;
  readonly generation: number;
  /** 0 for the transport's control messages (`NS_...`), which are not numbered. */
  readonly sequence: number;
  /** `undefined` if the sender runs Heartbeat 3. */
  readonly forPairbeat: PairbeatFields | undefined;
  /** The `pbdetour` field. If it is present, the packet came by the detour, whichever socket received it. */
  readonly detour: string | undefined;
  /** The size of the datagram. */
  readonly bytes: number;
}

/** The header fields that only Pairbeat sends. */
export interface PairbeatFields {
  /** The generation of this node that the sender has accepted, or 0. */
  readonly acceptedGeneration: number;
  /**
   * The sender's random incarnation ID, and the one of ours that it has accepted (`pblife`). Older releases send
   * neither. The IDs tell apart two runs with the same generation, as on cloned machines.
   */
  readonly incarnationId: string | undefined;
  readonly acceptedIncarnationId: string | undefined;
}

/**
 * Returns `undefined` if a required field is missing. In Heartbeat's names, `hg` is the generation and `ts` the time.
 */
export function readHeader(
  link: LinkId,
  { message, keyIndex }: Pick<VerifiedPacket, 'message' | 'keyIndex'>,
  bytes = 0,
): VerifiedPacket | undefined {
  const type = textOf(message, 't');
  const node = textOf(message, 'src')?.toLowerCase();
  const uuid = bytesOf(message, 'srcuuid');
  const generation = parseHexNumber(textOf(message, 'hg'));
  const timestamp = parseHexNumber(textOf(message, 'ts'));
  if (!type || !node || uuid?.length !== 16 || !generation || !timestamp) return undefined;
  const sequence = isTransportType(type) ? 0 : parseHexNumber(textOf(message, 'seq'));
  if (sequence === undefined || (sequence === 0 && !isTransportType(type))) return undefined;
  const forPairbeat = readPairbeatFields(message);
  if (forPairbeat === null) return undefined;
  const detour = textOf(message, 'pbdetour');
  return {
    link: detour === undefined ? link : detourLink,
    message,
    keyIndex,
    type,
    node,
    uuid: hexOf(uuid),
    generation,
    sequence,
    forPairbeat,
    detour,
    bytes,
  };
}

/** Returns the header of a keepalive (type `status`) that differs from `known` only in its sequence number. */
export function reuseHeader(
  link: LinkId,
  known: VerifiedPacket,
  { message, keyIndex }: Pick<VerifiedPacket, 'message' | 'keyIndex'>,
  bytes: number,
): VerifiedPacket | undefined {
  const sequence = parseHexNumber(textOf(message, 'seq'));
  if (!sequence) return undefined;
  return { ...known, link: known.detour === undefined ? link : detourLink, message, keyIndex, sequence, bytes };
}

/** Returns true for control messages. They are unnumbered and may be replays. */
export function isTransportType(type: string): boolean {
  return type.startsWith('NS_');
}

/**
 * Returns `undefined` for a Heartbeat 3 sender, which has no `pbver`, and `null` if `pbto` is missing or malformed.
 * `pbver` is Pairbeat's protocol version, and `pbto` the generation of ours that the sender has accepted.
 */
function readPairbeatFields(message: Message): PairbeatFields | undefined | null {
  if (textOf(message, 'pbver') === undefined) return undefined;
  const acceptedGeneration = parseHexNumber(textOf(message, 'pbto'));
  const [incarnationId, acceptedIncarnationId] = textOf(message, 'pblife')?.split(' ') ?? [];
  return acceptedGeneration === undefined ? null : { acceptedGeneration, incarnationId, acceptedIncarnationId };
}
