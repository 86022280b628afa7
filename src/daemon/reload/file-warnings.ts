/** Words the warnings about the configuration files for the answer to a reload, which applies the files despite them. */
import { maskData } from '../../core/base/secret.ts';
import type { Finding } from '../../core/config/findings.ts';
import { pairbeatFindings } from '../../core/config/messages/heartbeat-verdict.ts';
import { findingSentence } from '../../core/config/messages/render-finding.ts';

const warningsMax = 10;

export function fileWarnings(findings: readonly Finding[]): string[] {
  const warnings = pairbeatFindings(findings).filter(({ severity }) => severity === 'warning');
  const shown = maskData(warnings.slice(0, warningsMax).map(findingSentence));
  const omitted = warnings.length - shown.length;
  return omitted === 0 ? shown : [...shown, `The files have ${omitted} more warning(s). "pairbeat check" lists all.`];
}
