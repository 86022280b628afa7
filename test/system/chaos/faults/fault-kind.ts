/** Defines a kind of chaos fault: its data for the plan, and a function that injects it and returns its undo. */
import type { Host } from '../../../../src/demo/lab/host.ts';
import type { PlannedFault, PlannedKind } from '../plan.ts';
import type { World } from '../world.ts';

export type Undo = () => Promise<void> | void;

export interface FaultKind extends PlannedKind {
  readonly class: 'link' | 'process' | 'power' | 'disk' | 'limits' | 'agent' | 'operator' | 'fence';
  /**
   * Set if the fault may make an unprotected pair run a group twice, because it partitions the nodes or delays a stop.
   * `services` excuses only services, because the guardian still releases addresses in time. A double owner without
   * such a fault is a bug.
   */
  readonly mayDouble?: true | 'services';
  /** Returns the reason why this machine cannot inject the fault, if any. */
  readonly unavailable?: (world: World) => string | undefined;
  /** Injects the fault and returns its undo. Throws `NotApplicable` if it has no target. */
  readonly begin: (world: World, fault: PlannedFault) => Promise<Undo>;
}

/** The fault has no target now, because the node is off or has no daemon. */
export class NotApplicable extends Error {}

export function runningHost(world: World, name: string): Host {
  const host = world.lab.host(name);
  if (!host.running) throw new NotApplicable(`${name} is off`);
  return host;
}

/** Returns the process ID of the node's daemon, in the lab's namespace. */
export function daemonOf(world: World, fault: PlannedFault): number {
  const host = runningHost(world, fault.node);
  const daemon = world.supervisors.get(fault.node)?.daemonPid;
  if (daemon === undefined || !host.processes().some(({ pid }) => pid === daemon)) {
    throw new NotApplicable(`${fault.node} has no daemon`);
  }
  return daemon;
}

export function agentHostOf(world: World, fault: PlannedFault): number {
  const host = runningHost(world, fault.node);
  const found = host.processes().find(({ argv }) => argv.some((word) => word.endsWith('agent-host.js')));
  if (found === undefined) throw new NotApplicable(`${fault.node} has no agent host`);
  return found.pid;
}
