/**
 * Keeps the commands of `crm configure` from deleting a running resource by accident.
 *
 * `delete`, `erase`, `edit` and `filter` first change the draft and then call a function of this file, which reverts
 * the change if it deleted one. `load` is an explicit request for the file's contents, so it only warns.
 *
 * The draft is the configuration with the changes that are not yet committed.
 *
 * `before` is the draft's XML tree from before the command.
 */
import { deletedResources, runningResources } from '../../../admin/deletion.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import type { Remark } from '../configure/cursor.ts';
import type { Draft } from '../configure/draft.ts';
import type { LineError } from '../configure/session.ts';
import type { ShellContext } from '../context/shell-context.ts';

/**
 * Restores the draft to `before` and returns an error if the change since then deleted a running resource. It does
 * nothing if crm was started with --force.
 */
export async function keepRunningResources(
  context: ShellContext,
  draft: Draft,
  before: RawElement,
): Promise<LineError | undefined> {
  if (context.options.force) return undefined;
  const running = await describeDeleted(context, before, draft.root);
  if (running.length === 0) return undefined;
  draft.restore(before);
  return refusalOf(running);
}

/** Does the same for the line that the session has just run. It examines only the elements that this line changed. */
export async function undoIfRunning(context: ShellContext, draft: Draft): Promise<LineError | undefined> {
  if (context.options.force) return undefined;
  const { before, after } = draft.changes();
  const running = await describeDeleted(context, before, after);
  if (running.length === 0) return undefined;
  draft.undo();
  return refusalOf(running);
}

function refusalOf(running: readonly string[]): LineError {
  return {
    message: `${running.join('; ')}, can't delete it`,
    hint: 'Stop it first with "crm resource stop ID". To stop and delete it at once, use "crm --force".',
  };
}

/** Returns a warning for each running resource that the change since `before` deleted. */
export async function deletionWarnings(context: ShellContext, draft: Draft, before: RawElement): Promise<Remark[]> {
  const running = await describeDeleted(context, before, draft.root);
  return running.map((text) => ({ level: 'WARNING', text: `${text}; the commit will stop and delete it` }));
}

async function describeDeleted(
  context: ShellContext,
  before: RawElement,
  after: RawElement,
): Promise<readonly string[]> {
  const deleted = deletedResources(before, after);
  if (deleted.length === 0) return [];
  // The draft may be much older than the cluster's status, so the CIB is read again.
  const current = context.readingForDeletions ?? (await context.read());
  if (context.prompt === undefined) context.readingForDeletions = current;
  if (!current.ok) return [];
  return runningResources(current.value.cib, deleted).map(
    ({ id, nodes }) => `resource ${id} is running on ${nodes.join(' and ')}`,
  );
}
