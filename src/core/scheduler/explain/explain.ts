/** `--why`: the verdict on a resource in one sentence, how each node stands, and the rows behind it. */
import type { RawElement } from '../../cib/model.ts';
import { infinity, printScore } from '../../cib/values.ts';
import { completionNames } from '../actions/endpoints.ts';
import type { Action, Decision, Dependency, Node, Primitive, Reason, Resource, ScoreEntry } from '../model.ts';
import { promoted } from '../model.ts';
import { enclosingClone } from '../report/state-tables.ts';
import { primitivesOf, topLevelOf, untouchableReason, withParents } from '../resource-queries.ts';
import { carrierSentences } from './carrier.ts';
import { adviceFor, describeReason } from './reason-texts.ts';

export interface Explanation {
  readonly resource: string;
  /** The verdict. */
  readonly sentence: string;
  /** What to do, where something is to be mended. */
  readonly advice?: string;
  readonly nodes: readonly { readonly node: string; readonly score?: number; readonly closed?: string }[];
  /** What speaks for and against each node. */
  readonly scoreEntries: readonly ScoreEntry[];
  /** The one primitive that is meant, where it is one: what speaks for its group or clone speaks for it. */
  readonly primitiveId?: string;
}

/** @param name - as configured, or one instance (`web:0`). @param only - a node: nothing about others.
 * @returns undefined where there is no such resource. */
export function explain(decision: Decision, name: string, only?: string): Explanation | undefined {
  const { cluster, placement } = decision;
  const whole = cluster.resourceById.get(name);
  const alike = cluster.primitives.filter((each) => each.name === name);
  const leaves = whole === undefined ? alike : primitivesOf(whole);
  const [first] = leaves;
  if (first === undefined) return inBundle(decision, name);
  const fates = leaves.map((member) => outcomeOf(decision, member));
  const deciding = placement.scores.get(whole ?? first) ?? placement.scores.get(first);
  const named = new Set<Resource>([...leaves, ...(whole === undefined ? [] : [whole]), ...leaves.flatMap(withParents)]);
  const troubled = fates.find(({ cause }) => cause !== undefined);
  const isAsked = (node: Node): boolean => only === undefined || node.name === only;
  const cure = troubled === undefined ? undefined : cureFor(decision, troubled);
  return {
    resource: name,
    sentence: [sentenceOn(decision, whole ?? first, name, fates), ...carrierSentences(cluster, first)].join(' '),
    ...(cure === undefined ? {} : { advice: cure }),
    nodes: cluster.nodes.filter(isAsked).map((node) => {
      const score = deciding?.get(node);
      const closed = node.unavailable === undefined ? {} : { closed: describeReason(node.unavailable) };
      return { node: node.name, ...(score === undefined ? {} : { score }), ...closed };
    }),
    scoreEntries: placement.scoreEntries.filter(({ resource: who, node: where }) => named.has(who) && isAsked(where)),
    ...(leaves.length === 1 ? { primitiveId: first.id } : {}),
  };
}

/** Bundles are kept in the configuration and not run. */
function inBundle({ cluster }: Decision, name: string): Explanation | undefined {
  const has = ({ attributes, children }: RawElement): boolean => attributes['id'] === name || children.some(has);
  const bundle = cluster.cib.configuration.resources.find((each) => each.kind === 'bundle' && has(each.element));
  if (bundle === undefined) return undefined;
  const subject = bundle.id === name ? name : `${name}, in the bundle ${bundle.id},`;
  const sentence = `${subject} is left alone: bundles are not supported here.`;
  const advice = 'Run the container as a primitive (ocf:heartbeat:docker or podman) instead.';
  return { resource: name, sentence, advice, nodes: [], scoreEntries: [] };
}

type Cause = Dependency | Reason;

/** What becomes of one primitive. */
interface PrimitiveOutcome {
  readonly primitive: Primitive;
  /** Where it runs now, and where it will. */
  readonly from: readonly Node[];
  readonly to?: Node;
  readonly promoted: boolean;
  /** Why it does not run, is left alone, or is not promoted. */
  readonly cause?: Cause;
  readonly untouchable?: true;
}

