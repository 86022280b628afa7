/**
 * Reads and changes the parameters, meta attributes and utilization of a resource, for `crm resource`, `crm_resource`
 * and `pairbeat manage`. Each is a name-value pair in a set, and a resource may have several sets of one kind. A set
 * with a rule applies only while its rule holds.
 */

import { type Result, success } from '../core/base/result.ts';
import { findById, idsOf, replaceById } from '../core/cib/edit.ts';
import { newId, pairId } from '../core/cib/ids.ts';
import type { Cib, NvPair, NvSet } from '../core/cib/model.ts';
import { namesOf, optionNamed } from '../core/cib/options.ts';
import type { CibChange } from '../core/cib/revert/revert-changes.ts';
import { parseBoolean } from '../core/cib/values.ts';
import { scheduledOptionsOf } from './resource-locations.ts';
import { descendantsOf, expandTags, findDefinition, noSuchObject, parentsOf, resourcesNamed } from './resources.ts';
import { checkValue } from './value-checks.ts';

export type OptionKind = 'params' | 'meta' | 'utilization';

export interface OptionAddress {
  /** The ID of a primitive, group, clone, template or operation. */
  readonly owner: string;
  readonly kind: OptionKind;
  readonly name: string;
  /** Selects, or creates, the set with this XML ID. */
  readonly setId?: string | undefined;
  /** Selects, or creates, the pair with this XML ID. */
  readonly pairId?: string | undefined;
}

/** The points in which crmsh and Pacemaker's tools write different XML for the same request. */
export interface SetConventions {
  /** crmsh adds a pair to the first set without a rule. `crm_resource` adds it to the set `OWNER-KIND`. */
  readonly addsToFirstSet: boolean;
  /** crmsh removes a set together with its last pair. `crm_resource` leaves the empty set. */
  readonly removesEmptySets: boolean;
  /** If only a set with a rule has the name, `crm_resource` changes it there. crmsh adds a pair without a rule. */
  readonly setsValueUnderRule: boolean;
}

export const crmshConventions: SetConventions = {
  addsToFirstSet: true,
  removesEmptySets: true,
  setsValueUnderRule: false,
};
export const pacemakerConventions: SetConventions = {
  addsToFirstSet: false,
  removesEmptySets: false,
  setsValueUnderRule: true,
};

const elementNames: Readonly<Record<OptionKind, string>> = {
  params: 'instance_attributes',
  meta: 'meta_attributes',
  utilization: 'utilization',
};

export interface StoredPair {
  readonly set: NvSet;
  readonly pair: NvPair;
}

/**
 * Returns the pairs that define an option: those in sets without a rule or, if there are none, those in sets with a
 * rule. A meta attribute is found under any of its names, such as `master-max` for `promoted-max`.
 */
export function findOption(cib: Cib, address: OptionAddress): readonly StoredPair[] {
  // The table of clone options includes the meta attributes of all resources.
  const definition = address.kind === 'meta' ? optionNamed('clone', address.name) : undefined;
  const names = definition === undefined ? [address.name] : namesOf(definition);
  const all = setsOf(cib, address)
    .flatMap((set) => set.pairs.filter(({ name = '' }) => names.includes(name)).map((pair) => ({ set, pair })))
    .filter(({ set, pair }) => (address.setId ?? set.id) === set.id && (address.pairId ?? pair.id) === pair.id);
  const unconditional = all.filter(hasNoRule);
  return unconditional.length > 0 ? unconditional : all;
}

const hasNoRule = ({ set }: StoredPair): boolean => set.rule === undefined;

export const readOption = (cib: Cib, address: OptionAddress): string | undefined =>
  findOption(cib, address)[0]?.pair.value;

/** Returns whether a parameter may still come from elsewhere: a set with a rule, a template, a parent or a member. */
export function inheritsParameter(cib: Cib, address: OptionAddress): boolean {
  const resource = findDefinition(cib, address.owner);
  // The members of a group or clone are not searched. Any of them may define the parameter.
  if (resource?.kind !== 'primitive') return true;
  const owners = [resource.id, resource.template, ...parentsOf(cib, resource.id).map(({ id }) => id)];
  return owners.some((owner) => owner !== undefined && readOption(cib, { ...address, owner }) !== undefined);
}

