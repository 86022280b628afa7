/** The second reason to fence a live peer, beside failed-stop.ts. */
import { usPerMs } from '../core/base/types.ts';
import { holdsCededVote } from './checkers/definitions.ts';
import type { Daemon } from './world/daemon.ts';

/** Returns whether this node has the vote, the peer's lease has ended without enforcement, and the nodes exchange no reports. */
export function mayFenceOneWayPeer(daemon: Daemon): boolean {
  const { engine, machine } = daemon;
  if (!machine.history.ofDaemon.hasVote && !holdsCededVote(daemon)) return false;
  const { lease, peer } = engine.node;
  if (lease?.peerEndedBy !== 'none') return false;
  return peer.notReceivingSinceUs !== undefined || machine.clock() - peer.lastHeardUs > peer.deadtimeMs * usPerMs;
}
