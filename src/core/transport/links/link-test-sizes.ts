/**
 * The part of `pairbeat link-test` that finds the largest packet that reaches the peer. It sends ordinary probes,
 * padded to typical limits, under a link name of their own so that they do not count as losses. Every release that
 * answers probes answers these.
 */
import type { SizeProbes } from './link-test-state.ts';

/**
 * The sizes of UDP payloads that just fit common MTUs, such as 548 for 576 and 1472 for 1500 under IPv4. The last one
 * needs IP fragments on Ethernet.
 */
const sizes: readonly number[] = [548, 972, 1232, 1252, 1372, 1452, 1472, 4000];
const attemptsMax = 20;
/** Fewer unanswered probes than this prove nothing. */
const attemptsMin = 4;

/** Appended to a link's name in the padded probes. */
export const sizeSuffix = '#size';

export const createSizeProbes = (): SizeProbes => ({ sent: [], largestAnswered: 0 });

/** Appends the probes of one round to `sent`, and returns them: each size above the largest that was answered. */
export function nextSizeProbes(probes: SizeProbes): { readonly number: number; readonly bytes: number }[] {
  return sizes
    .filter((bytes) => bytes > probes.largestAnswered && attemptsOf(probes, bytes) < attemptsMax)
    .map((bytes) => ({ number: probes.sent.push(bytes) - 1, bytes }));
}

/**
 * Raises `largestAnswered` to the size of an answered probe. `number` is its index in `sent`, which holds each probe's
 * size.
 */
export function noteSizeEcho(probes: SizeProbes, number: number): void {
  probes.largestAnswered = Math.max(probes.largestAnswered, probes.sent[number] ?? 0);
}

export interface SizeLimit {
  /** The largest size that was answered; 0 if none was. */
  readonly passesBytes: number;
  /** The next size that was tried. Neither it nor any larger one was ever answered. */
  readonly dropsBytes: number;
}

/**
 * Returns the link's size limit. Returns `undefined` if every size passes, or if chance could explain the missing
 * answers. `smallLoss` is the fraction of ordinary small probes that the link loses.
 */
export function sizeLimitOf(probes: SizeProbes, smallLoss: number): SizeLimit | undefined {
  const dropsBytes = sizes.find((bytes) => bytes > probes.largestAnswered);
  if (dropsBytes === undefined) return undefined;
  const attempts = attemptsOf(probes, dropsBytes);
  // The largest probe travels in three fragments, each of which may be lost.
  const chance = (1 - (1 - smallLoss) ** (dropsBytes > 1472 ? 3 : 1)) ** attempts;
  // `chance` is the probability that ordinary loss alone would have dropped every attempt.
  return attempts >= attemptsMin && chance < 1e-4 ? { passesBytes: probes.largestAnswered, dropsBytes } : undefined;
}

const attemptsOf = ({ sent }: SizeProbes, bytes: number): number => sent.filter((size) => size === bytes).length;
