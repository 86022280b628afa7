/**
 * Where our verdict on a file is not that of Heartbeat 3.0.6, read off the table of findings: what we refuse although it
 * starts, and what we accept although it does not. docs/reference/differences.md is made from this.
 */
import { type FindingCode, findingCodes, findingText } from './finding-texts.ts';
import { findingCell } from './reference-pages.ts';

/** Each of these makes the two verdicts differ where it stands alone. */
export function differingCodes(): readonly string[] {
  return [...refusedOnlyByPairbeat(), ...acceptedOnlyByPairbeat()];
}

export function differencesReference(): string {
  return [
    '# Files that Heartbeat judges differently',
    '',
    'Pairbeat and Heartbeat 3.0.6 accept and refuse the same configuration files, except in the cases below. To check your',
    'own files, run `pairbeat check --as-heartbeat`. [Findings](findings.md) has the remedy for each code.',
    '',
    ...sections('Pairbeat refuses the file', refusedOnlyByPairbeat()),
    ...sections('Pairbeat accepts the file', acceptedOnlyByPairbeat()),
    'Generated from `src/core/config/finding-texts`. `npm run test:verdicts` compares both programs on recorded and random files.',
    '',
  ].join('\n');
}

/** Returns one section for each reaction of Heartbeat. */
function sections(verdict: string, codes: readonly FindingCode[]): string[] {
  return [...new Set(codes.map(reactionOf))].flatMap((reaction) => [
    ...[`## ${verdict}, and Heartbeat ${reaction}`, '', '| Code | Finding |', '|---|---|'],
    ...codes
      .filter((code) => reactionOf(code) === reaction)
      .map((code) => `| \`${code}\` | ${findingCell(findingText(code).problem)} |`),
    '',
  ]);
}

const codesWhere = (wanted: (code: FindingCode) => boolean): readonly FindingCode[] => findingCodes.filter(wanted);

const refusedOnlyByPairbeat = (): readonly FindingCode[] =>
  codesWhere((code) => {
    const { severity, heartbeat } = findingText(code);
    return severity === 'error' && heartbeat !== 'refuses' && heartbeat !== 'ignores';
  });

const acceptedOnlyByPairbeat = (): readonly FindingCode[] =>
  codesWhere((code) => {
    const { severity, heartbeat } = findingText(code);
    return severity !== 'error' && heartbeat === 'refuses';
  });

const reactionTexts: Readonly<Record<string, string>> = {
  refuses: 'does not start',
  accepts: 'starts without a warning',
  warns: 'starts and warns',
  misreads: 'misreads it',
  ignores: 'never looks at it',
};

const reactionOf = (code: FindingCode): string => reactionTexts[findingText(code).heartbeat] ?? '';
