/**
 * The exit codes of OCF resource agents, and the texts that Pacemaker's tools print for them. The scheduler's
 * explanations and the status commands use the texts, so they must stay as they are.
 */
const exitTexts: Readonly<Record<number, string>> = {
  0: 'ok',
  1: 'error',
  2: 'invalid parameter',
  3: 'unimplemented feature',
  4: 'insufficient privileges',
  5: 'not installed',
  6: 'not configured',
  7: 'not running',
  8: 'promoted',
  9: 'promoted (failed)',
  190: 'degraded',
  191: 'promoted (degraded)',
};

export const ocfExitText = (rc: number): string => exitTexts[rc] ?? 'unknown';

/** The exit codes that the scheduler and the planner treat specially. */
export const ocfExit = {
  success: 0,
  error: 1,
  invalidParameter: 2,
  unimplemented: 3,
  insufficientPrivileges: 4,
  notInstalled: 5,
  notRunning: 7,
  runningPromoted: 8,
} as const;
