import type { Cib, NodeDefinition } from '../core/cib/model.ts';

/** As Pacemaker does: each member has its place in the configuration. Numbers go by name, as both nodes would give them. */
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

/** Without the nodes that ha.cf no longer names, which would shift the numbers of clone instances. */
export function withoutFormerNodes(cib: Cib, names: readonly string[]): Cib {
  const nodes = cib.configuration.nodes.filter(({ uname, type }) => type === 'remote' || names.includes(uname));
  return { ...cib, configuration: { ...cib.configuration, nodes } };
}
