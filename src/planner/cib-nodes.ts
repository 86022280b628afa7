/**
 * Aligns the `<nodes>` section of a CIB with the nodes of `ha.cf`, which defines the cluster's membership. The planner,
 * the process that stores the CIB and runs the scheduler, applies this to its own copies of the CIB, because a stored
 * configuration may not list a node yet, or may still list a former one.
 */
import type { Cib, NodeDefinition } from '../core/cib/model.ts';

/**
 * Adds the missing nodes, as Pacemaker does when a node joins. IDs are assigned in name order, so both nodes choose the
 * same.
 */
export function withNodes(cib: Cib, names: readonly string[]): Cib {
  const { nodes } = cib.configuration;
  const missing = names.toSorted().filter((name) => !nodes.some(({ uname }) => uname === name));
  if (missing.length === 0) return cib;
  const taken = new Set(nodes.map(({ id }) => id));
  const added: NodeDefinition[] = [];
  for (const uname of missing) {
    let number = 1;
    while (taken.has(String(number))) number += 1;
    taken.add(String(number));
    added.push({ id: String(number), uname, attributes: [], utilization: [] });
  }
  return { ...cib, configuration: { ...cib.configuration, nodes: [...nodes, ...added] } };
}

/** Removes the nodes that `ha.cf` no longer names, which would shift the numbers of clone instances. */
export function withoutFormerNodes(cib: Cib, names: readonly string[]): Cib {
  const nodes = cib.configuration.nodes.filter(({ uname, type }) => type === 'remote' || names.includes(uname));
  return { ...cib, configuration: { ...cib.configuration, nodes } };
}
