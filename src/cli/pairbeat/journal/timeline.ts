/**
 * `pairbeat timeline`: shows how long each phase of the last failovers took, from the running daemon. `--since` lists
 * the event history of both nodes. With `--last`, `--steps` or `--peer`, or if there is no history, it reads the journal
 * instead, and lists each incident step by step. `--export` writes a part of the journal for the peer.
 *
 * The journal is the daemon's recording of its events on disk, so it also covers earlier runs of the daemon.
 *
 * An incident is one episode in it, such as a crash or a handover. `succeed` and `fail` print a result or a problem as
 * text or JSON, and return the exit code.
 */

import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, type Invocation, succeed, warn } from '../../common/report.ts';
import { parseTime } from '../../common/time.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { mergedText, withMomentTexts } from './incident-text.ts';
import { historyJson, historySince, historySinceText } from './timeline-history.ts';
import { timelineOf } from './timeline-journal.ts';
import { timelineText } from './timeline-text.ts';

interface TimelineOptions extends CommonOptions {
  readonly count?: number;
  readonly last?: boolean;
  readonly since?: string;
  readonly steps?: boolean;
  readonly peer?: string;
  readonly journal?: string;
  readonly export?: string;
}

export function addTimeline(program: Command, session: Session): void {
  const command = program
    .command('timeline')
    .description('show the last failovers with their phases, and the events of both nodes')
    .option('--count <n>', 'number of recent events to show', wholeNumber(1, 1000))
    .option('--last', "show the last incident in this node's journal")
    .option('--since <when>', 'show the events of both nodes since: 14:30, "2026-11-25 14:30:05", 30d (ago)')
    .option('--steps', "with --since, show the incidents in this node's journal step by step")
    .option('--peer <path>', "add the peer's journal (a copy of its directory, or a file from --export)")
    .option('--journal <path>', "read this journal instead of this node's")
    .option('--export <file>', 'write the journal since --since (default: 1h) to a file, for --peer on the peer')
    .option('--state-dir <dir>', 'state directory of the daemon (PAIRBEAT_STATE_DIR, /var/lib/heartbeat)');
  withCommonOptions(command).action(async (options: TimelineOptions) => {
    const invocation = invocationOf(session, 'timeline', options);
    const { last, since, peer, journal, export: file } = options;
    const fromFiles = last === true || [since, peer, journal, file].some((option) => option !== undefined);
    if (fromFiles && options.count !== undefined) warn(invocation, '--count has no effect when a journal is read');
    if (!fromFiles && options.stateDir !== undefined)
      warn(invocation, '--state-dir has no effect without --last, --since, --peer or --export');
    if (file !== undefined && (last === true || peer !== undefined))
      warn(invocation, '--last and --peer have no effect with --export');
    else if (last === true && since !== undefined) warn(invocation, '--last has no effect with --since');
    if (options.steps === true && (since === undefined || file !== undefined))
      warn(invocation, '--steps has an effect only with --since, and without --export');
    session.finish(
      fromFiles
        ? await printFromJournal(invocation, session, options)
        : await printFromDaemon(invocation, session, options),
    );
  });
}

async function printFromDaemon(invocation: Invocation, session: Session, options: TimelineOptions): Promise<number> {
  const { runDir } = directoriesOf(session, options);
  const answer = await ask(runDir, 'timeline', options.count === undefined ? {} : { count: options.count });
  if (!answer.ok) return fail(invocation, answer.problem);
  const report = answer.value;
  return succeed(invocation, { ...report }, () => timelineText(session.terminal, report));
}

async function printFromJournal(invocation: Invocation, session: Session, options: TimelineOptions): Promise<number> {
  const { terminal, services } = session;
  const { since: sinceText, peer, export: file } = options;
  // This node's journal is found from the daemon's state directory.
  const journal = options.journal ?? directoriesOf(session, options).stateDir;
  const since: Result<number | undefined> =
    sinceText === undefined ? success(undefined) : parseTime(sinceText, Date.now() / 1000);
  if (!since.ok) return fail(invocation, since.problem, exitCodes.usage);
  if (file !== undefined) {
    const written = await services.exportJournal(journal, file, since.value ?? Date.now() / 1000 - 3600);
    if (!written.ok) return fail(invocation, written.problem);
    const records = written.value;
    const text = `${records} records written to ${file}. Copy it to the peer, and run there: pairbeat timeline --last --peer ${file}\n`;
    return succeed(invocation, { export: { file, records } }, () => text);
  }
  if (since.value !== undefined && peer === undefined && options.steps !== true) {
    const history = await historySince(services, journal, since.value, invocation.json);
    if (history !== undefined)
      return succeed(invocation, historyJson(history), () => historySinceText(terminal, history));
  }
  // This reads the journal, merges in the peer's if given, and keeps the incidents since that time, or else the last
  // one.
  const timeline = await timelineOf(services, {
    journal,
    ...(peer === undefined ? {} : { peer }),
    ...(since.value === undefined ? {} : { sinceSeconds: since.value }),
  });
  if (!timeline.ok) return fail(invocation, timeline.problem);
  return succeed(invocation, { timeline: withMomentTexts(timeline.value) }, () => mergedText(terminal, timeline.value));
}
