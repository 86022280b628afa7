/**
 * Summarizes a series of scores that are added one after another, so that the whole series can be added in one step.
 *
 * Each resource in a chain of colocations gets the scores of all resources behind it. Adding them one by one would take
 * time in proportion to the square of the chain's length. A plain sum is not enough, because a total stays at INFINITY
 * once it has reached it, and because the caller must know whether a node is eligible after every addition.
 */

import { infinity } from '../../cib/values.ts';
import type { NodeScores } from './score-table.ts';

/** The summary for one node. */
interface Summary {
  /** Whether a score is -INFINITY. The other fields then have no meaning. */
  readonly isBanned: boolean;
  readonly sum: number;
  /** The extremes of the running sum, which begins at 0. */
  readonly lowest: number;
  readonly highest: number;
}

/** One summary for each node, in the order of `ClusterState.nodes`. */
export type ScoreSeries = readonly Summary[];

export const seriesOf = (scores: NodeScores): ScoreSeries =>
  scores.map((score) => {
    // INFINITY makes any total INFINITY, also a negative one.
    const sum = score >= infinity ? 2 * infinity : score;
    return { isBanned: score <= -infinity, sum, lowest: Math.min(0, sum), highest: Math.max(0, sum) };
  });

export const concatenated = (first: ScoreSeries, second: ScoreSeries): ScoreSeries =>
  first.map(({ isBanned, sum, lowest, highest }, nodeIndex) => {
    const next = second[nodeIndex]!;
    return {
      isBanned: isBanned || next.isBanned,
      sum: sum + next.sum,
      lowest: Math.min(lowest, sum + next.lowest),
      highest: Math.max(highest, sum + next.highest),
    };
  });

/** Returns whether the total of some node is eligible before the series, and after each of its additions. */
export const keepsNodeEligible = (totals: NodeScores, series: ScoreSeries): boolean =>
  series.some(
    ({ isBanned, lowest }, nodeIndex) =>
      !isBanned && (totals[nodeIndex]! >= infinity || totals[nodeIndex]! + lowest >= 0),
  );

/** Returns the totals after the series, or undefined if they depend on which infinity a total reaches first. */
export function withSeries(totals: NodeScores, series: ScoreSeries): NodeScores | undefined {
  const results = totals.map((total, nodeIndex) => {
    const { isBanned, sum, lowest, highest } = series[nodeIndex]!;
    if (isBanned || total <= -infinity) return -infinity;
    if (total >= infinity) return infinity;
    const staysBelow = total + highest < infinity;
    if (total + lowest > -infinity) return staysBelow ? total + sum : infinity;
    return staysBelow ? -infinity : undefined;
  });
  return results.every((result) => result !== undefined) ? results : undefined;
}
