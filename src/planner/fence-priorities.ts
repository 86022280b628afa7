/**
 * Works out what each resource is worth in a fencing race, for `priority-fencing-delay`. Each daemon adds up the values
 * of the resources that it runs, and the node with the higher sum fences first (core/node/fencing/precedence.ts).
 */
import type { CrmConfiguration, CrmResource } from '../core/config/crm-configuration.ts';
import type { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import type { ClusterState } from '../core/scheduler/model.ts';
import { primitiveFor } from './resource-keys.ts';

export function fencePrioritiesOf(
  cibReader: CibReader,
  cluster: ClusterState,
  resources: readonly CrmResource[],
): Pick<CrmConfiguration, 'fencePriorities'> {
  if (cibReader.clusterOptionReader.durationMs('priority-fencing-delay') <= 0) return {};
  const entries = resources.flatMap(({ id, roleOf }) => {
    const priority = primitiveFor(cluster, roleOf ?? id)?.options.priority ?? 0;
    // The promoted role is an entry beside its instance. As in Pacemaker, it adds 1 if the instance has a priority.
    return priority === 0 ? [] : [[id, roleOf === undefined ? priority : 1] as const];
  });
  return entries.length === 0 ? {} : { fencePriorities: Object.fromEntries(entries) };
}
