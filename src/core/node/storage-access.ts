/**
 * The questions that the rules for starts, probes, fencing and the status ask about storage fencing. A storage device
 * takes away a node's access to the shared disks, and leaves the node running. Unfencing (fencing/unfencing.ts) gives a
 * node that access, and is run on the node itself. An own device is one that acts on this node.
 */

import { crmResource } from '../config/crm-configuration.ts';
import { isFencingDisabled } from './fencing/policy.ts';
import type { OwnDevice } from './fencing/unfencing-state.ts';
import type { NodeState } from './state.ts';

export const ownStorageDevices = ({ fencing }: NodeState): OwnDevice[] =>
  [...(fencing.unfencing?.devices.values() ?? [])].filter(({ kind }) => kind === 'storage');

/** Returns whether the device, or every part of a level that can prove anything, only cuts the peer's storage off. */
export function cutsOnlyStorage(state: NodeState, name: string): boolean {
  const device = state.options.fencing?.devices.find((candidate) => candidate.name === name);
  if (device === undefined) return false;
  // The metadata of an agent applies to all devices of its type.
  const types = ownStorageDevices(state).map(({ type }) => type);
  return device.cutsOnlyStorage === true || device.type.split('+').every((type) => types.includes(type));
}

/** A node without access to the storage must not take it from the peer, or neither would have it. */
export const hasStorageAccess = (state: NodeState): boolean =>
  ownStorageDevices(state).every(({ hasAccess }) => hasAccess);

/** An explicit `requires` other than `unfencing` exempts a resource. */
export const requiresUnfencing = (state: NodeState, key: string): boolean =>
  crmResource(state.options.crm, key)?.skipsUnfencing !== true && !isUnfencingWaived(state);

/** With `stonith-enabled=false`, a start waits only for an unfencing that can be expected to succeed. */
const isUnfencingWaived = (state: NodeState): boolean =>
  isFencingDisabled(state.options) &&
  (state.peer.presence !== 'up' || (failedUnfencing(state) ?? failedUnfencingAtPeer(state)) !== undefined);

/** Returns whether the group must not start here yet. */
export function awaitsUnfencing(state: NodeState, key: string): boolean {
  const { unfencing, proof } = state.fencing;
  if (unfencing === undefined) return false;
  // The nodes may have cut each other off at the same moment, so the winner first makes sure of its own access.
  const checkedAfterUs = proof?.by === 'device' && cutsOnlyStorage(state, proof.name) ? proof.confirmedUs : 0;
  // Nearly every unidentified agent is a power device, so a takeover does not wait for its metadata.
  const isTakeover = proof !== undefined || state.peer.presence === 'silent' || state.peer.presence === 'left';
  const isReady = ({ kind, isUnfenced, askedUs }: OwnDevice): boolean =>
    kind === 'storage' ? isUnfenced && askedUs >= checkedAfterUs : kind !== 'unidentified' || isTakeover;
  return ![...unfencing.devices.values()].every(isReady) && requiresUnfencing(state, key);
}

/**
 * Returns whether the peer has only been cut off from the storage, and its lease has yet to end. A pair with a witness
 * waits for that, because the peer keeps its addresses and services until then.
 */
export function awaitsEndOfLease(state: NodeState): boolean {
  const { lease, fencing } = state;
  if (lease === undefined || lease.peerEndedBy !== undefined || fencing.proof?.by !== 'device') return false;
  return lease.ability !== 'none' && lease.ability !== 'unbound' && cutsOnlyStorage(state, fencing.proof.name);
}

/**
 * Returns whether the group's probe waits for the unfencing. After a failed unfencing it does not, because the peer
 * cannot start a group that this node has not probed.
 */
export function defersProbe(state: NodeState, key: string): boolean {
  const stage = state.membership.value;
  if (stage !== 'joining' && stage !== 'member') return false;
  if (state.fencing.unfencing?.wasFenced === true || failedUnfencing(state) !== undefined) return false;
  return awaitsUnfencing(state, key) && !state.groups.some(({ ownership }) => ownership === 'stopFailed');
}

/** Returns the name of an own device whose `on` has failed. */
export function failedUnfencing({ fencing }: NodeState): string | undefined {
  for (const [name, { failure }] of fencing.unfencing?.devices ?? []) if (failure !== undefined) return name;
  return undefined;
}

/** Returns whether the peer has reported that it is not unfenced, and so could start nothing. */
export const isPeerAwaitingUnfencing = ({ fencing, peer }: NodeState): boolean =>
  peer.presence === 'up' && fencing.unfencing?.peerUnfencing !== undefined;

/** Returns the name of the device with which the peer's unfencing has failed. */
export const failedUnfencingAtPeer = (state: NodeState): string | undefined =>
  isPeerAwaitingUnfencing(state) ? /^failed (.+)$/.exec(state.fencing.unfencing?.peerUnfencing ?? '')?.[1] : undefined;
