/** What the answer of an operation says about a resource, whatever was asked. */

export interface Meaning {
  /** What the resource does there, when the answer tells. */
  readonly is?: 'stopped' | 'started' | 'promoted';
  /** The answer is a complaint even where that state was expected. */
  readonly complains?: true;
  /** No use to try again without a change to the machine (`here`) or to the configuration (`anywhere`). */
  readonly refuses?: 'here' | 'anywhere';
}

const failed: Meaning = { complains: true };

/** Exit codes of resource agents. What is not listed is a failure that another attempt may mend. */
export const meanings: Readonly<Record<number, Meaning>> = {
  0: { is: 'started' },
  2: { complains: true, refuses: 'here' },
  3: { complains: true, refuses: 'here' },
  4: { complains: true, refuses: 'here' },
  5: { complains: true, refuses: 'here' },
  6: { complains: true, refuses: 'anywhere' },
  7: { is: 'stopped' },
  8: { is: 'promoted' },
  9: { is: 'promoted', complains: true },
  190: { is: 'started' },
  191: { is: 'promoted' },
};

/** How an operation came to its end, where that says more than the exit code. */
const endings: Readonly<Record<number, Meaning | 'pending' | 'cancelled'>> = {
  [-1]: 'pending',
  1: 'cancelled',
  2: failed,
  3: failed,
  5: { complains: true, refuses: 'here' },
  6: { complains: true, refuses: 'anywhere' },
  7: { complains: true, refuses: 'here' },
  8: failed,
  9: failed,
};

/** A probe that cannot find the program, or may not, has its answer however it ended. */
export function meaningOf(code: number, ending: number, isProbe = false): Meaning | 'pending' | 'cancelled' {
  if (isProbe && ending > 1 && (code === 2 || code === 5)) return meanings[code]!;
  return endings[ending] ?? meanings[code] ?? failed;
}
