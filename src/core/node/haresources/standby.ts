/**
 * The rules for a node in lasting standby (`pairbeat standby`). It stops its groups, starts none, and offers the peer
 * each group that runs nowhere. These are ordinary offers, so the gate is unchanged and an earlier release accepts them.
 */

import type { Problem } from '../../base/result.ts';
import { sendToGroup, stopGroup } from '../groups/group-driver.ts';
import { type GroupState, isListSettled } from '../groups/group-state.ts';
import { isInHandover } from '../groups/handover-phase.ts';
import { dataSideOf, startableResources } from '../groups/withheld.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isStepFull } from '../pace.ts';
import { isInStandby, isPeerInStandby } from '../standby-state.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { isReady } from './carrier.ts';
import { holdAfterBoot } from './checks.ts';
import { askStandby } from './handover.ts';
import { answerTakeover } from './takeover.ts';

export function setLastingStandby(state: NodeState, isOn: boolean, who: string): Problem | undefined {
  const { self: node, peer } = state.options;
  if (!traitsOf(state).storesOwnStandby) return { code: 'standby-in-cib', fields: {} };
  if (isOn === isInStandby(state)) return undefined;
  if (isOn && isHeartbeat3Peer(state)) return { code: 'peer-lacks-standby', fields: { peer } };
  state.standby = isOn;
  const message = { code: isOn ? 'standby-begun' : 'standby-ended', fields: { node, who } };
  state.effects.push({ type: 'log', level: 'notice', message });
  if (!isOn) return undefined;
  answerTakeover(state, { code: 'node-in-standby', fields: { node } });
  // A handover runs the hooks and appears in the timeline. `settleInStandby` stops whatever it leaves behind.
  askStandby(state, 'all', 'standby', undefined);
  return undefined;
}

/** Such a peer can join after the standby began. Its failed group would otherwise stay down until a cleanup. */
export function endStandbyForAbandonedGroup(state: NodeState): void {
  const { peer, options } = state;
  if (!isInStandby(state) || peer.presence !== 'up' || !peer.fresh || peer.report?.abandonsGroup !== true) return;
  state.standby = false;
  const message = { code: 'standby-ended-for-peer', fields: { node: options.self, peer: options.peer } };
  state.effects.push({ type: 'log', level: 'warning', message });
}

/** Replaces the start of a group while this node is in standby. */
export function settleInStandby(state: NodeState, group: GroupState): void {
  if (group.ownership === 'stopped' && needsStandingOffer(state, group)) sendToGroup(state, group, { type: 'offer' });
  if (group.ownership !== 'running' || group.unmanaged !== undefined || !state.hostReady) return;
  if (!isInHandover(state, group.key) && !isStepFull(state)) stopGroup(state, group, 'offered');
}

/**
 * Returns whether the group waits for the peer to start it. The offer lasts no longer than that, because a reload
 * probes, renames and removes only stopped groups, and a handover ends only when its offers have.
 */
export function needsStandingOffer(state: NodeState, group: GroupState): boolean {
  const needsPeer =
    isInStandby(state) ||
    holdAfterBoot(state, group) === 'offer' ||
    (dataSideOf(state, group) === 'peer' && startableResources(state, group).length === 0);
  if (!needsPeer || isPeerInStandby(state) || !isReady(state) || isInHandover(state, group.key)) return false;
  if (group.wanted === undefined || group.isNew === true || !isListSettled(group)) return false;
  return peerStatementOf(state, group)?.ownership === 'stopped';
}
