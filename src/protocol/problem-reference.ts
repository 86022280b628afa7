/** Generates docs/reference/problems.md from the message catalogue and the exit code map, for the build. */

import { catalogue } from '../messages/catalogue.ts';
import { type ExitName, exitCodeOf, exitCodes } from './exit-codes.ts';

export function problemsReference(): string {
  const parts = [
    '# Messages',
    '',
    'This page lists every message that Pairbeat reports in its log, on the terminal and in JSON (`problem.code`). A code',
    'keeps its meaning in later releases, but its text may change. Words in braces are placeholders. Text in square',
    'brackets is omitted if its placeholder has no value.',
    '',
    '`pairbeat explain` prints the same information for a code, or for a log line in quotes.',
    '',
  ];
  for (const [area, table] of Object.entries(catalogue)) {
    parts.push(`## ${area}`, '', '| Code | Message | Meaning | Remedy |', '|---|---|---|---|');
    for (const [code, { what, meaning = '', advice = '' }] of Object.entries(table).sort(byCode))
      parts.push(`| \`${code}\` | ${[what, meaning, advice].map(escaped).join(' | ')} |`);
    parts.push('');
  }
  parts.push('## Exit codes', '', exitCodeTable(), 'Generated from `src/messages`.', '');
  return parts.join('\n');
}

/** Exit codes that report a result, and so have no problem code to explain them. */
const outcomes: Partial<Record<ExitName, string>> = {
  ok: 'success',
  error: 'any error that is not listed here',
  'not-running': '`status`: a resource is down',
  digest: '`check --peer`, `replay`: a difference was found',
  quorum: '`quorum`: this node has no quorum',
  'not-yet-in-effect': '`rotate-key`: the rotation is not complete yet',
  degraded: '`status`, `replace`, `restore`: the pair is degraded; `witness status`: the witness is not in effect',
};

/**
 * Returns a Markdown table of the exit codes of `pairbeat`, each with the problem codes that cause it. The problems
 * that give 1 are not listed.
 */
export function exitCodeTable(): string {
  const codes = Object.values(catalogue).flatMap((table) => Object.keys(table));
  const rows = Object.entries(exitCodes).flatMap(([name, code]) => {
    const problems = codes.filter(
      (problem) => code !== exitCodes.error && exitCodeOf({ code: problem, fields: {} }) === code,
    );
    const meaning = outcomes[name as ExitName];
    if (problems.length === 0 && meaning === undefined) return [];
    return `| ${code} | ${meaning ?? name.replaceAll('-', ' ')} | ${problems
      .sort()
      .map((problem) => `\`${problem}\``)
      .join(', ')} |`;
  });
  return ['| code | meaning | problems |', '|---|---|---|', ...rows, ''].join('\n');
}

function byCode([left]: readonly [string, unknown], [right]: readonly [string, unknown]): number {
  return left < right ? -1 : left > right ? 1 : 0;
}

/** Escapes the characters that Markdown would read as markup. */
function escaped(text: string): string {
  return text.replace(/[<>*_|]/g, (character) => `\\${character}`);
}
