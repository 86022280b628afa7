/** The state of a cluster in words: nodes, and where each resource has which role. */
import { infinity, parseScore } from '../../cib/values.ts';
import { type ClusterState, type Node, type Primitive, promoted, type Resource } from '../model.ts';
import { enclosingClone, hasFailed, hasLeft, historyName, primitivesOf, topLevelOf } from '../resource-queries.ts';
import type { ResourceTable } from './report.ts';

export function nodeStates(cluster: ClusterState): Record<string, string> {
  return Object.fromEntries(cluster.nodes.map((node) => [node.name, stateOf(cluster, node)]));
}

function stateOf(cluster: ClusterState, node: Node): string {
  const health = nodeHealth(cluster, node);
  const pseudoActions = [
    [showsStandby(node), 'standby'],
    [node.standbyOnFail === true, 'standby_onfail'],
    [node.maintenance && node.seen, 'maintenance'],
    [node.pending, 'pending'],
    [isLost(node), 'unclean'],
    [health !== 'green', `health-${health}`],
  ] as const;
  return [node.online ? 'online' : 'offline', ...pseudoActions.flatMap(([holds, word]) => (holds ? [word] : []))].join(
    '+',
  );
}

/** One that is still joining takes nothing new either. Of a node that was never seen no more is known than that. */
export const showsStandby = ({ standby, pending, seen }: Node): boolean => (standby && seen) || pending;

/** Who is fenced for a lost ticket is no stranger. */
export const isLost = ({ unclean, fence }: Node): boolean => unclean && fence?.rule !== 'ticket';

/** The worst of what its `#health...` attributes say; a number counts as the colour whose score it does not exceed. */
export function nodeHealth({ options, cib }: ClusterState, { attributes }: Node): 'green' | 'yellow' | 'red' {
  const { healthStrategy } = options;
  const said = [...attributes].flatMap(([name, value]) => (name.startsWith('#health') ? [value.toLowerCase()] : []));
  if (healthStrategy === 'none' || said.length === 0) return 'green';
  const given = new Map(
    cib.configuration.properties.flatMap(({ pairs }) => pairs.map(({ name, value }) => [name, value])),
  );
  const isScored = healthStrategy === 'progressive' || healthStrategy === 'custom';
  const limit = (colour: string): number | undefined =>
    isScored ? parseScore(given.get(`node-health-${colour}`)) : undefined;
  const [red = -infinity, yellow = 0, green = 0] = [limit('red'), limit('yellow'), limit('green')];
  const scores = said.flatMap((value) => parseScore(value) ?? (value === 'green' && isScored ? green : []));
  if (said.includes('red') || scores.some((score) => score <= red)) return 'red';
  return said.includes('yellow') || (yellow !== green && scores.some((score) => score <= yellow)) ? 'yellow' : 'green';
}

/**
 * By the name that people know: instances that are all alike together, others with their number.
 * @param isPlayed - after a transition nothing is under way any more.
 */
export function resourceTable({ primitives }: ClusterState, isPlayed = false): ResourceTable {
  const resources: Record<string, Record<string, string>> = {};
  const flags: Record<string, Set<string>> = {};
  for (const primitive of primitives) {
    const { active, parent } = primitive;
    if (primitive.removed && active.length === 0) continue;
    if (isOutOfSight(topLevelOf(primitive)) || (parent?.kind === 'group' && isOutOfSight(parent))) continue;
    const name = historyName(primitive);
    resources[name] ??= {};
    flags[name] ??= new Set();
    const underWay = isPlayed ? undefined : pendingRoles[primitive.pending ?? ''];
    // What a migration has left behind is as good as stopped, unless that has failed.
    for (const activity of active)
      if (activity.migrating?.arrived !== true || activity.failure !== undefined)
        resources[name][activity.node.name] = underWay ?? roleWord(primitive, activity.node);
    for (const flag of flagsOf(primitive)) flags[name].add(flag);
  }
  const marked = Object.entries(flags).filter(([, found]) => found.size > 0);
  return {
    resources: sorted(resources),
    flags: sorted(Object.fromEntries(marked.map(([name, found]) => [name, [...found].sort()]))),
  };
}

/**
 * What runs on no node that is there is passed over where it is a group or clone that nobody manages, or a primitive that is
 * no longer configured and would be stopped.
 */
function isOutOfSight(top: Resource): boolean {
  const parts = primitivesOf(top).filter(({ active }) => active.length > 0);
  const active = parts.flatMap((each) => each.active);
  if (active.length === 0 || active.some(({ node }) => node.online)) return false;
  if (top.kind === 'primitive')
    return top.removed && top.options.unmanaged === undefined && active.every(({ node }) => hasLeft(node));
  return parts.every(({ options }) => !['no-fence-device', undefined].includes(options.unmanaged?.rule));
}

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
 * What runs on several nodes has its highest role on all of them. Of a group that is well as a whole the highest role of its
 * members is shown, and of what failed anywhere no more than that it runs.
 */
function roleWord(primitive: Primitive, node: Node): string {
  const isPromoted = primitive.active.some(({ role }) => role === promoted);
  if (isPromoted || isPartOfPromoted(primitive, node)) return 'Promoted';
  return enclosingClone(primitive)?.promotable === true && !hasFailed(primitive) ? 'Unpromoted' : 'Started';
}

function isPartOfPromoted({ parent }: Primitive, node: Node): boolean {
  const clone = parent?.parent;
  if (parent?.kind !== 'group' || clone?.kind !== 'clone' || !clone.promotable || clone.unique) return false;
  const isWell = (member: Primitive): boolean =>
    member.active.every((each) => each.node === node) &&
    flagsOf(member).every((flag) => flag === 'unmanaged' && member.options.unmanaged?.rule === 'no-fence-device');
  const { members } = parent;
  return (
    members.every((member) => member.active.length === 1 && isWell(member)) &&
    members.some(({ active }) => active[0]?.role === promoted)
  );
}

function sorted<Value>(table: Record<string, Value>): Record<string, Value> {
  return Object.fromEntries(Object.entries(table).sort(([one], [other]) => (one < other ? -1 : 1)));
}
