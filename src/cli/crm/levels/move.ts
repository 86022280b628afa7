/**
 * `crm resource move`, `ban` and `clear`. `src/admin/placement.ts` builds their location constraints.
 *
 * A forgotten move constraint keeps a resource from ever returning. So, unlike in crmsh, a plain `move` on a running
 * cluster removes its constraint once the resource has arrived. It keeps the constraint, and says so, if the resource
 * would otherwise move straight back.
 *
 * `isLive` means that the CIB comes from the running cluster, and not from a file. `--sticky` keeps the constraint
 * until `clear`. A promotable clone is moved by its promoted role, so `movableRoleOf` returns only the promoted node
 * for it.
 *
 * `withSnapshot` reads the current CIB. `commitChange` reads it too, commits the CIB that its callback returns, and
 * prints the `message` (or `data`, with `--json`). A commit's `notice` is a warning that it is stored on this node
 * only.
 */

import type { CibSnapshot } from '../../../admin/cib-session.ts';
import { findNode, pairNodesOf, requireNode } from '../../../admin/nodes.ts';
import {
  banResource,
  clearResource,
  defaultBanNode,
  expiryOfLifetime,
  moveConstraintId,
  moveResource,
  type PlacementRequest,
  remainingConstraintWarnings,
  withoutMove,
} from '../../../admin/placement.ts';
import { previewMove } from '../../../admin/preview/preview.ts';
import { locationsIn, movableRoleOf } from '../../../admin/resource-locations.ts';
import { noSuchObject, resourcesNamed } from '../../../admin/resources.ts';
import { type TemporaryCommits, temporaryChange } from '../../../admin/temporary-change.ts';
import type { CibReading } from '../../../client/cib-source.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, Command } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { type CommitOutcome, commitShellEdit } from '../context/shell-context.ts';
import { forceOption, type OptionSyntax } from '../context/syntax.ts';
import { confirmChange } from '../preview/replication.ts';
import { commitChange, withSnapshot } from './commit-change.ts';
import { waitUntilSettled } from './wait.ts';

const forms = ['RESOURCE [NODE] [LIFETIME]'];
const lifetimeOption: OptionSyntax = { names: ['--for'], takesValue: true };

export const moveCommand: Command = {
  keyword: 'move',
  usage: 'RESOURCE [NODE] [--sticky|--for TIME]',
  syntax: { forms, options: [lifetimeOption, { names: ['--sticky'] }, forceOption] },
  summary: 'move a resource once, without leaving a constraint behind',
  examples: ['move web', 'move web beta', 'move web beta --for 1h'],
  run: move,
};

export const banCommand: Command = {
  keyword: 'ban',
  usage: 'RESOURCE [NODE] [--for TIME]',
  syntax: { forms, options: [lifetimeOption, forceOption] },
  summary: 'keep a resource off a node until "clear"',
  examples: ['ban web alpha'],
  run: ban,
};

export const clearCommand: Command = {
  keyword: 'clear',
  aliases: ['unmove', 'unmigrate', 'unban'],
  usage: 'RESOURCE [NODE]',
  summary: 'remove the constraints that "move" and "ban" have added',
  examples: ['clear web'],
  run: clear,
};

interface PlacementArguments {
  readonly resource: string;
  /** Spelled as in the CIB. */
  readonly node: string | undefined;
  readonly expiresAt: Date | undefined;
  /** The end of a message that tells how long the constraint holds. */
  readonly durationText: string;
}

/** Reads the arguments of `move` and `ban`. As in crmsh, a lifetime may also follow the node, or stand in its place. */
function readArguments({ words, options }: Call, cib: Cib): Result<PlacementArguments> {
  const [resource = '', second, third] = words;
  const known = resourcesNamed(cib, resource);
  if (!known.ok) return known;
  const secondIsLifetime =
    second !== undefined && third === undefined && findNode(cib, second) === undefined && /^(PT?\d|\d)/i.test(second);
  const node = second === undefined || secondIsLifetime ? undefined : requireNode(cib, second);
  if (node?.ok === false) return node;
  const lifetimes = [...(options.get('--for') ?? []), secondIsLifetime ? second : third].filter(
    (text) => text !== undefined,
  );
  if (lifetimes.length + Number(options.has('--sticky')) > 1)
    return failure('usage', { reason: 'Give either one lifetime or --sticky.' });
  const [lifetime] = lifetimes;
  const expiry = lifetime === undefined ? undefined : expiryOfLifetime(lifetime, Date.now());
  if (expiry?.ok === false) return expiry;
  const durationText = lifetime === undefined ? `until "crm resource clear ${resource}"` : `for ${lifetime}`;
  return success({ resource, node: node?.value.uname, expiresAt: expiry?.value, durationText });
}

