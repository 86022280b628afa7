/**
 * Estimates the offset between the two nodes' clocks from their journals, so that merged.ts can put both on one
 * timeline. A message cannot arrive before it was sent, so each message that both journals mention bounds the offset
 * from one side. The estimate is the middle of the tightest bounds from both directions, and their distance gives its
 * uncertainty.
 *
 * A journal is a daemon's recording of its events, and an epoch is the part of it that covers one boot of the machine.
 * A message is identified by its sequence number and the generation (run number) of its sender.
 */
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import type { Epoch, MessageTime } from './epochs.ts';

export interface ClockDifference {
  /** Adding this to a time of the peer gives the time on our clock. */
  readonly offsetUs: Microseconds;
  /** The largest possible error of `offsetUs`. */
  readonly uncertaintyUs: Microseconds;
  /** `messages`: bounded by messages in both directions. `wall`: taken from the wall clocks, whose error is unknown. */
  readonly by: 'messages' | 'wall';
  /** The number of messages compared. */
  readonly messages: number;
}

/** The assumed maximum drift of two clocks. It widens a bound according to its age. */
const driftRate = 50 / usPerSecond;
/** The largest error of a recorded send time, which is taken before the message leaves. */
const slackUs = 100;

/** Because clocks drift, the offset is estimated separately for each period of this length. */
const periodUs = 10 * usPerSecond;

export interface ClockComparison {
  /** Returns the offset at a time on our clock. */
  at(ourUs: Microseconds): ClockDifference;
  /** Converts a time of the peer to our clock. */
  ours(theirUs: Microseconds): Microseconds;
}

export function compareClocks(ours: Epoch, theirs: Epoch): ClockComparison {
  // A message from the peer gives an upper bound of the offset, and one to the peer a lower bound.
  const upper = matches(theirs.sent, ours.received).map(({ sentUs, receivedUs }) => ({
    us: receivedUs,
    bound: receivedUs - sentUs,
  }));
  // Both lists hold receive time minus send time. For `lower`, that is the negated bound.
  const lower = matches(ours.sent, theirs.received).map(({ sentUs, receivedUs }) => ({
    us: sentUs,
    bound: receivedUs - sentUs,
  }));
  const answers = new Map<number, ClockDifference>();
  const at = (ourUs: Microseconds): ClockDifference => {
    const period = Math.floor(ourUs / periodUs);
    const known = answers.get(period);
    if (known !== undefined) return known;
    // Without messages in both directions, the wall clocks are used. Their uncertainty of one second is nominal.
    const answer = differenceAt(upper, lower, period * periodUs + periodUs / 2) ?? {
      ...{ offsetUs: wallOffset(ours, theirs), uncertaintyUs: usPerSecond, by: 'wall' as const },
      messages: upper.length + lower.length,
    };
    answers.set(period, answer);
    return answer;
  };
  // `at` takes a time on our clock, so a time of the peer is first converted with a rough offset.
  const about = at(ours.lastUs).offsetUs;
  return { at, ours: (theirUs) => theirUs + at(theirUs + about).offsetUs };
}

interface Bound {
  readonly us: Microseconds;
  readonly bound: Microseconds;
}

function differenceAt(upper: readonly Bound[], lower: readonly Bound[], us: Microseconds): ClockDifference | undefined {
  if (upper.length === 0 || lower.length === 0) return undefined;
  const highUs = tightest(upper, us) + slackUs;
  const lowUs = -tightest(lower, us) - slackUs;
  return {
    offsetUs: Math.round((highUs + lowUs) / 2),
    // The estimate is for the middle of a period, so the drift over half a period is added. The bounds can cross if the
    // clocks drift more than assumed, hence the absolute value.
    uncertaintyUs: Math.ceil(Math.abs(highUs - lowUs) / 2 + (periodUs / 2) * driftRate),
    by: 'messages',
    messages: upper.length + lower.length,
  };
}

/** Returns the smallest bound, after each has been loosened by the possible drift between its time and `aroundUs`. */
function tightest(bounds: readonly Bound[], aroundUs: Microseconds): Microseconds {
  let best = Number.POSITIVE_INFINITY;
  for (const { us, bound } of bounds) best = Math.min(best, bound + Math.abs(us - aroundUs) * driftRate);
  return best;
}

function matches(
  sentTimes: readonly MessageTime[],
  receivedTimes: readonly MessageTime[],
): { readonly sentUs: Microseconds; readonly receivedUs: Microseconds }[] {
  const sent = new Map(sentTimes.map(({ generation, sequence, us }) => [`${generation}/${sequence}`, us]));
  return receivedTimes.flatMap(({ generation, sequence, us: receivedUs }) => {
    const sentUs = sent.get(`${generation}/${sequence}`);
    return sentUs === undefined ? [] : [{ sentUs, receivedUs }];
  });
}

/**
 * Returns the offset by the wall clocks. `segment`, an epoch's first record, has one instant on both of a node's
 * clocks.
 */
function wallOffset(ours: Epoch, theirs: Epoch): Microseconds {
  const zero = ({ segment }: Epoch): number => segment.wallSeconds * usPerSecond - segment.us;
  return Math.round(zero(theirs) - zero(ours));
}
