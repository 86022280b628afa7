/** `--why`: the verdict on a resource in one sentence, how each node stands, and the rows behind it. */
import type { RawElement } from '../../cib/model.ts';
import { infinity, printScore } from '../../cib/values.ts';
import type { Decision, Need, Node, Primitive, Reason, Resource, Step, Wish } from '../model.ts';
import { promoted } from '../model.ts';
import { handsOff, primitivesOf, topOf, withParents } from '../resource-queries.ts';
import { endings } from '../steps/ends.ts';
import { cloneAround } from '../tables.ts';
import { carrierSentences } from './carrier.ts';
import { causeOf, cureOf } from './phrases.ts';

export interface Explanation {
  readonly resource: string;
  /** The verdict. */
  readonly sentence: string;
  /** What to do, where something is to be mended. */
  readonly advice?: string;
  readonly nodes: readonly { readonly node: string; readonly score?: number; readonly closed?: string }[];
  /** What speaks for and against each node. */
  readonly wishes: readonly Wish[];
  /** The one primitive that is meant, where it is one: what speaks for its group or clone speaks for it. */
  readonly only?: string;
}

/** @param name - as configured, or one instance (`web:0`). @param only - a node: nothing about others.
 * @returns undefined where there is no such resource. */
export function explain(decision: Decision, name: string, only?: string): Explanation | undefined {
  const { facts, placement } = decision;
  const whole = facts.resourceById.get(name);
  const alike = facts.primitives.filter((each) => each.name === name);
  const leaves = whole === undefined ? alike : primitivesOf(whole);
  const [first] = leaves;
  if (first === undefined) return inBundle(decision, name);
  const fates = leaves.map((leaf) => fateOf(decision, leaf));
  const deciding = placement.scores.get(whole ?? first) ?? placement.scores.get(first);
  const named = new Set<Resource>([...leaves, ...(whole === undefined ? [] : [whole]), ...leaves.flatMap(withParents)]);
  const troubled = fates.find(({ cause }) => cause !== undefined);
  const isAsked = (node: Node): boolean => only === undefined || node.name === only;
  const cure = troubled === undefined ? undefined : cureFor(decision, troubled);
  return {
    resource: name,
    sentence: [sentenceOn(decision, whole ?? first, name, fates), ...carrierSentences(facts, first)].join(' '),
    ...(cure === undefined ? {} : { advice: cure }),
    nodes: facts.nodes.filter(isAsked).map((node) => {
      const score = deciding?.get(node);
      const closed = node.closed === undefined ? {} : { closed: causeOf(node.closed) };
      return { node: node.name, ...(score === undefined ? {} : { score }), ...closed };
    }),
    wishes: placement.wishes.filter(({ who, where }) => named.has(who) && isAsked(where)),
    ...(leaves.length === 1 ? { only: first.id } : {}),
  };
}

/** Bundles are kept in the configuration and not run. */
function inBundle({ facts }: Decision, name: string): Explanation | undefined {
  const has = ({ attributes, children }: RawElement): boolean => attributes['id'] === name || children.some(has);
  const bundle = facts.cib.configuration.resources.find((each) => each.kind === 'bundle' && has(each.element));
  if (bundle === undefined) return undefined;
  const subject = bundle.id === name ? name : `${name}, in the bundle ${bundle.id},`;
  const sentence = `${subject} is left alone: bundles are not supported here.`;
  const advice = 'Run the container as a primitive (ocf:heartbeat:docker or podman) instead.';
  return { resource: name, sentence, advice, nodes: [], wishes: [] };
}

type Cause = Need | Reason;

/** What becomes of one primitive. */
interface Fate {
  readonly primitive: Primitive;
  /** Where it runs now, and where it will. */
  readonly from: readonly Node[];
  readonly to?: Node;
  readonly promoted: boolean;
  /** Why it does not run, is left alone, or is not promoted. */
  readonly cause?: Cause;
  readonly alone?: true;
}

