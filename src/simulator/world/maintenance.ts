/** Maintenance in a simulated pair: what a version of the CIB leaves unmanaged on each node. */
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
