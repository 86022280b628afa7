/**
 * The format in which an agent reports what needs attention although its resource runs (docs/configure/replication.md).
 * Like a replication report, it is a private transient attribute.
 */
import { publicText } from '../base/public-text.ts';

export interface Finding {
  /** A warning makes the verdict DEGRADED. A note is only shown. */
  readonly level: 'warning' | 'note';
  /** What is wrong, what it means and what to do. Every user may read it. */
  readonly text: string;
}

const attributePrefix = 'pairbeat-findings-';
const findingsMax = 6;
const textMax = 500;

/** `instance` is the name that the agent receives in `OCF_RESOURCE_INSTANCE`. */
export const findingsAttribute = (instance: string): string => `${attributePrefix}${instance}`;

export const isFindingsAttribute = (name: string): boolean => name.startsWith(attributePrefix);

const mostSerious = (findings: readonly Finding[]): Finding[] =>
  [...findings]
    .sort((left, right) => Number(left.level === 'note') - Number(right.level === 'note'))
    .slice(0, findingsMax);

/** Returns undefined for no findings, which deletes the attribute. */
export function formatFindings(findings: readonly Finding[]): string | undefined {
  const entries = mostSerious(findings).map(
    ({ level, text }) => `${level}: ${publicText(text, textMax).replaceAll(' | ', '|')}`,
  );
  return entries.join(' | ') || undefined;
}

/** An entry without a known level counts as a warning. */
export function parseFindings(value: string, mask = (text: string): string => text): Finding[] {
  const findings = mask(value)
    .split(' | ')
    .map(
      (entry): Finding => ({
        level: /^\s*note:/i.test(entry) ? 'note' : 'warning',
        text: publicText(entry.replace(/^\s*(note|warning):/i, ''), textMax),
      }),
    );
  return mostSerious(findings.filter(({ text }) => text !== ''));
}
