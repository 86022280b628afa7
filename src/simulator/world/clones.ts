/** What clones of crm mode are in the simulated world: instances that may run on both nodes, and roles that go with one of them. */
import { instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { Operation } from '../../ports/agents.ts';
import type { Machine } from './machine.ts';
import type { Truth } from './truth.ts';
import type { World } from './world.ts';

/** By the files of either machine as well: one of them may know it by a former name. */
export const isShared = ({ files, machines }: World, group: string): boolean =>
  [files, ...machines.map((machine) => machine.files)].some(({ groups }) =>
    groups.some(({ key, isShared: shared }) => key === group && shared === true),
  );

/** Stock agents refuse to stop what is promoted, and to promote what does not run. */
export function isRefused(truth: Truth, node: number, { action, group }: Operation): boolean {
  const instance = instanceOf(group);
  if (action === 'stop') return truth.ofGroup(node, `${group}${promotedSuffix}`).length > 0;
  return action === 'start' && instance !== group && truth.ofGroup(node, instance).length === 0;
}

/**
 * What migrates is on the other machine when its agent says so, and sometimes when it says that it has failed; or the machine over
 * there has no power, and it is gone.
 */
export function migrate(machine: Machine, { resource }: Operation): 'done' | 'failed' {
  const { world, index, other, agents, streams } = machine;
  const instance = world.truth.find(index, resource.written);
  if (instance === undefined) return 'failed';
  const hasFailed = streams.failures.chance(agents.faults.startFails);
  if (hasFailed && streams.failures.chance(0.5)) return 'failed';
  world.truth.stop(index, resource.written);
  if (other.powered) world.truth.start(other.index, { ...instance, sinceUs: world.nowUs, evidence: 'migration' });
  return hasFailed ? 'failed' : 'done';
}

/** Nothing that does not run has a role. */
export const hasGoneWithItsInstance = (truth: Truth, node: number, { action, group }: Operation): boolean =>
  action === 'stop' && instanceOf(group) !== group && truth.ofGroup(node, instanceOf(group)).length === 0;

/** The exit code with which the monitor of a running instance reports its role. */
export function roleCodeOf(truth: Truth, node: number, { action, group }: Operation): { readonly exitCode?: number } {
  if (action !== 'status' || instanceOf(group) !== group) return {};
  return { exitCode: truth.ofGroup(node, `${group}${promotedSuffix}`).length > 0 ? 8 : 0 };
}
