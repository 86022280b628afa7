/**
 * Runs the trials of `pairbeat prove` and summarizes them. Each trial simulates the user's pair through one failure
 * (`trial.ts`). The report lists, by kind of failure, where a resource ran on both nodes or stayed down, and the
 * longest outage. The affected seeds are then run again with candidate configuration changes (`remedies.ts`), and a
 * change is recommended only if it helps.
 *
 * `twice` always means "on both nodes at once". A prevention is a remedy against that. A trial's `fault` is a bug in
 * Pairbeat that the simulation ran into.
 */
import type {
  ConfigurationLine,
  LongestOutage,
  Prevention,
  ProvedKind,
  ProveReport,
  ProveStory,
  RanTwice,
  Setback,
  StayedDown,
} from '../protocol/prove-report.ts';
import type { CrmRemedies } from './crm/remedies.ts';
import { runCrmTrial } from './crm/trial.ts';
import { tryRemedies } from './crm/try-remedies.ts';
import type { FailureKind } from './failure.ts';
import { failuresFor } from './failures.ts';
import { preventionsFor, type Remedy, shorteningsFor } from './remedies.ts';
import { runTrial, type Trial } from './trial.ts';
import type { UserPair } from './user-pair.ts';
import { type PoolOptions, runAll } from './worker-pool.ts';

export interface ProveOptions {
  readonly seeds: number;
  readonly firstSeed: number;
  readonly signal: AbortSignal;
  /** In crm mode, the changes to the CIB that may prevent bad results. */
  readonly remedies?: CrmRemedies;
  /** Reports how many trials are done. The total grows when seeds are run again. */
  readonly onProgress: (done: number, all: number) => void;
}

type Results = Omit<ProveReport, 'directory' | 'nodes' | 'onlyThere' | 'protection'>;

export async function prove(pair: UserPair, options: ProveOptions): Promise<Results> {
  const runner = new TrialRunner(pair, options);
  const { seeds, firstSeed } = options;
  const trials = await runner.run(Array.from({ length: seeds }, (_, index) => firstSeed + index));
  // `failuresFor` lists the kinds of failure that apply to this pair's configuration.
  const kinds = failuresFor(pair).map((kind) => new TrialsOfKind(kind, trials));
  const twice = kinds.filter((kind) => kind.twice.length > 0);
  const crm = options.remedies && (await tryRemedies(pair, options.remedies, trials, options.signal));
  const { preventions, preventedBy } = await tryPreventions(runner, crm === undefined ? twice : []);
  const longest = await findLongest(runner, kinds);
  const setbacks = kinds.flatMap((kind) => kind.setbacks);
  return {
    firstSeed,
    failures: trials.length,
    kinds: kinds.map((kind) => kind.summary),
    ranTwice: twice.map((kind) =>
      kind.ranTwice(crm?.preventedBy(kind.kind.name, 'ran-twice') ?? preventedBy.get(kind) ?? []),
    ),
    preventions: crm?.preventions ?? preventions,
    ...(longest === undefined ? {} : { longestOutage: longest }),
    stayedDown: kinds
      .flatMap((kind) => kind.stayedDown ?? [])
      .map((down) => (crm === undefined ? down : { ...down, preventedBy: crm.preventedBy(down.kind, 'stayed-down') })),
    ...(crm === undefined
      ? {}
      : { setbacks: setbacks.map((each) => ({ ...each, preventedBy: crm.preventedBy(each.kind, each.result) })) }),
    faults: trials.flatMap(({ seed, fault }) => (fault === undefined ? [] : [{ seed, text: fault }])),
  };
}

/** Replays one seed, and returns its timeline (`story`) and its result. */
export function traceSeed(pair: UserPair, seed: number): ProveStory {
  const story: string[] = [];
  const run = pair.crm === undefined ? runTrial : runCrmTrial;
  const { description, twice, outages, fault } = run(pair, seed, { onStory: (line) => story.push(line) });
  return {
    seed,
    failure: description,
    story,
    ranTwiceSeconds: secondsOf(twice?.us ?? 0),
    outageSeconds: secondsOf(Math.max(0, ...outages.map(({ us }) => us))),
    ...(fault === undefined ? {} : { fault }),
  };
}

class TrialRunner {
  readonly pair: UserPair;
  readonly #options: ProveOptions;
  #done = 0;
  #all = 0;

  constructor(pair: UserPair, options: ProveOptions) {
    this.pair = pair;
    this.#options = options;
  }

  /** Runs these seeds on the configured pair, or on the pair as `remedy` changes it. */
  run(seeds: readonly number[], remedy?: Remedy): Promise<Trial[]> {
    this.#all += seeds.length;
    const { signal, onProgress } = this.#options;
    const onDone: PoolOptions['onDone'] = () => onProgress(++this.#done, this.#all);
    const jobs = seeds.map((seed) => (remedy === undefined ? { seed } : { seed, setup: remedy.setup }));
    return runAll(this.pair, jobs, { signal, onDone });
  }
}

class TrialsOfKind {
  readonly kind: FailureKind;
  readonly trials: readonly Trial[];
  readonly twice: readonly Trial[];

  constructor(kind: FailureKind, trials: readonly Trial[]) {
    this.kind = kind;
    this.trials = trials.filter((trial) => trial.kind === kind.name);
    this.twice = this.trials
      .filter(({ twice }) => twice !== undefined)
      .sort((left, right) => right.twice!.us - left.twice!.us);
  }

