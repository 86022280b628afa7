/** Decides when a pair from `pairbeat init` turns `stonith-enabled` on: as soon as it can then still fail over. */
import type { PermanentChange } from '../../core/node/clients/script-messages.ts';
import { ownFencingReport } from '../../core/node/fencing/pair-rule.ts';
import { wrongOutletOfPair } from '../../core/node/fencing/wrong-outlet.ts';
import type { NodeState } from '../../core/node/state.ts';
import { protectionOf } from '../../core/node/status/protection.ts';
import { fencingWhenReady } from '../../protocol/fencing-when-ready.ts';

/** The second change makes a later `stonith-enabled=false` last. */
export const fencingChanges: readonly PermanentChange[] = [
  { name: 'stonith-enabled', value: 'true' },
  { ...fencingWhenReady, value: 'false' },
];

/** Only the node whose name sorts first commits the change. */
export function shouldEnableFencing(node: NodeState): boolean {
  const { options, peer, fencing } = node;
  if (options.fencing === undefined || options.self > options.peer || peer.presence !== 'up') return false;
  const haveDevices = ownFencingReport(node).ability === 'works' && fencing.peerReport?.ability === 'works';
  return (haveDevices && wrongOutletOfPair(node) === undefined) || protectionOf(node, []).state === 'PROTECTED';
}
