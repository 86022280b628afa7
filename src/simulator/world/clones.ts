/**
 * Simulates how agents behave for clones, roles and live migration in crm mode. A clone instance may run on both nodes.
 * The Promoted role is modelled as a separate resource, named after its instance with a suffix, which can run only
 * where that instance runs.
 *
 * In crm mode, a `group` of the daemon is one resource or role. `instanceOf` strips the suffix, so `instanceOf(group)
 * !== group` means that `group` is a role. Starting a role promotes, and stopping it demotes. `truth` is what really
 * runs on each node.
 */
import { instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { Operation } from '../../ports/agents.ts';
import type { Machine } from './machine.ts';
import type { Truth } from './truth.ts';
import type { World } from './world.ts';

/**
 * Returns whether a resource may run on both nodes. It also checks each machine's own files, which may have the
 * resource under an earlier name.
 */
export const isShared = ({ files, machines }: World, group: string): boolean =>
  [files, ...machines.map((machine) => machine.files)].some(({ groups }) =>
    groups.some(({ key, isShared: shared }) => key === group && shared === true),
  );

/**
 * Returns whether the agent refuses the operation. Stock agents refuse to stop a promoted instance and to promote a
 * stopped one.
 */
export function isRefused(truth: Truth, node: number, { action, group }: Operation): boolean {
  const instance = instanceOf(group);
  if (action === 'stop') return truth.ofGroup(node, `${group}${promotedSuffix}`).length > 0;
  return action === 'start' && instance !== group && truth.ofGroup(node, instance).length === 0;
}

/**
 * Simulates `migrate_to`. On success the resource moves to the other machine, and sometimes it moves despite a reported
 * failure. If the other machine is off, the resource is lost.
 */
export function migrate(machine: Machine, { resource }: Operation): 'done' | 'failed' {
  const { world, index, other, agents, streams } = machine;
  const instance = world.truth.find(index, resource.written);
  if (instance === undefined) return 'failed';
  // Migrations have no fault of their own, so they fail with the same probability as starts.
  const hasFailed = streams.failures.chance(agents.faults.startFails);
  if (hasFailed && streams.failures.chance(0.5)) return 'failed';
  world.truth.stop(index, resource.written);
  if (other.powered) world.truth.start(other.index, { ...instance, sinceUs: world.nowUs, evidence: 'migration' });
  return hasFailed ? 'failed' : 'done';
}

/** Returns whether this is the demotion of an instance that is no longer running, and so has no role. */
export const hasGoneWithItsInstance = (truth: Truth, node: number, { action, group }: Operation): boolean =>
  action === 'stop' && instanceOf(group) !== group && truth.ofGroup(node, instanceOf(group)).length === 0;

/** The exit code with which the monitor of a running instance reports its role: 8 is OCF_RUNNING_PROMOTED. */
export function roleCodeOf(truth: Truth, node: number, { action, group }: Operation): { readonly exitCode?: number } {
  if (action !== 'status' || instanceOf(group) !== group) return {};
  return { exitCode: truth.ofGroup(node, `${group}${promotedSuffix}`).length > 0 ? 8 : 0 };
}
