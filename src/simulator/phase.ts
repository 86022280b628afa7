/**
 * Determines the phase of a simulated pair: idle, starting, stopping, fencing, handing over or joining. A fault can
 * wait for a phase, and `matrix.ts` counts the injected faults by phase, to show which combinations no run has tested.
 * The phase is read from the state of the daemons and agent hosts (the processes that run resource agents), not from
 * their logs.
 */
import { isHandingOver } from '../core/node/groups/handover-phase.ts';
import { type NodeState, stageOf } from '../core/node/state.ts';
import type { Machine } from './world/machine.ts';
import type { World } from './world/world.ts';

export const phases = ['idle', 'start', 'stop', 'fencing', 'handover', 'join'] as const;
export type Phase = (typeof phases)[number];

/** Returns the current phase. If several apply, it returns the rarest and most delicate one. */
export function phaseOf({ machines }: World): Phase {
  if (machines.some(isFencing)) return 'fencing';
  if (machines.some(({ daemon }) => daemon !== undefined && isMoving(daemon.engine.node))) return 'handover';
  if (machines.some((machine) => isDoing(machine, 'stop'))) return 'stop';
  if (machines.some((machine) => isDoing(machine, 'start'))) return 'start';
  if (machines.some(isJoining)) return 'join';
  return 'idle';
}

/** Returns whether `phase` is the current phase. */
export function isIn(world: World, phase: Phase): boolean {
  return phaseOf(world) === phase;
}

/**
 * Returns whether a handover is in progress. In crm mode, that is a transition that moves a resource between two live
 * nodes.
 */
function isMoving(node: NodeState): boolean {
  // `plan` is the transition that this node is executing in crm mode, and each task is one action on one node. Without
  // one, `isHandingOver` tells whether a standby, takeover or failback is in progress.
  const tasks = node.crm?.plan?.tasks;
  if (tasks === undefined || node.peer.presence !== 'up') return isHandingOver(node);
  // `migrate` and `arrive` are the two halves of a live migration: `migrate_to` and `migrate_from`.
  const leaving = tasks.filter(({ task }) => task === 'stop' || task === 'migrate');
  return tasks.some(
    ({ task, resource, node: to }) =>
      (task === 'start' || task === 'arrive') && leaving.some((left) => left.resource === resource && left.node !== to),
  );
}

/**
 * Returns whether this node wants to fence its peer: it is `waiting` for the fence delay or for the next retry, is
 * `attempting` it with a device, or is `recording` on disk that the peer is off.
 */
function isFencing({ daemon }: Machine): boolean {
  const phase = daemon?.engine.node.fencing.phase.value;
  return phase === 'waiting' || phase === 'attempting' || phase === 'recording';
}

function isDoing({ host }: Machine, action: 'start' | 'stop'): boolean {
  return host?.isDoing(action) === true;
}

/**
 * Returns whether the daemon has booted or resumed from a stall (`paused`: it did not run for longer than the
 * deadtime), and is not a member yet.
 */
function isJoining({ daemon }: Machine): boolean {
  if (daemon === undefined) return false;
  const stage = stageOf(daemon.engine.node);
  return stage === 'joining' || stage === 'paused';
}
