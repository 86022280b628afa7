/** Finds out whether this node could serve with the witness's vote. If not, it abstains (core/lease/abstention.ts). */

import { crmResource } from '../config/crm-configuration.ts';
import { firstService } from '../config/resources/services.ts';
import type { Obstacle, ServiceFacts } from '../lease/events.ts';
import { hasEnabledDevices } from './fencing/policy.ts';
import { acceptsUnenforced } from './fencing/witness.ts';
import type { GroupState } from './groups/group-state.ts';
import { isKnownToRun, isUnmanaged } from './groups/maintenance.ts';
import { isPassiveInstance, settlingUs } from './groups/passive-instance.ts';
import { isHeld } from './ownership/ownership-state.ts';
import { mayRunUnmanagedAtPeer } from './ownership/unmanaged-at-peer.ts';
import { isCutOff } from './ping/carrier-view.ts';
import { type NodeState, stageOf } from './state.ts';
import { traitsOf } from './traits.ts';

export function serviceFacts(state: NodeState): ServiceFacts {
  const held = state.groups.filter(({ ownership }) => isHeld(ownership));
  const active = held.filter((group) => group.probe === undefined || isKnownToRun(group));
  const serving = active.filter((group) => !isPassiveInstance(state, group));
  const isIdle = serving.length === 0;
  const configuration = state.options.crm?.digest ?? '';
  return {
    isIdle,
    mayWriteData: firstService(serving.map((group) => group.configuration)) !== undefined,
    configuration,
    hasFencedPeer: state.fencing.history.some(({ outcome }) => outcome === 'confirmed'),
    // A peer that has shut down needs no vote.
    obstacle: isIdle && state.peer.presence !== 'left' ? obstacleBeside(state, active) : undefined,
    placementInput: isIdle ? traitsOf(state).placementInput(state) : '',
  };
}

/** The end of the lease stops the passive `instances`, which is worthwhile only if something else should run. */
function obstacleBeside(state: NodeState, instances: readonly GroupState[]): Obstacle | undefined {
  const obstacle = obstacleOf(state);
  if (obstacle?.reason !== 'placement' || instances.length === 0) return obstacle;
  const isWanted = (group: GroupState): boolean =>
    !isPassiveInstance(state, group) && crmResource(state.options.crm, group.key)?.isDisabled !== true;
  return state.groups.some(isWanted) ? { reason: 'placement', settlingUs: settlingUs(state, instances) } : undefined;
}

function obstacleOf(state: NodeState): Obstacle | undefined {
  const { groups, options } = state;
  if (stageOf(state) !== 'member' && stageOf(state) !== 'joining') return { reason: 'membership' };
  if (options.awaitsCib === true) return { reason: 'configuration' };
  if (groups.length === 0) return undefined;
  if (isCutOff(state)) return { reason: 'carrier' };
  // A peer that is still heard is fenced only once, and only for lack of enforcement.
  const fencesHeardPeer = state.lease?.ability === 'none' && state.fencing.unresponsivePeer !== 'fenced';
  const canFence = hasEnabledDevices(options) && (state.peer.presence !== 'up' || fencesHeardPeer);
  if (!canFence && lacksEnforcement(state)) return { reason: 'enforcement' };
  const managed = groups.filter((group) => !isUnmanaged(state, group));
  if (managed.every((group) => !canFence && mayRunUnmanagedAtPeer(state, group))) return { reason: 'maintenance' };
  return traitsOf(state).obstacleToServing(state);
}

function lacksEnforcement(state: NodeState): boolean {
  const { lease, fencing, peer, groups } = state;
  if (lease?.ability !== 'none' || acceptsUnenforced(state)) return false;
  // These permit a start without the end of the peer's lease.
  return fencing.proof === undefined && peer.guardian?.certain !== true && !groups.some(({ isShared }) => isShared);
}
