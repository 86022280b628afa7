/**
 * Records the packets that `pairbeat observe` captures: when each keepalive arrived from which node on which link,
 * which sequence numbers were seen, and which keys were used. If authkeys is readable, only packets that verify are
 * tracked. Otherwise they are decoded without verification.
 *
 * It reads these fields of Heartbeat's messages: `src` (sender), `t` (type; `status` is a keepalive), `seq` (sequence
 * number), `hg` (generation, which increases with each start of the sender), `dt` (deadtime) and `ts` (time of
 * sending). The numbers are hexadecimal.
 */
import type { Authentication, Configuration } from '../../../core/config/configuration.ts';
import { encryptedStart, findEncrypted } from '../../../core/transport/auth/encryption.ts';
import type { Hashes } from '../../../core/transport/auth/mac.ts';
import { openPacket } from '../../../core/transport/auth/packet.ts';
import { hasTextAt } from '../../../core/transport/codec/bytes.ts';
import { classicStart, decodeClassic, findClassicSignature } from '../../../core/transport/codec/classic.ts';
import { type Message, textOf } from '../../../core/transport/codec/message.ts';
import { decodeNetstring, findNetstringSignature } from '../../../core/transport/codec/netstring.ts';
import { isShortStatus } from '../../../core/transport/codec/short-status.ts';

export interface ObservationPlan {
  readonly nodes: readonly string[];
  readonly links: Configuration['links'];
  /** Absent when authkeys could not be read: MACs are then not verified. */
  readonly authentication?: Authentication;
}

export interface SeenDatagram {
  readonly atUs: number;
  readonly device: string;
  readonly source: string;
  readonly destination: string;
  readonly bytes: Uint8Array;
}

/**
 * The packets of one sender on one link. It is reset when the sender's generation changes, because sequence numbers
 * restart then.
 */
export interface Track {
  readonly node: string;
  readonly link: string;
  readonly source: string;
  /** The arrival time of each keepalive in microseconds, by sequence number. Only the first copy counts. */
  readonly keepalives: Map<number, number>;
  /** Sequence numbers of all messages seen, keepalives or not. */
  readonly sequences: Set<number>;
  /** Sequence number of the last short status. The complete status that follows it belongs to the same keepalive. */
  lastShort: number | undefined;
  generation: string;
  restarts: number;
  deadtimeMs: number | undefined;
  /** The sender's clock minus this machine's, at the last keepalive. Packets carry only whole seconds. */
  clockOffsetSeconds: number | undefined;
}

export interface Observation {
  readonly tracks: ReadonlyMap<string, Track>;
  /** The number of packets for each key, which is written as `INDEX METHOD`. */
  readonly keys: ReadonlyMap<string, number>;
  /** `refused` packets failed verification, and `strangers` came from a node that ha.cf does not name. */
  readonly counts: { packets: number; unreadable: number; verified: number; refused: number; strangers: number };
  see(datagram: SeenDatagram): void;
}

/** This is enough for an hour of keepalives every 10 ms. Later ones are not recorded. */
const maxKeepalives = 400_000;
/** Limits both the tracks and the counted keys, so that a flood of invented names cannot fill the memory. */
const maxTracks = 64;

export function createObservation(plan: ObservationPlan, hashes: Hashes): Observation {
  const tracks = new Map<string, Track>();
  const keys = new Map<string, number>();
  const counts = { packets: 0, unreadable: 0, verified: 0, refused: 0, strangers: 0 };

  const see = (datagram: SeenDatagram) => {
    counts.packets += 1;
    const read = readUnverified(datagram.bytes);
    if (read === undefined) {
      counts.unreadable += 1;
      return;
    }
    if (keys.size < maxTracks || keys.has(read.key)) keys.set(read.key, (keys.get(read.key) ?? 0) + 1);
    let { message } = read;
    if (plan.authentication !== undefined) {
      // `openPacket` verifies the packet with the keys of authkeys, and decrypts it if it is encrypted.
      const opened = openPacket(datagram.bytes, plan.authentication, hashes);
      counts[opened.ok ? 'verified' : 'refused'] += 1;
      if (!opened.ok) return;
      message = opened.value.message;
    }
    // The packet is encrypted, and the key is not available.
    if (message === undefined) return;
    const node = textOf(message, 'src');
    if (node === undefined || (plan.nodes.length > 0 && !plan.nodes.includes(node))) {
      counts.strangers += 1;
      return;
    }
    const link = linkOf(plan.links, datagram);
    const key = `${node} ${link}`;
    const track = tracks.get(key) ?? emptyTrack(node, link, datagram.source);
    if (!tracks.has(key)) {
      if (tracks.size >= maxTracks) return;
      tracks.set(key, track);
    }
    record(track, message, datagram.atUs);
  };
  return { tracks, keys, counts, see };
}

