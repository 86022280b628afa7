/** Finds the peer's copy of a resource that runs here too, and applies an explicit `multiple-active=stop_start`. */

import { crmResource } from '../../config/crm-configuration.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { type GroupStatement, isFoundRunning } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';

/** Returns the peer's statement about the group or, if the peer holds one instead, about a role that excludes it. */
export function peerCopyOf(state: NodeState, group: GroupState): GroupStatement | undefined {
  const same = peerStatementOf(state, group);
  const { exclusiveWith } = group.configuration;
  if (exclusiveWith === undefined) return same;
  const statements = [same, ...exclusiveWith.map((key) => peerStatementOf(state, { key }))];
  return statements.find((statement) => statement !== undefined && isHeld(statement.ownership)) ?? same;
}

/** Returns whether the peer has found a second copy, and the configuration asks that both are stopped then. */
export function mustStopBothCopies(state: NodeState, group: GroupState): boolean {
  if (crmResource(state.options.crm, group.key)?.stopsBothCopies !== true) return false;
  if (group.isShared || group.unmanaged !== undefined || isUnmanaged(state, group)) return false;
  return state.peer.presence === 'up' && state.peer.fresh && isFoundRunning(peerCopyOf(state, group)?.probeResult);
}

/** Marks a running group for stopping if both copies must stop. The scheduler then starts it on one node. */
export function settleSecondCopy(state: NodeState, group: GroupState): void {
  if (group.ownership !== 'running' || !mustStopBothCopies(state, group)) return;
  const fields = { group: group.key, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-released', fields } });
  sendToGroup(state, group, { type: 'suspect' });
}
