/**
 * `crm_resource --move`, `--ban` and `--clear`. This file reads their options and prints their results.
 * `src/admin/placement.ts` builds the constraints. The lines that report an expiry or a removal are results that
 * scripts read, and so have Pacemaker's form.
 */

import type { ClusterView } from '../../../admin/cluster-view.ts';
import { findNode } from '../../../admin/nodes.ts';
import {
  banConstraintId,
  banResource,
  clearExpired,
  clearResource,
  defaultBanNode,
  expiryOfLifetime,
  moveConstraintId,
  moveResource,
  type PlacementRequest,
  remainingConstraintWarnings,
  withBan,
} from '../../../admin/placement.ts';
import { previewMove } from '../../../admin/preview/preview.ts';
import { activeNodesOf, isPromotable, locationsOf, type ResourceLocation } from '../../../admin/resource-locations.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { removeById } from '../../../core/cib/edit.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { commitEditedCib } from '../../common/pacemaker/commit.ts';

/** Returns the node that `--node` names, spelled as in the CIB. */
export function requestedNode({ options }: Call, { tree }: Pick<ClusterView, 'tree'>): string | undefined {
  const name = options.get('node');
  return name === undefined ? undefined : (findNode(tree.cib, name)?.uname ?? name);
}

/** Without a node, a move is a ban from the current node. `--force` adds that ban to a move to a named node. */
export async function runMove(call: Call, cluster: ClusterView, resource: string): Promise<number> {
  const node = requestedNode(call, cluster);
  if (node === undefined) return runBan(call, cluster, resource);
  const request = readRequest(call, cluster, resource);
  if (!request.ok) return call.failWithProblem(request.problem);
  const activeNodes = activeLocations(call, cluster, resource).map((location) => location.node);
  const formerNode = activeNodes.find((name) => name !== node);
  // The resource already runs on that node, and nowhere else.
  if (activeNodes.length > 0 && formerNode === undefined) return call.fail(exitCodes.exists);
  const moved = moveResource(cluster.tree.cib, { ...request.value, node });
  const ban =
    call.options.has('force') && formerNode !== undefined ? { ...request.value, node: formerNode } : undefined;
  const changed = ban === undefined ? moved : banResource(moved, ban);
  const code = await commitEditedCib(call, cluster.tree, changed, 'configuration', [moveConstraintId(resource)]);
  if (code !== exitCodes.ok) return code;
  // `isLive` means that the CIB comes from the running cluster, and not from a file.
  if (cluster.tree.source.isLive && !wouldBeActiveOn(changed, resource, node))
    call.warn(
      `the constraint is stored, but ${resource} will not run on ${node} for now. "crm explain ${resource} --on ${node}" shows the reason.`,
    );
  printExpiry(call, request.value.expiresAt);
  if (ban !== undefined) printBanWarning(call, ban);
  return code;
}

/** Runs the scheduler without changing anything, and looks at the CIB after its planned actions (`applied`). */
function wouldBeActiveOn(cib: Cib, resource: string, node: string): boolean {
  const preview = previewMove(cib);
  return preview.ok && activeNodesOf(preview.value.simulation.applied.cib, resource).includes(node);
}

export async function runBan(call: Call, cluster: ClusterView, resource: string): Promise<number> {
  const request = readRequest(call, cluster, resource);
  if (!request.ok) return call.failWithProblem(request.problem);
  const locations = activeLocations(call, cluster, resource);
  // By default the ban is for the only node that runs the resource, or else for the only promoted one.
  const node = requestedNode(call, cluster) ?? defaultBanNode(locations);
  if (node === undefined) {
    // pcs matches this line.
    call.printError(`${call.name}: Resource '${resource}' not moved: active in ${locations.length} locations.`);
    call.printError(`Use --node to name the node that ${resource} must avoid.`);
    return exitCodes.usage;
  }
  const ban = { ...request.value, node };
  // As in Pacemaker, a move to the same node stays. The ban outweighs it for as long as it lasts.
  const id = banConstraintId(resource, node);
  const banned = withBan(removeById(cluster.tree.cib, id), ban, id);
  const code = await commitEditedCib(call, cluster.tree, banned);
  if (code !== exitCodes.ok) return code;
  printExpiry(call, ban.expiresAt);
  printBanWarning(call, ban);
  return code;
}

