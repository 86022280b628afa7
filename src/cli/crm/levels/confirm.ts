/**
 * `crm confirm` and `crm undo`, and the rollback of a commit made with `commit --confirm`.
 *
 * Such a commit is rolled back unless it is confirmed in time, which protects an administrator who might lock
 * themselves out. A running cluster keeps the deadline itself, on both nodes. For a CIB file, the shell starts a
 * detached process before the commit, which rolls back even if the terminal is gone by then.
 *
 * `context.undo` is this user's history of commits, each with the CIB `before` and `after` it. A token is a random name
 * that ties a commit in that history to its detached process, and `undo.pending()` lists the tokens that still await
 * confirmation. `snapshot.pending` is the running cluster's own record of an unconfirmed commit.
 */

import { randomBytes } from 'node:crypto';
import { dirname } from 'node:path';
import { commitEdit, readSnapshot } from '../../../admin/cib-session.ts';
import type { CibSource } from '../../../client/cib-source.ts';
import { failure, type Result } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { type CibChange, haveSameConfiguration, revertChanges } from '../../../core/cib/revert/revert-changes.ts';
import { makeDirectoryDurably, outputDurably, removeDurably } from '../../../durable/files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { rolledBackEntries } from '../context/rolled-back.ts';
import type { CibSnapshot, CommitOptions, CommitOutcome, ShellContext } from '../context/shell-context.ts';
import { changeOf, type UndoEntry } from '../context/undo-stack.ts';
import { consequencesText } from '../preview/consequences.ts';
import { answerAfterWaiting } from './wait.ts';

export interface RollbackTimer {
  readonly token: string;
  cancel(): void;
}

/**
 * Creates a marker file, named after a random token, and starts the detached process. Deleting the file cancels the
 * rollback.
 */
export function startRollbackTimer(context: ShellContext, confirmMs: number): RollbackTimer {
  const token = randomBytes(8).toString('hex');
  const path = context.undo.pendingPath(token);
  makeDirectoryDurably(dirname(path), 0o700);
  outputDurably(path, '', 0o600);
  const file = context.file === undefined ? [] : ['-c', context.file];
  context.system.spawnDetached([...file, 'undo', '--unconfirmed', token, String(confirmMs)]);
  return { token, cancel: () => removeDurably(path) };
}

export function deadlineText(leftMs: number, onEitherNode: boolean): string {
  const at = new Date(Date.now() + leftMs).toTimeString().slice(0, 8);
  return `Committed, but not confirmed. The change is rolled back at ${at} unless you run "crm confirm"${onEitherNode ? ', on either node' : ''}.\n`;
}

/** Returns the note that `crm status` prints while a commit awaits confirmation, or an empty text. */
export function pendingText({ pending }: Pick<CibSnapshot, 'pending'>): string {
  if (pending === undefined) return '';
  const left = Math.max(1, Math.round(pending.leftMs / 1000));
  return `The last commit is not confirmed (by ${pending.who || 'an unknown user'}, with ${pending.tool}).\nIt is rolled back in ${left} s unless "crm confirm" is run.\n`;
}

export async function confirm(call: Call): Promise<number> {
  const { context } = call;
  const pendingTokens = context.undo.pending();
  const source = await context.source();
  // Only the CIB of a running cluster has a `confirm` method.
  if (source.ok && source.value.confirm !== undefined) {
    const done = await source.value.confirm('crm confirm');
    if (done.ok) return call.answer({ version: done.value.version }, 'Confirmed: the change stays.\n');
    // If the cluster has nothing to confirm, a detached process may still be waiting, and is cancelled below.
    if (done.problem.code !== 'crm-nothing-to-confirm' || pendingTokens.length === 0) return call.refuse(done.problem);
  }
  if (pendingTokens.length === 0) return call.refuse({ code: 'crm-nothing-to-confirm', fields: {} });
  for (const token of pendingTokens) removeDurably(context.undo.pendingPath(token));
  return call.answer({ confirmed: pendingTokens.length }, 'Confirmed: the change stays.\n');
}

