/**
 * Wraps a command in a timeout that runs inside the lab machine. Killing its nsenter from outside would leave an
 * unreaped process, and the machine could not shut down.
 */
export function withTimeout(argv: readonly string[], seconds: number): string[] {
  return ['timeout', '--kill-after', '1', String(seconds), ...argv];
}
