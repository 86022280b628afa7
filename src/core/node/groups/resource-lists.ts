/**
 * Which resources the groups of each node consist of, as the nodes tell each other. As long as both have the same lists,
 * a short digest says so; once they differ, or are not in force, the lists themselves go with the report, each resource as
 * a short word.
 *
 * A resource that is only claimed (haresources names it, but it is not in force here yet) is told apart from one that is
 * in force: see reconfigure.ts for what that is good for.
 */

import type { GroupConfiguration, ResourceConfiguration } from '../../config/configuration.ts';
import type { OwnershipState } from '../ownership/ownership-state.ts';
import type { Report, ReportedResource } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import { isAddress } from './addresses.ts';
import { findGroup } from './find-group.ts';

/** Eight hexadecimal digits. What answers for one address is one thing, whatever its mask or device. */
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
  const id = fingerprint(text, 0x811c9dc5);
  ids.set(resource, id);
  return id;
}

export const isSameButForName = (left: ResourceConfiguration, right: ResourceConfiguration): boolean =>
  left.kind === right.kind && left.type === right.type && textOfCall(left) === textOfCall(right);

/** Nothing but names differs, and there is something. */
export const isSameList = (left: readonly ResourceConfiguration[], right: readonly ResourceConfiguration[]): boolean =>
  left.length > 0 && left.length === right.length && left.every((first, at) => isSameButForName(first, right[at]!));

const textOfCall = (resource: ResourceConfiguration): string =>
  JSON.stringify(resource.kind === 'call' ? argumentsWithoutName(resource) : resource.args);

/** In crm mode one with another name and the same parameters is the same thing. */
const argumentsWithoutName = ({ args: [call = '', ...others] }: ResourceConfiguration): string[] => [
  call.replace(/\..*$/, ''),
  ...others,
];

/** What this node says of a group. */
export function toReportedResources(
  active: readonly ResourceConfiguration[],
  reservations: readonly ResourceConfiguration[],
): readonly ReportedResource[] {
  return [
    ...active.map((resource) => ({ id: resourceId(resource), reserved: false })),
    ...reservations.map((resource) => ({ id: resourceId(resource), reserved: true })),
  ];
}

/** Equal on two nodes that have the same groups of the same resources, claimed or in force. */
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

/** Where the peer has a resource, other than in the group of that name. */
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

interface Place {
  readonly key: string;
  readonly reserved: boolean;
  readonly ownership: OwnershipState;
}

/** The groups of a report by what they consist of. Asked for each resource of each group. */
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
 * Notes which groups have the same resource by this configuration. If a later one changes it in one of them, it has not moved to the
 * other, although nothing but the name tells the two apart.
 */
export function recordIdenticalResources(state: NodeState, configured: readonly GroupConfiguration[]): void {
  const holders = new Map<string, Set<string>>();
  for (const { key, resources } of configured)
    for (const id of resources.map(resourceId)) holders.set(id, (holders.get(id) ?? new Set()).add(key));
  for (const [id, { size }] of holders) if (size < 2) holders.delete(id);
  if (holders.size === 0) return;
  // What is not managed goes on with former parameters through any number of commits that are about something else.
  const others = (state.twins ?? []).filter((known) => textOfHolders(known) !== textOfHolders(holders));
  state.twins = [...others, holders].slice(-configurationsKept);
}

const textOfHolders = (holders: ReadonlyMap<string, ReadonlySet<string>>): string =>
  JSON.stringify([...holders].map(([id, keys]) => [id, ...keys]));

export const areIdenticalResources = (
  { twins: history = [] }: NodeState,
  id: string,
  first: string,
  other: string,
): boolean => history.some((holders) => holders.get(id)?.has(first) === true && holders.get(id)?.has(other) === true);

/** Our haresources has it in that group too: two groups with the same service are the administrator's wish. */
function isConfiguredIn(state: NodeState, key: string, id: string): boolean {
  const group = findGroup(state, key);
  return group?.wanted?.resources.some((resource) => resourceId(resource) === id) === true;
}

/** Different ones. By then both nodes have gone on from an earlier one. */
const configurationsKept = 8;

const ids = new WeakMap<ResourceConfiguration, string>();

/** FNV-1a. Against accidents, not against an enemy: the report is signed. */
function fingerprint(text: string, seed: number): string {
  let hash = seed;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
