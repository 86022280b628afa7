/**
 * The format in which an agent reports what needs attention although its resource runs (docs/reference/agent-reports.md).
 * Like a replication report, it is a private transient attribute.
 */
import { publicText } from '../base/public-text.ts';

/** Most serious first. */
export const findingLevels = ['outage', 'blocker', 'warning', 'note'] as const;

export interface Finding {
  /**
   * `outage`: clients get no service from this node now (DOWN). `blocker`: a takeover by this node would fail (CANNOT
   * FAIL OVER). `warning`: something might fail (DEGRADED). A note is only shown.
   */
  readonly level: (typeof findingLevels)[number];
  /** What is wrong, what it means and what to do. Every user may read it. */
  readonly text: string;
  /** The kind of the finding, by default its readiness check. The attribute and a report of release 1.2.0 lack it. */
  readonly code?: string;
}

const attributePrefix = 'pairbeat-findings-';
const findingsMax = 6;
const textMax = 500;

/** `instance` is the name that the agent receives in `OCF_RESOURCE_INSTANCE`. */
export const findingsAttribute = (instance: string): string => `${attributePrefix}${instance}`;

/** The daemon sets it while a unit runs, but has not answered its request since its recent start. */
export const startingAttribute = (instance: string): string => `pairbeat-starting-${instance}`;

/** The daemon sets it beside the finding of a unit's request, which appears once that has failed for `requestOutageMs`. */
export const unansweredAttribute = (instance: string): string => `pairbeat-unanswered-${instance}`;
export const requestOutageMs = 9000;

export const isFindingsAttribute = (name: string): boolean => name.startsWith(attributePrefix);

const mostSerious = (findings: readonly Finding[]): Finding[] =>
  [...findings]
    .sort((left, right) => findingLevels.indexOf(left.level) - findingLevels.indexOf(right.level))
    .slice(0, findingsMax);

/** Returns undefined for no findings, which deletes the attribute. */
export function formatFindings(findings: readonly Finding[]): string | undefined {
  const entries = mostSerious(findings).map(
    ({ level, text }) => `${level}: ${publicText(text, textMax).replace(/(^| )\|( |$)/g, '|')}`,
  );
  return entries.join(' | ') || undefined;
}

export const parseFindings = (value: string, mask = (text: string): string => text): Finding[] =>
  parseEntries(mask(value).split(' | '));

/** An entry without a known level counts as a warning. */
export function parseEntries(entries: readonly string[]): Finding[] {
  const findings = entries.map(
    (entry): Finding => ({
      level: findingLevels.find((level) => entry.trimStart().toLowerCase().startsWith(`${level}:`)) ?? 'warning',
      text: publicText(entry.replace(/^\s*(outage|blocker|warning|note):/i, ''), textMax),
    }),
  );
  return mostSerious(findings.filter(({ text }) => text !== ''));
}