  get summary(): ProvedKind {
    return {
      ...this.#name,
      ranTwice: this.twice.length,
      stayedDown: this.#stillDownTrials.length,
      longestOutageSeconds: secondsOf(longestOf(this.trials)?.us ?? 0),
    };
  }

  ranTwice(preventedBy: readonly number[]): RanTwice {
    const [worst] = this.twice;
    return {
      ...this.#name,
      times: this.twice.length,
      longestSeconds: secondsOf(worst!.twice!.us),
      resources: worst!.twice!.resources,
      seed: worst!.seed,
      failure: worst!.description,
      preventedBy,
    };
  }

  get stayedDown(): StayedDown | undefined {
    const [first] = this.#stillDownTrials;
    if (first === undefined) return undefined;
    return { ...this.#name, times: this.#stillDownTrials.length, seed: first.seed, ...first.stillDown[0]! };
  }

  get setbacks(): Omit<Setback, 'preventedBy'>[] {
    const seen = this.trials.flatMap(({ seed, setbacks = [] }) => setbacks.map((setback) => ({ seed, ...setback })));
    return [...new Set(seen.map(({ result }) => result))].map((result) => {
      const same = seen.filter((setback) => setback.result === result);
      return { ...this.#name, times: same.length, ...same[0]! };
    });
  }

  get #stillDownTrials(): readonly Trial[] {
    return this.trials.filter(({ stillDown }) => stillDown.length > 0);
  }

  get #name() {
    return { kind: this.kind.name, title: this.kind.title, tried: this.trials.length };
  }
}

/**
 * Tries each remedy on all seeds in which a resource ran twice. It counts for a kind of failure only if it fixes all
 * its seeds.
 */
async function tryPreventions(runner: TrialRunner, kinds: readonly TrialsOfKind[]) {
  const preventions: Prevention[] = [];
  const preventedBy = new Map<TrialsOfKind, readonly number[]>();
  const seeds = kinds.flatMap(({ twice }) => twice.map(({ seed }) => seed));
  for (const remedy of seeds.length === 0 ? [] : preventionsFor(runner.pair)) {
    const trials = await runner.run(seeds, remedy);
    const stillTwice = new Set(trials.filter(({ twice }) => twice !== undefined).map(({ seed }) => seed));
    // After an abort some seeds have no trial, and those must not count as fixed.
    const done = new Set(trials.map(({ seed }) => seed));
    const cleared = kinds.filter(({ twice }) => twice.every(({ seed }) => done.has(seed) && !stillTwice.has(seed)));
    if (cleared.length === 0) continue;
    const { what, lines } = remedy;
    preventions.push({ what, lines, triedAgain: trials.length, stillTwice: stillTwice.size });
    // `preventedBy` refers to the preventions by their position, counted from 1.
    for (const kind of cleared) preventedBy.set(kind, [...(preventedBy.get(kind) ?? []), preventions.length]);
  }
  return { preventions, preventedBy };
}

interface SeenOutage {
  readonly us: number;
  readonly group: string;
  readonly trial: Trial;
}

/**
 * Returns the longest outage that ended by itself. The length of any other depends on when an administrator intervenes.
 */
function longestOf(trials: readonly Trial[]): SeenOutage | undefined {
  return trials
    .flatMap((trial) => trial.outages.flatMap(({ us, group, isOver }) => (isOver ? [{ us, group, trial }] : [])))
    .reduce<SeenOutage | undefined>(
      (longest, outage) => (longest === undefined || outage.us > longest.us ? outage : longest),
      undefined,
    );
}

async function findLongest(runner: TrialRunner, kinds: readonly TrialsOfKind[]): Promise<LongestOutage | undefined> {
  const longest = longestOf(kinds.flatMap(({ trials }) => trials));
  if (longest === undefined) return undefined;
  const { kind, trials } = kinds.find(({ kind: { name } }) => name === longest.trial.kind)!;
  const shorterWith = await findShorter(runner, trials, longest);
  return {
    kind: kind.name,
    title: kind.title,
    seconds: secondsOf(longest.us),
    group: longest.group,
    seed: longest.trial.seed,
    failure: longest.trial.description,
    ...(shorterWith === undefined ? {} : { shorterWith }),
  };
}

/** A change is recommended only if it shortens the outage by at least a quarter. */
const worthwhileRatio = 0.75;

/**
 * Returns the change that shortens the longest outage most, without making more trials run a resource on both nodes.
 */
async function findShorter(runner: TrialRunner, trials: readonly Trial[], { us }: SeenOutage) {
  const seeds = trials.map(({ seed }) => seed);
  const before = trials.filter(({ twice }) => twice !== undefined).length;
  let best: (ConfigurationLine & { readonly seconds: number; readonly triedAgain: number }) | undefined;
  for (const remedy of shorteningsFor(runner.pair)) {
    const retried = await runner.run(seeds, remedy);
    const isAsSafe = retried.filter(({ twice }) => twice !== undefined).length <= before;
    const seconds = secondsOf(longestOf(retried)?.us ?? 0);
    // Trials are missing only after an abort, and an incomplete run proves nothing.
    if (retried.length < seeds.length || !isAsSafe || seconds > secondsOf(us) * worthwhileRatio) continue;
    if (best === undefined || seconds < best.seconds)
      best = { ...remedy.lines[0]!, seconds, triedAgain: retried.length };
  }
  return best;
}

/** Converts to seconds, rounded to one decimal. */
const secondsOf = (us: number): number => Math.round(us / 100_000) / 10;
