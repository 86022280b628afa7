/** `pairbeat readiness`: checks both nodes now, and accepts intended differences between them. */

import { Argument, type Command, Option } from 'commander';
import { acceptDifferences, checkReadiness } from '../../../admin/readiness.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { gapNames } from '../../../core/config/fencing/fencing-gap.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { conditionCodes } from '../../../protocol/exit-codes.ts';
import { bootItem } from '../../../protocol/readiness.ts';
import { fail, type Invocation, succeed, warn } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { examplesText } from '../actions.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { readinessText } from './readiness-text.ts';
import { verdictText } from './status-text.ts';

interface Options extends CommonOptions {
  readonly always?: boolean;
  readonly undo?: boolean;
  readonly rehearsal: boolean;
  readonly judgeData?: boolean;
}

/** The names that only `--always` accepts, each with the subject of its warning. */
const lastingItems: ReadonlyMap<string, string> = new Map([
  [bootItem, `${bootItem} is not enabled at boot`],
  ...gapNames.map((name) => [name, `the fencing does not cover ${name}`] as const),
]);

const lettersOf = (name: string): string => name.toLowerCase().replace(/[^\p{L}\d/]/gu, '');

/** Corrects the capitals and the punctuation of a name in `lastingItems`. */
const spelled = (name: string): string =>
  [...lastingItems.keys()].find((known) => lettersOf(known) === lettersOf(name)) ?? name;

export function addReadiness(program: Command, session: Session): void {
  const command = program
    .command('readiness')
    .addArgument(new Argument('[action]', 'accept differences between the hosts').choices(['accept']))
    .argument(
      '[names...]',
      `the files, folders or settings to accept (default: all that differ), or ${[...lastingItems.keys()].join(', ')}`,
    )
    .option('--always', 'with accept: also accept later changes of the named items, or the loss of their data')
    .addOption(new Option('--undo', 'with accept: report the differences again').conflicts('always'))
    .option('--no-rehearsal', 'do not rehearse the takeover first, although the pair does so by itself')
    .option('--judge-data', 'has no effect, because data that would stay behind always counts')
    .description('check now whether each node could serve, compare the hosts, and stop stray containers')
    .addHelpText(
      'after',
      examplesText(['readiness', 'readiness accept /etc/nginx/nginx.conf', 'readiness accept --always work_mem']),
    );
  withCommonOptions(command).action(async (action: string | undefined, names: string[], options: Options) => {
    const invocation = invocationOf(session, 'readiness', options);
    const directories = directoriesOf(session, options);
    const code = await (action === undefined
      ? check(invocation, directories, options)
      : accept(invocation, directories.runDir, names.map(spelled), options));
    session.finish(code.ok ? code.value : fail(invocation, code.problem));
  });
}

async function rehearseIfOn(invocation: Invocation, directories: Directories, isWanted: boolean): Promise<void> {
  const status = await ask(directories.runDir, 'status', {});
  if (!status.ok) return;
  const isOn = status.value.rehearsal?.isOn === true;
  if (!isOn && !isWanted) warn(invocation, describeLine({ code: 'rehearsal-not-planned', fields: {} }));
  if (!isOn || !isWanted) return;
  const { rehearseAloud } = await import('../tasks/run-rehearsal.ts');
  const rehearsed = await rehearseAloud(invocation, directories);
  if (!rehearsed.ok) warn(invocation, `the last rehearsal counts. ${describeLine(rehearsed.problem)}`);
}

async function check(
  invocation: Invocation,
  directories: Directories,
  { always, undo, rehearsal, judgeData }: Options,
): Promise<Result<number>> {
  const { runDir } = directories;
  if (always || undo) return failure('usage', { reason: '--always and --undo belong to "pairbeat readiness accept".' });
  if (judgeData) warn(invocation, '--judge-data has no effect, because data that would stay behind always counts.');
  await rehearseIfOn(invocation, directories, rehearsal);
  const answer = await checkReadiness(runDir);
  if (!answer.ok) return answer;
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return status;
  const { terminal } = invocation;
  const { nodes } = answer.value;
  const text = (): string => readinessText(terminal, nodes) + verdictText(terminal, status.value);
  if (!answer.value.isCurrent) {
    if (!invocation.json) terminal.out(`These results may be outdated.\n\n${text()}`);
    return failure('readiness-unfinished');
  }
  const code = conditionCodes[status.value.condition?.state ?? 'healthy'];
  return success(succeed(invocation, { nodes, verdict: status.value.cluster?.verdict }, text, code));
}

function lastingText(scope: 'always' | 'none', names: readonly string[]): string {
  if (names.length === 0) return 'Nothing is accepted now. The status again reports the findings that were accepted.';
  const items = names.filter((name) => !lastingItems.has(name)).join(', ');
  const [ofItems, warns] =
    scope === 'always'
      ? [`The hosts may now always differ in ${items}. Any data there stays behind in a failover.`, 'no longer warns']
      : [`No difference in ${items} is accepted now.`, 'warns again'];
  const ofOthers = [...lastingItems].flatMap(([name, what]) =>
    names.includes(name) ? `The status ${warns} if ${what}.` : [],
  );
  return [...(items === '' ? [] : [ofItems]), ...ofOthers].join(' ');
}

const presentText = (accepted: readonly string[]): string =>
  accepted.length === 0
    ? 'No file or setting differs between the hosts. Any present warning about a port or a backend is accepted.'
    : `Accepted until the next change on either host: ${accepted.join(', ')}.`;

async function accept(
  invocation: Invocation,
  runDir: string,
  names: string[],
  { always, undo, rehearsal, judgeData }: Options,
): Promise<Result<number>> {
  const misplaced = judgeData ? '--judge-data' : rehearsal ? undefined : '--no-rehearsal';
  if (misplaced) return failure('usage', { reason: `${misplaced} belongs to "pairbeat readiness" without "accept".` });
  if (always && names.length === 0)
    return failure('usage', { reason: '--always needs the name of a file, folder or setting.' });
  const scope = always ? 'always' : undo ? 'none' : 'present';
  const lasting = names.map((name) => lastingItems.get(name)).find(Boolean);
  if (scope === 'present' && lasting) return failure('usage', { reason: `To accept that ${lasting}, add --always.` });
  const accepted = await acceptDifferences(runDir, { scope, names });
  if (!accepted.ok) return accepted;
  const others = names.filter((name) => !lastingItems.has(name));
  for (const name of others.filter((one) => !one.startsWith('/') && !accepted.value.includes(one))) {
    const near = nearestWord(name, [...lastingItems.keys()]);
    if (near) warn(invocation, `${name} was taken for the name of a setting. Did you mean ${near}?`);
  }
  if (always && accepted.value.length === 0 && others.length > 0)
    warn(
      invocation,
      'no present difference has such a name. Files need their full path, as "pairbeat readiness" lists it.',
    );
  const text = scope === 'present' ? presentText(accepted.value) : lastingText(scope, names);
  return success(succeed(invocation, { accepted: accepted.value }, () => wrap(text, invocation.terminal.columns, '')));
}
