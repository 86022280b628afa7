/**
 * Generates three pages of docs/reference: ha.cf.md and pairbeat.conf.md from the directive table, and findings.md from
 * the table of findings.
 */
import type { Directive } from '../directives.ts';
import { directives } from '../directives.ts';
import { type FindingText, findingCodes, findingText } from './finding-texts.ts';

export function haCfReference(): string {
  const introduction = [
    '# ha.cf',
    '',
    '`/etc/ha.d/ha.cf` defines the nodes, their links and their timeouts. Each line has one directive, and `#` starts a comment. Names are case-sensitive. The order matters only for `udpport` and `baud`, which apply to the links below them. If a directive takes one value, its last line wins.',
    '',
    '- **time**: seconds without a unit (`2`, `0.5`), or with `ms` or `us` attached (`500ms`). `1s` and `2min` are not valid.',
    '- **on|off**: also `yes`, `no`, `true`, `false`, `y`, `n`, `1`, `0`.',
    '- Lists are separated by spaces or commas.',
    '',
    'Every directive of Heartbeat 3.0.6 is recognised. Those marked *refused* would be unsafe to ignore, so a file that has one is not loaded. Those without an effect are listed [at the end](#without-effect).',
  ];
  return page(introduction, 'ha.cf');
}

export function pairbeatConfReference(): string {
  const introduction = [
    '# pairbeat.conf',
    '',
    '`/etc/ha.d/pairbeat.conf` has the settings that Heartbeat does not know, in the syntax of `ha.cf`. The file is optional, because every directive has a default. Heartbeat never reads it, so it does not prevent a return to Heartbeat.',
  ];
  return page(introduction, 'pairbeat.conf');
}

function page(introduction: readonly string[], file: Directive['file']): string {
  const all = directives.filter((directive) => directive.file === file);
  const listed = all.filter(({ status }) => status !== 'no-effect');
  const lines = [...introduction];
  for (const chapter of new Set(listed.map((directive) => directive.chapter))) {
    if (file === 'ha.cf') lines.push('', `## ${chapter}`);
    for (const directive of listed.filter((entry) => entry.chapter === chapter)) lines.push('', ...entry(directive));
  }
  const withoutEffect = all.filter(({ status }) => status === 'no-effect');
  if (withoutEffect.length > 0)
    lines.push('', '## Without effect', '', '| directive | why |', '|---|---|', ...withoutEffect.map(withoutEffectRow));
  lines.push('', 'Generated from `src/core/config/directives`.');
  return `${lines.join('\n')}\n`;
}

function entry(directive: Directive): string[] {
  const { shape } = directive;
  const facts = [
    ...(directive.default === undefined ? [] : [`Default: ${directive.default}.`]),
    ...(shape.kind === 'integer' ? [`From ${shape.minimum} to ${shape.maximum}.`] : []),
    ...(directive.nodeLocal ? [] : ['The same on both nodes.']),
    ...(directive.once ? ['May be given once.'] : []),
  ];
  return [
    `### ${directive.name} ${directive.usage}`,
    '',
    withLinks(directive.summary),
    ...(facts.length === 0 ? [] : ['', facts.join(' ')]),
    ...(directive.reason === undefined ? [] : ['', `*Refused.* ${directive.reason}`]),
  ];
}

/** Turns page paths into links. The summaries use plain paths because they also appear on the terminal. */
const withLinks = (text: string): string => text.replace(/\bdocs\/([\w/-]+\.md)/g, 'See [$1](../$1)');

function withoutEffectRow({ name, reason }: Directive, index: number, all: readonly Directive[]): string {
  return `| \`${name}\` | ${all[index - 1]?.reason === reason ? 'The same.' : reason} |`;
}

/** Returns the page of all findings, with placeholders instead of the values of their fields. */
export function findingsReference(): string {
  const lines = [
    '# Findings',
    '',
    'These are the findings that `pairbeat check` and the daemon report about the files in `/etc/ha.d`. An error keeps the files from being loaded. Words in angle brackets are placeholders.',
    '',
    'The last column is what Heartbeat 3.0.6 does with the same text: *refuses* to start, *accepts* silently, *warns*, *misreads* (starts and does something else), *ignores* (never reads it).',
    '',
    '| Code | Severity | Finding | Remedy | Heartbeat |',
    '|---|---|---|---|---|',
  ];
  for (const code of [...findingCodes].sort()) {
    const { severity, problem, advice, heartbeat } = findingText(code);
    lines.push(`| \`${code}\` | ${severity} | ${findingCell(problem)} | ${findingCell(advice)} | ${heartbeat} |`);
  }
  lines.push('', 'Generated from `src/core/config/messages/findings`.');
  return `${lines.join('\n')}\n`;
}

/** Stands in for the fields of any finding: reading `device` gives `<device>`. */
const placeholders = new Proxy({}, { get: (_target, name) => (typeof name === 'string' ? `<${name}>` : undefined) });

/** Returns a text of a finding as a table cell, with the names of its fields in place of their values. */
export function findingCell(text: FindingText['advice']): string {
  const cell = (text?.(placeholders) ?? '').replaceAll('|', '\\|');
  return cell.replace(/`[^`]*`|</g, (match) => (match === '<' ? '&lt;' : match));
}
