/**
 * Finds out whether the delay before fencing is needed. The delay keeps two live nodes from fencing each other at the
 * same moment: S5 (one node survives). A peer without power fences nobody, and after a boot it first waits for this
 * node. So the node that would have to wait asks its devices for the peer's power state as soon as the peer is late.
 *
 * The answer only ends the delay. It permits no start: the peer is still fenced, after its deadtime.
 */
import { usPerSecond } from '../../base/types.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';
import { isFencingSuspended } from './maintenance.ts';
import { askPower } from './power.ts';
import { delayBeforeFirstAttemptMs } from './precedence.ts';

/** The least time between two queries, so that a bad link does not keep the devices busy. */
const pauseUs = 2 * usPerSecond;

export function askAboutLatePeer(state: NodeState): void {
  const { fencing, peer, nowUs } = state;
  if (stageOf(state) !== 'member' || peer.presence !== 'up' || !needsProof(state) || isFencingSuspended(state)) return;
  // With a witness, the vote decides which node fences, and there is no delay.
  if (state.lease !== undefined || delayBeforeFirstAttemptMs(state) === 0) return;
  if (fencing.lateQuery !== undefined && nowUs < fencing.lateQuery.askedUs + pauseUs) return;
  fencing.lateQuery = { askedUs: nowUs, peerHeardUs: peer.lastHeardUs, power: 'unknown' };
  askPower(state);
}

/** Returns whether the devices have reported the peer as off, and it has not been heard since they were asked. */
export function isLatePeerOff({ fencing: { lateQuery }, peer }: NodeState): boolean {
  // After a stall of this node the peer is not `silent` but unknown, and may have booted long ago.
  return peer.presence === 'silent' && lateQuery?.power === 'off' && lateQuery.peerHeardUs === peer.lastHeardUs;
}