export function fateOf({ placement, steps, verdicts }: Decision, primitive: Primitive): Fate {
  const from = primitive.active.map(({ node }) => node);
  const seat = placement.seats.get(primitive);
  const untouched = handsOff(primitive);
  const runsPromoted = primitive.active.some(({ rung }) => rung === promoted);
  if (untouched !== undefined) {
    const place = from[0] === undefined ? {} : { to: from[0] };
    return { primitive, from, ...place, promoted: runsPromoted, cause: untouched, alone: true };
  }
  const own = steps.filter(({ resource, intervalMs }) => resource === primitive && intervalMs === 0);
  const verdictOf = (task: Step['task'], node?: Node) => {
    const step = own.find((each) => each.task === task && (node === undefined || each.node === node));
    return step === undefined ? undefined : verdicts.get(step);
  };
  const node = seat?.node;
  const start = verdictOf('start');
  const stays = node !== undefined && from.includes(node) && verdictOf('stop', node)?.outcome !== 'done';
  if (node === undefined || (!stays && start?.outcome !== 'done')) {
    const cause = node === undefined ? seat?.why : start?.cause;
    return { primitive, from, promoted: false, cause: cause ?? { rule: 'no-node' } };
  }
  const promote = verdictOf('promote');
  const rises = seat?.rung === promoted && (runsPromoted ? promote?.outcome !== 'held' : promote?.outcome === 'done');
  const held = rises || cloneAround(primitive)?.promotable !== true ? undefined : (seat?.why ?? promote?.cause);
  return { primitive, from, to: node, promoted: rises, ...(held === undefined ? {} : { cause: held }) };
}

function sentenceOn(decision: Decision, resource: Resource, name: string, fates: readonly Fate[]): string {
  const isClone = resource.kind === 'clone' || (fates.length > 1 && resource.kind === 'primitive');
  if (isClone) return cloneSentence(decision, name, fates);
  const trouble = fates.find(({ to, alone }) => to === undefined || alone === true);
  const fate = trouble ?? fates[0];
  if (fate === undefined) return `${name} has no members.`;
  const subject = trouble === undefined || fate.primitive.id === name ? name : `${fate.primitive.id} in ${name}`;
  return `${subject} ${predicate(decision, fate)}.`;
}

function predicate(decision: Decision, fate: Fate): string {
  const { from, to, cause, alone } = fate;
  const here = from.map(({ name }) => name).join(' and ');
  const why = cause === undefined ? '' : `: ${becauseOf(decision, fate.primitive, cause)}`;
  if (alone) return `${here === '' ? 'is stopped' : `runs on ${here}`} and is left alone${why}`;
  if (to === undefined) return `${here === '' ? 'stays stopped' : `stops on ${here}`}${why}`;
  const higher = cloneAround(fate.primitive)?.promotable ? (fate.promoted ? ', promoted' : `, not promoted${why}`) : '';
  if (from.length === 0) return `starts on ${to.name}${higher}${comparison(decision, fate, to)}`;
  if (from.includes(to)) return `runs on ${to.name} and stays there${higher}${comparison(decision, fate, to)}`;
  return `moves from ${here} to ${to.name}${higher}${comparison(decision, fate, to)}`;
}

/** What the other nodes have against them, or how far they are behind. */
function comparison({ facts, placement }: Decision, { primitive }: Fate, to: Node): string {
  const scores = placement.scores.get(primitive);
  const parts = facts.nodes.flatMap((node) => {
    if (node === to) return [];
    if (node.closed !== undefined) return [causeOf(node.closed)];
    const [there, here] = [scores?.get(node), scores?.get(to)];
    if (there === undefined || here === undefined) return [];
    return there === here ? [] : [`its score there is ${printScore(here)}, on ${node.name} ${printScore(there)}`];
  });
  return parts.length === 0 ? '' : `; ${parts.join('; ')}`;
}

