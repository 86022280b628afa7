/**
 * Applies maintenance to the configuration of a simulated node in crm mode. A simulated CIB version lists, for each
 * node, the resources that are unmanaged there. This file marks them in the settings of the core and in the stop order
 * of the guardian.
 */
import type { CrmConfiguration, CrmMaintenance } from '../../core/config/crm-configuration.ts';

export interface NodeMaintenance {
  readonly unmanaged: readonly string[];
  readonly maintenance?: CrmMaintenance;
}

export function withMaintenance(crm: CrmConfiguration, here: NodeMaintenance | undefined): CrmConfiguration {
  if (here === undefined) return crm;
  const { unmanaged, maintenance } = here;
  const marked = <Item extends object>(id: string, item: Item): Item =>
    unmanaged.includes(id) ? { ...item, isUnmanaged: true } : item;
  return {
    ...crm,
    resources: crm.resources.map((resource) => marked(resource.id, resource)),
    lettingGo: Object.fromEntries(Object.entries(crm.lettingGo ?? {}).map(([id, way]) => [id, marked(id, way)])),
    ...(maintenance === undefined ? {} : { maintenance }),
  };
}
