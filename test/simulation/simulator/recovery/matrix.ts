/** Runs the recovery matrix for the simulator's command line, and prints its failures and exceptions. */
import { recoveryExceptions } from '../../../support/recovery-judge.ts';
import { exitCode, keptResults, record, report } from '../../../support/results.ts';
import { whyNoEarlierCores } from '../previous/release.ts';
import { nameOf, type SimulatedCase, simulatedCases } from './cases.ts';
import { runCase } from './run-case.ts';

export interface MatrixOptions {
  /** Selects the cases whose name has all these words, or those of one list between commas. A state or accident matches with or without its node. */
  readonly words: readonly string[];
  readonly every: number;
  readonly variants: number;
  readonly trace: boolean;
}

function selectedCases({ words, every, variants }: MatrixOptions): SimulatedCase[] {
  const lists = words
    .join(' ')
    .split(',')
    .map((list) => list.split(' ').filter((word) => word !== ''));
  const namesVariant = lists.flat().some((word) => /^node[12]$/.test(word));
  const matches = (each: SimulatedCase): boolean => {
    const own = [each.state, each.accident, ...nameOf(each).split(' ')];
    return lists.some((list) => list.every((word) => own.includes(word)));
  };
  return simulatedCases(namesVariant ? Number.POSITIVE_INFINITY : variants)
    .filter(({ state }) => state !== 'mixed-releases' || whyNoEarlierCores() === undefined)
    .filter(matches)
    .filter((_, at) => at % every === 0);
}

export function runMatrix(options: MatrixOptions): number {
  const cases = selectedCases(options);
  if (cases.length === 0) {
    console.error('No case matches. test/simulation/README.md explains the names of the cases.');
    return 2;
  }
  const kept = new Set(keptResults().map(({ name }) => name));
  const outcomes = cases
    .filter((each) => !kept.has(nameOf(each)))
    .map((each) => {
      const beganMs = performance.now();
      const outcome = runCase(each, options.trace ? console.log : undefined);
      if (outcome.failure === undefined)
        record([
          {
            name: nameOf(each),
            outcome: 'passed',
            detail: [...outcome.exceptions].join(' '),
            ms: performance.now() - beganMs,
          },
        ]);
      else report({ name: nameOf(each), outcome: 'failed', detail: outcome.failure });
      return outcome;
    });
  const passed = outcomes.filter(({ failure }) => failure === undefined);
  const waits: readonly string[] = passed.flatMap(({ exceptions }) => [...exceptions]);
  console.log(
    `${passed.length} of ${outcomes.length} cases pass, ${passed.filter(({ exceptions }) => exceptions.size === 0).length} without an exception`,
  );
  for (const exception of Object.keys(recoveryExceptions))
    console.log(`${String(waits.filter((each) => each === exception).length).padStart(6)}  ${exception}`);
  return exitCode();
}