const temporaryConstraintNote =
  'The constraint is removed after the move, unless the resource would then move back. "crm undo" reverts only changes of the configuration, so it does not revert a move that leaves no constraint.\n';

function move(call: Call): Promise<number> {
  const { context, options } = call;
  return withSnapshot(call, async (snapshot, source) => {
    const given = readArguments(call, snapshot.cib);
    if (!given.ok) return call.refuse(given.problem);
    const request = moveRequestOf(snapshot.cib, given.value);
    if (!request.ok) return call.refuse(request.problem);
    const { resource, node, expiresAt } = request.value;
    if (source.isLive && !wouldRunOn(moveResource(snapshot.cib, request.value), resource, node))
      return call.refuse({ code: 'crm-cannot-move', fields: { resource, node } });
    // Without a node, crmsh takes `force` as a confirmation. With a node, it also bans the current one.
    if (options.has('--force') && given.value.node !== undefined)
      printWarning(context, '"force" bans no node. To keep the resource off its current node, use "crm resource ban".');
    const keepsConstraint = expiresAt !== undefined || options.has('--sticky');
    if (source.isLive && !keepsConstraint && !context.options.dryRun) {
      if (!(await confirmChange(call, snapshot.cib, moveResource(snapshot.cib, request.value), true)))
        return exitCodes.error;
      const change = temporaryChange(source);
      return moveOnce(call, snapshot, request.value, change).finally(change.stopRenewing);
    }
    const message = `${resource} is kept on ${node} ${given.value.durationText} (constraint ${moveConstraintId(resource)}).\n`;
    const dryRunNote = source.isLive && !keepsConstraint ? temporaryConstraintNote : '';
    return commitChange(call, (cib) =>
      success({
        cib: moveResource(cib, request.value),
        message,
        dryRunNote,
        data: { resource, node },
        keeps: [moveConstraintId(resource)],
      }),
    );
  });
}

/** Without a node, the target is the node on which the resource does not run. */
function moveRequestOf(
  cib: Cib,
  { resource, node: namedNode, expiresAt }: PlacementArguments,
): Result<PlacementRequest> {
  const { role, nodes: activeNodes } = movableRoleOf(cib, resource);
  if (namedNode === undefined && activeNodes.length === 0) return failure('crm-runs-nowhere', { resource });
  // The CIB may still list former nodes, which cannot run resources. They are left out here.
  const pair = pairNodesOf(cib);
  const node = namedNode ?? pair.find((name) => !activeNodes.includes(name));
  if (node === undefined) return failure('crm-runs-everywhere', { resource });
  if (!pair.includes(node)) return noSuchObject(node, 'node');
  if (activeNodes.includes(node)) return failure('crm-runs-there', { resource, node });
  return success({ resource, node, role, expiresAt });
}

/** A ban from the target is lifted for good. If the cluster restored it, the resource could not run on a lone survivor. */
async function beginMove(
  { context, request: tool }: Call,
  before: CibSnapshot,
  request: PlacementRequest,
  { begin }: TemporaryCommits,
): Promise<Result<CommitOutcome>> {
  const moved = (cib: Cib): Cib => moveResource(cib, request);
  if (clearResource(before.cib, request).removed.length === 0)
    return commitShellEdit(context, before, moved, tool, begin);
  const lifted = await commitShellEdit(context, before, (cib) => clearResource(cib, request).cib, tool);
  const current = lifted.ok ? await context.read() : lifted;
  if (!current.ok) return current;
  return commitShellEdit(context, current.value, moved, tool, { ...begin, undo: 'merge', ignoresInterruption: true });
}

