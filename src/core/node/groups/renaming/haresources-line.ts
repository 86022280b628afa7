/**
 * Decides how long a group keeps running after a reload has changed the first resource of its line in haresources. The
 * first resource names the group, so the line becomes a new group, and neither node starts that before both know it.
 * The old group keeps running under its name until the peer has reloaded too. So a typing error in the file of one node
 * stops nothing.
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - A successor is a newly configured group that shares a resource with the old one.
 * - The trait `regroupsResources` is true in haresources mode, where a reload can move a resource to another group.
 * - The peer's `presence` is `up`, `silent` (its deadtime has expired), `left` (it shut down cleanly) or `never` (not
 *   heard yet).
 * - A report's `lists` is a digest of the resources of all groups. A place is a group of the peer that contains a given
 *   resource; if it is `reserved`, the resource is configured there but not active yet.
 */

import type { GroupConfiguration } from '../../../config/configuration.ts';
import { factsFor } from '../../ownership/facts.ts';
import { evidenceFor } from '../../ownership/gate.ts';
import { createOwnershipRecord } from '../../ownership/ownership-record.ts';
import type { Report } from '../../ownership/report-state.ts';
import { isHeartbeat3Peer, type NodeState } from '../../state.ts';
import { traitsOf } from '../../traits.ts';
import type { GroupState } from '../group-state.ts';
import { firstPlaceAtPeer, resourceId } from '../resource-lists.ts';

/**
 * Returns whether a group that is no longer configured keeps running for now. `configured` is the configuration that
 * this node has applied, or is about to apply.
 */
export function runsUntilPeerReloads(
  state: NodeState,
  group: GroupState,
  configured: readonly GroupConfiguration[],
): boolean {
  // A Heartbeat 3 peer does not report which groups it has, so its reload could never be noticed and is not awaited.
  const { peer } = state;
  if (
    !traitsOf(state).regroupsResources ||
    isHeartbeat3Peer(state) ||
    (group.ownership !== 'running' && group.ownership !== 'starting')
  )
    return false;
  const successors = configured.filter(({ key, resources }) => key !== group.key && sharesResource(group, resources));
  if (successors.length === 0) return false;
  switch (peer.presence) {
    case 'up':
      return peer.report === undefined || isUnknownToPeer(peer.report, successors);
    case 'never':
      // This daemon has just started. The old group runs until the gate permits a successor to start. The gate is asked
      // about a blank, stopped record, because the successor may not exist as a group yet.
      return !successors.some(({ key, owner }) => evidenceFor(factsFor(state, createOwnershipRecord(key, owner))).ok);
    default:
      // The peer may return with its old file, and its absence alone is no reason to interrupt a service. So the
      // previous result of this function, which the caller stores as `awaitsPeerReload`, still applies.
      return group.awaitsPeerReload === true;
  }
}

/**
 * Returns whether the peer does not list one of the successors. A peer that reports no resource lists follows other
 * rules, and is not waited for.
 */
function isUnknownToPeer({ lists, groups }: Report, successors: readonly GroupConfiguration[]): boolean {
  const known = new Set<string>(groups.map(({ key }) => key));
  return lists !== undefined && successors.some(({ key }) => !known.has(key));
}

function sharesResource({ configuration }: GroupState, resources: GroupConfiguration['resources']): boolean {
  const own = new Set(configuration.resources.map(resourceId));
  return resources.some((resource) => own.has(resourceId(resource)));
}

/**
 * Returns the name of the old group in which resources of this stopped group still run, on either node, or `undefined`.
 * The status shows it as the reason why the group has not started.
 */
export function runningUnderName(state: NodeState, { key, ownership, wanted }: GroupState): string | undefined {
  if (!traitsOf(state).regroupsResources || ownership !== 'stopped' || wanted === undefined) return undefined;
  const here = state.groups.find(
    (other) => other.wanted === undefined && other.ownership === 'running' && sharesResource(other, wanted.resources),
  );
  if (here !== undefined || state.peer.presence !== 'up') return here?.key;
  const places = wanted.resources.map((resource) => firstPlaceAtPeer(state, key, resourceId(resource)));
  return places.find((place) => place?.ownership === 'running' && !place.reserved)?.key;
}
