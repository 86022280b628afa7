/**
 * The fields that every packet must have, read once after the MAC has verified. A packet that lacks one has no effect.
 */
import type { LinkId } from '../../base/types.ts';
import { detourLink } from '../detour-state.ts';
import { hexOf, parseHexNumber } from './bytes.ts';
import { bytesOf, type Message, textOf } from './message.ts';

export interface VerifiedPacket {
  readonly link: LinkId;
  readonly message: Message;
  /** Number of the key that signed it. */
  readonly keyIndex: number;
  readonly type: string;
  /** Sender as the packet names it, lower-case. */
  readonly node: string;
  readonly uuid: string;
  readonly generation: number;
  /** 0 on messages of the transport itself (type `NS_...`), which have none. */
  readonly sequence: number;
  readonly forPairbeat: PairbeatFields | undefined;
  /** Its `pbdetour`: it came by the detour, whatever socket took it in. */
  readonly detour: string | undefined;
  /** How large it was as a datagram. */
  readonly bytes: number;
}

/** Fields that only Pairbeat sends. */
export interface PairbeatFields {
  /** Our generation as the sender has accepted it; 0 when it has accepted none. */
  readonly acceptedGeneration: number;
  /** Which life of its own generation the sender is in, and which one of ours it has accepted; absent in older releases. */
  readonly incarnationId: string | undefined;
  readonly acceptedIncarnationId: string | undefined;
}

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

/** Of a status that says what `known` said, under another number. */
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

/** Retransmission and acknowledgement: unnumbered, so they may be old, so they decide nothing. */
export function isTransportType(type: string): boolean {
  return type.startsWith('NS_');
}

function readPairbeatFields(message: Message): PairbeatFields | undefined | null {
  if (textOf(message, 'pbver') === undefined) return undefined;
  const acceptedGeneration = parseHexNumber(textOf(message, 'pbto'));
  const [incarnationId, acceptedIncarnationId] = textOf(message, 'pblife')?.split(' ') ?? [];
  return acceptedGeneration === undefined ? null : { acceptedGeneration, incarnationId, acceptedIncarnationId };
}
