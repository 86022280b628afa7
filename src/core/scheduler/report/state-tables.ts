/**
 * Describes a cluster state in the terms of Pacemaker's status output: the state of each node, such as
 * `online+standby`, and the role of each resource on each node. `simulate.ts` builds these tables before and after a
 * transition. The status commands share the rules for nodes.
 */
import { derived } from '../../base/derived.ts';
import { infinity, parseScore } from '../../cib/values.ts';
import { type ClusterState, type Node, type Primitive, promoted, type Resource } from '../model.ts';
import { enclosingClone, hasFailed, hasLeft, historyName, primitivesOf, topLevelOf } from '../resource-queries.ts';
import type { ResourceTable } from './report.ts';

export function nodeStates(cluster: ClusterState): Record<string, string> {
  return Object.fromEntries(cluster.nodes.map((node) => [node.name, stateOf(cluster, node)]));
}

function stateOf(cluster: ClusterState, node: Node): string {
  const health = nodeHealth(cluster, node);
  const stateFlags = [
    [showsStandby(node), 'standby'],
    [node.standbyOnFail === true, 'standby_onfail'],
    [node.maintenance && node.seen, 'maintenance'],
    [node.pending, 'pending'],
    [isLost(node), 'unclean'],
    [health !== 'green', `health-${health}`],
  ] as const;
  return [node.online ? 'online' : 'offline', ...stateFlags.flatMap(([holds, flag]) => (holds ? [flag] : []))].join(
    '+',
  );
}

/**
 * A pending node is shown as in standby, because it takes no new resources either. A node that was never seen is not.
 */
export const showsStandby = ({ standby, pending, seen }: Node): boolean => (standby && seen) || pending;

/** Returns whether a node is shown as unclean. A node that is fenced only because of a lost ticket is not. */
export const isLost = ({ unclean, fence }: Node): boolean => unclean && fence?.rule !== 'ticket';

/**
 * Returns the worst colour among a node's `#health...` attributes. A number counts as the worst colour whose score it
 * does not exceed.
 */
export function nodeHealth({ options, cib }: ClusterState, { attributes }: Node): 'green' | 'yellow' | 'red' {
  const { healthStrategy } = options;
  const values = [...attributes].flatMap(([name, value]) => (name.startsWith('#health') ? [value.toLowerCase()] : []));
  if (healthStrategy === 'none' || values.length === 0) return 'green';
  const properties = new Map(
    cib.configuration.properties.flatMap(({ pairs }) => pairs.map(({ name, value }) => [name, value])),
  );
  const isScored = healthStrategy === 'progressive' || healthStrategy === 'custom';
  const limit = (colour: string): number | undefined =>
    isScored ? parseScore(properties.get(`node-health-${colour}`)) : undefined;
  const [red = -infinity, yellow = 0, green = 0] = [limit('red'), limit('yellow'), limit('green')];
  const scores = values.flatMap((value) => parseScore(value) ?? (value === 'green' && isScored ? green : []));
  if (values.includes('red') || scores.some((score) => score <= red)) return 'red';
  // If yellow and green have the same score, as they do by default, a number never counts as yellow.
  return values.includes('yellow') || (yellow !== green && scores.some((score) => score <= yellow))
    ? 'yellow'
    : 'green';
}

/**
 * Returns the roles and flags of all resources. Anonymous instances are listed together under their name, unique ones
 * with their number.
 *
 * @param isAfterTransition - if true, pending operations are not shown.
 */