/** The body of the detached process: it waits, and then undoes the commit if its marker file still exists. */
export async function rollBackUnlessConfirmed(call: Call, token: string, afterMs: number): Promise<number> {
  const { undo, system } = call.context;
  await pause(afterMs, system.terminal.interrupted);
  const pending = undo.pending();
  if (!pending.includes(token)) return exitCodes.ok;
  removeDurably(undo.pendingPath(token));
  // As in the cluster, later commits are reverted with it only if they await confirmation too.
  const select: SelectEntries = (entries) => {
    const at = entries.findIndex((entry) => entry.token === token);
    return at < 0 ? [] : entries.slice(at).filter((entry) => pending.includes(entry.token ?? ''));
  };
  const code = await undoCommits(call, select, { ignoresInterruption: true });
  const source = await call.context.source();
  if (code !== exitCodes.ok && source.ok) outputDurably(undo.failedRollbackPath(source.value.name), '', 0o600);
  return code;
}

/** Picks the commits to undo from those that are in effect. Both lists are oldest first. */
type SelectEntries = (entries: readonly UndoEntry[]) => readonly UndoEntry[];

/** Reverts the selected commits, and keeps all other changes. If they conflict, it changes nothing, even with `--force`. */
export async function undoCommits(call: Call, select: SelectEntries, options: CommitOptions = {}): Promise<number> {
  const { context } = call;
  const snapshot = await context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  const { name, isLive } = source.value;
  const recorded = context.undo.list(name);
  const rolledBack = rolledBackEntries(recorded, snapshot.value.cib);
  const selected = select(recorded.filter((entry) => !rolledBack.has(entry)));
  if (selected.length === 0) return call.refuse({ code: 'crm-nothing-to-undo', fields: { source: name } });
  const changes: CibChange[] = [];
  for (const change of selected.map(changeOf)) {
    if (!change.ok) return call.refuse(change.problem);
    changes.push(change.value);
  }
  let restored = snapshot.value.cib;
  const commit = async (before: CibSnapshot, after: Cib): Promise<Result<CommitOutcome>> => {
    restored = after;
    const committed = await context.commit(before, after, 'crm undo', { ...options, undo: 'skip' });
    if (committed.ok && !context.options.dryRun && endsDeadline(before, after, changes))
      await confirmIfPending(source.value, after);
    return committed;
  };
  const done = await commitEdit({ read: () => context.read(), commit }, snapshot.value, (cib) => {
    const reverted = revertChanges(cib, changes);
    return reverted.ok ? reverted : failure('crm-changed-since', { ...reverted.problem.fields, source: name });
  });
  if (!done.ok) return call.refuse(done.problem);
  printWarning(context, done.value.notice);
  if (!context.options.dryRun) {
    const newer = recorded.slice(recorded.findIndex((entry) => selected.includes(entry)));
    context.undo.drop(name, [...selected, ...newer.filter((entry) => rolledBack.has(entry))]);
    for (const { token } of selected) if (token !== undefined) removeDurably(context.undo.pendingPath(token));
  }
  const lines =
    done.value.difference.map((line) => `  ${line}\n`).join('') ||
    '  Nothing: the change is no longer in the configuration.\n';
  const consequences = context.options.dryRun && isLive ? consequencesText(snapshot.value.cib, restored) : '';
  // `answerAfterWaiting` prints the result and, with `crm --wait`, waits until the cluster has carried out the change.
  return answerAfterWaiting(
    call,
    done.value,
    done.value,
    `${context.options.dryRun ? 'This would be undone' : 'Undone'}:\n${lines}${consequences}`,
  );
}

/** Returns whether the undo has restored the configuration from before all unconfirmed commits. */
const endsDeadline = ({ pending }: CibSnapshot, restored: Cib, changes: readonly CibChange[]): boolean =>
  changes.some(
    ({ before }) => pending?.before.startsWith(versionPrefixOf(before)) && haveSameConfiguration(before, restored),
  );

/** The cluster ends the deadline by itself, unless its coordinator runs an earlier release. */
async function confirmIfPending(source: CibSource, restored: Cib): Promise<void> {
  const now = await readSnapshot(source);
  if (now.ok && now.value.pending !== undefined && haveSameConfiguration(now.value.cib, restored))
    await source.confirm?.('crm undo');
}

/**
 * Returns the prefix `admin_epoch.epoch.` of a version. `num_updates` is left out, because it counts status changes and
 * not commits.
 */
const versionPrefixOf = ({ attributes: { admin_epoch: adminEpoch = '0', epoch = '0' } }: Cib): string =>
  `${adminEpoch}.${epoch}.`;
