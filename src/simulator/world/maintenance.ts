/**
 * Applies maintenance to the configuration of a simulated node in crm mode. A simulated CIB version lists, for each
 * node, the resources that are unmanaged there. This file marks them in the settings of the core and in the stop order
 * of the guardian. The core is the daemon's pure logic. The guardian is the part of the agent host (the process that
 * runs resource agents) that stops the resources if the daemon dies or hangs.
 */
import type { CrmConfiguration, CrmMaintenance } from '../../core/config/crm-configuration.ts';

export interface NodeMaintenance {
  readonly unmanaged: readonly string[];
  /** Set if the whole cluster or a node is in maintenance, rather than single resources. */
  readonly maintenance?: CrmMaintenance;
}

export function withMaintenance(crm: CrmConfiguration, here: NodeMaintenance | undefined): CrmConfiguration {
  if (here === undefined) return crm;
  const { unmanaged, maintenance } = here;
  const withUnmanagedFlag = <Item extends object>(id: string, item: Item): Item =>
    unmanaged.includes(id) ? { ...item, isUnmanaged: true } : item;
  return {
    ...crm,
    resources: crm.resources.map((resource) => withUnmanagedFlag(resource.id, resource)),
    // The stop order has one entry per resource. The guardian leaves a resource running if its entry has the flag.
    stopOrder: Object.fromEntries(
      Object.entries(crm.stopOrder ?? {}).map(([id, entry]) => [id, withUnmanagedFlag(id, entry)]),
    ),
    ...(maintenance === undefined ? {} : { maintenance }),
  };
}