function record(track: Track, message: Message, atUs: number): void {
  const sequence = Number.parseInt(textOf(message, 'seq') ?? '', 16);
  const generation = textOf(message, 'hg') ?? '';
  // Acknowledgements and retransmission requests carry no sequence number.
  if (!Number.isSafeInteger(sequence)) return;
  if (generation !== track.generation) {
    if (track.generation !== '') track.restarts += 1;
    track.generation = generation;
    track.keepalives.clear();
    track.sequences.clear();
    track.lastShort = undefined;
  }
  if (track.sequences.size < maxKeepalives) track.sequences.add(sequence);
  if (textOf(message, 't') !== 'status') return;
  // Before a status that needs several datagrams, Pairbeat sends a short one that only shows that it is alive. The two
  // count as one keepalive, or the gap between them would appear as a very short interval.
  if (isShortStatus(message)) track.lastShort = sequence;
  else if (track.lastShort === sequence - 1) return;
  if (track.keepalives.size < maxKeepalives && !track.keepalives.has(sequence)) track.keepalives.set(sequence, atUs);
  const deadtimeMs = Number.parseInt(textOf(message, 'dt') ?? '', 16);
  if (Number.isSafeInteger(deadtimeMs)) track.deadtimeMs = deadtimeMs;
  const sentSeconds = Number.parseInt(textOf(message, 'ts') ?? '', 16);
  if (Number.isSafeInteger(sentSeconds)) track.clockOffsetSeconds = sentSeconds - Math.floor(atUs / 1_000_000);
}

function emptyTrack(node: string, link: string, source: string): Track {
  return {
    node,
    link,
    source,
    keepalives: new Map(),
    sequences: new Set(),
    lastShort: undefined,
    generation: '',
    restarts: 0,
    deadtimeMs: undefined,
    clockOffsetSeconds: undefined,
  };
}

/** Packets do not name their method, but the length of the MAC in hex digits identifies it. */
const methodByDigits: Readonly<Record<number, string>> = { 32: 'md5', 40: 'sha1', 64: 'sha256', 128: 'sha512' };

/**
 * Decodes a packet in Heartbeat's classic or netstring format, and finds its key. Of an encrypted packet only the key's
 * number is readable, and its method is given as `sealed`.
 */
function readUnverified(bytes: Uint8Array): { message: Message | undefined; key: string } | undefined {
  if (hasTextAt(bytes, 0, encryptedStart)) {
    const encrypted = findEncrypted(bytes);
    return encrypted.ok ? { message: undefined, key: `${encrypted.value.keyIndex} sealed` } : undefined;
  }
  const classic = hasTextAt(bytes, 0, classicStart);
  const signature = classic ? findClassicSignature(bytes) : findNetstringSignature(bytes);
  if (!signature.ok) return undefined;
  // Only a netstring signature has `coveredEnd`, the offset at which the signed fields end.
  const decoded =
    'coveredEnd' in signature.value ? decodeNetstring(bytes, signature.value.coveredEnd) : decodeClassic(bytes);
  if (!decoded.ok) return undefined;
  // A CRC has 32 bits, so it takes at most 8 digits.
  const method = methodByDigits[signature.value.mac.length] ?? (signature.value.mac.length <= 8 ? 'crc' : 'unknown');
  return { message: decoded.value, key: `${signature.value.keyIndex} ${method}` };
}

/** Finds the configured link of a datagram from its device and addresses. */
function linkOf(links: Configuration['links'], { device, source, destination }: SeenDatagram): string {
  const here = links.filter((link) => link.device === device);
  const multicast = here.find((link) => link.kind === 'mcast' && link.group === destination);
  const unicast = here.find((link) => link.kind === 'ucast' && [source, destination].includes(link.peerAddress));
  const broadcast = here.find((link) => link.kind === 'bcast');
  // A first octet of 224 to 239 is a multicast address.
  const first = Number.parseInt(destination, 10);
  if (multicast !== undefined) return multicast.id;
  if (first >= 224 && first < 240) return `mcast/${device}/${destination}`;
  if (broadcast !== undefined && (destination.endsWith('.255') || unicast === undefined)) return broadcast.id;
  return unicast?.id ?? `${device}/${destination}`;
}
