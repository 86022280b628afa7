/**
 * Interprets the result of an agent's status action, for `script-runner.ts`. A Heartbeat resource script ("R1") is
 * judged by its output, on either stream, and not by its exit code. An LSB init script is judged by its exit code,
 * except that old scripts print "not running" and exit with 0. An OCF agent is judged by its exit code alone.
 */
import type { AgentFile } from '../../io/agents/script-lookup.ts';

export type StatusVerdict = 'running' | 'not-running' | 'failed' | 'unknown';

export function judgeStatus(
  convention: AgentFile['convention'],
  exitCode: number,
  output: string,
  errorOutput = '',
): StatusVerdict {
  switch (convention) {
    case 'ocf':
      return judgeOcf(exitCode);
    case 'r1':
      return judgeText(output) ?? judgeText(errorOutput) ?? 'not-running';
    // The state of a systemd unit is read by `unit-runner.ts`, and never judged here.
    case 'unit':
      return 'unknown';
    case 'lsb':
      return judgeLsb(exitCode, output);
  }
}

/** Matches the output with exactly the upper and lower case variants that Heartbeat accepts. */
function judgeText(output: string): StatusVerdict | undefined {
  if (/[nN][oO][tT]\s+[rR]unning/.test(output)) return 'not-running';
  if (/[rR]unning/.test(output) || output.includes('OK')) return 'running';
  return undefined;
}

/**
 * 0 is running, 8 is promoted, 190 and 191 are the same but degraded, and 7 is not running. Every other code is a
 * failure.
 */
function judgeOcf(exitCode: number): StatusVerdict {
  if ([0, 8, 190, 191].includes(exitCode)) return 'running';
  return exitCode === 7 ? 'not-running' : 'failed';
}

/** In LSB, 1 and 2 mean dead with a PID or lock file left behind, and 3 means stopped. */
function judgeLsb(exitCode: number, output: string): StatusVerdict {
  if (exitCode >= 1 && exitCode <= 3) return 'not-running';
  // Debian's scripts pass the query on to systemctl, whose output includes arbitrary log lines. That text is not
  // interpreted.
  const textVerdict = /^\s*Active: /m.test(output) ? undefined : judgeText(output);
  // Codes from 4 upwards mean "status unknown" or have no standard meaning, so only the text can decide then.
  return exitCode === 0 ? (textVerdict ?? 'running') : (textVerdict ?? 'unknown');
}
