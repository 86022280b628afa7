/** What `pairbeat move`, `standby`, `online` and `maintenance` share: their options, and the form of their result. */
import type { Command } from 'commander';
import type { CommandContext, Pair } from '../../../admin/everyday/mode.ts';
import { withPair } from '../../../admin/everyday/open-pair.ts';
import type { Outcome } from '../../../admin/everyday/operations.ts';
import { isManaged, unitsOf } from '../../../admin/everyday/units.ts';
import { copyBeforeMove } from '../../../admin/procedures/files/before-move.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { fail, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export interface EverydayOptions extends CommonOptions {
  readonly timeout: number;
  readonly force?: boolean;
}

export interface Answer extends Outcome {
  readonly headline: string;
}

export const withEverydayOptions = (command: Command): Command =>
  withCommonOptions(
    command.option('--timeout <seconds>', 'wait at most this long for the result', wholeNumber(1, 86_400), 300),
  );

export const answerOf = (outcome: Result<Outcome>, ifChanged: string, ifUnchanged: string): Result<Answer> =>
  outcome.ok ? success({ ...outcome.value, headline: outcome.value.changed ? ifChanged : ifUnchanged }) : outcome;

export async function runEveryday(
  session: Session,
  name: string,
  options: EverydayOptions,
  operate: (pair: Pair) => Promise<Result<Answer>>,
): Promise<void> {
  const invocation = invocationOf(session, name, options);
  const { interrupted, columns } = session.terminal;
  const notes: string[] = [];
  const context: CommandContext = {
    runDir: directoriesOf(session, options).runDir,
    tool: invocation.request,
    timeoutMs: options.timeout * 1000,
    interrupted,
    ...(['move', 'standby'].includes(name) && { readiness: options.force ? 'ignored' : 'checked' }),
    note: (text: string): void => void notes.push(text),
  };
  if (context.readiness === 'checked')
    notes.push(...(await copyBeforeMove(directoriesOf(session, options), interrupted)));
  const isCancelled = notes.length > 0 && interrupted.aborted;
  const answer = isCancelled ? failure('procedure-interrupted') : await withPair(context, operate);
  if (!answer.ok) return session.finish(fail(invocation, answer.problem));
  const { headline, changed, cluster } = answer.value;
  const { nodes, verdict } = cluster;
  const resources = unitsOf(cluster).map((unit) => ({ name: unit.name, nodes: unit.nodes, managed: isManaged(unit) }));
  const places = resources.map(
    (unit) =>
      `  ${unit.name}: ${unit.nodes.length === 0 ? 'not running' : `on ${unit.nodes.join(' and ')}`}${unit.managed ? '' : ', not managed'}\n`,
  );
  // A node whose disk fails forgets its standby at the next start.
  const reasons = verdict.reasons
    .filter(({ code }, at) => at === 0 || code === 'disk-failed' || code === 'host-sick')
    .map(({ text }) => text);
  const paragraph = (text: string): string => wrap(text, columns, '');
  const text = (): string => [paragraph(headline), ...places, ...[...reasons, ...notes].map(paragraph)].join('');
  session.finish(succeed(invocation, { changed, nodes, resources, verdict, notes }, text));
}
