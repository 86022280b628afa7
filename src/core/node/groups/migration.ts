/**
 * Live migration, from the letters of both nodes and without a message that could be lost:
 *
 *   source                          target
 *   m  it is about to come   ---->  whatever comes here from now on is held here
 *   (has read that)          <----
 *   migrate_to, then a       ---->  migrate_from, letter s, then r
 *   stops what is left, -    <----
 *
 * Where it does not come to its end both stop it, and it is started anew by somebody whom the gate permits that. Until that is
 * settled the target treats it as its own: it keeps the parameters that it runs with, and does not leave.
 */
import { derived } from '../../base/derived.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { evidenceForArrival } from '../ownership/gate.ts';
import { isHeld, isMigrating, type OwnershipState } from '../ownership/ownership-state.ts';
import type { Report } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import { operationFor, sendToGroup, startGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';

/** Held, or on its way here: nobody has started that here, and it may arrive at any moment. */
export const mayRunHere = ({ ownership, isArriving }: GroupState): boolean => isHeld(ownership) || isArriving === true;

/** Most of the time nothing does, of hundreds. */
export const isInMigration = ({ ownership, isSentToPeer, isArriving }: GroupState): boolean =>
  ownership === 'migrating' || ownership === 'migrated' || isSentToPeer === true || isArriving === true;

export const isPeerMigrating = ({ peer: { report } }: NodeState): boolean =>
  report !== undefined && anyMigrates(report.groups);

const anyMigrates = derived((groups: Report['groups']) => groups.some(({ ownership }) => isMigrating(ownership)));

export function settleMigration(state: NodeState, group: GroupState): void {
  const { peer } = state;
  const peerOwnership = peer.presence === 'up' && peer.fresh ? peerStatementOf(state, group)?.ownership : undefined;
  if (isMigrating(group.ownership)) return settleSource(state, group, peerOwnership);
  // It has read that this is over: what is there it holds, or stops.
  if (group.isSentToPeer === true && peerOwnership !== undefined && (peer.report?.ack ?? 0) >= group.withdrawnAtVersion)
    group.isSentToPeer = false;
  settleTarget(state, group, peerOwnership);
}

/** It goes on only as long as the other node can take it in. */
function settleSource(state: NodeState, group: GroupState, peerOwnership: OwnershipState | undefined): void {
  const { report, presence } = state.peer;
  const peerCanReceive = (peerOwnership === 'stopped' || peerOwnership === 'starting') && report?.stage === 'member';
  // Read by the present incarnation of the peer: another one would not look for it.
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
    const evidence = evidenceForArrival(factsFor(state, group));
    if (evidence.ok) startGroup(state, group, evidence.value, 'arrive');
  }
  if (wasArriving !== isArriving) group.isArriving = isArriving;
  // A guardian lets go only of what it knows.
  if (isArriving && !wasArriving && group.ownership === 'stopped')
    state.effects.push({ type: 'keep', operations: [operationFor(state, group, 0, 'start')] });
  // Taken in it is ours; otherwise it may be here, and nobody has seen it.
  if (wasArriving && !isArriving && group.ownership === 'stopped') sendToGroup(state, group, { type: 'suspect' });
}
