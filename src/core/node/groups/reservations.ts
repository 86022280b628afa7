/**
 * Reserves resources that the configuration adds to a group, so that the two nodes never run one resource in different
 * groups while their configurations differ. A reserved resource is configured but not active yet, and is reported as
 * such to the peer. This file decides whether anything blocks a reservation and whether the peer has acknowledged it,
 * and builds the resource lists of the report. reconfigure.ts has the rules that use this.
 *
 * These questions are asked in every step, possibly for hundreds of groups, so a `ListContext` caches what applies to
 * all of them.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A report holds the group states that a node sends in every keepalive.
 * - A node holds a group that runs or may run there.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - A group's list is settled once all its configured resources are active.
 * - `leftOut` names the added resources whose start failed. A place is a group of the peer that contains a given
 *   resource.
 * - A report's `lists` is the digest of the sender's resource lists, and its `ack` the latest version of our report
 *   that it has seen.
 * - The peer's `presence` is `up`, `silent` (its deadtime has expired), `left` (it shut down cleanly) or `never` (not
 *   heard yet).
 * - The peer's report is `fresh` if it was written for the current run of this daemon, and received since the last
 *   silence.
 * - The trait `renamesRunningResources` is true in crm mode, where a resource whose name alone changes keeps running.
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

/** Facts about all groups, valid until the resource list or the ownership state of any group changes. */
export interface ListContext {
  readonly state: NodeState;
  /** By resource ID, the groups here that still hold the resource but are about to lose it. */
  readonly leaving: ReadonlyMap<string, readonly GroupState[]>;
  /** The cached result of `areReservationsAcknowledged`. */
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

/**
 * Returns the digest and the resource lists for the report, in the order of the groups. `lists` is `undefined` if the
 * peer needs only the digest.
 */
export function reportedLists(state: NodeState): {
  readonly digest: string;
  readonly lists: readonly (readonly ReportedResource[])[] | undefined;
} {
  const peerDigest = state.peer.presence === 'up' ? state.peer.report?.lists : undefined;
  const settled = state.groups.every(isListSettled);
  // This runs in every step and the answer rarely changes, so the digest is cached. `listsMemo` holds that digest, and
  // in `present` the list of each group from which it was computed.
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
  // While any resource is not active yet, the peer needs the lists to see where it is, even if both digests are equal.
  return { digest, lists: peerNeedsNoLists || (settled && peerDigest === digest) ? undefined : reported };
}

/**
 * A peer that we do not receive may still receive us, and may know a resource that runs here by another name. It needs
 * our lists to see that it has to yield (split-brain.ts).
 */
const peerMayBeListening = (state: NodeState): boolean =>
  traitsOf(state).renamesRunningResources && state.peer.presence !== 'up';

/** Returns the lists of groups without reservations. `derived` computes them once for each `listsMemo` object. */
const activeLists = derived(
  ({ present }: NonNullable<NodeState['listsMemo']>): readonly (readonly ReportedResource[])[] =>
    present.map((resources) => toReportedResources(resources, [])),
);

/** Returns the cached digest if every group still has the very list object that it was computed from. */
function knownDigest({ groups, listsMemo }: NodeState): string | undefined {
  if (listsMemo === undefined || listsMemo.present.length !== groups.length) return undefined;
  for (let at = 0; at < groups.length; at++)
    if (groups[at]!.configuration.resources !== listsMemo.present[at]) return undefined;
  return listsMemo.digest;
}

/**
 * Returns the resources that the group reserves: those that are configured but not active, up to the first one that is
 * blocked.
 */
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

/**
 * Returns whether the peer has the resource in another group. If both nodes only reserve it, the group with the lower
 * name wins.
 */
export function isBlockedByPeer(state: NodeState, group: GroupState, resource: ResourceConfiguration): boolean {
  const place = otherGroupAtPeer(state, group, resource);
  if (place === undefined) return false;
  return !place.reserved || compareText(place.key, group.configuration.key) < 0;
}

/** Returns the peer's other group that has or reserves the resource, if the peer is up. */
export function otherGroupAtPeer(
  state: NodeState,
  group: GroupState,
  resource: ResourceConfiguration,
): ReturnType<typeof firstPlaceAtPeer> {
  // A resource that may run on both nodes is no conflict, even if the peer has it under another name.
  if (state.peer.presence !== 'up' || (traitsOf(state).renamesRunningResources && group.isShared)) return undefined;
  return firstPlaceAtPeer(state, group.configuration.key, resourceId(resource));
}

/** Returns whether another group on this node has to stop the resource before this group may start it. */
export function isStillInOtherGroup(context: ListContext, group: GroupState, resource: ResourceConfiguration): boolean {
  return groupsReleasing(context, group, resource).length > 0;
}

/**
 * Returns whether the group keeps its resources until an administrator intervenes, because its stop failed or it is
 * unmanaged. The rest of the new group does not wait for such a resource.
 */
const cannotRelease = (group: GroupState): boolean => group.ownership === 'stopFailed' || group.unmanaged !== undefined;

/** Returns the other groups on this node that still hold the resource but are about to lose it. */
function groupsReleasing(
  { state, leaving }: ListContext,
  group: GroupState,
  resource: ResourceConfiguration,
): GroupState[] {
  const id = resourceId(resource);
  const releasing = leaving.get(id) ?? [];
  // Two groups that were configured with identical resources have one each, so neither waits for the other.
  return releasing.filter((other) => other !== group && !areIdenticalResources(state, id, group.key, other.key));
}

/**
 * Returns whether the peer has acknowledged our reservations and its own lists are known, or there is no peer that
 * could object.
 */
export function areReservationsAcknowledged(context: ListContext): boolean {
  context.isAcknowledged ??= peerHasAcknowledged(context.state);
  return context.isAcknowledged;
}

function peerHasAcknowledged(state: NodeState): boolean {
  // S8 (only confirmed fencing counts): with fencing, an absent peer may hold the resource until it is confirmed to be
  // off (`proof`), or its guardian has stopped everything.
  const { presence } = state.peer;
  const isGone = presence === 'silent' || presence === 'never';
  if (isGone && needsProof(state) && state.fencing.proof === undefined && !guardianHasStoppedAll(state)) return false;
  const { peer } = state;
  if (peer.presence !== 'up') return true;
  // A Heartbeat 3 peer never acknowledges reservations, so it is not waited for.
  if (!peer.fresh || peer.report === undefined) return peer.product === 'heartbeat';
  const { lists: peerDigest, ack, groups } = peer.report;
  // A peer that reports no lists is not Pairbeat, or is an older release.
  if (peerDigest === undefined) return true;
  const { digest } = reportedLists(state);
  if (peerDigest === digest) return true;
  // The lists differ. So the peer must have sent its own in full, and must have seen the report that first carried our
  // current ones (`listsVersion`).
  const known = groups.every(({ resources }) => resources !== undefined);
  return known && digest === state.published.listsDigest && ack >= state.published.listsVersion;
}

/**
 * Returns whether we know what the peer's groups consist of, which shows whether it holds a resource under another
 * name. In a mode that does not rename running resources, this is always true.
 */
export function knowsPeerLists(state: NodeState): boolean {
  const { report } = state.peer;
  if (!traitsOf(state).renamesRunningResources || report?.lists === undefined) return true;
  return (
    report.groups.every(({ resources }) => resources !== undefined) || report.lists === reportedLists(state).digest
  );
}

/** Returns the group's active entry for the same resource, which may be spelled differently. */
export function findActive(group: GroupState, resource: ResourceConfiguration): ResourceConfiguration | undefined {
  return activeResources(group).find((other) => sameResource(other, resource));
}
