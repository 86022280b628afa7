/**
 * Decides whether Heartbeat 3.0.6 would load the configuration files, and where it would behave differently. `pairbeat
 * check --as-heartbeat` shows this to users who want to be able to return to Heartbeat. The verdict is derived from the
 * findings, because the table of findings records how Heartbeat reacts to each one.
 */

import type { Finding } from '../findings.ts';
import { findingText } from './finding-texts.ts';

export interface HeartbeatVerdict {
  /** True if Heartbeat 3.0.6 would start with these files. */
  readonly loads: boolean;
  readonly refusals: readonly Finding[];
  /** The findings at which Heartbeat starts, but behaves differently from the file's text or from Pairbeat. */
  readonly differences: readonly Finding[];
}

export function heartbeatVerdictOf(findings: readonly Finding[]): HeartbeatVerdict {
  // Heartbeat never opens pairbeat.conf, so findings in that file do not affect it.
  const readByHeartbeat = findings.filter((finding) => finding.file !== 'pairbeat.conf');
  const refusals = readByHeartbeat.filter((finding) => findingText(finding.code).heartbeat === 'refuses');
  const differences = readByHeartbeat.filter((finding) => findingText(finding.code).heartbeat === 'misreads');
  return { loads: refusals.length === 0, refusals, differences };
}

/** Returns the findings that matter to Pairbeat itself, which are those that `check` shows without `--as-heartbeat`. */
export function pairbeatFindings(findings: readonly Finding[]): Finding[] {
  return findings.filter((finding) => !findingText(finding.code).onlyAsHeartbeat);
}
