/**
 * Formats a finding about a configuration file for `pairbeat check` and the daemon's log. As in a compiler's
 * diagnostics, the output has the position and the problem, then the source line with carets under the faulty word,
 * then the advice.
 */

import type { Finding } from '../findings.ts';
import { findingText } from './finding-texts.ts';

const widestSource = 100;

/** Returns several lines, without a final line break. `label` replaces the severity. */
export function renderFinding(finding: Finding, label: string = finding.severity): string {
  const text = findingText(finding.code);
  const lines = [`${placeOf(finding)}: ${label}: ${text.problem(finding.fields)}`];
  if (finding.line > 0) lines.push(...caretLines(finding));
  const advice = text.advice?.(finding.fields).trim();
  if (advice) lines.push(`    ${advice}`);
  return lines.join('\n');
}

/** Returns the finding as running text without the source line, for use inside another message. */
export function findingSentence(finding: Finding): string {
  const text = findingText(finding.code);
  const advice = text.advice?.(finding.fields).trim() ?? '';
  return `${placeOf(finding)}: ${text.problem(finding.fields)}. ${advice}`.trim();
}

/** Returns a position such as `ha.cf:3:11`, or only the file name for a finding about the whole file. */
function placeOf({ file, line, column }: Finding): string {
  return line > 0 ? `${file}:${line}:${column}` : file;
}

/**
 * Returns the source line and the caret line. A long line is cut around the position, so that it does not wrap away
 * from the carets.
 */
function caretLines({ line, column, length, source }: Finding): string[] {
  const start = Math.max(0, Math.min(column - 1 - 40, source.length - widestSource));
  const before = start > 0 ? '...' : '';
  const window = source.slice(start, start + widestSource);
  const after = start + widestSource < source.length ? '...' : '';
  const gutter = `${line}`.padStart(6);
  // Tabs are kept in the padding, so that it is as wide as the text above it.
  const padding = `${before}${window}`.slice(0, before.length + column - 1 - start).replace(/[^\t]/g, ' ');
  const width = Math.max(1, Math.min(length, window.length - (column - 1 - start)));
  // The position of a missing argument lies beyond the end of the line.
  const missing = ' '.repeat(Math.max(0, before.length + column - 1 - start - padding.length));
  return [`${gutter} | ${before}${window}${after}`, `${' '.repeat(6)} | ${padding}${missing}${'^'.repeat(width)}`];
}
