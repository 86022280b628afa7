/** Derives from the node's state which resources may be units, and which of them may start on this node. */

import { traitsOf } from '../../core/agent-kit/traits.ts';
import { mayBeGenerated } from '../../core/base/compose-unit.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { heldStoppingBefore } from '../../core/config/resources/stop-order.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { isUnmanaged } from '../../core/node/groups/maintenance.ts';
import { withheldHere, withWithheld } from '../../core/node/groups/withheld.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';
import type { NodeState } from '../../core/node/state.ts';
import { markerOf, unmanagedMarker } from '../../io/agents/start-markers.ts';
import type { UnitResource } from './guard-request.ts';

interface MarkedResource {
  readonly marker: string;
  readonly resource: ResourceConfiguration;
}

/** This is read after each step of the core. */
const markedByList = new WeakMap<readonly ResourceConfiguration[], readonly MarkedResource[]>();

function markedIn(resources: readonly ResourceConfiguration[]): readonly MarkedResource[] {
  const marked =
    markedByList.get(resources) ??
    resources.flatMap((resource) => {
      const marker = markerOf(resource);
      return marker === undefined ? [] : [{ marker, resource }];
    });
  markedByList.set(resources, marked);
  return marked;
}

export function unitResourcesOf(node: NodeState): UnitResource[] {
  const { groups, options } = node;
  const firstMarkers = new Map<string, string>();
  for (const group of groups)
    for (const { marker } of markedIn(group.configuration.resources).slice(0, 1)) firstMarkers.set(group.key, marker);
  const keys = new Set(firstMarkers.keys());
  return groups.flatMap((group) =>
    markedIn(withWithheld(node, group)).map(({ marker, resource }, at, line) => {
      const dependents = heldStoppingBefore(group.key, keys, options.crm?.stopOrder);
      const before = [line[at + 1]?.marker, ...dependents.map((key) => firstMarkers.get(key))];
      return { marker, resource, isShared: group.isShared, before: before.filter((next) => next !== undefined) };
    }),
  );
}

export const hasDatabase = ({ groups }: NodeState): boolean =>
  groups.some(({ configuration }) => traitsOf(configuration.resources[0]?.type ?? '').feature === 'postgresql');

/** While a group is `changing`, the start and the stop of each resource set its marker. */
export type StartRule = 'refused' | 'changing' | 'allowed';

/** Returns the rule for each marker. If several resources name one unit, the most permissive rule applies. */
export function startRulesOf(node: NodeState): Map<string, StartRule> {
  const rules = new Map<string, StartRule>();
  for (const group of node.groups)
    for (const { marker, resource } of markedIn(withWithheld(node, group))) {
      const rule = ruleOf(node, group, withheldHere(node, group, resource) !== undefined);
      if (rule === 'allowed' || (rules.get(marker) ?? 'refused') === 'refused') rules.set(marker, rule);
      if (mayBeGenerated(marker) && isLeftToAdministrator(node, group)) rules.set(unmanagedMarker(marker), 'allowed');
    }
  return rules;
}

export const runsAtPeer = (node: NodeState, marker: string): boolean =>
  node.peer.presence === 'up' &&
  node.groups.some(
    (group) =>
      peerStatementOf(node, group)?.ownership === 'running' &&
      markedIn(withWithheld(node, group)).some((one) => one.marker === marker),
  );

function isLeftToAdministrator(node: NodeState, group: GroupState): boolean {
  const isUnmanagedAtPeer = node.peer.presence === 'up' && peerStatementOf(node, group)?.unmanaged === true;
  return isUnmanaged(node, group) || group.unmanaged !== undefined || isUnmanagedAtPeer;
}

function ruleOf(node: NodeState, group: GroupState, isWithheld: boolean): StartRule {
  if (isLeftToAdministrator(node, group)) return 'allowed';
  if (isWithheld) return 'refused';
  if (group.ownership === 'running') return 'allowed';
  return isHeld(group.ownership) ? 'changing' : 'refused';
}
