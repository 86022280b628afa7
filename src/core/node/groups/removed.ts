/**
 * Stops the groups that are no longer configured, which needs no permission from the peer. reconfigure.ts calls this in
 * every round of the rules. A group that only changes its name is not stopped (renaming/). In crm mode, removed
 * resources stop in the order of the last configuration that named them, across both nodes.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - A node holds a group that runs or may run there.
 * - The peer's report is `fresh` if it was written for the current run of this daemon, and received since the last
 *   silence.
 * - `unmanaged` is set by the command `pairbeat unmanage`. Such a group is not stopped.
 */

import type { StopOrderTable } from '../../config/resources/stop-order.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import type { GroupState } from './group-state.ts';
import { pinsHere } from './pins.ts';
import { applyRenames, isBeingRenamed, runsUntilPeerReloads } from './renaming/identity.ts';
import { stopRoleFirst } from './roles.ts';
import { waitingAmong } from './stop-order.ts';

/** Renames the removed groups that continue under a new name, and stops the others once it is their turn. */
export function settleRemoved(state: NodeState): void {
  if (state.groups.every(({ wanted }) => wanted !== undefined)) return;
  applyRenames(state);
  // Maintenance mode and the cluster option `stop-orphan-resources=false` leave removed resources running.
  if (state.options.crm?.keepsRemoved === true) return;
  const pins = pinsHere(state);
  const removed = state.groups.filter((group) => {
    if (group.wanted !== undefined || pins.has(group.key)) return false;
    // In haresources mode, a line whose first resource has changed keeps running until the peer has reloaded too.
    group.awaitsPeerReload = runsUntilPeerReloads(state, group, state.options.groups);
    return !group.awaitsPeerReload;
  });
  // These groups have to wait until a dependent has stopped, here or on the peer.
  const waiting = waitingAmong(state, removed.filter(canStop), removedAtPeer(state));
  for (const group of removed) if (!waiting.has(group.key)) stopRemoved(state, group);
}

const canStop = ({ ownership, unmanaged }: GroupState): boolean =>
  isHeld(ownership) && ownership !== 'stopFailed' && unmanaged === undefined;

/**
 * Returns the removed resources that the peer still holds, because it has not applied the configuration yet or is
 * stopping them.
 */
function removedAtPeer(state: NodeState): string[] {
  const { peer, groups } = state;
  // Only crm mode orders the stops of different groups, so only there do the peer's resources matter.
  if (!traitsOf(state).hasStopOrder(state) || peer.presence !== 'up' || !peer.fresh) return [];
  const configuredKeys = new Set<string>(groups.flatMap(({ key, wanted }) => (wanted === undefined ? [] : [key])));
  return (peer.report?.groups ?? []).flatMap(({ key, ownership, unmanaged }) =>
    isHeld(ownership) && ownership !== 'stopFailed' && unmanaged !== true && !configuredKeys.has(key) ? [key] : [],
  );
}

function stopRemoved(state: NodeState, group: GroupState): void {
  const ownership = group.ownership;
  if ((ownership !== 'running' && ownership !== 'starting') || group.unmanaged !== undefined) return;
  // It takes its new name once it has started completely and an agent host is available.
  if (isBeingRenamed(state, group)) return;
  // A resource that the peer is migrating here (`isArriving`) ends as `failed`. That tells the peer that it was
  // refused, whereas `stopped` would make this node accept it again.
  stopRoleFirst(state, group, group.isArriving === true ? 'failed' : 'stopped');
  // A promoted instance is demoted first, and stops in a later round. Only its own stop is logged.
  if (group.ownership === ownership) return;
  const fields = { group: group.configuration.key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-removed', fields } });
}

/**
 * At boot, takes over the stop order that the agent host has from the previous daemon, which may have been killed while
 * it was stopping resources. Crm mode then merges it into the current order, which no longer covers removed resources.
 */
export function adoptStopOrder(state: NodeState, former: StopOrderTable | undefined): void {
  if (former === undefined) return;
  state.formerOrder = former;
  traitsOf(state).stopOrderAdopted(state);
}
