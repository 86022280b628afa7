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
import { factsFor, statementOf } from '../holdings/facts.ts';
import { evidenceForArrival } from '../holdings/gate.ts';
import { isHeld, isMigrating, type OwnershipState } from '../holdings/letters.ts';
import type { Report } from '../holdings/report-state.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { operationFor, sendToGroup, startGroup } from './groups.ts';

/** Held, or on its way here: nobody has started that here, and it may arrive at any moment. */
export const mayRunHere = ({ ownership, isComing }: GroupState): boolean => isHeld(ownership) || isComing === true;

/** Most of the time nothing does, of hundreds. */
export const isMoving = ({ ownership, isAway, isComing }: GroupState): boolean =>
  ownership === 'migrating' || ownership === 'migrated' || isAway === true || isComing === true;

export const isPeerMoving = ({ peer: { report } }: NodeState): boolean =>
  report !== undefined && anyMoves(report.groups);

const anyMoves = derived((groups: Report['groups']) => groups.some(({ ownership }) => isMigrating(ownership)));

export function settleMigration(state: NodeState, group: GroupState): void {
  const { peer } = state;
  const theirs = peer.presence === 'up' && peer.fresh ? statementOf(state, group)?.ownership : undefined;
  if (isMigrating(group.ownership)) return settleSource(state, group, theirs);
  // It has read that this is over: what is there it holds, or stops.
  if (group.isAway === true && theirs !== undefined && (peer.report?.ack ?? 0) >= group.withdrawnAtVersion)
    group.isAway = false;
  settleTarget(state, group, theirs);
}

/** It goes on only as long as the other node can take it in. */
function settleSource(state: NodeState, group: GroupState, theirs: OwnershipState | undefined): void {
  const { report, presence } = state.peer;
  const isWelcome = (theirs === 'stopped' || theirs === 'starting') && report?.stage === 'member';
  // Read by the present incarnation of the peer: another one would not look for it.
  const isKnown = theirs !== undefined && (report?.ack ?? 0) >= group.offeredAtVersion;
  if (group.snapshot.value === 'migrating') {
    if (!isWelcome) sendToGroup(state, group, { type: 'stay' });
    else if (isKnown) {
      group.isAway = true;
      sendToGroup(state, group, { type: 'leave' });
    }
  } else if (group.snapshot.value === 'migrated' && (presence !== 'up' || (isKnown && !isWelcome)))
    sendToGroup(state, group, { type: 'moved' });
}

function settleTarget(state: NodeState, group: GroupState, theirs: OwnershipState | undefined): void {
  const wasComing = group.isComing === true;
  const isComing = isMigrating(theirs);
  if (group.ownership === 'stopped' && theirs === 'migrated') {
    const evidence = evidenceForArrival(factsFor(state, group));
    if (evidence.ok) startGroup(state, group, evidence.value, 'arrive');
  }
  if (wasComing !== isComing) group.isComing = isComing;
  // A guardian lets go only of what it knows.
  if (isComing && !wasComing && group.ownership === 'stopped')
    state.effects.push({ type: 'keep', operations: [operationFor(state, group, 0, 'start')] });
  // Taken in it is ours; otherwise it may be here, and nobody has seen it.
  if (wasComing && !isComing && group.ownership === 'stopped') sendToGroup(state, group, { type: 'suspect' });
}
