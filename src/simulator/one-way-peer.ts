/** The second reason to fence a live peer, beside failed-stop.ts. */
import { usPerMs } from '../core/base/types.ts';
import { hasPeerLeaseEnded, holdsCededVote } from './checkers/definitions.ts';
import type { Daemon } from './world/daemon.ts';

/** Returns whether this node has the vote, the peer's lease has ended without enforcement, and the nodes exchange no reports. */
export function mayFenceOneWayPeer(daemon: Daemon): boolean {
  const { engine, machine } = daemon;
  if (!machine.history.ofDaemon.hasVote && !holdsCededVote(daemon)) return false;
  const announced = engine.lease.record.peerTerms?.enforcement.kind;
  const hasOnlyAddresses = engine.node.groups
    .flatMap(({ configuration, wanted }) => [...configuration.resources, ...(wanted?.resources ?? [])])
    .every(({ type }) => type === 'IPaddr');
  const isEnforced = announced === 'watchdog' || (announced === 'lifetime' && hasOnlyAddresses);
  if (isEnforced || !hasPeerLeaseEnded(machine)) return false;
  const { peer } = engine.node;
  return peer.notReceivingSinceUs !== undefined || machine.clock() - peer.lastHeardUs > peer.deadtimeMs * usPerMs;
}
