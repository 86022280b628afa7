/**
 * Finds the changes to a CIB that prevent the bad results of `pairbeat prove`, by repeating failures with them. Each
 * remedy is tried alone first. If none is enough, as when a resource lacks both a monitor and a `migration-threshold`,
 * all are tried together, and then those that are not needed are dropped.
 *
 * A finding is one bad result after one kind of failure. A change counts only if it ends that result in every repeated
 * failure, and makes nothing run twice or stay down that did not before.
 */
import { setImmediate } from 'node:timers/promises';
import type { ConfigurationLine, Prevention } from '../../protocol/prove-report.ts';
import type { Trial } from '../trial.ts';
import type { UserPair } from '../user-pair.ts';
import type { BadResult, CrmRemedies, CrmRemedy } from './remedies.ts';
import { runCrmTrial, tryBoot } from './trial.ts';

export interface TriedRemedies {
  readonly preventions: readonly Prevention[];
  /** Returns the positions in `preventions`, counted from 1, of the changes that prevent this result. */
  preventedBy(kind: string, result: BadResult): readonly number[];
}

/** How many failures of one finding are repeated, and how many partitions as a check that a change is safe. */
const repeatsMax = 5;
const partitionsMax = 3;

export async function tryRemedies(
  pair: UserPair,
  remedies: CrmRemedies,
  trials: readonly Trial[],
  signal: AbortSignal,
): Promise<TriedRemedies> {
  const changes = new Changes(pair, remedies, trials);
  const chosen = new Map<Change, Set<Trial>>();
  const numbers = new Map<string, number[]>();
  for (const kind of new Set(trials.map((trial) => trial.kind))) {
    const ofKind = trials.filter((trial) => trial.kind === kind);
    for (const result of new Set(ofKind.flatMap(resultsOf))) {
      // Yields to the event loop, so that Ctrl-C is handled.
      await setImmediate();
      if (signal.aborted) break;
      const bad = sampleOf(
        ofKind.filter((trial) => resultsOf(trial).includes(result)),
        result,
      );
      const relevant = remedies.candidates.filter(
        ({ against, kinds }) => against.includes(result) && kinds?.test(kind) !== false,
      );
      const cures = curesAmong(relevant, (some) => changes.of(some).prevents(result, bad)).map((some) =>
        changes.of(some),
      );
      for (const cure of cures) chosen.set(cure, new Set([...(chosen.get(cure) ?? []), ...bad]));
      numbers.set(
        `${kind} ${result}`,
        cures.map((cure) => [...chosen.keys()].indexOf(cure) + 1),
      );
    }
  }
  return {
    preventions: [...chosen].map(([change, repeated]) => ({
      ...describeRemedies(change.remedies),
      triedAgain: repeated.size,
      stillTwice: [...repeated].filter((trial) => change.repeat(trial)?.twice !== undefined).length,
    })),
    preventedBy: (kind, result) => numbers.get(`${kind} ${result}`) ?? [],
  };
}

export const statementsOf = (remedies: readonly CrmRemedy[]): string[] => [
  ...new Set(remedies.flatMap(({ statements }) => statements)),
];

export function describeRemedies(remedies: readonly CrmRemedy[]): { what: string; lines: ConfigurationLine[] } {
  const lines = statementsOf(remedies).map((line) => ({ file: 'crm configure', line }));
  const inFiles = remedies.flatMap((remedy) => remedy.inFiles?.lines ?? []);
  return { what: remedies.map(({ what }) => what).join('; and '), lines: [...lines, ...inFiles] };
}

/** Returns each remedy that helps alone, or else one combination from which none can be dropped. */
export function curesAmong(
  remedies: readonly CrmRemedy[],
  helps: (some: readonly CrmRemedy[]) => boolean,
): (readonly CrmRemedy[])[] {
  const alone = remedies.map((remedy) => [remedy]).filter(helps);
  if (alone.length > 0 || remedies.length < 2 || !helps(remedies)) return alone;
  let needed = remedies;
  for (const remedy of remedies) {
    const rest = needed.filter((other) => other !== remedy);
    if (rest.length > 1 && helps(rest)) needed = rest;
  }
  return [needed];
}

export function resultsOf({ twice, stillDown, setbacks = [] }: Trial): BadResult[] {
  return [
    ...(twice === undefined ? [] : ['ran-twice' as const]),
    ...(stillDown.length === 0 ? [] : ['stayed-down' as const]),
    ...setbacks.map(({ result }) => result),
  ];
}

/** Takes the longest double runs, and otherwise one failure for each reason before any second one. */
function sampleOf(trials: readonly Trial[], result: BadResult): Trial[] {
  if (result === 'ran-twice')
    return trials.toSorted((left, right) => right.twice!.us - left.twice!.us).slice(0, repeatsMax);
  // A missing constraint shows after almost every kind of failure, so one failure of each kind is enough.
  if (result === 'ran-apart' || result === 'started-early') return trials.slice(0, 1);
  const distinct = new Map(trials.map((trial) => [trial.stillDown[0]?.why, trial]));
  return [...new Set([...distinct.values(), ...trials])].slice(0, repeatsMax);
}

/** Creates each combination of remedies only once, so that its trials are run only once. */
class Changes {
  readonly #known = new Map<string, Change>();
  readonly #create: (remedies: readonly CrmRemedy[]) => Change;

  constructor(pair: UserPair, { apply }: CrmRemedies, trials: readonly Trial[]) {
    const partitions = trials.filter(({ kind }) => kind === 'long-split').slice(0, partitionsMax);
    const { running } = tryBoot(pair);
    this.#create = (remedies) => {
      const changed = apply(remedies);
      // A resource that never starts can neither run twice nor be missed, but that is no cure.
      const starts = changed === undefined ? [] : tryBoot(changed).running;
      return new Change(pair, remedies, starts.length >= running.length ? changed : undefined, partitions);
    };
  }

  of(remedies: readonly CrmRemedy[]): Change {
    const key = describeRemedies(remedies)
      .lines.map(({ line }) => line)
      .toSorted()
      .join('\n');
    return this.#known.get(key) ?? this.#known.set(key, this.#create(remedies)).get(key)!;
  }
}

class Change {
  readonly remedies: readonly CrmRemedy[];
  readonly #pair: UserPair;
  readonly #changed: UserPair | undefined;
  readonly #partitions: readonly Trial[];
  readonly #repeated = new Map<number, Trial>();

  constructor(
    pair: UserPair,
    remedies: readonly CrmRemedy[],
    changed: UserPair | undefined,
    partitions: readonly Trial[],
  ) {
    this.#pair = pair;
    this.remedies = remedies;
    this.#changed = changed;
    this.#partitions = partitions;
  }

  /** Returns `undefined` if the change cannot be used. */
  repeat({ seed }: Trial): Trial | undefined {
    if (this.#changed !== undefined && !this.#repeated.has(seed))
      this.#repeated.set(seed, runCrmTrial(this.#pair, seed, { changed: this.#changed }));
    return this.#repeated.get(seed);
  }

  prevents(result: BadResult, bad: readonly Trial[]): boolean {
    return (
      bad.every((trial) => this.#isNoWorse(trial) && !resultsOf(this.repeat(trial)!).includes(result)) &&
      this.#partitions.every((trial) => this.#isNoWorse(trial))
    );
  }

  #isNoWorse(before: Trial): boolean {
    const after = this.repeat(before);
    if (after === undefined || after.fault !== undefined) return false;
    // An outage is better than a double run.
    if (before.twice !== undefined) return true;
    return after.twice === undefined && (after.stillDown.length === 0 || before.stillDown.length > 0);
  }
}
