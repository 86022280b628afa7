/**
 * Commits on behalf of a Pacemaker-compatible command, and prints the outcome: an error, or a warning if the change is
 * stored on this node only or adds an unsupported option. The commit itself is made by `src/admin/cib-session.ts`.
 *
 * A `tree` is the CIB as it was read, with an XML tree that the command may edit. The `kind` of a change decides which
 * version number rises: `epoch` for `configuration`, and `num_updates` for `status`. `keeps` lists the objects whose
 * state the command sets, which the end of a restart, move or crash test must not revert.
 */
import {
  type ChangeKind,
  type CommitRequest,
  commitCib,
  commitTree,
  isUnchanged,
  type OpenTree,
} from '../../../admin/cib-session.ts';
import { unsupportedOptionWarnings } from '../../../admin/option-warnings.ts';
import { unsafeMovesBy } from '../../../admin/preview/unsafe-moves.ts';
import { losesData, readResources } from '../../../admin/replication.ts';
import { keeping } from '../../../admin/temporary-change.ts';
import type { CibCommitted } from '../../../client/cib-source.ts';
import { wasInterrupted } from '../../../client/interruption.ts';
import type { Problem, Result } from '../../../core/base/result.ts';
import type { Cib, RawElement } from '../../../core/cib/model.ts';
import { cibFromTree, cibToTree } from '../../../core/cib/xml.ts';
import { describe } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from './command.ts';

const requestOf = ({ name, options }: Call): CommitRequest => ({
  tool: name,
  ...(options.has('force') && { force: true }),
});

/** Agents and DRBD's fence handler react to faults, and cannot add `--force`. A command that always needs it needs a second one. */
const acceptsLoss = ({ name, options, terminal: { environment } }: Call): boolean =>
  Boolean(environment['OCF_RESOURCE_INSTANCE'] || environment['DRBD_RESOURCE']) ||
  options.all('force').length > (name === 'crm_shadow' || options.has('delete-all') ? 1 : 0);

/** Returns a move that the change would cause and that loses data, unless it is forced. It warns of other unsafe moves. */
export async function checkMoves(call: Call, tree: OpenTree, after?: Cib): Promise<Problem | undefined> {
  if (!tree.source.isLive) return undefined;
  const moves = unsafeMovesBy(await readResources(call.runDir), tree.cib, after ?? cibFromTree(tree.root));
  const losing = acceptsLoss(call) ? undefined : moves.find(losesData);
  if (losing === undefined) for (const move of moves) call.warn(describe(move).what);
  return losing;
}

/** Commits a tree that the command has changed in place, and returns the exit code. */
export async function commitEditedTree(
  call: Call,
  tree: OpenTree,
  kind: ChangeKind = 'configuration',
  keeps: readonly string[] = [],
): Promise<number> {
  const losing = await checkMoves(call, tree);
  if (losing !== undefined) return call.failWithProblem(losing);
  if (await wasInterrupted(call.terminal.interrupted))
    return call.failWithProblem({ code: 'commit-interrupted', fields: {} });
  return reportCommit(
    call,
    await commitTree(tree, { ...requestOf(call), kind, ...keeping(tree, keeps) }),
    cibToTree(tree.cib),
    tree.root,
  );
}

/** Commits the result of an operation on `tree.cib`, unless nothing has changed, and returns the exit code. */
export async function commitEditedCib(
  call: Call,
  tree: OpenTree,
  after: Cib,
  kind: ChangeKind = 'configuration',
  keeps: readonly string[] = [],
): Promise<number> {
  const options = keeping(tree, keeps);
  if (isUnchanged(tree.cib, after) && options === undefined) return exitCodes.ok;
  const losing = await checkMoves(call, tree, after);
  if (losing !== undefined) return call.failWithProblem(losing);
  if (await wasInterrupted(call.terminal.interrupted))
    return call.failWithProblem({ code: 'commit-interrupted', fields: {} });
  const committed = await commitCib(tree.source, tree, after, { ...requestOf(call), kind, ...options });
  return reportCommit(call, committed, tree.root, cibToTree(after));
}

async function reportCommit(
  call: Call,
  committed: Result<CibCommitted>,
  before: RawElement,
  after: RawElement,
): Promise<number> {
  if (!committed.ok) {
    if (call.repetition === undefined || !(await call.repetition.retries.shouldRepeat(committed.problem)))
      return call.failWithProblem(committed.problem);
    call.repetition.isOvertaken = true;
    return exitCodes.old;
  }
  // A command that has changed something must not start again.
  call.repetition = undefined;
  for (const warning of unsupportedOptionWarnings(before, after))
    call.terminal.error(`${call.name}: warning: ${warning}\n`);
  if (committed.value.notice !== undefined) call.terminal.error(`${call.name}: ${committed.value.notice}\n`);
  return exitCodes.ok;
}
