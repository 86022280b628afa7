/**
 * What this node claims: resources that haresources names and that are not in force here yet. Whether anything speaks against a
 * claim, whether the peer has read it, and what is said of all that (reconfigure.ts has the rules).
 *
 * There may be hundreds of groups, and this is asked for in every step: what holds for all of them is a `Look`, found out once.
 */

import { derived } from '../../base/derived.ts';
import { compareText } from '../../base/types.ts';
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { guardianHasStoppedAll } from '../ownership/peer-guardian.ts';
import type { ReportedResource } from '../ownership/report-state.ts';
import { type NodeState, needsProof } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { sameResource } from './change.ts';
import { activeResources, type GroupState, isListSettled } from './group-state.ts';
import {
  areIdenticalResources,
  digestOfLists,
  firstPlaceAtPeer,
  resourceId,
  toReportedResources,
} from './resource-lists.ts';

/** Good until the list or the letter of a group changes. */
export interface ListContext {
  readonly state: NodeState;
  /** Groups here that are about to lose a resource, and have not yet, by its id. */
  readonly leaving: ReadonlyMap<string, readonly GroupState[]>;
  isAcknowledged?: boolean;
}

export function createListContext(state: NodeState): ListContext {
  const leaving = new Map<string, GroupState[]>();
  for (const group of state.groups) {
    const { ownership, wanted } = group;
    if (!isHeld(ownership) || isListSettled(group)) continue;
    const staying = new Set(wanted?.resources.map(resourceId));
    for (const id of new Set(activeResources(group).map(resourceId)))
      if (!staying.has(id)) leaving.set(id, [...(leaving.get(id) ?? []), group]);
  }
  return { state, leaving };
}

/** What this node says of its groups, in their order; `undefined` for the lists themselves where the digest says it all. */
export function reportedLists(state: NodeState): {
  readonly digest: string;
  readonly lists: readonly (readonly ReportedResource[])[] | undefined;
} {
  const peerDigest = state.peer.presence === 'up' ? state.peer.report?.lists : undefined;
  const settled = state.groups.every(isListSettled);
  // Asked for in every step, and hardly ever another answer.
  const known = settled ? knownDigest(state) : undefined;
  const peerNeedsNoLists = peerDigest === undefined && !peerMayBeListening(state);
  if (known !== undefined)
    return {
      digest: known,
      lists: peerNeedsNoLists || peerDigest === known ? undefined : activeLists(state.listsMemo!),
    };
  const context = createListContext(state);
  const reported = state.groups.map((group) =>
    toReportedResources(activeResources(group), reservationsOf(context, group)),
  );
  const digest = digestOfLists(
    state.groups.map(({ configuration: { key } }, at) => ({ key, resources: reported[at]! })),
  );
  const present = state.groups.map(({ configuration }) => configuration.resources);
  state.listsMemo = settled ? { present, digest } : undefined;
  // As long as something is not in force the other node goes by where it is, also where both say the same.
  return { digest, lists: peerNeedsNoLists || (settled && peerDigest === digest) ? undefined : reported };
}

/** A peer that is not heard may hear us all the same, and know what runs here by another name: it has to give way (split-brain.ts). */
const peerMayBeListening = (state: NodeState): boolean =>
  traitsOf(state).renamesRunningResources && state.peer.presence !== 'up';

const activeLists = derived(
  ({ present }: NonNullable<NodeState['listsMemo']>): readonly (readonly ReportedResource[])[] =>
    present.map((resources) => toReportedResources(resources, [])),
);

/** Of these very lists, if they are those of the last time. */
function knownDigest({ groups, listsMemo }: NodeState): string | undefined {
  if (listsMemo === undefined || listsMemo.present.length !== groups.length) return undefined;
  for (let at = 0; at < groups.length; at++)
    if (groups[at]!.configuration.resources !== listsMemo.present[at]) return undefined;
  return listsMemo.digest;
}

