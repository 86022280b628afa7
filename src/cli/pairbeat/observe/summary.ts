/**
 * Computes the report of `pairbeat observe` from the recorded packets: keepalive intervals, losses, and the smallest
 * deadtime that would have caused no false takeover. `ObserveReport` is also the `--json` output.
 *
 * A track holds the packets of one sender on one link. A sender's generation increases with each start, and only tracks
 * of its newest generation are combined, because sequence numbers begin again.
 */
import type { Observation, Track } from './observation.ts';

export interface ObserveReport {
  readonly seconds: number;
  readonly packets: number;
  /** The number of packets that could not be decoded as a Heartbeat message. */
  readonly unreadable: number;
  /** The number of packets from nodes that ha.cf does not name. */
  readonly strangers: number;
  /**
   * The number of packets that the kernel dropped from the capture. Unless it is 0, the loss figures are unreliable.
   */
  readonly captureDropped: number;
  readonly keys: readonly {
    readonly index: number;
    readonly method: string;
    readonly packets: number;
    readonly weak: boolean;
  }[];
  /** Verification is `possible` if authkeys is readable. `refused` counts the packets that failed it. */
  readonly verification: { readonly possible: boolean; readonly verified: number; readonly refused: number };
  /** Warnings about weak keys in the local authkeys. */
  readonly weaknesses: readonly string[];
  readonly senders: readonly SenderReport[];
}

export interface SenderReport {
  readonly node: string;
  readonly restarts: number;
  /** The deadtime that the sender states in its keepalives. */
  readonly advertisedDeadtimeMs?: number;
  /** The sender's clock minus this machine's. */
  readonly clockOffsetSeconds?: number;
  readonly links: readonly LinkSeen[];
  /** The intervals over all links together. A keepalive counts when it first arrives on any link. */
  readonly keepalive?: IntervalFigures;
  readonly suggestion?: DeadtimeSuggestion;
}

export interface LinkSeen {
  readonly link: string;
  readonly source: string;
  readonly messages: number;
  readonly lost: number;
  readonly keepalive?: IntervalFigures;
}

export interface IntervalFigures {
  readonly count: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

export interface DeadtimeSuggestion {
  readonly deadtimeMs: number;
  readonly because: 'longest-silence' | 'two-keepalives';
  /** There were too few intervals for a rare delay to show. */
  readonly fewSamples: boolean;
}

const weakMethods = ['crc', 'md5', 'sha1'];
const enoughIntervals = 1000;

export function summarize(
  observation: Observation,
  context: {
    readonly seconds: number;
    readonly captureDropped: number;
    readonly canVerify: boolean;
    readonly weaknesses: readonly string[];
  },
): ObserveReport {
  const { counts } = observation;
  const tracks = [...observation.tracks.values()].sort((left, right) =>
    `${left.node} ${left.link}` < `${right.node} ${right.link}` ? -1 : 1,
  );
  const nodes = [...new Set(tracks.map(({ node }) => node))];
  return {
    seconds: context.seconds,
    packets: counts.packets,
    unreadable: counts.unreadable,
    strangers: counts.strangers,
    captureDropped: context.captureDropped,
    keys: [...observation.keys].map(([key, packets]) => {
      const [index = '', method = ''] = key.split(' ');
      return { index: Number(index), method, packets, weak: weakMethods.includes(method) };
    }),
    verification: { possible: context.canVerify, verified: counts.verified, refused: counts.refused },
    weaknesses: context.weaknesses,
    senders: nodes.map((node) =>
      senderReport(
        node,
        tracks.filter((track) => track.node === node),
      ),
    ),
  };
}

function senderReport(node: string, tracks: readonly Track[]): SenderReport {
  const newest = [...tracks].sort((left, right) => generationOf(right) - generationOf(left))[0];
  const current = tracks.filter((track) => track.generation === newest?.generation);
  const together = new Map<number, number>();
  for (const track of current) {
    for (const [sequence, atUs] of track.keepalives)
      together.set(sequence, Math.min(atUs, together.get(sequence) ?? atUs));
  }
  const keepalive = intervals(together);
  const suggestion = keepalive === undefined ? undefined : suggest(keepalive);
  return {
    node,
    restarts: Math.max(0, ...tracks.map(({ restarts }) => restarts)),
    ...(newest?.deadtimeMs === undefined ? {} : { advertisedDeadtimeMs: newest.deadtimeMs }),
    ...(newest?.clockOffsetSeconds === undefined ? {} : { clockOffsetSeconds: newest.clockOffsetSeconds }),
    links: tracks.map((track) => {
      const figures = intervals(track.keepalives);
      const { link, source, sequences } = track;
      return {
        link,
        source,
        messages: sequences.size,
        lost: lost(sequences),
        ...(figures === undefined ? {} : { keepalive: figures }),
      };
    }),
    ...(keepalive === undefined ? {} : { keepalive }),
    ...(suggestion === undefined ? {} : { suggestion }),
  };
}

function generationOf({ generation }: Track): number {
  return Number.parseInt(generation, 16) || 0;
}

/** Counts the sequence numbers between the first and the last that never arrived. */
export function lost(sequences: ReadonlySet<number>): number {
  if (sequences.size === 0) return 0;
  let lowest = Number.POSITIVE_INFINITY;
  let highest = Number.NEGATIVE_INFINITY;
  for (const sequence of sequences) {
    lowest = Math.min(lowest, sequence);
    highest = Math.max(highest, sequence);
  }
  return highest - lowest + 1 - sequences.size;
}

/**
 * Computes the intervals between arrivals. A lost keepalive shows as a long interval, just as it does for the deadtime
 * timer.
 */
export function intervals(beats: ReadonlyMap<number, number>): IntervalFigures | undefined {
  const times = [...beats.values()].sort((left, right) => left - right);
  if (times.length < 2) return undefined;
  const gaps: number[] = [];
  for (let index = 1; index < times.length; index += 1)
    gaps.push(((times[index] ?? 0) - (times[index - 1] ?? 0)) / 1000);
  gaps.sort((left, right) => left - right);
  const at = (share: number) => gaps[Math.min(gaps.length - 1, Math.ceil(share * gaps.length) - 1)] ?? 0;
  return { count: gaps.length, p50Ms: at(0.5), p99Ms: at(0.99), maxMs: gaps[gaps.length - 1] ?? 0 };
}

/**
 * Suggests twice the longest interval, and always more than two keepalives, because Heartbeat refuses a shorter
 * deadtime. The result is rounded up to two significant digits, since the measurement is not more precise.
 */
export function suggest({ count, p50Ms, maxMs }: IntervalFigures): DeadtimeSuggestion {
  const bySilence = 2 * maxMs;
  const byRule = 2 * p50Ms + 1;
  return {
    deadtimeMs: roundUp(Math.max(bySilence, byRule)),
    because: bySilence >= byRule ? 'longest-silence' : 'two-keepalives',
    fewSamples: count < enoughIntervals,
  };
}

function roundUp(milliseconds: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(milliseconds, 1))) - 1);
  // Rounding to thousandths first keeps a floating-point error from adding a whole unit.
  return Math.ceil(Math.round((milliseconds / unit) * 1000) / 1000) * unit;
}