async function moveOnce(
  call: Call,
  before: CibSnapshot,
  request: PlacementRequest,
  change: TemporaryCommits,
): Promise<number> {
  const { context } = call;
  const { resource, node, role } = request;
  const committed = await beginMove(call, before, request, change);
  if (!committed.ok) return call.refuse(committed.problem);
  printWarning(context, committed.value.notice);
  change.noteBegun(await context.read());
  // The constraint is also removed if the wait fails or is interrupted.
  // `isHeldUp` means that the peer lacks the commit. Nothing moves until it has it, so there is nothing to wait for.
  const waitCode = committed.value.isHeldUp === true ? exitCodes.ok : await waitUntilSettled(call);
  return withSnapshot(call, async (current) => {
    const constraint = moveConstraintId(resource);
    let isLeft = false;
    const withoutConstraint = (cib: Cib, reading: CibReading): Cib => {
      const without = withoutMove(cib, request);
      isLeft = without !== cib && change.isOverruled(reading, constraint);
      return isLeft ? cib : without;
    };
    const ending = { ...change.end, ignoresInterruption: true };
    const hasArrived = movableRoleOf(current.cib, resource).nodes.includes(node);
    const arrival = `${resource} ${role === 'Promoted' ? 'is promoted' : 'runs'} on ${node}`;
    if (hasArrived && !wouldRunOn(withoutMove(current.cib, request), resource, node)) {
      const kept = await commitShellEdit(context, current, (cib) => cib, call.request, { ...ending, undo: 'skip' });
      if (!kept.ok) return call.refuse(kept.problem);
      const text = `${arrival}, but would move back at once. So the constraint ${constraint} stays until "crm resource clear ${resource}".\n`;
      return call.answer({ resource, node, constraint }, text);
    }
    const cleared = await commitShellEdit(context, current, withoutConstraint, call.request, {
      ...ending,
      undo: 'merge',
    });
    if (!cleared.ok) return call.refuse(cleared.problem);
    if (hasArrived && isLeft)
      return call.answer(
        { resource, node, constraint },
        `${arrival} now. The constraint ${constraint} stays, because another command has set it too.\n`,
      );
    if (hasArrived) return call.answer({ resource, node }, `${arrival} now. No constraint was left behind.\n`);
    return waitCode === exitCodes.ok ? call.refuse({ code: 'crm-did-not-move', fields: { resource, node } }) : waitCode;
  });
}

/** Runs the scheduler, and returns whether the resource (or its promoted instance) would end up on the node. */
function wouldRunOn(cib: Cib, resource: string, node: string): boolean {
  const preview = previewMove(cib);
  // `applied.cib` is the CIB as it would be after all planned actions.
  return preview.ok && movableRoleOf(preview.value.simulation.applied.cib, resource).nodes.includes(node);
}

function ban(call: Call): Promise<number> {
  return commitChange(call, (cib) => {
    const given = readArguments(call, cib);
    if (!given.ok) return given;
    const { resource, expiresAt, durationText } = given.value;
    const locations = locationsIn(cib, resource);
    // By default the ban is for the only node that runs the resource, or else for the only promoted one.
    const node = given.value.node ?? defaultBanNode(locations);
    if (node === undefined && locations.length === 0) return failure('crm-runs-nowhere', { resource });
    if (node === undefined)
      return failure('usage', { reason: `${resource} runs on both nodes. Name the node to ban.` });
    // `Started` bans the resource in every role, and not only from being promoted.
    const banned = banResource(cib, { resource, node, role: 'Started', expiresAt });
    return success({ cib: banned, message: `${resource} is kept off ${node} ${durationText}.\n` });
  });
}

function clear(call: Call): Promise<number> {
  const [resource = '', nodeName] = call.words;
  return commitChange(call, (before) => {
    const node = nodeName === undefined ? undefined : requireNode(before, nodeName);
    const request = { resource, node: node?.ok ? node.value.uname : nodeName };
    const { cib, removed } = clearResource(before, request);
    // A move or ban of another part of the same group or clone stays, and still affects the resource.
    const warnings = remainingConstraintWarnings(cib, request);
    // A constraint can be cleared even if its resource or node no longer exists.
    if (removed.length > 0)
      return success({ cib, message: `Removed: ${removed.join(', ')}.\n`, data: { removed }, warnings });
    const known = resourcesNamed(before, resource);
    if (!known.ok) return known;
    if (node?.ok === false) return node;
    return success({ cib, message: `There was nothing to clear for ${resource}.\n`, data: { removed }, warnings });
  });
}