export function outcomeOf({ placement, actions, resolutions }: Decision, primitive: Primitive): PrimitiveOutcome {
  const from = primitive.active.map(({ node }) => node);
  const assignment = placement.assignments.get(primitive);
  const untouched = untouchableReason(primitive);
  const runsPromoted = primitive.active.some(({ role }) => role === promoted);
  if (untouched !== undefined) {
    const place = from[0] === undefined ? {} : { to: from[0] };
    return { primitive, from, ...place, promoted: runsPromoted, cause: untouched, untouchable: true };
  }
  const own = actions.filter(({ resource, intervalMs }) => resource === primitive && intervalMs === 0);
  const verdictOf = (task: Action['task'], node?: Node) => {
    const action = own.find((each) => each.task === task && (node === undefined || each.node === node));
    return action === undefined ? undefined : resolutions.get(action);
  };
  const node = assignment?.node;
  const start = verdictOf('start');
  const stays = node !== undefined && from.includes(node) && verdictOf('stop', node)?.outcome !== 'scheduled';
  if (node === undefined || (!stays && start?.outcome !== 'scheduled')) {
    const cause = node === undefined ? assignment?.why : start?.cause;
    return { primitive, from, promoted: false, cause: cause ?? { rule: 'no-node' } };
  }
  const promote = verdictOf('promote');
  const rises =
    assignment?.role === promoted && (runsPromoted ? promote?.outcome !== 'blocked' : promote?.outcome === 'scheduled');
  const held =
    rises || enclosingClone(primitive)?.promotable !== true ? undefined : (assignment?.why ?? promote?.cause);
  return { primitive, from, to: node, promoted: rises, ...(held === undefined ? {} : { cause: held }) };
}

function sentenceOn(decision: Decision, resource: Resource, name: string, fates: readonly PrimitiveOutcome[]): string {
  const isClone = resource.kind === 'clone' || (fates.length > 1 && resource.kind === 'primitive');
  if (isClone) return cloneSentence(decision, name, fates);
  const trouble = fates.find(({ to, untouchable: alone }) => to === undefined || alone === true);
  const fate = trouble ?? fates[0];
  if (fate === undefined) return `${name} has no members.`;
  const subject = trouble === undefined || fate.primitive.id === name ? name : `${fate.primitive.id} in ${name}`;
  return `${subject} ${predicate(decision, fate)}.`;
}

function predicate(decision: Decision, fate: PrimitiveOutcome): string {
  const { from, to, cause, untouchable: alone } = fate;
  const here = from.map(({ name }) => name).join(' and ');
  const why = cause === undefined ? '' : `: ${becauseOf(decision, fate.primitive, cause)}`;
  if (alone) return `${here === '' ? 'is stopped' : `runs on ${here}`} and is left alone${why}`;
  if (to === undefined) return `${here === '' ? 'stays stopped' : `stops on ${here}`}${why}`;
  const higher = enclosingClone(fate.primitive)?.promotable
    ? fate.promoted
      ? ', promoted'
      : `, not promoted${why}`
    : '';
  if (from.length === 0) return `starts on ${to.name}${higher}${comparison(decision, fate, to)}`;
  if (from.includes(to)) return `runs on ${to.name} and stays there${higher}${comparison(decision, fate, to)}`;
  return `moves from ${here} to ${to.name}${higher}${comparison(decision, fate, to)}`;
}

/** What the other nodes have against them, or how far they are behind. */
function comparison({ cluster, placement }: Decision, { primitive }: PrimitiveOutcome, to: Node): string {
  const scores = placement.scores.get(primitive);
  const parts = cluster.nodes.flatMap((node) => {
    if (node === to) return [];
    if (node.unavailable !== undefined) return [describeReason(node.unavailable)];
    const [there, here] = [scores?.get(node), scores?.get(to)];
    if (there === undefined || here === undefined) return [];
    return there === here ? [] : [`its score there is ${printScore(here)}, on ${node.name} ${printScore(there)}`];
  });
  return parts.length === 0 ? '' : `; ${parts.join('; ')}`;
}

function cloneSentence(decision: Decision, name: string, fates: readonly PrimitiveOutcome[]): string {
  const there = fates.flatMap(({ to }) => (to === undefined ? [] : [to.name]));
  const raised = fates.flatMap((fate) => (fate.promoted && fate.to !== undefined ? [fate.to.name] : []));
  const joined = (names: readonly string[]): string => [...new Set(names)].sort().join(' and ');
  const promotable = fates.some(({ primitive }) => enclosingClone(primitive)?.promotable === true);
  const trouble = fates.find(
    ({ cause, to, untouchable: alone }) => cause !== undefined && (alone || to === undefined || raised.length === 0),
  );
  const why = trouble?.cause === undefined ? '' : `: ${becauseOf(decision, trouble.primitive, trouble.cause)}`;
  if (there.length === 0) return `${name} runs nowhere${why}.`;
  const roles = promotable ? (raised.length === 0 ? ', promoted nowhere' : `, promoted on ${joined(raised)}`) : '';
  const more = trouble?.untouchable
    ? ' and is left alone'
    : trouble?.to === undefined && trouble !== undefined
      ? ', not everywhere'
      : '';
  return `${name} runs on ${joined(there)}${roles}${more}${why}.`;
}

/** The whole chain to the first cause: what it waits for, and why that does not happen. */
function becauseOf(decision: Decision, primitive: Primitive, cause: Cause): string {
  const { links, root, waitsFor } = chainOf(decision, cause);
  const bans = bansOn(decision, waitsFor ?? primitive, root);
  const last = bans.length === 0 ? describeReason(root ?? { rule: 'no-node' }) : listed(decision, bans);
  // In the end the other one is spoken of.
  const named =
    waitsFor === undefined ? last : last.replace(/^its /, `${waitsFor.name}'s `).replace(/^it /, `${waitsFor.name} `);
  return [...links, named].join(', but ');
}

