/**
 * Decides when a pair from `pairbeat init` turns `stonith-enabled` on: as soon as it can then still fail over. While
 * fencing is off, keepalives say nothing about devices. So the first node notes its own in the CIB, and the second decides.
 */
import type { PermanentChange } from '../../core/node/clients/script-messages.ts';
import { ownFencingReport } from '../../core/node/fencing/pair-rule.ts';
import type { NodeState } from '../../core/node/state.ts';
import { protectionOf } from '../../core/node/status/protection.ts';
import { fencingWhenReady } from '../../protocol/fencing-when-ready.ts';

const { option, set, name, firstDevice } = fencingWhenReady;

/** The second change makes a later `stonith-enabled=false` last. */
export const enablingChanges: readonly PermanentChange[] = [
  { name: option, value: 'true' },
  { set, name, value: 'false' },
];

function hasWorkingDevice(node: NodeState): boolean {
  const { crm, fencing } = node.options;
  if (crm === undefined || fencing === undefined || node.fencing.wrongOutletAtPeer !== undefined) return false;
  const options = { ...node.options, crm: { ...crm, requiresFencing: true } };
  return ownFencingReport({ ...node, options }).ability === 'works';
}

/** Returns the cluster properties that this node should commit now. */
export function changesTowardsFencing(node: NodeState, firstDeviceWorks: boolean): readonly PermanentChange[] {
  const { options, peer } = node;
  if (peer.presence !== 'up') return [];
  const works = hasWorkingDevice(node);
  if (options.self < options.peer)
    return works === firstDeviceWorks ? [] : [{ set, name: firstDevice, value: String(works) }];
  const hasWitness = options.witness !== undefined && protectionOf(node, []).state === 'PROTECTED';
  return hasWitness || (works && firstDeviceWorks) ? enablingChanges : [];
}
