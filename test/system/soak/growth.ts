/** Decides from the samples of a soak whether something grows. */
import { type NodeSample, programs, type Sample } from './sample.ts';

export interface Trend {
  /** For example "node1 daemon descriptors". */
  readonly subject: string;
  readonly samples: number;
  /** See `riseOf`. It is absent if there are too few samples. */
  readonly rise?: number;
  readonly allowed: number;
}

/** Caches and compiled code need some room. The state directory fills its 64 versions of the configuration. */
const processAllowances = { anonymousKiB: 4096, descriptors: 1, threads: 1 } as const;
const nodeAllowances = { processCount: 1, stateKiB: 2048, runKiB: 256 } as const;

/** The default of `journal_segments` times that of `journal_max_bytes`. It includes the event history. */
export const journalLimitKiB = 8 * 8192;

export const samplesMin = 8;

const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!;

/**
 * Returns the rise within a quarter of the values, leaving out the first quarter, in which a process warms up. Peaks and
 * the cycles of the garbage collector do not count, because every value of the last quarter must exceed all of the
 * second. A single step does not count either, because the median must rise from each quarter to the next.
 */
export function riseOf(values: readonly number[]): number | undefined {
  if (values.length < samplesMin) return undefined;
  const size = Math.floor(values.length / 4);
  const [second, third, last] = [
    values.slice(-3 * size, -2 * size),
    values.slice(-2 * size, -size),
    values.slice(-size),
  ];
  return Math.min(
    Math.min(...last) - Math.max(...second),
    median(third) - median(second),
    median(last) - median(third),
  );
}

/** If an overload has restarted a process or a host, its longest run counts. */
export function trendsOf(samples: readonly Sample[]): Trend[] {
  const all = samples.flatMap(({ nodes }) => nodes);
  const names = samples[0]?.nodes.map(({ node }) => node) ?? [];
  return names.flatMap((name) => {
    const ofNode = all.filter(({ node }) => node === name);
    return [
      ...programs.flatMap((program) => {
        const ofProgram = ofNode.flatMap(({ processes }) => processes.filter((one) => one.program === program));
        return trendsIn(
          `${name} ${program}`,
          longestRun(ofProgram, ({ pid }) => pid),
          processAllowances,
        );
      }),
      ...trendsIn(
        name,
        longestRun(ofNode, ({ boot }) => boot),
        nodeAllowances,
      ),
    ];
  });
}

/** Returns one sentence for each reason to fail. A soak that could not judge a trend has shown nothing, so it fails too. */
export function findGrowth(samples: readonly Sample[]): string[] {
  const found = trendsOf(samples).flatMap(({ subject, samples: count, rise, allowed }) => {
    if (rise === undefined)
      return [`${subject} cannot be judged: ${count} of ${samplesMin} samples without a restart.`];
    return rise > allowed ? [`${subject} rose by ${rise}, and ${allowed} is allowed.`] : [];
  });
  const isOverLimit = ({ journalKiB }: NodeSample): boolean => journalKiB > 1.05 * journalLimitKiB;
  const large = samples.flatMap(({ nodes }) => nodes).findLast(isOverLimit);
  if (large)
    found.push(`The journal of ${large.node} has ${large.journalKiB} KiB, and its limit is ${journalLimitKiB}.`);
  return found;
}

function trendsIn<Measure extends string>(
  owner: string,
  run: readonly Readonly<Record<NoInfer<Measure>, number>>[],
  allowances: Readonly<Record<Measure, number>>,
): Trend[] {
  return (Object.keys(allowances) as Measure[]).map((measure) => {
    const rise = riseOf(run.map((sample) => sample[measure]));
    const trend = { subject: `${owner} ${measure}`, samples: run.length, allowed: allowances[measure] };
    return rise === undefined ? trend : { ...trend, rise };
  });
}

function longestRun<Item>(items: readonly Item[], keyOf: (item: Item) => number): Item[] {
  const runs = [...new Set(items.map(keyOf))].map((key) => items.filter((item) => keyOf(item) === key));
  return runs.reduce((longest, run) => (run.length >= longest.length ? run : longest), []);
}