interface Chain {
  readonly links: readonly string[];
  readonly root?: Reason;
  /** The last one that something waits for. */
  readonly waitsFor?: Primitive;
}

function chainOf({ resolutions }: Decision, cause: Cause): Chain {
  const links: string[] = [];
  let last: { readonly waitsFor?: Primitive } = {};
  const seen = new Set<Cause>();
  let next: Cause | undefined = cause;
  while (next !== undefined && 'kind' in next && !seen.has(next)) {
    seen.add(next);
    const { others, why } = next as Dependency;
    const [other] = others;
    if (other === undefined) return { links, root: why, ...last };
    if (other.resource?.kind === 'primitive') last = { waitsFor: other.resource };
    if (isNews(other, (next as Dependency).action)) links.push(linkOf(other, why));
    next = resolutions.get(other)?.cause ?? other.impossible;
  }
  return next === undefined || 'kind' in next ? { links } : { links, root: next, ...last };
}

/** The marks of a group or clone say nothing new to its own members. */
function isNews(other: Action, { resource }: Action): boolean {
  if (other.resource === undefined || other.resource === resource) return false;
  return other.task !== 'pseudo' || resource === undefined || topLevelOf(other.resource) !== topLevelOf(resource);
}

function linkOf({ task, resource, key }: Action, { rule, by }: Reason): string {
  const constraint = by === undefined || rule === 'group' ? '' : ` (${by})`;
  const done =
    (completionNames as Partial<Record<Action['task'], string>>)[task] ??
    /_(running|promoted|stopped|demoted)_0$/.exec(key)?.[1] ??
    'first';
  return `it needs ${resource?.name ?? key} ${done}${constraint}`;
}

type Ban = Pick<ScoreEntry, 'node' | 'why'>;

/** What speaks against each node (or against promotion there), where the cause is no more than that no node is left. */
function bansOn({ cluster, placement }: Decision, primitive: Primitive, root: Reason | undefined): Ban[] {
  const around = new Set<Resource>(withParents(primitive));
  const against = placement.scoreEntries.filter(
    ({ resource: who, score: points }) => around.has(who) && points <= -infinity,
  );
  const isBan = root === undefined || against.some(({ why }) => why === root);
  if (!isBan && !vague.has(root.rule)) return [];
  const risen = placement.assignments.get(primitive)?.node;
  return cluster.nodes.flatMap((node) => {
    if (risen !== undefined && node !== risen) return [];
    const ban = against.find(
      ({ node: where, promotedOnly }) => where === node && (promotedOnly === true) === (risen !== undefined),
    );
    const why = risen === undefined ? (node.unavailable ?? ban?.why) : ban?.why;
    return why === undefined ? [] : [{ node, why }];
  });
}

/** These say that something is so, and the rows why. */
const vague: ReadonlySet<string> = new Set(['no-node', 'placement', 'promotion-score', 'not-promoted']);

/** One cause where all nodes have the same; otherwise node by node. */
function listed(decision: Decision, bans: readonly Ban[]): string {
  const causes = bans.map(({ node: where, why }) => ({ node: where.name, cause: nestedCause(decision, why) }));
  const [first] = causes;
  if (first !== undefined && causes.every(({ cause }) => cause === first.cause)) return first.cause;
  return causes.map(({ node, cause }) => (cause.includes(node) ? cause : `on ${node} ${cause}`)).join('; ');
}

/** Who has to be with something that runs nowhere wants to know why that is so. */
function nestedCause(decision: Decision, why: Reason): string {
  const other = decision.cluster.resourceById.get(String(why.fields?.['with'] ?? ''));
  const fates = other === undefined ? [] : primitivesOf(other).map((member) => outcomeOf(decision, member));
  const trouble = fates.find(
    ({ cause, to }) => cause !== undefined && (to === undefined || !fates.some((each) => each.promoted)),
  );
  if (other === undefined || trouble?.cause === undefined) return describeReason(why);
  const { root } = chainOf(decision, trouble.cause);
  const bans = root?.rule === why.rule ? [] : bansOn(decision, trouble.primitive, root);
  const inner = bans[0]?.why ?? root;
  const state = trouble.to === undefined ? 'does not run' : 'is not promoted';
  return `it must be with ${other.id} (${why.by}), which ${state}${inner === undefined ? '' : `: ${describeReason(inner)}`}`;
}

function cureFor(decision: Decision, { cause, primitive }: PrimitiveOutcome): string | undefined {
  const { root } = cause === undefined ? {} : chainOf(decision, cause);
  const reasons = [...(root === undefined ? [] : [root]), ...bansOn(decision, primitive, root).map(({ why }) => why)];
  return reasons.map(adviceFor).find((each) => each !== undefined);
}
