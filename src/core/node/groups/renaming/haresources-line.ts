/**
 * In haresources mode the first word of a line is the name of its group: a line with another one is another group, which nobody starts
 * before both nodes know it. What runs goes on under its old name until the peer has read of the new one, so that a typing error in the
 * file of one node stops nothing.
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

/** @param configured - what this node has read, or is to read. */
export function runsUntilPeerReloads(
  state: NodeState,
  group: GroupState,
  configured: readonly GroupConfiguration[],
): boolean {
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
      // This daemon has just begun.
      return !successors.some(({ key, owner }) => evidenceFor(factsFor(state, createOwnershipRecord(key, owner))).ok);
    default:
      // It may come back with its old file, and nothing is interrupted because the other node has gone.
      return group.awaitsPeerReload === true;
  }
}

/** A node that says nothing of its lists goes by its own rules. */
function isUnknownToPeer({ lists, groups }: Report, successors: readonly GroupConfiguration[]): boolean {
  const known = new Set<string>(groups.map(({ key }) => key));
  return lists !== undefined && successors.some(({ key }) => !known.has(key));
}

function sharesResource({ configuration }: GroupState, resources: GroupConfiguration['resources']): boolean {
  const own = new Set(configuration.resources.map(resourceId));
  return resources.some((resource) => own.has(resourceId(resource)));
}

/** The name under which a group serves meanwhile, on either node. */
export function runningUnderName(state: NodeState, { key, ownership, wanted }: GroupState): string | undefined {
  if (!traitsOf(state).regroupsResources || ownership !== 'stopped' || wanted === undefined) return undefined;
  const here = state.groups.find(
    (other) => other.wanted === undefined && other.ownership === 'running' && sharesResource(other, wanted.resources),
  );
  if (here !== undefined || state.peer.presence !== 'up') return here?.key;
  const places = wanted.resources.map((resource) => firstPlaceAtPeer(state, key, resourceId(resource)));
  return places.find((place) => place?.ownership === 'running' && !place.reserved)?.key;
}
