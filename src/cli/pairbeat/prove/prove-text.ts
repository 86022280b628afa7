/**
 * Formats the result of `pairbeat prove`, most serious first: failures after which a resource ran on both nodes, the
 * configuration lines that prevent them, the longest outage, and resources that stayed down. `storyText` formats a
 * single simulated failure (`--seed`).
 *
 * A seed is the number that reproduces one simulated failure. A prevention is a change to the configuration with which
 * the failures were simulated again. `faults` are bugs in Pairbeat itself that the simulation ran into.
 */
import { plainText } from '../../../messages/plain-text.ts';
import type {
  LongestOutage,
  Prevention,
  ProvedCib,
  ProveReport,
  ProveStory,
  RanTwice,
  Setback,
} from '../../../protocol/prove-report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, wrap } from '../../common/text.ts';

/**
 * Formats the whole report. `protection.state` is CANNOT FAIL OVER if the files allow no takeover at all, and
 * `onlyThere` has the lines that only the peer's files contain. The last line suggests the seed of the first double run
 * listed, or else that of the longest outage.
 */
export function proveText(terminal: Terminal, report: ProveReport, cibFiles: readonly string[] = []): string {
  const { directory, nodes, failures, firstSeed, ranTwice, longestOutage, faults, protection, cib } = report;
  const line: Line = (text, indent, first = indent) => wrap(text, terminal.columns, indent, first);
  const preventions = report.preventions.map((entry, index) =>
    preventionText(entry, index + 1, line, cib !== undefined),
  );
  const cibOptions = cibFiles.map((file) => ` --cib ${file}`).join('');
  const seed = ranTwice[0]?.seed ?? longestOutage?.seed ?? firstSeed;
  const sections = [
    line(
      `${failures} simulated failures of ${nodes.join(' and ')} with the files in ${directory}${cib === undefined ? '' : ` and the CIB (${cib.source})`}:`,
      '',
    ),
    cib === undefined ? '' : neverStartedText(terminal, cib, line),
    report.onlyThere.length === 0 ? '' : differenceText(report.onlyThere, line),
    protection.state === 'CANNOT FAIL OVER'
      ? line(`${protection.state}: ${protection.reason}. To improve: ${protection.advice}`, '  ', '')
      : '',
    line(report.fencingGap ?? '', '  ', ''),
    ranTwice.length > 0 ? doubleRunsText(terminal, report, line) : `${paint(terminal, 'good', 'NOTHING RAN TWICE')}\n`,
    // In crm mode, the preventions also answer the later sections, so they follow them.
    ...(cib === undefined ? preventions : []),
    outageText(terminal, report, line),
    downText(terminal, report, line),
    setbacksText(terminal, report, line),
    ...(cib === undefined ? [] : [...preventions, notSimulatedText(cib, line)]),
    ...faults.slice(0, faultsShown).map((fault) => faultText(fault, line)),
    line(`To follow one failure step by step: pairbeat prove ${directory}${cibOptions} --seed ${seed}`, '  ', ''),
  ];
  return sections.filter((section) => section !== '').join('\n');
}

type Shorter = NonNullable<LongestOutage['shorterWith']>;
/** Wraps a text to the terminal's width. `first` replaces the indent on the first line. */
type Line = (text: string, indent: string, first?: string) => string;

const faultsShown = 3;

function differenceText(lines: readonly string[], line: Line): string {
  return [
    line('The peer has a different configuration, and was simulated with its own timers. Only the peer has:', ''),
    // `plainText` removes control characters, with which text from the peer could manipulate the terminal.
    ...lines.map((entry) => `    ${plainText(entry)}\n`),
  ].join('');
}

function doubleRunsText(terminal: Terminal, { ranTwice }: ProveReport, line: Line): string {
  return [
    `${paint(terminal, 'bad', 'RAN TWICE')}, on both nodes at the same time, after\n`,
    ...ranTwice.map((entry) => doubleRunText(entry, line)),
    ranTwice.some(({ preventedBy }) => preventedBy.length > 0) ? '' : line('No known setting prevents this.', '  '),
  ].join('');
}

/**
 * Formats one kind of failure (`title`) that made a resource run twice in `times` of `tried` runs. `failure` describes
 * the worst run, and `preventedBy` has the numbers of the preventions that help.
 */
function doubleRunText(
  { title, times, tried, longestSeconds, failure, seed, preventedBy }: RanTwice,
  line: Line,
): string {
  const remedies = preventedBy.map((number) => `(${number})`).join(' or ');
  return [
    line(`${title}: ${times} of ${tried} times, for up to ${longestSeconds} s`, '    ', '  - '),
    line(`${failure} (seed ${seed})`, '    '),
    remedies === '' ? '' : line(`prevented by ${remedies}`, '    '),
  ].join('');
}

