/**
 * Recognises storage fencing: a device that takes away a node's access to the shared disks, and leaves the node
 * running. A node gets its access (back) by unfencing, which is the agent's action `on`, run on that node itself.
 *
 * Some agents are known by name, and the CIB can mark a device with `provides=unfencing`. Any other agent may declare
 * unfencing in its metadata, which is known only once the agent has been run.
 */
import type { NodeName } from '../../base/types.ts';
import { isKnownPowerAgent } from './device-times.ts';
import { type FenceDevice, type FenceParameters, fenceKindOf, fenceProgramOf, servesPeer } from './fence-device.ts';
import { noProofReason } from './no-proof.ts';

const storageAgents = ['fence_scsi', 'fence_mpath', 'fence_brocade', 'fence_cisco_mds', 'fence_sanbox2'];

type Described = Pick<FenceDevice, 'type' | 'providesUnfencing'>;

/** Returns whether the configuration alone shows that the device fences storage. */
export const isStorageDevice = ({ type, providesUnfencing }: Described): boolean =>
  fenceKindOf(type) === 'agent' && (providesUnfencing === true || storageAgents.includes(fenceProgramOf(type)));

/** Returns whether the device fences storage, or its metadata may say so. */
export function mayNeedUnfencing(device: Described): boolean {
  const { type } = device;
  if (fenceKindOf(type) !== 'agent' || noProofReason(type) !== undefined) return false;
  return isStorageDevice(device) || !isKnownPowerAgent(fenceProgramOf(type));
}

/**
 * Returns whether a device of ha.cf can act on this node. A fixed key or port belongs to one node, and is the peer's
 * unless the parameters name this node alone.
 */
export function servesSelf(parameters: FenceParameters, self: NodeName, peer: NodeName): boolean {
  if (parameters.form !== 'named' || !servesPeer(parameters, peer, self)) return false;
  const isFixed = ['key', 'plug', 'port'].some((name) => parameters.values[name] !== undefined);
  return !isFixed || !servesPeer(parameters, self, peer);
}
