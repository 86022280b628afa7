/**
 * The state of storage fencing on this node, and the questions that other rules ask of it. unfencing.ts changes it.
 *
 * A storage device takes away a node's access to the shared disks, and leaves the node running. Unfencing gives a node
 * that access, and is run on the node itself. An own device is one that acts on this node.
 */
import type { Microseconds } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import type { NodeState } from '../state.ts';

/** `identify` reads the agent's metadata, `on` unfences this node, and `status` asks whether it has access. */
export type UnfenceAction = 'identify' | 'on' | 'status';

/**
 * `storage` and `power` answer `identify`. `open`: this node has access. `cut`: it has none. `failed`: the agent gave
 * no clear result.
 */
export type UnfenceOutcome = 'storage' | 'power' | 'open' | 'cut' | 'failed';

export interface OwnDevice {
  readonly type: string;
  /** Changes with the device's parameters. */
  readonly version: string;
  /** `unanswered`: the agent has not printed its metadata in time. It counts as `power` until it does. */
  kind: 'unidentified' | 'unanswered' | 'storage' | 'power';
  /** `on` has succeeded with these parameters, and this node has not been fenced since. */
  isUnfenced: boolean;
  /** The device last confirmed that this node has access. */
  hasAccess: boolean;
  /** Why the last `on` failed. */
  failure?: string | undefined;
  request?: { readonly id: number; readonly action: UnfenceAction; readonly askedUs: Microseconds } | undefined;
  /** When the last answered `on` or `status` was requested, and when its answer arrived. */
  askedUs: Microseconds;
  answeredUs: Microseconds;
}

export interface UnfencingState {
  readonly devices: Map<string, OwnDevice>;
  nextRequestId: number;
  /** This node was fenced while it ran, and has not been unfenced since. */
  wasFenced: boolean;
  /** Until this time, the peer may be fencing this node, so its access is checked often. */
  contestedUntilUs: Microseconds;
  /** The peer's last `pbunf`: `pending` or `failed DEVICE`. It is absent while the peer is unfenced. */
  peerUnfencing?: string | undefined;
}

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

/** Only an explicit `requires` other than `unfencing` exempts a resource. */
export const requiresUnfencing = ({ options }: NodeState, key: string): boolean =>
  crmResource(options.crm, key)?.skipsUnfencing !== true;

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