function preventionText(
  { what, lines, triedAgain, stillTwice }: Prevention,
  number: number,
  line: Line,
  isCrm: boolean,
): string {
  const twice = stillTwice === 0 ? 'nothing ran twice' : `something still ran twice after ${stillTwice} of them`;
  const outcome = isCrm ? 'none had that result' : twice;
  return [
    line(what, '    ', `(${number}) `),
    linesText(lines),
    line(
      `Repeating ${isCrm ? `${triedAgain} of those` : `the same ${triedAgain}`} failures with this change: ${outcome}.`,
      '    ',
    ),
  ].join('');
}

/**
 * Formats the longest outage. `group` is the resource group that was down, and `shorterWith` is a configuration line
 * with which the same failures caused shorter outages.
 */
function outageText(terminal: Terminal, { longestOutage }: ProveReport, line: Line): string {
  if (longestOutage === undefined) return '';
  const { seconds, title, failure, group, seed, shorterWith } = longestOutage;
  return [
    `${paint(terminal, 'strong', `LONGEST OUTAGE ${seconds} s`)}, after\n`,
    line(title, '    ', '  - '),
    line(`${failure}; ${group} (seed ${seed})`, '    '),
    shorterWith === undefined ? '' : shorterText(shorterWith, line),
  ].join('');
}

function shorterText({ file, line: text, seconds, triedAgain }: Shorter, line: Line): string {
  const outcome = `the same ${triedAgain} failures cause an outage of at most ${seconds} s`;
  return line(`with "${text}" in ${file}, ${outcome}`, '    ');
}

function downText(terminal: Terminal, { stayedDown }: ProveReport, line: Line): string {
  if (stayedDown.length === 0) return '';
  return [
    `${paint(terminal, 'strong', 'STAYED DOWN')} until an operator acted, after\n`,
    ...stayedDown.flatMap(({ title, times, tried, why, advice, seed, preventedBy }) => [
      line(`${title}: ${times} of ${tried} times (seed ${seed})`, '    ', '  - '),
      line(`${why} ${advice}`, '    '),
      preventedBy === undefined ? '' : preventedText(preventedBy, line),
    ]),
  ].join('');
}

const linesText = (lines: Prevention['lines']): string =>
  lines.map(({ file, line }) => `      ${file}: ${plainText(line)}\n`).join('');

function preventedText(numbers: readonly number[], line: Line): string {
  const remedies = numbers.map((number) => `(${number})`).join(' or ');
  return line(remedies === '' ? 'no setting that was tried prevents this' : `prevented by ${remedies}`, '    ');
}

function neverStartedText(terminal: Terminal, { neverStarted, startsWith }: ProvedCib, line: Line): string {
  if (neverStarted.length === 0) return '';
  return [
    `${paint(terminal, 'bad', 'NEVER STARTED')}, even without a failure\n`,
    ...neverStarted.map(({ resource, why }) => line(`${resource}: ${why}`, '    ', '  - ')),
    startsWith === undefined ? '' : line(`It helps to have ${startsWith.what}:`, '  ') + linesText(startsWith.lines),
    startsWith?.isAssumed === true ? line('All results below are for the CIB with this change.', '  ') : '',
  ].join('');
}

function setbacksText(terminal: Terminal, { setbacks = [] }: ProveReport, line: Line): string {
  if (setbacks.length === 0) return '';
  // A missing constraint shows after almost every kind of failure, so each sentence is printed once.
  const entries = [...new Set(setbacks.map(({ what }) => what))].flatMap((what) => {
    const [{ title, seed, preventedBy }, ...others] = setbacks.filter((each) => each.what === what) as [
      Setback,
      ...Setback[],
    ];
    const more =
      others.length === 0 ? '' : `, and ${others.length} more kind${others.length === 1 ? '' : 's'} of failure`;
    return [
      line(what, '    ', '  - '),
      line(`after ${title} (seed ${seed})${more}`, '    '),
      preventedText(preventedBy, line),
    ];
  });
  return [`${paint(terminal, 'strong', 'OTHER BAD RESULTS')}\n`, ...entries].join('');
}

function notSimulatedText({ notSimulated }: ProvedCib, line: Line): string {
  return ['NOT SIMULATED\n', ...notSimulated.map((text) => line(text, '    ', '  - '))].join('');
}

function faultText({ seed, text }: ProveReport['faults'][number], line: Line): string {
  return line(`A BUG IN PAIRBEAT (seed ${seed}): ${text}. Please report it, with these files.`, '  ', '');
}

export function storyText(terminal: Terminal, { story, ranTwiceSeconds, outageSeconds, fault }: ProveStory): string {
  const end =
    ranTwiceSeconds > 0
      ? `A resource ran on both nodes for ${ranTwiceSeconds} s.`
      : `Nothing ran twice. The longest outage was ${outageSeconds} s.`;
  return [
    // Each step keeps its leading spaces, which `wrap` takes as the indent of the first line.
    ...story.map((entry) =>
      wrap(
        entry.trimStart(),
        terminal.columns,
        '            ',
        entry.slice(0, entry.length - entry.trimStart().length),
      ),
    ),
    '\n',
    `${end}\n`,
    ...(fault === undefined ? [] : [`A bug in Pairbeat: ${fault}. Please report it, with these files.\n`]),
  ].join('');
}
