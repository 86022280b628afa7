/** The fence devices of `pairbeat add fencing` in the CIB, their levels, and the properties that turn fencing on. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { findById, removeById } from '../../../core/cib/edit.ts';
import { completeIds } from '../../../core/cib/ids.ts';
import type { Cib, Constraint, FencingLevel, Primitive } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { emptyAttributeSets, toNvSets } from '../../../core/migration/attribute-sets.ts';
import { fencingWhenReady } from '../../../protocol/fencing-when-ready.ts';
import { withAttributeChanges } from '../../attributes.ts';
import { operation } from '../../setup-files.ts';
import { valueIn } from '../postgresql/configured.ts';

/** The part of the CIB that the commands replace. */
export interface FencingSetup {
  readonly devices: readonly Primitive[];
  readonly constraints: readonly Constraint[];
  /** The value of `stonith-enabled`. */
  readonly enabled?: string | undefined;
  /** The value of `enable-fencing-when-ready`, which only a pair from `pairbeat init` has. */
  readonly whenReady?: string | undefined;
}

export const deviceIdOf = (node: string): string => `fence-${node}`;

/** The devices of a stock agent, one for each power supply. They are tried after all others. */
export const agentIdsOf = (node: string): string[] => [`fence-${node}-power`, `fence-${node}-power2`];
const presetIdsOf = (node: string): string[] => [deviceIdOf(node)];
export const ownIdsOf = (node: string): string[] => [deviceIdOf(node), ...agentIdsOf(node)];
const levelIdsOf = (node: string): string[] => [`fence-${node}-level1`, `fence-${node}-level2`];

export const hasForeignLevels = ({ configuration }: Cib, nodes: readonly string[]): boolean =>
  configuration.fencingTopology.some(({ id = '' }) => !nodes.flatMap(levelIdsOf).includes(id));

/** Only a level keeps two outlets off at the same time. Without one, the order of the devices is enough. */
function levelsFor(nodes: readonly string[], present: readonly string[]): FencingLevel[] {
  if (!nodes.some((node) => agentIdsOf(node).every((id) => present.includes(id)))) return [];
  return nodes.flatMap((target) =>
    [presetIdsOf(target), agentIdsOf(target)]
      .map((ids) => ids.filter((id) => present.includes(id)).join(','))
      .filter((devices) => devices !== '')
      .map((devices, at) => ({ id: levelIdsOf(target)[at]!, index: String(at + 1), target, devices })),
  );
}

/** The agents pass the paths of the credentials to a shell. */
export const checkFolder = (haDir: string): Result<void> =>
  /^\/[\w./-]+$/.test(haDir)
    ? success(undefined)
    : failure('usage', { reason: `The fence agents cannot use files in ${haDir}.` });

/** Each run stores its credentials under a new ID, so that the former devices work until it has succeeded. */
export const folderOf = (haDir: string, id: string, node: string): string => `${haDir}/fencing/${id}/${node}`;

export const valuesOf = ({ params }: Primitive): Record<string, string> =>
  Object.fromEntries(params.flatMap(({ pairs }) => pairs).map(({ name = '', value = '' }) => [name, value]));

export const credentialsIdsIn = (part: object): string[] =>
  JSON.stringify(part).match(/(?<=\/fencing\/)[\da-f]{8}(?=\/)/g) ?? [];

export const credentialsIdOf = ({ devices }: FencingSetup): string | undefined => credentialsIdsIn(devices)[0];

export const isEnabled = ({ enabled }: FencingSetup): boolean => parseBoolean(enabled) !== false;

export const devicePrimitive = (
  id: string,
  type: string,
  values: Record<string, string>,
  description: string | undefined,
): Primitive => ({
  ...emptyAttributeSets,
  kind: 'primitive',
  id,
  class: 'stonith',
  type,
  ...(description !== undefined && { description }),
  params: toNvSets(values),
  operations: [operation('monitor', '10min', '60s')],
});

export function readSetup(cib: Cib, nodes: readonly string[], idsOf = presetIdsOf): Result<FencingSetup> {
  const { resources, constraints, properties } = cib.configuration;
  const ids = nodes.flatMap(idsOf);
  const devices = resources.filter(
    (one): one is Primitive => one.kind === 'primitive' && one.class === 'stonith' && ids.includes(one.id),
  );
  const taken = ids.find((id) => findById(cib, id) !== undefined && !devices.some((device) => device.id === id));
  if (taken !== undefined) return failure('fencing-id-taken', { id: taken });
  return success({
    devices,
    constraints: constraints.filter((one) => one.kind === 'location' && ids.includes(one.resource ?? '')),
    enabled: valueIn(properties, 'fencing-enabled') ?? valueIn(properties, fencingWhenReady.option),
    whenReady: valueIn(properties, fencingWhenReady.name),
  });
}

export function withSetup(cib: Cib, nodes: readonly string[], setup: FencingSetup, idsOf = presetIdsOf): Result<Cib> {
  const present = readSetup(cib, nodes, idsOf);
  if (!present.ok) return present;
  const { configuration } = cib;
  const rest = [...present.value.devices, ...present.value.constraints]
    .map(({ id }) => id)
    .reduce(removeById, cib).configuration;
  // Devices are tried in their order, so a replacement keeps its place.
  const kept = configuration.resources.flatMap(
    (old) => setup.devices.find(({ id }) => id === old.id) ?? rest.resources.filter(({ id }) => id === old.id),
  );
  const rank = ({ id }: { readonly id: string }): number => nodes.flatMap(agentIdsOf).indexOf(id);
  const resources = [...kept, ...setup.devices.filter((device) => !kept.includes(device))].sort(
    (left, right) => rank(left) - rank(right),
  );
  const fencingTopology = hasForeignLevels(cib, nodes)
    ? rest.fencingTopology
    : levelsFor(
        nodes,
        resources.map(({ id }) => id),
      );
  const changed = {
    ...cib,
    configuration: { ...rest, resources, fencingTopology, constraints: [...rest.constraints, ...setup.constraints] },
  };
  const { option, set, name, firstDevice } = fencingWhenReady;
  const ofInit = { scope: 'crm_config', set } as const;
  return success(
    withAttributeChanges(completeIds(changed), [
      { location: { scope: 'crm_config' }, name: option, value: setup.enabled },
      { location: ofInit, name, value: setup.whenReady },
      { location: ofInit, name: firstDevice, value: undefined },
    ]),
  );
}
