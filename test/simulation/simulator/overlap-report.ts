/** Sums up and formats the periods in which a resource ran on both nodes. */
import type { Overlap } from '../../../src/simulator/checkers/s1-overlaps.ts';

/** The overlaps of one seed that have the same explanation. */
export interface OverlapSum extends Pick<Overlap, 'excuse' | 'verdict' | 'us'> {
  readonly seed: number;
  readonly count: number;
}

type Explained = Pick<Overlap, 'excuse' | 'verdict'>;

const explanation = ({ excuse, verdict }: Explained): string => `excuse: ${excuse}; verdict before: ${verdict}`;
const seconds = (us: number): string => `${(us / 1e6).toFixed(3)} s`;

export const totalUs = (overlaps: readonly Pick<Overlap, 'us'>[]): number =>
  overlaps.reduce((sum, { us }) => sum + us, 0);

function byExplanation<Each extends Explained>(all: readonly Each[]): Each[][] {
  return [...new Set(all.map(explanation))].sort().map((text) => all.filter((each) => explanation(each) === text));
}

export function sumsOf(seed: number, overlaps: readonly Overlap[]): OverlapSum[] {
  return byExplanation(overlaps).map((same) => {
    const { excuse, verdict } = same[0]!;
    return { seed, excuse, verdict, count: same.length, us: totalUs(same) };
  });
}

/** Returns one line for each explanation, which names every seed, the one with the longest overlap first. */
export function explanationLines(sums: readonly OverlapSum[]): string[] {
  return byExplanation(sums).map((same) => {
    const seeds = same.toSorted((left, right) => right.us - left.us).map(({ seed }) => seed);
    return `  ${seconds(totalUs(same))}; ${explanation(same[0]!)}; seeds: ${seeds.join(' ')}`;
  });
}

export function overlapLine(overlap: Overlap): string {
  return `overlap of ${overlap.resource} at ${seconds(overlap.sinceUs)} for ${seconds(overlap.us)}; ${explanation(overlap)}`;
}
