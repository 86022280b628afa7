/**
 * The common steps of crm commands that act at once, outside the `configure` level: read the CIB, then commit a change
 * or send a request to the daemon, and report the result. They implement `--dry-run` and `--wait` for those commands.
 *
 * `answerAfterWaiting` prints the result and, with `--wait`, waits until the cluster has settled. Its second argument
 * is the commit to wait for, or `{}` if nothing was committed.
 */

import { type CibSnapshot, isUnchanged } from '../../../admin/cib-session.ts';
import { CommitRetries } from '../../../admin/commit-retries.ts';
import { unsupportedOptionWarnings } from '../../../admin/option-warnings.ts';
import { certificateWarnings } from '../../../admin/procedures/web/new-addresses.ts';
import { keeping } from '../../../admin/temporary-change.ts';
import type { CibSource } from '../../../client/cib-source.ts';
import type { Result } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { cibToTree } from '../../../core/cib/xml.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { consequencesText } from '../preview/consequences.ts';
import { confirmChange } from '../preview/replication.ts';
import { answerAfterWaiting } from './wait.ts';

/** Reads the CIB and passes it to `run`, or reports why it cannot be read. */
export async function withSnapshot(
  call: Call,
  run: (snapshot: CibSnapshot, source: CibSource) => number | Promise<number>,
): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const source = await call.context.source();
  return source.ok ? run(snapshot.value, source.value) : call.refuse(source.problem);
}

export interface Outcome {
  /** The text that reports what was done. */
  readonly message: string;
  /** The fields of the JSON output. */
  readonly data?: object;
}

export interface CibChange extends Outcome {
  readonly cib: Cib;
  /** The objects whose state the command sets, which the end of a restart, move or crash test must not revert. */
  readonly keeps?: readonly string[];
  readonly warnings?: readonly string[];
  /** What a dry run adds to the changes of the configuration, as lines of text. */
  readonly dryRunNote?: string;
}

/**
 * Applies `edit` to the current CIB, and commits the result unless it is the same. If another client commits in
 * between, it starts again.
 */
export function commitChange(call: Call, edit: (cib: Cib) => Result<CibChange>): Promise<number> {
  return attemptChange(call, edit, new CommitRetries(call.context.system.terminal.interrupted));
}

function attemptChange(call: Call, edit: (cib: Cib) => Result<CibChange>, retries: CommitRetries): Promise<number> {
  const { context, request } = call;
  return withSnapshot(call, async (snapshot, source) => {
    const change = edit(snapshot.cib);
    if (!change.ok) return call.refuse(change.problem);
    const { cib, message, data = {}, warnings = [], dryRunNote = '', keeps = [] } = change.value;
    const isSame = isUnchanged(snapshot.cib, cib);
    if (!isSame && !(await confirmChange(call, snapshot.cib, cib))) return exitCodes.error;
    const options = context.options.dryRun ? undefined : keeping(snapshot, keeps);
    const committed =
      isSame && options === undefined ? undefined : await context.commit(snapshot, cib, request, options);
    if (committed?.ok === false && (await retries.shouldRepeat(committed.problem)))
      return attemptChange(call, edit, retries);
    for (const warning of warnings) printWarning(context, warning);
    const { dryRun } = context.options;
    if (committed === undefined) {
      const text = dryRun ? 'Nothing would change: the configuration already says so.\n' : message;
      return answerAfterWaiting(call, {}, { ...data, changed: false }, text);
    }
    if (!committed.ok) return call.refuse(committed.problem);
    for (const warning of unsupportedOptionWarnings(snapshot.root, cibToTree(cib))) printWarning(context, warning);
    if (source.isLive)
      for (const warning of certificateWarnings(context.system.directories.haDir, snapshot.cib, cib))
        printWarning(context, warning);
    // `notice` is a warning that the commit is stored on this node only.
    const { difference, notice } = committed.value;
    printWarning(context, notice);
    const fields = { ...data, changed: !dryRun, difference, ...(notice === undefined ? {} : { notice }) };
    if (!dryRun) return answerAfterWaiting(call, committed.value, fields, message);
    const consequences = source.isLive ? consequencesText(snapshot.cib, cib) : '';
    return call.answer(fields, dryRunText(difference) + dryRunNote + consequences);
  });
}

export const dryRunText = (difference: readonly string[]): string =>
  `Nothing was changed. Without --dry-run, the changes would be:\n${difference.map((line) => `  ${line}\n`).join('')}`;

export interface DaemonRequest extends Outcome {
  /** Completes the sentence "Would ..." of a dry run. */
  readonly intent: string;
  /** Further lines for a dry run. */
  readonly dryRunNote?: string;
  send(runDir: string): Promise<Result<unknown>>;
}

/** Sends a request that changes the state of the running cluster instead of its configuration. */
export async function requestFromDaemon(
  call: Call,
  { intent, dryRunNote = '', send, message, data = {} }: DaemonRequest,
): Promise<number> {
  const { options, system } = call.context;
  if (options.dryRun) return call.answer(data, `Would ${intent}.\n${dryRunNote}`);
  const done = await send(system.directories.runDir);
  return done.ok ? answerAfterWaiting(call, {}, data, message) : call.refuse(done.problem);
}

/** Refuses a command that needs a running cluster. */
export const refuseWithoutCluster = (call: Call, source: Pick<CibSource, 'name'>): number =>
  call.refuse({ code: 'crm-nothing-runs-here', fields: { source: source.name } });
