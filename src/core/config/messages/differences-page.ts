/**
 * Generates docs/reference/differences.md from the table of findings. The page lists the files that Pairbeat rejects
 * although Heartbeat 3.0.6 starts with them, and those that Pairbeat accepts although Heartbeat does not start. A test
 * keeps the page up to date.
 */
import { type FindingCode, findingCodes, findingText } from './finding-texts.ts';
import { findingCell } from './reference-pages.ts';

/** Returns the findings that are enough, each by itself, to make Pairbeat and Heartbeat disagree about a file. */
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
    'Generated from `src/core/config/messages/findings`. `npm test -- verdicts` compares both programs on recorded and random files.',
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
  ignores: 'never reads it',
};

const reactionOf = (code: FindingCode): string => reactionTexts[findingText(code).heartbeat] ?? '';