/** Checks the value of a meta attribute or utilization. Only the agent knows which values a parameter accepts. */
export function checkOptionValue({ kind, name }: OptionAddress, value: string): Result<void> {
  if (kind === 'params') return success(undefined);
  // `clone` selects the table of clone options, which includes the meta attributes of all resources.
  return checkValue(kind === 'meta' ? 'clone' : 'utilization', name, value);
}

/** Sets an option in every place that defines it, or adds it. Returns `cib` itself if it already has that value. */
export function setOption(cib: Cib, address: OptionAddress, value: string, conventions = crmshConventions): Cib {
  const found = findOption(cib, address);
  const underRule = conventions.setsValueUnderRule ? found.slice(0, 1) : [];
  const pairs = (found.some(hasNoRule) ? found : underRule).map(({ pair }) => pair);
  if (pairs.length === 0) return addOption(cib, address, value, conventions);
  if (pairs.every((pair) => pair.value === value)) return cib;
  const sets = setsOf(cib, address).map((set) => ({
    ...set,
    pairs: set.pairs.map((pair) => (pairs.includes(pair) ? { ...pair, value } : pair)),
  }));
  return withSets(cib, address, sets);
}

function addOption(cib: Cib, address: OptionAddress, value: string, { addsToFirstSet }: SetConventions): Cib {
  const sets = setsOf(cib, address);
  const takenIds = idsOf(cib);
  const usualSetId = address.setId ?? `${address.owner}-${elementNames[address.kind]}`;
  // A set with `idRef` only refers to another set, and cannot have pairs of its own.
  const target = sets.find(({ id, rule, idRef }) =>
    address.setId === undefined
      ? rule === undefined && idRef === undefined && (addsToFirstSet || id === usualSetId)
      : id === address.setId,
  );
  const setId = target?.id ?? address.setId ?? newId(takenIds, usualSetId);
  const pair = { id: address.pairId ?? newId(takenIds, pairId(setId, address.name)), name: address.name, value };
  if (target === undefined) return withSets(cib, address, [...sets, { id: setId, pairs: [pair] }]);
  return withSets(cib, address, sets.with(sets.indexOf(target), { ...target, pairs: [...target.pairs, pair] }));
}

/** Removes the pairs that `findOption` finds. Returns `cib` itself if there are none. */
export const deleteOption = (cib: Cib, address: OptionAddress, conventions = crmshConventions): Cib =>
  withoutPairs(cib, address, findOption(cib, address), conventions);

/** Like `deleteOption`, but keeps pairs under a rule, such as one that unmanages a resource every night. */
const deleteUnconditional = (cib: Cib, address: OptionAddress): Cib =>
  withoutPairs(cib, address, findOption(cib, address).filter(hasNoRule), crmshConventions);

function withoutPairs(
  cib: Cib,
  address: OptionAddress,
  found: readonly StoredPair[],
  conventions: SetConventions,
): Cib {
  if (found.length === 0) return cib;
  const sets = setsOf(cib, address).flatMap((set) => {
    const pairs = set.pairs.filter((pair) => !found.some((stored) => stored.pair === pair));
    const hasBecomeEmpty = pairs.length === 0 && set.pairs.length > 0;
    return hasBecomeEmpty && conventions.removesEmptySets ? [] : [{ ...set, pairs }];
  });
  return withSets(cib, address, sets);
}

function setsOf(cib: Cib, { owner, kind }: OptionAddress): readonly NvSet[] {
  const definition = findById(cib, owner)?.value as Partial<Record<OptionKind, readonly NvSet[]>> | undefined;
  return definition?.[kind] ?? [];
}

const withSets = (cib: Cib, { owner, kind }: OptionAddress, sets: readonly NvSet[]): Cib =>
  replaceById(cib, owner, { ...findById(cib, owner)?.value, [kind]: sets });

