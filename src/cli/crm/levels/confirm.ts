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
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Cib } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import type { Call } from '../context/command.ts';
import { comparableConfiguration } from '../context/comparable-configuration.ts';
import { rolledBackEntries } from '../context/rolled-back.ts';
import type { CibSnapshot, CommitOptions, ShellContext } from '../context/shell-context.ts';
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
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeFileSync(path, '', { mode: 0o600 });
  const file = context.options.file === undefined ? [] : ['-c', context.options.file];
  context.system.spawnDetached([...file, 'undo', '--unconfirmed', token, String(confirmMs)]);
  return { token, cancel: () => rmSync(path, { force: true }) };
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
  for (const token of pendingTokens) rmSync(context.undo.pendingPath(token), { force: true });
  return call.answer({ confirmed: pendingTokens.length }, 'Confirmed: the change stays.\n');
}

/** The body of the detached process: it waits, and then undoes the commit if its marker file still exists. */
export async function rollBackUnlessConfirmed(call: Call, token: string, afterMs: number): Promise<number> {
  const { undo, system } = call.context;
  await pause(afterMs, system.terminal.interrupted);
  if (!undo.pending().includes(token)) return exitCodes.ok;
  rmSync(undo.pendingPath(token), { force: true });
  return undoCommits(call, (entry) => entry.token === token, { ignoresInterruption: true });
}

/**
 * Restores the configuration from before the selected commit, which undoes all later commits too. Without `--force`, it
 * refuses if another client has changed the configuration since. `isSelected` receives each entry of the history with
 * its position from the end, where 1 is the newest.
 */
export async function undoCommits(
  call: Call,
  isSelected: (entries: { readonly token?: string }, fromEnd: number) => boolean,
  options: CommitOptions = {},
): Promise<number> {
  const { context } = call;
  const snapshot = await context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  const recorded = context.undo.list(source.value.name);
  const rolledBack = rolledBackEntries(recorded, snapshot.value.cib);
  const entries = recorded.filter((entry) => !rolledBack.has(entry));
  const at = entries.findIndex((entry, index) => isSelected(entry, entries.length - index));
  const first = entries[at];
  if (first === undefined) return call.refuse({ code: 'crm-nothing-to-undo', fields: { source: source.value.name } });
  const [before, last] = [parseCib(first.before), parseCib(entries.at(-1)!.after)];
  if (!before.ok) return call.refuse(before.problem);
  const isLastCommitCurrent = last.ok && sameConfiguration(last.value.cib, snapshot.value.cib);
  if (!isLastCommitCurrent && !context.options.force)
    return call.refuse({ code: 'crm-changed-since', fields: { source: source.value.name } });
  const restored = { ...snapshot.value.cib, configuration: before.value.cib.configuration };
  const done = await context.commit(snapshot.value, restored, 'crm undo', options);
  if (!done.ok) return call.refuse(done.problem);
  if (!context.options.dryRun) {
    // The undo's own commit is dropped too, so that the next undo goes further back.
    context.undo.drop(source.value.name, recorded.length - recorded.indexOf(first) + 1);
    for (const { token } of entries.slice(at))
      if (token !== undefined) rmSync(context.undo.pendingPath(token), { force: true });
    // This undo has already reverted the unconfirmed commit. Confirming ends its deadline, so that later commits are
    // not rolled back with it. If the confirmation is lost, the cluster only repeats the rollback. `pending.before` is
    // the version that the cluster's rollback would restore.
    if (snapshot.value.pending?.before.startsWith(versionPrefixOf(before.value.cib)) === true)
      await source.value.confirm?.('crm undo');
  }
  // `answerAfterWaiting` prints the result and, with `crm --wait`, waits until the cluster has carried out the change.
  const lines = done.value.difference.map((line) => `  ${line}\n`).join('');
  const consequences =
    context.options.dryRun && source.value.isLive ? consequencesText(snapshot.value.cib, restored) : '';
  return answerAfterWaiting(
    call,
    done.value,
    done.value,
    `${context.options.dryRun ? 'This would be undone' : 'Undone'}:\n${lines}${consequences}`,
  );
}

/**
 * Returns the prefix `admin_epoch.epoch.` of a version. `num_updates` is left out, because it counts status changes and
 * not commits.
 */
const versionPrefixOf = ({ attributes: { admin_epoch: adminEpoch = '0', epoch = '0' } }: Cib): string =>
  `${adminEpoch}.${epoch}.`;

const sameConfiguration = (left: Cib, right: Cib): boolean =>
  comparableConfiguration(left) === comparableConfiguration(right);