/** Named by haresources, not in force, and nothing known that speaks against it or against what stands before it. */
export function reservationsOf(context: ListContext, group: GroupState): ResourceConfiguration[] {
  const { wanted } = group;
  if (wanted === undefined || isListSettled(group)) return [];
  const missing = wanted.resources.filter((resource) => findActive(group, resource) === undefined);
  const firstBlocked = missing.findIndex(
    (resource) =>
      group.leftOut.includes(resource.written) ||
      isBlockedByPeer(context.state, group, resource) ||
      groupsReleasing(context, group, resource).some(cannotRelease),
  );
  return firstBlocked < 0 ? missing : missing.slice(0, firstBlocked);
}

/** The peer has it in another group. Of two claims the group with the lower name goes first. */
export function isBlockedByPeer(state: NodeState, group: GroupState, resource: ResourceConfiguration): boolean {
  const place = otherGroupAtPeer(state, group, resource);
  if (place === undefined) return false;
  return !place.reserved || compareText(place.key, group.configuration.key) < 0;
}

export function otherGroupAtPeer(
  state: NodeState,
  group: GroupState,
  resource: ResourceConfiguration,
): ReturnType<typeof firstPlaceAtPeer> {
  // What may run on both nodes may be called otherwise on the other one as well.
  if (state.peer.presence !== 'up' || (traitsOf(state).renamesRunningResources && group.isShared)) return undefined;
  return firstPlaceAtPeer(state, group.configuration.key, resourceId(resource));
}

export function isStillInOtherGroup(context: ListContext, group: GroupState, resource: ResourceConfiguration): boolean {
  return groupsReleasing(context, group, resource).length > 0;
}

/** It will not lose it before somebody comes: the rest of the new group does not wait for that. */
const cannotRelease = (group: GroupState): boolean => group.ownership === 'stopFailed' || group.unmanaged !== undefined;

/** Other groups here that are about to lose it, and have not yet. */
function groupsReleasing(
  { state, leaving }: ListContext,
  group: GroupState,
  resource: ResourceConfiguration,
): GroupState[] {
  const id = resourceId(resource);
  const releasing = leaving.get(id) ?? [];
  return releasing.filter((other) => other !== group && !areIdenticalResources(state, id, group.key, other.key));
}

/** The peer has read what we claim, and its lists are known; or there is no peer that has any. */
export function areReservationsAcknowledged(context: ListContext): boolean {
  context.isAcknowledged ??= peerHasAcknowledged(context.state);
  return context.isAcknowledged;
}

function peerHasAcknowledged(state: NodeState): boolean {
  // S8: with fencing a peer that is gone may have it until it is proven to be off.
  const { presence } = state.peer;
  const isGone = presence === 'silent' || presence === 'never';
  if (isGone && needsProof(state) && state.fencing.proof === undefined && !guardianHasStoppedAll(state)) return false;
  const { peer } = state;
  if (peer.presence !== 'up') return true;
  if (!peer.fresh || peer.report === undefined) return peer.product === 'heartbeat';
  const { lists: peerDigest, ack, groups } = peer.report;
  // A node that says nothing of its lists is none of ours, or an older one.
  if (peerDigest === undefined) return true;
  const { digest } = reportedLists(state);
  if (peerDigest === digest) return true;
  const known = groups.every(({ resources }) => resources !== undefined);
  return known && digest === state.published.listsDigest && ack >= state.published.listsVersion;
}

/** Whether the peer has something by another name can be told: in crm mode, once it is known what its groups consist of. */
export function knowsPeerLists(state: NodeState): boolean {
  const { report } = state.peer;
  if (!traitsOf(state).renamesRunningResources || report?.lists === undefined) return true;
  return (
    report.groups.every(({ resources }) => resources !== undefined) || report.lists === reportedLists(state).digest
  );
}

export function findActive(group: GroupState, resource: ResourceConfiguration): ResourceConfiguration | undefined {
  return activeResources(group).find((other) => sameResource(other, resource));
}
