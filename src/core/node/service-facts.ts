/** Finds out whether this node could serve with the witness's vote. If not, it abstains (core/lease/abstention.ts). */
import { firstService } from '../config/resources/services.ts';
import type { Obstacle, ServiceFacts } from '../lease/events.ts';
import { hasEnabledDevices } from './fencing/policy.ts';
import { acceptsUnenforced } from './fencing/witness.ts';
import { isKnownToRun, isUnmanaged } from './groups/maintenance.ts';
import { isHeld } from './ownership/ownership-state.ts';
import { mayRunUnmanagedAtPeer } from './ownership/unmanaged-at-peer.ts';
import { isCutOff } from './ping/carrier-view.ts';
import { type NodeState, stageOf } from './state.ts';

export function serviceFacts(state: NodeState): ServiceFacts {
  const held = state.groups.filter(({ ownership }) => isHeld(ownership));
  const active = held.filter((group) => group.probe === undefined || isKnownToRun(group));
  const isIdle = active.length === 0;
  const configuration = state.options.crm?.digest ?? '';
  return {
    isIdle,
    mayWriteData: firstService(active.map((group) => group.configuration)) !== undefined,
    configuration,
    // A peer that has shut down needs no vote.
    obstacle: isIdle && state.peer.presence !== 'left' ? obstacleOf(state) : undefined,
    placementInput: isIdle && state.crm !== undefined ? `${configuration} ${ownInput(state)}` : '',
  };
}

function ownInput({ attributes, crm }: NodeState): string {
  return JSON.stringify([[...attributes.own], crm?.failures, crm?.carriers, crm?.shutdownLocks]);
}

function obstacleOf(state: NodeState): Obstacle | undefined {
  const { groups, options } = state;
  if (stageOf(state) !== 'member' && stageOf(state) !== 'joining') return { reason: 'membership' };
  if (options.awaitsCib === true) return { reason: 'configuration' };
  if (groups.length === 0) return undefined;
  if (isCutOff(state)) return { reason: 'carrier' };
  // A peer that is still heard is not fenced.
  const canFence = hasEnabledDevices(options) && state.peer.presence !== 'up';
  if (!canFence && lacksEnforcement(state)) return { reason: 'enforcement' };
  const managed = groups.filter((group) => !isUnmanaged(state, group));
  if (managed.every((group) => !canFence && mayRunUnmanagedAtPeer(state, group))) return { reason: 'maintenance' };
  if (hasNoPlace(state)) return { reason: 'placement', untilUs: state.crm?.recheckAtUs };
  return managed.every(({ ownership }) => ownership === 'startFailed') && state.crm === undefined
    ? { reason: 'failures' }
    : undefined;
}

function lacksEnforcement(state: NodeState): boolean {
  const { lease, fencing, peer, groups } = state;
  if (lease?.ability !== 'none' || acceptsUnenforced(state)) return false;
  // These permit a start without the end of the peer's lease.
  return fencing.proof === undefined && peer.guardian?.certain !== true && !groups.some(({ isShared }) => isShared);
}

/** Returns whether the scheduler starts nothing here, although it could take over and some resource should run. */
function hasNoPlace({ crm, options, lease, fencing, peer }: NodeState): boolean {
  if (crm === undefined || lease?.isValid !== true || !lease.hasVote) return false;
  if (fencing.proof === undefined && (peer.guardian?.certain !== true || peer.guardian.holds.length > 0)) return false;
  const isAnswered = crm.plan === undefined && crm.pendingQuestion === undefined && crm.settledBasis !== '';
  return isAnswered && options.crm?.resources.some(({ isDisabled }) => isDisabled !== true) === true;
}
