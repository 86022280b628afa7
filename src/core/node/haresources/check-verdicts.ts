/**
 * Haresources mode: applies the arbiter's placements to the groups that run on this node. checks.ts moves
 * groups by these verdicts, and the failback in handover.ts leaves out those that the checks hold back.
 */

import { checkListAttribute, readCheckReport, stateAttribute } from '../../checks/report.ts';
import { standingOf } from '../../checks/standing.ts';
import { hasRecords } from '../attributes/unit-records.ts';
import type { GroupState } from '../groups/group-state.ts';
import { dataSideOf } from '../groups/withheld.ts';
import { placementsIn } from '../recovery/placement.ts';
import { serviceOf } from '../recovery/services.ts';
import type { NodeState } from '../state.ts';

export type CheckVerdict =
  | { readonly kind: 'leave'; readonly cause: string }
  /** `wait`: the peer is unfit for now. `delay`: a failback that is due comes later. `stay`: the group has `preempt=no`, or its data is here. `free`: the checks do not object to a move. */
  | { readonly kind: 'wait' | 'delay' | 'stay' | 'free' };

/** Returns undefined if this node has no checks, nothing is in trouble, and no unit has a record. */
export function checkVerdicts(state: NodeState): ((group: GroupState) => CheckVerdict) | undefined {
  const { attributes, options } = state;
  const [own, placementOf] = [readCheckReport(attributes.own), placementsIn(state)];
  if (own === undefined && placementOf === undefined && !hasRecords(attributes)) return undefined;
  // The first keepalives of a peer carry only its plain attributes. They show that its report is still to come.
  const isAwaited =
    !attributes.peer.has(checkListAttribute) &&
    [...(own?.checks.keys() ?? [])].some((name) => attributes.peer.has(stateAttribute(name)));
  return (line) => {
    const service = serviceOf(state, line.key);
    if (service === undefined) return { kind: 'free' };
    const [here, there] = [placementOf?.(service, 'self'), placementOf?.(service, 'peer')];
    const dataSide = dataSideOf(state, line);
    if (here?.kind === 'leave' && (here.source === 'host' || dataSide !== 'self')) return { ...here, kind: 'leave' };
    if (dataSide === 'self' || (there?.source === 'ledger' && line.wasMovedByCommand)) return { kind: 'stay' };
    if (dataSide === 'peer' && there?.source !== 'host' && line.wasMovedByCommand !== true)
      return { kind: 'leave', cause: `only ${options.peer} has its current data` };
    if (!standingOf(own, service, true).preempts) return { kind: 'stay' };
    if (there?.source === 'delay' && !isAwaited) return { kind: 'delay' };
    return { kind: isAwaited || there !== undefined ? 'wait' : 'free' };
  };
}

/** Returns the groups that may fail back now. Those that have to wait are noted, and checks.ts returns them later. */
export function withoutHeldBack(state: NodeState, groups: readonly GroupState[]): readonly GroupState[] {
  const verdictOf = checkVerdicts(state);
  if (verdictOf === undefined) return groups;
  for (const group of groups)
    if (['wait', 'delay'].includes(verdictOf(group).kind)) checkMovesOf(state).owed.add(group.key);
  return groups.filter((group) => ['free', 'leave'].includes(verdictOf(group).kind));
}

export function checkMovesOf(state: NodeState): NonNullable<NodeState['checkMoves']> {
  state.checkMoves ??= { owed: new Set(), askAgainUs: new Map() };
  return state.checkMoves;
}
