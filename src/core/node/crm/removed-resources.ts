/**
 * Lists the resources that were removed from the CIB but may still run. A node forgets a removed resource that it does
 * not run itself, so it knows those of the peer only from the peer's report.
 */

import { derived } from '../../base/derived.ts';
import { type CrmConfiguration, crmResource } from '../../config/crm-configuration.ts';
import { hasFailedStop, pinsHere } from '../groups/pins.ts';
import { digestDigits } from '../ownership/crm-report.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { guardianHasStoppedAll } from '../ownership/peer-guardian.ts';
import type { GroupStatement, RemovedResource } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';

/** The most resources that are described only for display. More would make keepalives long. */
const describedMax = 16;

/** Describes the removed resources that may run on this node, for its report and for the status section. */
export function removedHere(state: NodeState): RemovedResource[] {
  if (state.options.crm === undefined) return [];
  const removed = state.groups.filter(({ wanted, ownership }) => wanted === undefined && isHeld(ownership));
  const pinsBy = new Map<string, string[]>();
  for (const [key, by] of pinsHere(state, removed)) pinsBy.set(by, [...(pinsBy.get(by) ?? []), key]);
  return removed
    .filter(({ key }, at) => at < describedMax || pinsBy.has(key))
    .map(({ key, configuration }) => {
      const [{ kind, type }] = configuration.resources;
      // Only addresses are run without a call.
      return { key, agent: kind === 'call' ? type : 'ocf:heartbeat:IPaddr2', pins: pinsBy.get(key) ?? [] };
    });
}

const heldButNotIn = derived((configuration: CrmConfiguration) =>
  derived((groups: readonly GroupStatement[]) =>
    groups.filter(({ key, ownership }) => isHeld(ownership) && crmResource(configuration, key) === undefined),
  ),
);

/**
 * Returns the peer's statements about the removed resources that may run there. A failed stop outlasts the peer's
 * silence, until fencing, its guardian or a cleanup shows that the resource has stopped.
 */
export function removedOnPeer(state: NodeState): readonly GroupStatement[] {
  const { peer, options, fencing, crm } = state;
  if (options.crm === undefined || peer.report === undefined || fencing.proof !== undefined) return [];
  const held = heldButNotIn(options.crm)(peer.report.groups);
  if (held.length === 0) return held;
  // A peer with another configuration may run a resource that is new rather than removed.
  if (peer.presence === 'up')
    return peer.report.crm?.configuration === options.crm.digest.slice(0, digestDigits)
      ? held
      : held.filter(hasFailedStop);
  if (peer.presence !== 'silent' || guardianHasStoppedAll(state)) return [];
  return held.filter((statement) => hasFailedStop(statement) && !crm?.cleanedUpOnPeer?.includes(statement.key));
}

/**
 * Applies a cleanup of `name`, or of everything, to the peer's removed resources. If the peer is absent, that confirms
 * that they have stopped. Returns whether any of them matched.
 */
export function cleanUpRemovedOnPeer(state: NodeState, name: string | undefined): boolean {
  const { crm, peer } = state;
  const keys = removedOnPeer(state).flatMap(({ key }) => (name === undefined || key === name ? [key] : []));
  if (crm === undefined || keys.length === 0) return false;
  if (peer.presence !== 'up') crm.cleanedUpOnPeer = [...(crm.cleanedUpOnPeer ?? []), ...keys];
  return true;
}
