/**
 * Identifies resources independently of their group, so that the nodes can compare which resources each group consists
 * of. While both nodes have the same lists, the report carries only a digest of them. While they differ, or some
 * resource is not active yet, it carries the lists too, with each resource as a short ID.
 *
 * A list distinguishes active resources from reserved ones, which are configured but not active yet (reservations.ts).
 *
 * A group is a line of haresources, or one resource or Promoted role in crm mode. A report holds the group states that
 * a node sends in every keepalive.
 */

import type { GroupConfiguration, ResourceConfiguration } from '../../config/configuration.ts';
import type { OwnershipState } from '../ownership/ownership-state.ts';
import type { Report, ReportedResource } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import { findGroup } from './find-group.ts';
import { isAddress } from './is-address.ts';

/** Returns the ID of a resource as eight hexadecimal digits. An address has the same ID whatever its mask or device. */
export function resourceId(resource: ResourceConfiguration): string {
  const known = ids.get(resource);
  if (known !== undefined) return known;
  const text = isAddress(resource)
    ? `address ${(resource.args[0] ?? '').split('/')[0]}`
    : [
        resource.kind,
        resource.type,
        ...(resource.kind === 'call' ? argumentsWithoutName(resource) : resource.args),
      ].join(':');
  // The seed is FNV's standard offset basis.
  const id = fingerprint(text, 0x811c9dc5);
  ids.set(resource, id);
  return id;
}

export const isSameButForName = (left: ResourceConfiguration, right: ResourceConfiguration): boolean =>
  left.kind === right.kind && left.type === right.type && textOfCall(left) === textOfCall(right);

/** Returns whether two lists are not empty, and differ in nothing but the names of the resources. */
export const isSameList = (left: readonly ResourceConfiguration[], right: readonly ResourceConfiguration[]): boolean =>
  left.length > 0 && left.length === right.length && left.every((first, at) => isSameButForName(first, right[at]!));

const textOfCall = (resource: ResourceConfiguration): string =>
  JSON.stringify(resource.kind === 'call' ? argumentsWithoutName(resource) : resource.args);

/**
 * Returns the arguments of a crm resource (kind `call`) without the part that depends on its name, which follows the
 * dot in the first argument. So a renamed resource keeps its ID.
 */
const argumentsWithoutName = ({ args: [call = '', ...others] }: ResourceConfiguration): string[] => [
  call.replace(/\..*$/, ''),
  ...others,
];

/** Returns a group's resource list as the report carries it. */
export function toReportedResources(
  active: readonly ResourceConfiguration[],
  reservations: readonly ResourceConfiguration[],
): readonly ReportedResource[] {
  return [
    ...active.map((resource) => ({ id: resourceId(resource), reserved: false })),
    ...reservations.map((resource) => ({ id: resourceId(resource), reserved: true })),
  ];
}

/**
 * Returns a digest that is equal on two nodes with the same groups of the same resources, whether reserved or active.
 */
export function digestOfLists(groups: readonly { key: string; resources: readonly ReportedResource[] }[]): string {
  const text = groups
    .map(
      ({ key, resources }) =>
        `${key} ${resources
          .map(({ id }) => id)
          .sort()
          .join(' ')}`,
    )
    .sort()
    .join('\n');
  return fingerprint(text, 0x811c9dc5) + fingerprint(text, 0x01234567);
}

/**
 * Returns the peer's groups other than `key` that contain the resource with this ID. A group is left out if our
 * configuration, now or recently, gives it an identical resource too, because that is a second resource and not the
 * same one in another place.
 */
export function placesAtPeer(state: NodeState, key: string, id: string): readonly Place[] {
  const { report } = state.peer;
  const places = report === undefined ? undefined : placesIn(report).get(id);
  if (places === undefined) return nowhere;
  return places.filter(
    ({ key: peerKey }) =>
      peerKey !== key && !isConfiguredIn(state, peerKey, id) && !areIdenticalResources(state, id, key, peerKey),
  );
}

export const firstPlaceAtPeer = (state: NodeState, key: string, id: string): Place | undefined =>
  placesAtPeer(state, key, id)[0];

const nowhere: readonly Place[] = [];

/** A group of the peer that contains a given resource. */
interface Place {
  readonly key: string;
  readonly reserved: boolean;
  readonly ownership: OwnershipState;
}

/**
 * Returns the groups of a report by resource ID. The result is cached, because it is needed for each resource of each
 * group.
 */
function placesIn(report: Report): ReadonlyMap<string, readonly Place[]> {
  const known = placesOf.get(report);
  if (known !== undefined) return known;
  const places = new Map<string, Place[]>();
  for (const { key, ownership, resources = [] } of report.groups) {
    for (const { id, reserved } of resources) {
      const groups = places.get(id) ?? [];
      if (groups.at(-1)?.key !== key) groups.push({ key, reserved, ownership });
      places.set(id, groups);
    }
  }
  placesOf.set(report, places);
  return places;
}

const placesOf = new WeakMap<Report, ReadonlyMap<string, readonly Place[]>>();

/**
 * Records which groups have identical resources in this configuration, such as two `Dummy` resources without
 * parameters. They have the same ID, so without this record a later change to one of them would look like a move of the
 * resource to the other group.
 */
export function recordIdenticalResources(state: NodeState, configured: readonly GroupConfiguration[]): void {
  const holders = new Map<string, Set<string>>();
  for (const { key, resources } of configured)
    for (const id of resources.map(resourceId)) holders.set(id, (holders.get(id) ?? new Set()).add(key));
  for (const [id, { size }] of holders) if (size < 2) holders.delete(id);
  if (holders.size === 0) return;
  // A repeated entry is stored once, because an unmanaged resource keeps its former parameters through any number of
  // unrelated commits. The history has one map for each recent configuration, from a resource ID to the groups that
  // share it.
  const others = (state.resourceHolderHistory ?? []).filter((known) => textOfHolders(known) !== textOfHolders(holders));
  state.resourceHolderHistory = [...others, holders].slice(-configurationsKept);
}

const textOfHolders = (holders: ReadonlyMap<string, ReadonlySet<string>>): string =>
  JSON.stringify([...holders].map(([id, keys]) => [id, ...keys]));

/**
 * Returns whether a recent configuration gave both groups this resource, so that they are two resources and not one.
 */
export const areIdenticalResources = (
  { resourceHolderHistory: history = [] }: NodeState,
  id: string,
  first: string,
  other: string,
): boolean => history.some((holders) => holders.get(id)?.has(first) === true && holders.get(id)?.has(other) === true);

/**
 * Returns whether our configuration has the resource in that group too. Two groups with the same service are then
 * intended.
 */
function isConfiguredIn(state: NodeState, key: string, id: string): boolean {
  // `wanted` is the group's latest configuration, even if it has not taken effect yet.
  const group = findGroup(state, key);
  return group?.wanted?.resources.some((resource) => resourceId(resource) === id) === true;
}

/** The number of different configurations that are remembered. By then both nodes have moved on from an earlier one. */
const configurationsKept = 8;

const ids = new WeakMap<ResourceConfiguration, string>();

/**
 * Returns an FNV-1a hash; two different seeds give the two halves of a longer digest. It guards against accidents only,
 * which is enough because the report is signed.
 */
function fingerprint(text: string, seed: number): string {
  let hash = seed;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
