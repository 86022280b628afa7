/**
 * A three-way merge of CIB elements. It applies the change from `base` to `wanted` to a third version, `current`, and
 * fails where both have changed the same thing in different ways.
 */
import { failure, type Result, success } from '../../base/result.ts';
import { canonicalText } from '../digest.ts';
import type { RawElement } from '../model.ts';

/** An element in one of the three versions, where it may be absent. */
type Side = RawElement | undefined;

const pairSets: ReadonlySet<string> = new Set([
  'instance_attributes',
  'meta_attributes',
  'utilization',
  'cluster_property_set',
]);
const lists: ReadonlySet<string> = new Set([
  'node',
  'operations',
  'rsc_defaults',
  'op_defaults',
  'fencing-topology',
  'tags',
  'alerts',
  'acls',
]);

/** The problem names the element, but no value, which may be a secret. */
export const conflictAt = ({ name, attributes }: RawElement): Result<never> =>
  failure('configuration-revert-conflict', { object: attributes['id'] ?? name });

export function mergeTrees(base: Side, wanted: Side, current: Side): Result<Side> {
  const [baseText, wantedText, currentText] = [base, wanted, current].map((side) => side && canonicalText(side));
  const some = current ?? wanted;
  if (some === undefined || wantedText === baseText || wantedText === currentText) return success(current);
  if (currentText === baseText) return success(wanted);
  if (base && wanted && current) {
    const merged = mergeContents(base, wanted, current);
    return merged.ok && pairSets.has(base.name) && merged.value.children.length === 0 ? success(undefined) : merged;
  }
  if (![base, wanted, current].every(isContainer)) return conflictAt(some);
  const empty = { ...(base ?? some), children: [] };
  const merged = mergeContents(base ?? empty, wanted ?? empty, current ?? empty);
  const isLeftEmpty = merged.ok && canonicalText(merged.value) === canonicalText(empty);
  return isLeftEmpty && base !== undefined ? success(undefined) : merged;
}

/** Tools create such an element with its first entry, so it belongs to no single change. Absent means empty. */
const isContainer = (side: Side): boolean => side === undefined || lists.has(side.name) || isUnconditionalSet(side);

const isUnconditionalSet = ({ name, children }: RawElement): boolean =>
  pairSets.has(name) && children.every((child) => child.name !== 'rule');

function mergeContents(base: RawElement, wanted: RawElement, current: RawElement): Result<RawElement> {
  const attributes: Record<string, string> = {};
  for (const name of Object.keys({ ...current.attributes, ...wanted.attributes })) {
    const [from, to, now] = [base, wanted, current].map((side) => side.attributes[name]);
    if (from !== to && now !== from && now !== to) return conflictAt(current);
    const value = from === to ? now : to;
    if (value !== undefined) attributes[name] = value;
  }
  const [from, to, now] = [childrenByKey(base), childrenByKey(wanted), childrenByKey(current)];
  const order = mergeOrder(from, to, now);
  if (order === undefined) return conflictAt(current);
  const children: RawElement[] = [];
  for (const key of order) {
    const child = mergeTrees(from.get(key), to.get(key), now.get(key));
    if (!child.ok) return child;
    if (child.value !== undefined) children.push(child.value);
  }
  const merged = { ...current, attributes, children };
  return definesTwice(merged, wanted, current) ? conflictAt(current) : success(merged);
}

type Children = ReadonlyMap<string, RawElement>;

/** A pair is identified by its name, because each tool gives it another ID. Children with equal keys are numbered. */
function childrenByKey({ children }: RawElement): Children {
  const counts = new Map<string, number>();
  return new Map(
    children.map((child) => {
      const { name, attributes, text = '' } = child;
      const pairName = name === 'nvpair' ? attributes['name'] : undefined;
      const key = `${name} ${pairName ?? attributes['id'] ?? attributes['id-ref'] ?? text}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
      return [`${key} ${counts.get(key)}`, child];
    }),
  );
}

/** Returns the keys of both sides, or undefined if they have reordered the children differently. */
function mergeOrder(base: Children, wanted: Children, current: Children): string[] | undefined {
  const isCommon = (key: string): boolean => base.has(key) && wanted.has(key) && current.has(key);
  const [from, to, now] = [base, wanted, current].map((side) => [...side.keys()].filter(isCommon).join('\n'));
  if (from === to || now === to) return interleave(current, wanted);
  return now === from ? interleave(wanted, current) : undefined;
}

/** Keeps the order of `leading`, and puts each further key of `other` after its predecessor there. */
function interleave(leading: Children, other: Children): string[] {
  const first: string[] = [];
  const following = new Map<string, string[]>();
  let run = first;
  for (const key of other.keys()) {
    if (leading.has(key)) {
      run = [];
      following.set(key, run);
    } else run.push(key);
  }
  return [...first, ...[...leading.keys()].flatMap((key) => [key, ...(following.get(key) ?? [])])];
}

/** Returns whether each side has put the same setting into a different set, so that one would override the other. */
function definesTwice(merged: RawElement, wanted: RawElement, current: RawElement): boolean {
  const sides = [settingCounts(wanted), settingCounts(current)];
  return [...settingCounts(merged)].some(([key, count]) => sides.every((side) => count > (side.get(key) ?? 0)));
}

function settingCounts({ children }: RawElement): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const set of children.filter(isUnconditionalSet))
    for (const name of set.children.flatMap(({ attributes }) => attributes['name'] ?? []))
      counts.set(`${set.name} ${name}`, (counts.get(`${set.name} ${name}`) ?? 0) + 1);
  return counts;
}
