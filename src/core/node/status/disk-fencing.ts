/**
 * Adds what SBD and storage fencing mean for the protection state (protection.ts). An SBD device is only as good as the
 * `sbd` daemon of its target. A storage device protects the shared disks, but cannot take an address from a node.
 */
import { isFencingDisabled } from '../fencing/policy.ts';
import { sbdObstacleAtPeer, sbdObstacleOf } from '../fencing/sbd.ts';
import { isAddress } from '../groups/is-address.ts';
import type { NodeState } from '../state.ts';
import { cutsOnlyStorage, failedUnfencing, failedUnfencingAtPeer } from '../storage-access.ts';

interface Reason {
  readonly code: string;
  readonly fields: Record<string, string>;
}

/** Returns why the SBD device with which `node` would fence `other` cannot be used. */
export function sbdWeakness(state: NodeState, device: string, node: string, other: string): Reason | undefined {
  const obstacle = node === state.options.self ? sbdObstacleOf(state, device) : sbdObstacleAtPeer(state, device);
  return obstacle && { code: `protection-fence-sbd-${obstacle}`, fields: { node, other, device } };
}

/** Returns the failed unfencing that keeps `node` from starting resources. */
export function unfencingWeakness(state: NodeState, node: string): Reason | undefined {
  if (isFencingDisabled(state.options)) return undefined;
  const device = node === state.options.self ? failedUnfencing(state) : failedUnfencingAtPeer(state);
  return device === undefined ? undefined : { code: 'protection-fence-not-unfenced', fields: { node, device } };
}

/** Returns the state of a pair whose devices work, if a takeover may follow from storage fencing alone. */
export function storageProtection(
  state: NodeState,
): (Reason & { readonly state: 'PROTECTED' | 'UNPROTECTED' }) | undefined {
  const device =
    state.options.fencing?.devices.find(({ name }) => cutsOnlyStorage(state, name))?.name ?? storageDeviceOfPeer(state);
  if (device === undefined) return undefined;
  return state.groups.some(({ configuration }) => configuration.resources.some(isAddress))
    ? { state: 'UNPROTECTED', code: 'protection-storage-not-addresses', fields: { device } }
    : { state: 'PROTECTED', code: 'protection-storage', fields: { device } };
}

/** Returns the device that the peer reports, if this node unfences itself with it. */
function storageDeviceOfPeer({ fencing: { peerReport, unfencing } }: NodeState): string | undefined {
  if (peerReport === undefined || peerReport.ability === 'untold') return undefined;
  return unfencing?.devices.get(peerReport.device)?.kind === 'storage' ? peerReport.device : undefined;
}
