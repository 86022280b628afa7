/**
 * Interprets the result of a recorded operation, which consists of the agent's OCF exit code (`rc-code`) and the
 * executor's status (`op-status`). For example, exit code 7 means that the resource is stopped, and 5 (not installed)
 * is a hard error on that node. `history.ts` compares this with the expected result to decide whether the operation
 * failed.
 */

export interface ResultMeaning {
  /** The state of the resource, if the result shows it. */
  readonly state?: 'stopped' | 'started' | 'promoted';
  /** The result is a failure, even if that state was expected. */
  readonly isError?: true;
  /** A retry is useless until the node (`here`) or the configuration (`anywhere`) is fixed. */
  readonly hardError?: 'here' | 'anywhere';
}

const genericError: ResultMeaning = { isError: true };

/**
 * The meaning of each OCF exit code. 2 to 6 are invalid parameter, unimplemented, insufficient privileges, not
 * installed and not configured; 190 and 191 are "degraded". An unlisted code is a soft error, which a retry may fix.
 */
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

/**
 * The values of `op-status` that override the exit code, as Pacemaker numbers them: 2 is timed out, 3 not supported, 5
 * a hard error, 6 a fatal error, 7 not installed, 8 not connected and 9 invalid.
 */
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

/**
 * Returns the meaning of a result. For a probe, "invalid parameter" and "not installed" count even if the status shows
 * an error.
 */
export function interpretResult(
  code: number,
  operationStatus: number,
  isProbe = false,
): ResultMeaning | 'pending' | 'cancelled' {
  if (isProbe && operationStatus > 1 && (code === 2 || code === 5)) return byExitCode[code]!;
  return byOperationStatus[operationStatus] ?? byExitCode[code] ?? genericError;
}
