/**
 * Demands the fencing of a peer that is in contact, but too sick to stop its resources. By S6 (no needless fencing), the
 * peer itself must report the sickness. It need not write or run anything. Two sick nodes never fence each other.
 */
import { actionableSymptom, reliefAttribute } from '../../health/report.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { canAttempt, isFencingForbidden } from './power.ts';
import { canResetByWatchdog } from './self-reset.ts';

export const canFenceLivePeer = (state: NodeState): boolean =>
  needsProof(state) && !isFencingForbidden(state) && (canAttempt(state) || canResetByWatchdog(state));

export function settleSickPeer(state: NodeState): void {
  if (isDemanded(state)) state.fencing.fencesSickPeer = true;
  else if (state.fencing.fencesSickPeer) state.fencing.fencesSickPeer = undefined;
}

function isDemanded(state: NodeState): boolean {
  const { fencing, peer, attributes } = state;
  if (peer.presence !== 'up' || stageOf(state) !== 'member') return false;
  // A cancelled attempt could still cut the power, and its proof would be lost. A proof ends the peer's reports.
  if (fencing.fencesSickPeer && !['idle', 'waiting'].includes(fencePhaseOf(fencing))) return true;
  return (
    peer.fresh &&
    attributes.hidden.get(reliefAttribute)?.includes('fence') === true &&
    attributes.incoming.generation === peer.generation &&
    actionableSymptom(attributes.peerHidden, attributes.hidden) !== undefined &&
    canFenceLivePeer(state)
  );
}
