/**
 * Predicates that tell the simulator's checkers whether the two simulated nodes are in contact, according to their own
 * state. Many invariants, such as the end of a split brain, apply only while they are.
 *
 * A daemon has two views of its peer: `transport.peer.heard` (keepalives arrive) and `node.peer.presence` (the
 * membership rules have learnt that). An incarnation is one run of a daemon, until it exits or stalls; its generation
 * is its increasing number. A report is the list of group states that a node sends in every keepalive. It is `fresh` if
 * the peer wrote it for our current incarnation. `notReceivingSinceUs` is set while the peer says that it does not
 * receive our packets.
 */
import { stageOf } from '../../core/node/state.ts';
import type { World } from '../world/world.ts';

/** Returns whether both daemons run and each has received a report that is addressed to its current incarnation. */
export function areInContact(world: World): boolean {
  return world.machines.every(({ daemon, other }) => {
    // A daemon that is suspended, or whose machine is frozen, exists, but `runs` is false.
    if (daemon === undefined || !daemon.runs) return false;
    const { node, transport } = daemon.engine;
    const peer = other.daemon?.engine.node;
    return (
      transport.peer?.heard === 'up' &&
      node.peer.presence === 'up' &&
      node.peer.fresh &&
      node.peer.notReceivingSinceUs === undefined &&
      node.peer.generation === peer?.generation
    );
  });
}

/**
 * Returns whether at least one node receives the keepalives of the other's current incarnation. That is enough to end a
 * split brain.
 */
export function isOneInContact(world: World): boolean {
  return world.machines.some(({ daemon, other }) => {
    if (daemon === undefined || !daemon.runs || !other.daemon?.runs) return false;
    const { node, transport } = daemon.engine;
    return (
      transport.peer?.heard === 'up' &&
      node.peer.presence === 'up' &&
      node.peer.generation === other.daemon.engine.node.generation
    );
  });
}

/** Returns whether the nodes are in contact and both are members, that is, neither is joining, stalled or leaving. */
export function areBothMembers(world: World): boolean {
  return (
    areInContact(world) &&
    world.machines.every(({ daemon }) => daemon !== undefined && stageOf(daemon.engine.node) === 'member')
  );
}