function cloneSentence(decision: Decision, name: string, fates: readonly Fate[]): string {
  const there = fates.flatMap(({ to }) => (to === undefined ? [] : [to.name]));
  const raised = fates.flatMap((fate) => (fate.promoted && fate.to !== undefined ? [fate.to.name] : []));
  const joined = (names: readonly string[]): string => [...new Set(names)].sort().join(' and ');
  const promotable = fates.some(({ primitive }) => cloneAround(primitive)?.promotable === true);
  const trouble = fates.find(
    ({ cause, to, alone }) => cause !== undefined && (alone || to === undefined || raised.length === 0),
  );
  const why = trouble?.cause === undefined ? '' : `: ${becauseOf(decision, trouble.primitive, trouble.cause)}`;
  if (there.length === 0) return `${name} runs nowhere${why}.`;
  const roles = promotable ? (raised.length === 0 ? ', promoted nowhere' : `, promoted on ${joined(raised)}`) : '';
  const more = trouble?.alone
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
  const last = bans.length === 0 ? causeOf(root ?? { rule: 'no-node' }) : listed(decision, bans);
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

function chainOf({ verdicts }: Decision, cause: Cause): Chain {
  const links: string[] = [];
  let last: { readonly waitsFor?: Primitive } = {};
  const seen = new Set<Cause>();
  let next: Cause | undefined = cause;
  while (next !== undefined && 'bond' in next && !seen.has(next)) {
    seen.add(next);
    const { others, why } = next as Need;
    const [other] = others;
    if (other === undefined) return { links, root: why, ...last };
    if (other.resource?.kind === 'primitive') last = { waitsFor: other.resource };
    if (isNews(other, (next as Need).step)) links.push(linkOf(other, why));
    next = verdicts.get(other)?.cause ?? other.impossible;
  }
  return next === undefined || 'bond' in next ? { links } : { links, root: next, ...last };
}

/** The marks of a group or clone say nothing new to its own members. */
function isNews(other: Step, { resource }: Step): boolean {
  if (other.resource === undefined || other.resource === resource) return false;
  return other.task !== 'mark' || resource === undefined || topOf(other.resource) !== topOf(resource);
}

function linkOf({ task, resource, key }: Step, { rule, by }: Reason): string {
  const constraint = by === undefined || rule === 'group' ? '' : ` (${by})`;
  const done =
    (endings as Partial<Record<Step['task'], string>>)[task] ??
    /_(running|promoted|stopped|demoted)_0$/.exec(key)?.[1] ??
    'first';
  return `it needs ${resource?.name ?? key} ${done}${constraint}`;
}

type Ban = Pick<Wish, 'where' | 'why'>;

/** What speaks against each node (or against promotion there), where the cause is no more than that no node is left. */
function bansOn({ facts, placement }: Decision, primitive: Primitive, root: Reason | undefined): Ban[] {
  const around = new Set<Resource>(withParents(primitive));
  const against = placement.wishes.filter(({ who, points }) => around.has(who) && points <= -infinity);
  const isBan = root === undefined || against.some(({ why }) => why === root);
  if (!isBan && !vague.has(root.rule)) return [];
  const risen = placement.seats.get(primitive)?.node;
  return facts.nodes.flatMap((node) => {
    if (risen !== undefined && node !== risen) return [];
    const ban = against.find(
      ({ where, promotedOnly }) => where === node && (promotedOnly === true) === (risen !== undefined),
    );
    const why = risen === undefined ? (node.closed ?? ban?.why) : ban?.why;
    return why === undefined ? [] : [{ where: node, why }];
  });
}

/** These say that something is so, and the rows why. */
const vague: ReadonlySet<string> = new Set(['no-node', 'placement', 'promotion-score', 'not-promoted']);

/** One cause where all nodes have the same; otherwise node by node. */
function listed(decision: Decision, bans: readonly Ban[]): string {
  const causes = bans.map(({ where, why }) => ({ node: where.name, cause: nestedCause(decision, why) }));
  const [first] = causes;
  if (first !== undefined && causes.every(({ cause }) => cause === first.cause)) return first.cause;
  return causes.map(({ node, cause }) => (cause.includes(node) ? cause : `on ${node} ${cause}`)).join('; ');
}

/** Who has to be with something that runs nowhere wants to know why that is so. */
function nestedCause(decision: Decision, why: Reason): string {
  const other = decision.facts.resourceById.get(String(why.fields?.['with'] ?? ''));
  const fates = other === undefined ? [] : primitivesOf(other).map((leaf) => fateOf(decision, leaf));
  const trouble = fates.find(
    ({ cause, to }) => cause !== undefined && (to === undefined || !fates.some((each) => each.promoted)),
  );
  if (other === undefined || trouble?.cause === undefined) return causeOf(why);
  const { root } = chainOf(decision, trouble.cause);
  const bans = root?.rule === why.rule ? [] : bansOn(decision, trouble.primitive, root);
  const inner = bans[0]?.why ?? root;
  const state = trouble.to === undefined ? 'does not run' : 'is not promoted';
  return `it must be with ${other.id} (${why.by}), which ${state}${inner === undefined ? '' : `: ${causeOf(inner)}`}`;
}

function cureFor(decision: Decision, { cause, primitive }: Fate): string | undefined {
  const { root } = cause === undefined ? {} : chainOf(decision, cause);
  const reasons = [...(root === undefined ? [] : [root]), ...bansOn(decision, primitive, root).map(({ why }) => why)];
  return reasons.map(cureOf).find((each) => each !== undefined);
}