export function resourceTable({ primitives }: ClusterState, isAfterTransition = false): ResourceTable {
  const resources: Record<string, Record<string, string>> = {};
  const flags: Record<string, Set<string>> = {};
  const hidesParts = derived(isHidden);
  for (const primitive of primitives) {
    const { active, parent } = primitive;
    if (primitive.removed && active.length === 0) continue;
    if (hidesParts(topLevelOf(primitive)) || (parent?.kind === 'group' && hidesParts(parent))) continue;
    const name = historyName(primitive);
    resources[name] ??= {};
    flags[name] ??= new Set();
    // `pending` is an operation that has begun and has no result yet. `active` lists the nodes where the primitive
    // runs.
    const pendingRole = isAfterTransition ? undefined : pendingRoles[primitive.pending ?? ''];
    // The source of a completed migration is shown as stopped, unless it has a failure.
    for (const activity of active)
      if (activity.migrating?.arrived !== true || activity.failure !== undefined)
        resources[name][activity.node.name] = pendingRole ?? roleName(primitive, activity.node);
    for (const flag of flagsOf(primitive)) flags[name].add(flag);
  }
  const flagged = Object.entries(flags).filter(([, found]) => found.size > 0);
  return {
    resources: sorted(resources),
    flags: sorted(Object.fromEntries(flagged.map(([name, found]) => [name, [...found].sort()]))),
  };
}

/**
 * Returns whether a resource that is active only on offline nodes is left out of the table. That applies to an
 * unmanaged group or clone, and to an orphan that would be stopped.
 */
function isHidden(top: Resource): boolean {
  const parts = primitivesOf(top).filter(({ active }) => active.length > 0);
  const active = parts.flatMap((part) => part.active);
  if (active.length === 0 || active.some(({ node }) => node.online)) return false;
  // `removed` marks an orphan, and `hasLeft` means that the node is cleanly offline, neither pending nor unclean.
  if (top.kind === 'primitive')
    return top.removed && top.options.unmanaged === undefined && active.every(({ node }) => hasLeft(node));
  // Every active member must be unmanaged (`unmanaged` holds the reason). Being unmanaged only for lack of a fence
  // device does not count.
  return parts.every(({ options }) => !['no-fence-device', undefined].includes(options.unmanaged?.rule));
}

/**
 * Returns the flags that the status shows. `removed` is an orphan. A resource that a lost ticket has frozen is
 * unmanaged internally, but is not shown so.
 */
function flagsOf({ active, blocked, options, removed }: Primitive): string[] {
  return [
    ...(active.some(({ failure }) => failure !== undefined) ? ['failed'] : []),
    ...(blocked === undefined ? [] : ['blocked']),
    ...(options.unmanaged !== undefined && options.unmanaged.rule !== 'ticket' && blocked === undefined
      ? ['unmanaged']
      : []),
    ...(removed ? ['orphan'] : []),
  ];
}

export const pendingRoles: Readonly<Record<string, string>> = {
  start: 'Starting',
  stop: 'Stopping',
  migrate_to: 'Migrating',
  migrate_from: 'Migrating',
  promote: 'Promoting',
  demote: 'Demoting',
};

/**
 * Returns the role to show. A multiply active primitive has its highest role on all nodes. A healthy cloned group has
 * the highest role of its members. An unpromoted instance that has failed anywhere is shown as Started.
 */
function roleName(primitive: Primitive, node: Node): string {
  const isPromoted = primitive.active.some(({ role }) => role === promoted);
  if (isPromoted || isPartOfPromoted(primitive, node)) return 'Promoted';
  return enclosingClone(primitive)?.promotable === true && !hasFailed(primitive) ? 'Unpromoted' : 'Started';
}

/**
 * Returns whether the primitive is in a healthy anonymous instance of a cloned group, of which some member is promoted.
 */
function isPartOfPromoted({ parent }: Primitive, node: Node): boolean {
  const clone = parent?.parent;
  if (parent?.kind !== 'group' || clone?.kind !== 'clone' || !clone.promotable || clone.unique) return false;
  // A member is healthy if it runs only on this node and has no flag, other than being unmanaged for lack of a fence
  // device.
  const isHealthy = (member: Primitive): boolean =>
    member.active.every((presence) => presence.node === node) &&
    flagsOf(member).every((flag) => flag === 'unmanaged' && member.options.unmanaged?.rule === 'no-fence-device');
  const { members } = parent;
  return (
    members.every((member) => member.active.length === 1 && isHealthy(member)) &&
    members.some(({ active }) => active[0]?.role === promoted)
  );
}

function sorted<Value>(table: Record<string, Value>): Record<string, Value> {
  return Object.fromEntries(Object.entries(table).sort(([left], [right]) => (left < right ? -1 : 1)));
}
