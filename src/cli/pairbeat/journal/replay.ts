/**
 * `pairbeat replay`: feeds the events of a recorded journal through this version's core, and compares the effects and
 * states with the recorded ones. The core is deterministic, so a difference means that its behaviour has changed.
 *
 * The core is the daemon's decision logic: it takes events, and returns effects. The journal is the daemon's recording
 * of both. A difference gives exit code 104 (`exitCodes.digest`).
 */

import type { Command } from 'commander';
import { recordedEffects, recordedEvents } from '../../../core/journal/recorded-names.ts';
import {
  createReplay,
  type Divergence,
  isDecision,
  type ReplayedStep,
  type ReplayReport,
} from '../../../core/journal/recording/replay.ts';
import type { JournalEntry } from '../../../core/journal/records.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, succeed } from '../../common/report.ts';
import { parseTime } from '../../common/time.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { type Decision, decisionOf, decisionText, replayText } from './replay-text.ts';

interface ReplayCommandOptions extends CommonOptions {
  readonly until?: string;
  readonly decisions?: boolean;
}

export function addReplay(program: Command, session: Session): void {
  const command = program
    .command('replay')
    .description('repeat the decisions in a journal and compare them; exit with 0 if identical, 104 if not')
    .argument('[path]', "a journal file or directory (default: this node's journal)")
    .option('--until <when>', 'stop at this time: 14:30, "2026-11-25 14:30:05", 10m (ago)')
    .option('--decisions', 'print each decision with its reason')
    .option('--state-dir <dir>', 'state directory of the daemon (PAIRBEAT_STATE_DIR, /var/lib/heartbeat)');
  withCommonOptions(command).action(async (path: string | undefined, options: ReplayCommandOptions) => {
    session.finish(await runReplay(path, options, session));
  });
}

async function runReplay(path: string | undefined, options: ReplayCommandOptions, session: Session): Promise<number> {
  const invocation = invocationOf(session, 'replay', options);
  const { terminal, services } = session;
  const journalPath = path ?? directoriesOf(session, options).stateDir;
  const until = options.until === undefined ? undefined : parseTime(options.until, Date.now() / 1000);
  if (until !== undefined && !until.ok) return fail(invocation, until.problem, exitCodes.usage);
  const opened = await services.openJournal(journalPath);
  if (!opened.ok) return fail(invocation, opened.problem);
  const decisions: Decision[] = [];
  // A decision is an effect that changes something, such as a start or stop, as opposed to a status query.
  const decided = (step: ReplayedStep): void => {
    if (!step.effects.some(isDecision)) return;
    const decision = decisionOf(step);
    if (invocation.json) decisions.push(decision);
    else terminal.out(decisionText(terminal, decision));
  };
  const report = await replayEntries(opened.value, {
    ...(until === undefined ? {} : { untilWallSeconds: until.value }),
    ...(options.decisions === true ? { onStep: decided } : {}),
  });
  const { version } = services;
  // Nothing was replayed, which must not be reported as "identical". The error names the versions that wrote the
  // journal.
  if (report.events === 0) {
    const versions = report.versions.filter((name) => name !== '').join(', ') || 'not named';
    return fail(invocation, { code: 'journal-without-steps', fields: { path: journalPath, versions, version } });
  }
  const divergence = report.divergence === undefined ? undefined : withRecordedNames(report.divergence);
  const data = {
    replay: { path: journalPath, version, ...report, divergence },
    ...(options.decisions ? { decisions } : {}),
  };
  const code = report.divergence === undefined ? exitCodes.ok : exitCodes.digest;
  return succeed(invocation, data, () => replayText(terminal, report, version), code);
}

/**
 * Returns the divergence for `--json`, which shows events and effects under the names that they have in the journal.
 * Some names in the code have changed, while the file format keeps the old ones.
 */
function withRecordedNames(divergence: Divergence): object {
  return {
    ...divergence,
    event: recordedEvents.encode(divergence.event),
    recorded: divergence.recorded?.map((effect) => recordedEffects.encode(effect)),
    replayed: divergence.replayed.map((effect) => recordedEffects.encode(effect)),
  };
}

async function replayEntries(
  entries: AsyncIterable<JournalEntry>,
  options: Parameters<typeof createReplay>[0],
): Promise<ReplayReport> {
  const replay = createReplay(options);
  for await (const entry of entries) {
    if (entry.type === 'record') replay.take(entry.record);
    // Any other entry is an unreadable line. A `torn` one is an incomplete last line: the daemon was killed or is still
    // writing, so no records are missing after it.
    else replay.damage(entry.what === 'torn');
    // The replay is done at the first difference, or at the time of --until.
    if (replay.done) break;
  }
  return replay.report();
}
