/**
 * What an agent's `status` means. Heartbeat judges R1 scripts by what they print, not by their exit code; some print it
 * on standard error. Of LSB scripts of init.d the exit code counts; only what ends with 0 may still say "not running", as
 * old ones do. OCF agents have exit codes.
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
    case 'unit':
      return 'unknown';
    case 'lsb':
      return judgeLsb(exitCode, output);
  }
}

/** Upper and lower case exactly where Heartbeat accepts both. */
function judgeText(output: string): StatusVerdict | undefined {
  if (/[nN][oO][tT]\s+[rR]unning/.test(output)) return 'not-running';
  if (/[rR]unning/.test(output) || output.includes('OK')) return 'running';
  return undefined;
}

/** 0 running, 7 not running, 8 running promoted, 190 and 191 the same but degraded; else a running resource in trouble. */
function judgeOcf(exitCode: number): StatusVerdict {
  if ([0, 8, 190, 191].includes(exitCode)) return 'running';
  return exitCode === 7 ? 'not-running' : 'failed';
}

/** LSB: 1 and 2 are dead with a pid or lock file left, 3 is stopped. */
function judgeLsb(exitCode: number, output: string): StatusVerdict {
  if (exitCode >= 1 && exitCode <= 3) return 'not-running';
  // Debian's scripts hand the question on to systemctl, which shows lines of the log: their words are about anything.
  const textVerdict = /^\s*Active: /m.test(output) ? undefined : judgeText(output);
  return exitCode === 0 ? (textVerdict ?? 'running') : (textVerdict ?? 'unknown');
}
