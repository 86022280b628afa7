/**
 * Haresources mode: applies the rules of core/checks/standing.ts to the groups that run on this node. checks.ts moves
 * groups by these verdicts, and the failback in handover.ts leaves out those that the checks hold back.
 */

import { readCheckReport, stateAttribute } from '../../checks/report.ts';
import { isUnfit, shouldLeave, standingOf, troubleText } from '../../checks/standing.ts';
import { placementOn } from '../../health/placement.ts';
import { hasRecords } from '../attributes/unit-records.ts';
import type { GroupState } from '../groups/group-state.ts';
import { dataSideOf } from '../groups/withheld.ts';
import type { NodeState } from '../state.ts';

export type CheckVerdict =
  | { readonly kind: 'leave'; readonly cause: string }
  /** `wait`: the peer is unfit for now. `stay`: the group has `preempt=no`, or its data is here. `free`: the checks do not object to a move. */
  | { readonly kind: 'wait' | 'stay' | 'free' };

/** Returns undefined if neither node has checks, neither host is sick, and no unit has a record. */
export function checkVerdicts(state: NodeState): ((group: GroupState) => CheckVerdict) | undefined {
  const own = readCheckReport(state.attributes.own);
  const theirs = readCheckReport(state.attributes.peer);
  const { hidden, peerHidden } = state.attributes;
  const sickness = placementOn(hidden, peerHidden);
  if (sickness?.kind === 'leave') return () => ({ kind: 'leave', cause: sickness.cause });
  const isPeerSick = placementOn(peerHidden, hidden) !== undefined;
  if (own === undefined && theirs === undefined && !isPeerSick && !hasRecords(state.attributes)) return undefined;
  // The first keepalives of a peer carry only its plain attributes. They show that its report is still to come.
  const isAwaited =
    theirs === undefined &&
    [...(own?.checks.keys() ?? [])].some((name) => state.attributes.peer.has(stateAttribute(name)));
  return (line) => {
    const { key } = line;
    const dataSide = dataSideOf(state, line);
    if (dataSide === 'self') return { kind: 'stay' };
    if (dataSide === 'peer' && !isPeerSick && line.wasMovedByCommand !== true)
      return { kind: 'leave', cause: `only ${state.options.peer} has its current data` };
    const group = { names: [key], isDefault: true };
    const [here, there] = [standingOf(own, group, true), standingOf(theirs, group, false)];
    // A peer that publishes no checks is not known to be any better.
    if (theirs !== undefined && !isPeerSick && shouldLeave(here, there))
      return { kind: 'leave', cause: troubleText(here, state.options.self) };
    if (!here.preempts) return { kind: 'stay' };
    return { kind: isAwaited || isPeerSick || isUnfit(there, here) ? 'wait' : 'free' };
  };
}

/** Returns the groups that may fail back now. Those that have to wait are noted, and checks.ts returns them later. */
export function withoutHeldBack(state: NodeState, groups: readonly GroupState[]): readonly GroupState[] {
  const verdictOf = checkVerdicts(state);
  if (verdictOf === undefined) return groups;
  for (const group of groups) if (verdictOf(group).kind === 'wait') checkMovesOf(state).owed.add(group.key);
  return groups.filter((group) => ['free', 'leave'].includes(verdictOf(group).kind));
}

export function checkMovesOf(state: NodeState): NonNullable<NodeState['checkMoves']> {
  state.checkMoves ??= { owed: new Set(), askAgainUs: new Map() };
  return state.checkMoves;
}
