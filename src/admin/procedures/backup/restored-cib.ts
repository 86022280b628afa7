/** Makes the CIB with which a restored pair begins. Nothing in it starts on data that the new hosts lack. It is pure. */
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { setAttribute, setProperty } from '../../../core/cib/edit.ts';
import { allPrimitives } from '../../../core/cib/lookup.ts';
import type { Cib, Primitive, ResourceDefinition } from '../../../core/cib/model.ts';
import { addressTypes } from '../../../core/config/resources/address-types.ts';
import { unitName } from '../../../io/agents/systemctl.ts';
import { setMetaOnResources } from '../../resource-options.ts';
import { parentsOf } from '../../resources.ts';
import { type LostData, partsOf } from '../features.ts';
import { withUnidentified } from '../fencing/identify.ts';
import { valueIn } from '../postgresql/configured.ts';
import { withoutResources } from '../resources/delete.ts';
import { prerequisitesOf } from '../resources/plan-removal.ts';
import { lostSettings } from './lost-settings.ts';

export interface RestoredCib {
  readonly cib: Cib;
  readonly lost: readonly LostData[];
  /** The resources that were running, and that now wait for data. */
  readonly stopped: readonly string[];
  /** The XML of the lost resources' settings and constraints. */
  readonly settings: string | undefined;
}

export const isAddress = ({ type = '' }: { readonly type?: string | undefined }): boolean =>
  addressTypes.includes(type);

/** Moves the preferences with the score 1, by which Pairbeat names the host that has a service's files, to `first`. */
export function startingOn(cib: Cib, first: string, other: string): Cib {
  const all = cib.configuration.constraints;
  const moved = all.flatMap((one) =>
    one.kind === 'location' && one.score === '1' && one.node === other ? (one.resource ?? []) : [],
  );
  const constraints = all.map((one) =>
    one.kind === 'location' && moved.includes(one.resource ?? '') && /^[01]$/.test(one.score ?? '')
      ? { ...one, node: one.score === '1' ? first : other }
      : one,
  );
  return { ...cib, configuration: { ...cib.configuration, constraints } };
}

/** A resource may name its unit by an alias, which is in neither list. */
function writersAmong(primitives: readonly Primitive[], withData: readonly string[], all: readonly string[]): string[] {
  const units = primitives.flatMap((one) =>
    /^(systemd|service|lsb)$/.test(one.class ?? '') ? { id: one.id, name: unitName(one.type) ?? '' } : [],
  );
  const hasAlias = withData.some((unit) => !units.some(({ name }) => name === unit));
  return units.flatMap(({ id, name }) => (withData.includes(name) || (hasAlias && !all.includes(name)) ? id : []));
}

export function restoredCib(
  saved: Cib,
  unitsWithData: readonly string[],
  units: readonly string[],
): Result<RestoredCib> {
  const primitives = allPrimitives(saved.configuration.resources);
  const addresses = primitives.filter(isAddress).map(({ id }) => id);
  const lost = partsOf('restore').flatMap((part) => part(saved, addresses));
  const removed = lost.flatMap(({ added }) => added.map(({ id }) => id));
  const data = [...removed, ...primitives.flatMap((one) => (traitsOf(one).replication ? one.id : []))];
  const awaited = [...data, ...writersAmong(primitives, unitsWithData, units)];
  // The commands that add the data again need the addresses running.
  const waiting = primitives.filter(
    ({ id }) =>
      ![...removed, ...addresses].includes(id) &&
      [id, ...prerequisitesOf(saved, id)].some((one) => awaited.includes(one)),
  );
  const isStopped = (one: ResourceDefinition): boolean =>
    one.kind !== 'bundle' && valueIn(one.meta, 'target-role')?.toLowerCase() === 'stopped';
  const stopped = waiting.filter((one) => ![one, ...parentsOf(saved, one.id)].some(isStopped)).map(({ id }) => id);
  // Standby and maintenance were for work on the old hosts, and a promotion score describes an old copy.
  const outdated = ['standby', 'maintenance', ...data.flatMap((id) => [`master-${id}`, `${id}-data-status`])];
  const cleared = saved.configuration.nodes.reduce(
    (cib, { id }) => outdated.reduce((one, name) => setAttribute(one, id, 'attributes', name, undefined), cib),
    setProperty(withoutResources(saved, removed), 'maintenance-mode', undefined),
  );
  const marked = withUnidentified(
    cleared,
    saved.configuration.nodes.map(({ uname }) => uname),
  );
  const cib = marked.ok ? setMetaOnResources(marked.value, stopped, 'target-role', 'Stopped') : marked;
  const settings = lost.length > 0 ? lostSettings(saved, cleared, lost) : undefined;
  return cib.ok ? success({ cib: cib.value, lost, stopped, settings }) : cib;
}
