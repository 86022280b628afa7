/** Derives from the CIB what moves as one: a top-level resource or a promoted role, with all that is colocated. */
import { derived } from '../../base/derived.ts';
import { compareText } from '../../base/types.ts';
import type { CrmConfiguration, CrmResource } from '../../config/crm-configuration.ts';
import { addressTypes } from '../../config/resources/address-types.ts';
import type { Service } from '../recovery/recovery-state.ts';

/** Maps each resource to those that move with it, including itself. Clone instances do not move. */
export const colocatedSets = derived((configuration: CrmConfiguration): ReadonlyMap<string, readonly CrmResource[]> => {
  const sets = new Map(configuration.resources.filter(({ isShared }) => !isShared).map((one) => [one.id, [one]]));
  for (const [id, { dependsOn = [], colocatedWith = [] }] of Object.entries(configuration.stopOrder ?? {}))
    for (const needed of [...dependsOn, ...colocatedWith]) {
      const [from, to] = [sets.get(id), sets.get(needed)];
      if (from === undefined || to === undefined || from === to) continue;
      to.push(...from);
      for (const member of from) sets.set(member.id, to);
    }
  return sets;
});

const sortedIds = derived((set: readonly CrmResource[]): readonly string[] =>
  set.map(({ id }) => id).sort(compareText),
);

export const servicesIn = derived((crm: CrmConfiguration): readonly Service[] => {
  const members = new Map<string, CrmResource[]>();
  for (const resource of crm.resources.filter(({ isShared }) => !isShared)) {
    const name = (resource.roleOf === undefined ? resource.within?.[0] : undefined) ?? resource.id;
    if (members.get(name)?.push(resource) === undefined) members.set(name, [resource]);
  }
  return [...members].map(([name, resources]) => {
    const { id, roleOf } = resources[0]!;
    const [keys, together] = [resources.map((one) => one.id), sortedIds(colocatedSets(crm).get(id)!)];
    const isRole = roleOf !== undefined;
    const isDefault = !isRole && resources.some(({ agent }) => addressTypes.includes(agent.split(':').at(-1)!));
    const names = isRole ? [] : [name, ...keys];
    return { id: roleOf ?? name, keys, names, isDefault, isRole, together, ledgerKey: together[0]! };
  });
});
