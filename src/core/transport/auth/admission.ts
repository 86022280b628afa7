/**
 * Decides whether a datagram is worth a MAC computation, so that a flood cannot delay keepalives: liveness rule L5
 * (flood resistance). receive.ts asks before it verifies anything. Only useless packets, which are invalid or
 * duplicates, are charged. Each source has a token bucket, and all sources that never sent anything useful share
 * another, because addresses are easy to forge.
 *
 * A source over its budget is not blocked, or forging the peer's address would silence the peer. Its packets are still
 * verified if their unverified header claims to be new (unverified-header.ts). Two more buckets limit packets whose age
 * cannot be judged, such as the first of a restarted peer, and large packets that claim to be new.
 */
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { hasTextAt } from '../codec/bytes.ts';
import { encryptedStart } from './encryption.ts';

export interface Admission {
  readonly sources: Map<string, SourceAccount>;
  /** Shared by the sources that have sent nothing useful. */
  readonly untrusted: Bucket;
  /** For packets whose age cannot be judged. */
  readonly unknown: Bucket;
  /** Its tokens are bytes. */
  readonly largeNew: Bucket;
}

interface Bucket {
  tokens: number;
  refilledUs: Microseconds;
}

interface SourceAccount extends Bucket {
  /** When this source last sent a new, verified packet. */
  trustedUs: Microseconds | undefined;
}

/**
 * With keepalive 10 ms, a broadcast link returns a hundred of the node's own packets per second. Each costs up to 0.1
 * ms.
 */
const uselessPerSourceAndSecond = 500;
const uselessOfUntrustedPerSecond = 500;
const unknownPerSecond = 500;
/**
 * Enough for the largest keepalives (60,000 bytes) a hundred times a second. Verifying and rejecting this much takes at
 * most 8 % of one core with any method: that is for packets of 2 KiB at 20 µs each, while large ones take 0.5 to 3 %.
 * An attacker who forges more, with the peer's next sequence numbers, can still crowd the peer out.
 */
export const largeNewBytesPerSecond = 8 * 1024 * 1024;
/** For this long after a useful packet, a source is exempt from the bucket that untrusted sources share. */
const trustUs = 60 * usPerSecond;
const smallPacketBytes = 2_048;
const maximumSources = 64;

export function createAdmission(): Admission {
  const full = (tokens: number): Bucket => ({ tokens, refilledUs: 0 });
  return {
    sources: new Map(),
    untrusted: full(uselessOfUntrustedPerSecond),
    unknown: full(unknownPerSecond),
    largeNew: full(largeNewBytesPerSecond),
  };
}

/**
 * Returns whether the packet should be verified. `readClaimedAge` scans its unverified header, and is called only if
 * the source is over its budget.
 */
export function isAdmitted(
  admission: Admission,
  source: string,
  packet: Uint8Array,
  nowUs: Microseconds,
  readClaimedAge: () => ClaimedAge,
): boolean {
  const cost = costOf(packet);
  if (hasBudget(admission, source, cost, nowUs)) return true;
  const claim = readClaimedAge();
  if (claim === 'unknown') return spend(admission.unknown, unknownPerSecond, cost, nowUs);
  if (claim === 'old') return false;
  const isLarge = packet.length > smallPacketBytes;
  return !isLarge || spend(admission.largeNew, largeNewBytesPerSecond, packet.length, nowUs);
}

/** An unknown source is not even stored while the shared budget is exhausted. */
function hasBudget(admission: Admission, source: string, cost: number, nowUs: Microseconds): boolean {
  const known = admission.sources.get(source);
  if (known !== undefined) {
    refill(known, uselessPerSourceAndSecond, nowUs);
    if (known.tokens < cost) return false;
    if (known.trustedUs !== undefined && nowUs - known.trustedUs < trustUs) return true;
  }
  refill(admission.untrusted, uselessOfUntrustedPerSecond, nowUs);
  return admission.untrusted.tokens >= cost;
}

/** Charges the source for a packet that failed verification or had no effect. */
export function chargeUseless(admission: Admission, source: string, packet: Uint8Array, nowUs: Microseconds): void {
  const account = accountOf(admission, source, nowUs);
  const cost = costOf(packet);
  account.tokens = Math.max(0, account.tokens - cost);
  if (account.trustedUs === undefined) admission.untrusted.tokens = Math.max(0, admission.untrusted.tokens - cost);
}

/** Marks the source as trusted after a new, verified packet. */
export function trustSource(admission: Admission, source: string, nowUs: Microseconds): void {
  accountOf(admission, source, nowUs).trustedUs = nowUs;
}

function spend(bucket: Bucket, perSecond: number, cost: number, nowUs: Microseconds): boolean {
  refill(bucket, perSecond, nowUs);
  if (bucket.tokens < cost) return false;
  bucket.tokens -= cost;
  return true;
}

/**
 * The cost of a MAC grows with the length. An encrypted packet with a new salt takes four times as long, because its
 * key must be derived first. Every encrypted packet is charged that much.
 */
function costOf(packet: Uint8Array): number {
  const weight = hasTextAt(packet, 0, encryptedStart) ? 4 : 1;
  return weight * (1 + Math.floor(packet.length / smallPacketBytes));
}

function refill(bucket: Bucket, perSecond: number, nowUs: Microseconds): void {
  const elapsedUs = nowUs - bucket.refilledUs;
  bucket.tokens = Math.min(perSecond, bucket.tokens + (elapsedUs * perSecond) / usPerSecond);
  bucket.refilledUs = nowUs;
}

function accountOf(admission: Admission, source: string, nowUs: Microseconds): SourceAccount {
  const known = admission.sources.get(source);
  if (known !== undefined) return known;
  if (admission.sources.size >= maximumSources) evictSource(admission);
  const account = { tokens: uselessPerSourceAndSecond, refilledUs: nowUs, trustedUs: undefined };
  admission.sources.set(source, account);
  return account;
}

/** Evicts the oldest untrusted source first, so that forged addresses cannot push out the peer. */
function evictSource(admission: Admission): void {
  for (const [source, account] of admission.sources) {
    if (account.trustedUs !== undefined) continue;
    admission.sources.delete(source);
    return;
  }
  const [oldest] = admission.sources.keys();
  if (oldest !== undefined) admission.sources.delete(oldest);
}

/**
 * The age that a packet claims. `new`: the next on its link, or a missing one. `unknown`: unnumbered, far ahead, or
 * from a newer run of the peer's daemon. `old`: it could have no effect, or is not from the peer.
 */
export type ClaimedAge = 'new' | 'unknown' | 'old';
