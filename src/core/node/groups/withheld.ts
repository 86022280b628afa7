/**
 * Decides which units must not start on a node, although the peer does not run them. The rest of their group runs
 * without them. The gate enforces this, and the scheduler and the rules of haresources mode plan with it.
 */
import { traitsOf } from '../../agent-kit/traits.ts';
import { usPerMs } from '../../base/types.ts';
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { unitOfResource } from '../../config/resources/units.ts';
import { hasRecords, recordOf, type UnitRecord, waitsForProtection } from '../attributes/unit-records.ts';
import { factsFor } from '../ownership/facts.ts';
import { evidenceFor } from '../ownership/gate.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

/** `old-data`: another host has the current data. `unprotected`: only silence shows that the peer does not run it. */
export type WithheldReason = 'old-data' | 'unprotected';

/** A clone has its own data on each node, and is meant to run twice. */
export function recordFor(
  state: NodeState,
  group: GroupState,
  resource: ResourceConfiguration,
): UnitRecord | undefined {
  // A unit such as mariadb.service has the name of a database agent, but only its own record knows its data.
  if (crmResource(state.options.crm, group.key)?.awaitsProtection && unitOfResource(resource) === undefined)
    return { serial: 0, takeover: 'waits' };
  const unit = group.isShared || !hasRecords(state.attributes) ? undefined : unitOfResource(resource);
  return unit === undefined ? undefined : recordOf(state.attributes, unit);
}

export function withheldHere(
  state: NodeState,
  group: GroupState,
  resource: ResourceConfiguration,
): WithheldReason | undefined {
  const line = hasRecords(state.attributes) ? (group.wanted?.resources ?? []) : [];
  const before = line.slice(
    0,
    Math.max(
      0,
      line.findIndex(({ written }) => written === resource.written),
    ),
  );
  // Without its file system, a service would use the files below the mount point.
  const mounts = before.filter((one) => traitsOf(unitOfResource(one) ?? '').storage !== undefined);
  return [...mounts, resource].map((one) => ownReason(state, group, one)).find(Boolean);
}

function ownReason(state: NodeState, group: GroupState, resource: ResourceConfiguration): WithheldReason | undefined {
  const { data, takeover } = recordFor(state, group, resource) ?? {};
  if (data !== undefined) return data.uuid === state.options.uuid ? undefined : 'old-data';
  if (!waitsForProtection({ takeover }) || state.peer.presence === 'up' || ranHereLast(state, group, resource))
    return undefined;
  const facts = factsFor(state, group);
  const peer = { ...facts.peer, initdeadPassed: true };
  const evidence = evidenceFor({ ...facts, mayAct: true, ownState: 'stopped', peer });
  return evidence.ok && evidence.value.kind === 'unprotected' ? 'unprotected' : undefined;
}

/** A live peer does not take such a unit over either, so it may restart here. A line may have run without the unit. */
function ranHereLast({ peer, options }: NodeState, group: GroupState, resource: ResourceConfiguration): boolean {
  const { ownership, configuration, wanted, ranUntilUs = 0 } = group;
  if (ownership === 'starting' || ownership === 'running')
    return configuration.resources.some(({ written }) => written === resource.written);
  const lostUs = peer.silentSinceUs + Math.max(peer.deadtimeMs, options.deadtimeMs) * usPerMs;
  return wanted?.resources.length === 1 && ranUntilUs > lostUs;
}

export function isWithheldAtPeer(state: NodeState, group: GroupState, resource: ResourceConfiguration): boolean {
  const data = recordFor(state, group, resource)?.data;
  return data !== undefined && data.uuid !== state.peer.uuid;
}

/** In crm mode, returns whether the later members of a group run without this one. */
export const isSkippedHere = (state: NodeState, group: GroupState): boolean =>
  startableResources(state, group).length === 0 &&
  traitsOf(group.configuration.resources[0].type).storage === undefined;

/** Returns the resources of the group's active list that may run here. */
export const startableResources = (state: NodeState, group: GroupState): ResourceConfiguration[] =>
  group.configuration.resources.filter((resource) => withheldHere(state, group, resource) === undefined);

/** Returns the resources of the line or primitive, with those that it runs without. */
export const withWithheld = (state: NodeState, group: GroupState): readonly ResourceConfiguration[] =>
  group.wanted?.resources.some((resource) => withheldHere(state, group, resource))
    ? group.wanted.resources
    : group.configuration.resources;

/** Returns the node that alone has current data of the group. With data on both nodes, neither is better. */
export function dataSideOf(state: NodeState, group: GroupState): 'self' | 'peer' | undefined {
  const uuids = group.wanted?.resources.flatMap((resource) => recordFor(state, group, resource)?.data?.uuid ?? []);
  const [isHere, isThere] = [state.options.uuid, state.peer.uuid].map((uuid) => uuids?.some((one) => one === uuid));
  return isHere === isThere ? undefined : isHere ? 'self' : 'peer';
}

/** While this node was away, an administrator may have chosen the peer's copy. The peer's attributes would show that. */
export function awaitsPeerRecords(state: NodeState, group: GroupState): boolean {
  const { peer, attributes } = state;
  const hasArrived = attributes.incoming.generation === peer.generation && attributes.incoming.upTo > 0;
  if (peer.presence !== 'up' || hasArrived) return false;
  return group.configuration.resources.some((resource) => recordFor(state, group, resource)?.data !== undefined);
}
