/**
 * Defines findings, which are the errors, warnings and notes that the parsers report about the configuration files. A
 * finding is data: a code, its fields and a position. The texts are in `messages/finding-texts.ts`, so `pairbeat
 * check`, its JSON output, the daemon's log and the tests all show the same thing.
 */
import { maskData, maskQuotedLine } from '../base/secret.ts';
import type { FindingCode } from './messages/finding-texts.ts';
import { findingText } from './messages/finding-texts.ts';

export type ConfigurationFile = 'ha.cf' | 'haresources' | 'authkeys' | 'pairbeat.conf';
export type Severity = 'error' | 'warning' | 'note';
export type Fields = Readonly<Record<string, string | number | boolean>>;

/** A range within one line. Line 0 means the whole file, and columns count from 1. */
export interface Place {
  readonly file: ConfigurationFile;
  readonly line: number;
  readonly column: number;
  readonly length: number;
  /** The line for display, with secrets masked. */
  readonly source: string;
}

export interface Finding extends Place {
  readonly severity: Severity;
  readonly code: FindingCode;
  readonly fields: Fields;
}

/** Limits the findings, so that a damaged file of thousands of lines does not bury the first ones. */
export const maxFindings = 200;

export interface Reporter {
  report(code: FindingCode, place: Place, fields?: Fields): void;
  readonly findings: readonly Finding[];
}

export function createReporter(): Reporter {
  const findings: Finding[] = [];
  return {
    findings,
    report(code, place, fields = {}) {
      if (findings.length > maxFindings) return;
      const last = findings.length === maxFindings;
      const chosen = last ? 'too-many-findings' : code;
      const shown = maskQuotedLine(place.source, place.column - 1, place.length);
      findings.push({
        severity: findingText(chosen).severity,
        code: chosen,
        file: place.file,
        line: last ? 0 : place.line,
        // Masking a secret can shorten the displayed line.
        column: last ? 0 : Math.min(shown.at + 1, shown.text.length + 2),
        length: last ? 0 : shown.length,
        source: last ? '' : shown.text,
        fields: last ? { limit: maxFindings } : maskData(fields),
      });
    },
  };
}

export function wholeFile(file: ConfigurationFile): Place {
  return { file, line: 0, column: 0, length: 0, source: '' };
}

const fileOrder: readonly ConfigurationFile[] = ['ha.cf', 'pairbeat.conf', 'authkeys', 'haresources'];

/**
 * Sorts findings by file, line and column. Findings at the same position keep the order in which they were reported.
 */
export function sortFindings(findings: readonly Finding[]): Finding[] {
  return findings
    .map((finding, index) => ({ finding, index }))
    .sort(
      (left, right) =>
        fileOrder.indexOf(left.finding.file) - fileOrder.indexOf(right.finding.file) ||
        left.finding.line - right.finding.line ||
        left.finding.column - right.finding.column ||
        left.index - right.index,
    )
    .map(({ finding }) => finding);
}

export function hasErrors(findings: readonly Finding[]): boolean {
  return findings.some((finding) => finding.severity === 'error');
}