/**
 * Sets a meta attribute for whole resources, or removes it if `value` is `undefined`. It is also removed from the
 * members of a group or clone, because a member's own value would override that of its parent. A tag stands for its
 * resources.
 */
export function setMetaOnResources(
  cib: Cib,
  ids: readonly string[],
  name: string,
  value: string | undefined,
): Result<Cib> {
  let changed = cib;
  for (const id of ids) {
    const resources = resourcesNamed(cib, id);
    if (!resources.ok) return resources;
    for (const resource of resources.value) {
      // Pairbeat stores bundles but does not run them, so they are not accepted as resources here.
      if (resource.kind === 'bundle') return noSuchObject(resource.id, 'resource');
      for (const member of descendantsOf(resource))
        changed = deleteUnconditional(changed, { owner: member.id, kind: 'meta', name });
      const address = { owner: resource.id, kind: 'meta', name } as const;
      changed = value === undefined ? deleteUnconditional(changed, address) : setOption(changed, address, value);
    }
  }
  return success(changed);
}

/** Returns the resources that `setMetaOnResources` affects. */
export const withMembers = (cib: Cib, ids: readonly string[]): string[] =>
  ids
    .flatMap((id) => {
      const resources = resourcesNamed(cib, id);
      return resources.ok ? resources.value.flatMap((resource) => [resource, ...descendantsOf(resource)]) : [];
    })
    .map(({ id }) => id);

/** Reverts `setMetaOnResources`. A value that another client has changed since then stays. */
export function restoreMeta(cib: Cib, { before, after, kept }: CibChange, ids: readonly string[], name: string): Cib {
  let restored = cib;
  for (const owner of withMembers(before, ids)) {
    const address = { owner, kind: 'meta', name } as const;
    const [value, written, now] = [before, after, cib].map(
      (version) => findOption(version, address).find(hasNoRule)?.pair.value,
    );
    if (now !== written || kept?.includes(owner) || findDefinition(cib, owner) === undefined) continue;
    restored = value === undefined ? deleteUnconditional(restored, address) : setOption(restored, address, value);
  }
  return restored;
}

export const setManaged = (cib: Cib, ids: readonly string[], isManaged: boolean): Result<Cib> =>
  isManaged ? resetMeta(cib, ids, 'is-managed', 'true') : setMetaOnResources(cib, ids, 'is-managed', 'false');

export const setMaintenance = (cib: Cib, ids: readonly string[], isOn: boolean): Result<Cib> =>
  isOn ? setMetaOnResources(cib, ids, 'maintenance', 'true') : resetMeta(cib, ids, 'maintenance', 'false');

/**
 * Returns a boolean meta attribute to its default by removing it. If the resource would then inherit the opposite value
 * from its parent or from the resource defaults, the default is written explicitly.
 */
function resetMeta(cib: Cib, ids: readonly string[], name: string, defaultValue: 'true' | 'false'): Result<Cib> {
  const removed = setMetaOnResources(cib, ids, name, undefined);
  if (!removed.ok) return removed;
  const resourceIds = expandTags(cib, ids);
  if (!resourceIds.ok) return resourceIds;
  const opposite = defaultValue === 'false';
  // `scheduledOptionsOf` returns the options as the scheduler sees them, with the inherited values filled in.
  const inheritingOpposite = resourceIds.value.filter(
    (id) => parseBoolean(scheduledOptionsOf(removed.value, id)?.meta.get(name)) === opposite,
  );
  return setMetaOnResources(removed.value, inheritingOpposite, name, defaultValue);
}

/**
 * Returns the resources that the scheduler still does not manage, for example because their group is in maintenance.
 */
export function stillUnmanaged(cib: Cib, ids: readonly string[]): readonly string[] {
  const resourceIds = expandTags(cib, ids);
  return resourceIds.ok ? resourceIds.value.filter((id) => scheduledOptionsOf(cib, id)?.unmanaged !== undefined) : [];
}
