/**
 * Carries out a live migration in crm mode, on both the source and the target. It is driven only by the ownership
 * states in the two nodes' reports, so no single message can be lost:
 *
 *   source                                     target
 *   reports `migrating`                 ---->  is responsible from now on for anything that arrives
 *   waits for the acknowledgement       <----
 *   runs migrate_to, reports `migrated` ---->  runs migrate_from, reports `starting`, then `running`
 *   stops what is left, `stopped`       <----
 *
 * If the migration does not complete, both nodes stop the resource, and it is started again wherever the gate permits.
 * Until that is settled the target treats the resource as its own: it keeps its parameters, and does not leave the
 * cluster.
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - The guardian is the part of the agent host that stops the resources if the daemon dies or hangs.
 * - The event `suspect` marks a group as possibly running, so that it gets stopped.
 * - The peer's `ack` is the latest version of our report that it has seen. `offeredAtVersion` is the version that
 *   published the current migration state, and `withdrawnAtVersion` the one that published the end of the migration.
 * - `isSentToPeer` is set on the source from `migrate_to` until the peer has seen the end of the migration.
 *   `isArriving` is set on the target while the peer reports a migration.
 */
import { derived } from '../../base/derived.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { permitArrival } from '../ownership/gate.ts';
import { isHeld, isMigrating, type OwnershipState } from '../ownership/ownership-state.ts';
import type { Report } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import { isOutdated } from './change.ts';
import { operationFor, sendToGroup, startGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { needsRestart } from './reload-parameters.ts';

/** Returns whether the group is held here, or is migrating here and may arrive at any moment. */
export const mayRunHere = ({ ownership, isArriving }: GroupState): boolean => isHeld(ownership) || isArriving === true;

/**
 * Returns whether this node has a part in a migration of the group. This quick test spares most groups the rules below.
 */
export const isInMigration = ({ ownership, isSentToPeer, isArriving }: GroupState): boolean =>
  ownership === 'migrating' || ownership === 'migrated' || isSentToPeer === true || isArriving === true;

export const isPeerMigrating = ({ peer: { report } }: NodeState): boolean =>
  report !== undefined && anyMigrates(report.groups);

/** `derived` caches the result for each list, so that a report is searched only once. */
const anyMigrates = derived((groups: Report['groups']) => groups.some(({ ownership }) => isMigrating(ownership)));

/**
 * Follows an order to migrate a running group. A migration does not apply changed parameters, although the target would
 * take them for applied. The coordinator may have planned before it knew of them, so the source checks for itself: it
 * waits for a reload, and otherwise stops the group after its dependents, which makes the coordinator plan again.
 */
export function beginMigration(state: NodeState, group: GroupState): void {
  if (!isOutdated(group)) sendToGroup(state, group, { type: 'migrate' });
  else if (needsRestart(state, group)) sendToGroup(state, group, { type: 'suspect' });
}

/** Advances this node's part in the group's migration, as the source or as the target. */
export function settleMigration(state: NodeState, group: GroupState): void {
  const { peer } = state;
  // `undefined` means that there is no current statement of the peer to act on.
  const peerOwnership = peer.presence === 'up' && peer.fresh ? peerStatementOf(state, group)?.ownership : undefined;
  if (isMigrating(group.ownership)) return settleSource(state, group, peerOwnership);
  // The peer has acknowledged the end of the migration, so it now holds or stops whatever arrived there.
  if (group.isSentToPeer === true && peerOwnership !== undefined && (peer.report?.ack ?? 0) >= group.withdrawnAtVersion)
    group.isSentToPeer = false;
  settleTarget(state, group, peerOwnership);
}

/**
 * Advances the migration on the source. The event `stay` cancels it before anything has begun, `leave` runs
 * `migrate_to`, and `moved` stops what is left here once the peer runs the resource, has refused it or is gone.
 */
function settleSource(state: NodeState, group: GroupState, peerOwnership: OwnershipState | undefined): void {
  const { report, presence } = state.peer;
  // `starting` counts too, because the target reports it while `migrate_from` runs.
  const peerCanReceive = (peerOwnership === 'stopped' || peerOwnership === 'starting') && report?.stage === 'member';
  // The current incarnation of the peer must have acknowledged it, because another one would not expect the resource.
  const peerHasAcknowledged = peerOwnership !== undefined && (report?.ack ?? 0) >= group.offeredAtVersion;
  if (group.snapshot.value === 'migrating') {
    if (!peerCanReceive) sendToGroup(state, group, { type: 'stay' });
    else if (peerHasAcknowledged) {
      group.isSentToPeer = true;
      sendToGroup(state, group, { type: 'leave' });
    }
  } else if (group.snapshot.value === 'migrated' && (presence !== 'up' || (peerHasAcknowledged && !peerCanReceive)))
    sendToGroup(state, group, { type: 'moved' });
}

function settleTarget(state: NodeState, group: GroupState, peerOwnership: OwnershipState | undefined): void {
  const wasArriving = group.isArriving === true;
  const isArriving = isMigrating(peerOwnership);
  if (group.ownership === 'stopped' && peerOwnership === 'migrated') {
    // The gate accepts the source's state `migrated` as evidence for `migrate_from`, which the event `arrive` runs.
    const permit = permitArrival(factsFor(state, group));
    if (permit.ok) startGroup(state, group, 'arrive', permit.value);
  }
  if (wasArriving !== isArriving) group.isArriving = isArriving;
  // The effect `keep` adds the resource to the agent host's inventory without calling an agent. That is needed because
  // the guardian stops only what is in the inventory.
  if (isArriving && !wasArriving && group.ownership === 'stopped')
    state.effects.push({ type: 'keep', operations: [operationFor(state, group, 0, 'start')] });
  // The migration has ended without an arrival. The resource may be here anyway, so it is stopped.
  if (wasArriving && !isArriving && group.ownership === 'stopped') sendToGroup(state, group, { type: 'suspect' });
}
