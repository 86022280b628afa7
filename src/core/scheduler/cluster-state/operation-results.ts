/** What the answer of an operation says about a resource, whatever was asked. */

export interface ResultMeaning {
  /** What the resource does there, when the answer tells. */
  readonly state?: 'stopped' | 'started' | 'promoted';
  /** The answer is a complaint even where that state was expected. */
  readonly isError?: true;
  /** No use to try again without a change to the machine (`here`) or to the configuration (`anywhere`). */
  readonly hardError?: 'here' | 'anywhere';
}

const genericError: ResultMeaning = { isError: true };

/** Exit codes of resource agents. What is not listed is a failure that another attempt may mend. */
export const byExitCode: Readonly<Record<number, ResultMeaning>> = {
  0: { state: 'started' },
  2: { isError: true, hardError: 'here' },
  3: { isError: true, hardError: 'here' },
  4: { isError: true, hardError: 'here' },
  5: { isError: true, hardError: 'here' },
  6: { isError: true, hardError: 'anywhere' },
  7: { state: 'stopped' },
  8: { state: 'promoted' },
  9: { state: 'promoted', isError: true },
  190: { state: 'started' },
  191: { state: 'promoted' },
};

/** How an operation came to its end, where that says more than the exit code. */
const byOperationStatus: Readonly<Record<number, ResultMeaning | 'pending' | 'cancelled'>> = {
  [-1]: 'pending',
  1: 'cancelled',
  2: genericError,
  3: genericError,
  5: { isError: true, hardError: 'here' },
  6: { isError: true, hardError: 'anywhere' },
  7: { isError: true, hardError: 'here' },
  8: genericError,
  9: genericError,
};

/** A probe that cannot find the program, or may not, has its answer however it ended. */
export function interpretResult(
  code: number,
  operationStatus: number,
  isProbe = false,
): ResultMeaning | 'pending' | 'cancelled' {
  if (isProbe && operationStatus > 1 && (code === 2 || code === 5)) return byExitCode[code]!;
  return byOperationStatus[operationStatus] ?? byExitCode[code] ?? genericError;
}