export async function runClear(call: Call, cluster: ClusterView, resource: string): Promise<number> {
  const request = { resource, node: requestedNode(call, cluster), onlyPromotedRole: call.options.has('promoted') };
  // This removes only the constraints that moves and bans have added. `removed` lists their IDs.
  const cleared = clearResource(cluster.tree.cib, request);
  // With `--force`, the move is removed whichever node it names.
  const move = moveConstraintId(resource);
  const removesMove = call.options.has('force') && cleared.cib.configuration.constraints.some(({ id }) => id === move);
  const cib = removesMove ? removeById(cleared.cib, move) : cleared.cib;
  const removed = [...cleared.removed, ...(removesMove ? [move] : [])];
  // A move or ban of another part of the same group or clone stays, and still affects this resource.
  for (const warning of remainingConstraintWarnings(cib, request)) call.warn(warning);
  return commitRemoval(call, cluster, cib, removed);
}

/** Runs `--clear --expired`, for one resource or for all. */
export function runClearExpired(call: Call, cluster: ClusterView, resource?: string): Promise<number> {
  const request = { resource, node: requestedNode(call, cluster), onlyPromotedRole: call.options.has('promoted') };
  const { cib, removed } = clearExpired(cluster.tree.cib, request, Date.now());
  return commitRemoval(call, cluster, cib, removed);
}

async function commitRemoval(call: Call, cluster: ClusterView, cib: Cib, removed: readonly string[]): Promise<number> {
  const code = await commitEditedCib(call, cluster.tree, cib);
  if (code === exitCodes.ok && !call.options.has('quiet'))
    for (const id of removed) call.print(`Removing constraint: ${id}`);
  return code;
}

/**
 * Reads what a move and a ban have in common: the role that the constraint applies to, and the time at which it
 * expires. `--lifetime` is a duration such as `PT1H` or `90min`.
 */
function readRequest(
  { options }: Call,
  { tree }: ClusterView,
  resource: string,
): Result<Omit<PlacementRequest, 'node'>> {
  const role = options.has('promoted') ? 'Promoted' : 'Started';
  if (role === 'Promoted' && !isPromotable(tree.cib, resource)) return failure('crm-not-promotable', { resource });
  const lifetime = options.get('lifetime');
  if (lifetime === undefined) return success({ resource, role });
  const expiry = expiryOfLifetime(lifetime, Date.now());
  return expiry.ok ? success({ resource, role, expiresAt: expiry.value }) : expiry;
}

/** Returns where the resource runs, or with `--promoted` only where it is promoted. */
const activeLocations = ({ options }: Call, cluster: ClusterView, resource: string): readonly ResourceLocation[] =>
  locationsOf(cluster.clusterState, resource).filter(({ isPromoted }) => isPromoted || !options.has('promoted'));

function printExpiry(call: Call, expiresAt: Date | undefined): void {
  if (expiresAt === undefined) return;
  call.print(`Migration will take effect until: ${expiresAt.toISOString().slice(0, 19).replace('T', ' ')}Z`);
}

function printBanWarning(call: Call, { resource, node, role }: PlacementRequest): void {
  if (call.options.has('quiet')) return;
  const activity = role === 'Promoted' ? 'be promoted' : 'run';
  call.print(
    [
      // pcs matches the words before the ID.
      `WARNING: Creating rsc_location constraint '${banConstraintId(resource, node)}'.`,
      `\t${resource} cannot ${activity} on ${node} while this ban lasts, even if the other node fails.`,
      `\tUse crm_resource --clear to allow ${node} again.`,
    ].join('\n'),
  );
}
