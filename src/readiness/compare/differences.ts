/** Compares the items of one resource with the peer's keyed digests. */
import { createHmac } from 'node:crypto';
import { publicText } from '../../core/base/public-text.ts';
import { findingCodes, type ReadinessFinding, unloggedItem, unloggedRemedy } from '../../protocol/readiness.ts';
import type { Digests } from './content.ts';
import type { ResourceRecord } from './record.ts';

/** What a node tells its peer about one resource. */
export interface Statement {
  /** The literal digest of each item, followed by the neutral one if that is another. */
  readonly digests: Readonly<Record<string, readonly string[]>>;
  readonly changed: readonly string[];
  readonly accepted: readonly string[];
  /** The folders that are not compared, and the items that the peer need not have. */
  readonly skipped: readonly string[];
}

export interface OwnItems {
  readonly items: ReadonlyMap<string, Digests>;
  readonly skipped: ReadonlySet<string>;
}

const namesShown = 3;
const namesMax = 50;

export const keyed = (key: string, text: string): string =>
  createHmac('sha256', key).update(text).digest('base64url').slice(0, 11);

export const listOf = (names: readonly string[]): string =>
  names.slice(0, namesShown).join(', ') + (names.length > namesShown ? ` and ${names.length - namesShown} more` : '');

export const publicNames = (names: readonly string[]): string[] =>
  names.slice(0, namesMax).map((name) => publicText(name, 300));

const digestIn = ({ items }: OwnItems, name: string): string => items.get(name)?.literal ?? '';

export function statementOf(own: OwnItems, record: ResourceRecord | undefined, key: string): Statement {
  // With the name in the digest, a user who can write one compared file cannot test guesses about another.
  const digests = [...own.items].map(([name, { literal, neutral }]) => [
    name,
    [...new Set([literal, neutral])].map((digest) => keyed(key, `${name} ${digest}`)),
  ]);
  const names = new Set([...own.items.keys(), ...Object.keys(record?.agreed ?? {})]);
  return {
    digests: Object.fromEntries(digests),
    changed:
      record === undefined ? [] : [...names].filter((name) => (record.agreed[name] ?? '') !== digestIn(own, name)),
    accepted: Object.keys(record?.accepted ?? {}).filter((name) => record?.accepted[name] === digestIn(own, name)),
    skipped: [...own.skipped],
  };
}

export function unequalNames(ours: Statement, theirs: Statement): string[] {
  const skipped = [...ours.skipped, ...theirs.skipped];
  return [...new Set([ours, theirs].flatMap(({ digests }) => Object.keys(digests)))]
    .filter((name) => [0, -1].every((at) => ours.digests[name]?.at(at) !== theirs.digests[name]?.at(at)))
    .filter((name) => !skipped.some((folder) => name.includes(`${folder}/`)))
    .filter(
      (name) => name.startsWith('/') || !skipped.includes(name) || (name in ours.digests && name in theirs.digests),
    )
    .sort();
}

/** `decide` returns whether a command accepts the item now, or undefined if its acceptance stays as it is. */
export function nextRecord(
  own: OwnItems,
  former: ResourceRecord | undefined,
  unequal: readonly string[],
  decide: (name: string) => boolean | undefined,
): ResourceRecord {
  const agreed = Object.fromEntries([...own.items].map(([name, { literal }]) => [name, literal]));
  const accepted: Record<string, string> = {};
  for (const name of unequal) {
    const decision = decide(name);
    const digest = decision ? digestIn(own, name) : former?.accepted[name];
    if (decision !== false && digest !== undefined) accepted[name] = digest;
    if (decision !== true && former !== undefined) agreed[name] = former.agreed[name] ?? '';
  }
  return { agreed, accepted };
}

const isUnlogged = (name: string): boolean => name.startsWith(unloggedItem);
const unloggedAdvice = `. A failover empties such a table. ${unloggedRemedy}`;

/** `sides` has the statement of each node by its name. */
export function differenceFinding(
  resource: string,
  names: readonly string[],
  sides: Readonly<Record<string, Statement>>,
): ReadinessFinding {
  const nodes = Object.keys(sides).sort();
  const clauseOf = (name: string): string => {
    if (isUnlogged(name)) return `only ${nodes.find((node) => name in sides[node]!.digests)} has`;
    const [changer, other] = nodes.filter((node) => sides[node]!.changed.includes(name));
    const lacking = name.startsWith('/') ? nodes.find((node) => sides[node]!.digests[name] === undefined) : undefined;
    if (lacking === undefined)
      return other ? 'both hosts have changed' : changer ? `${changer} has changed` : 'each has its own version of';
    return changer === lacking
      ? `${lacking} no longer has or uses`
      : `only ${nodes.find((node) => node !== lacking)} has`;
  };
  const text = [...new Set(names.map(clauseOf))].map(
    (clause) => `${clause} ${listOf(names.filter((name) => clauseOf(name) === clause))}`,
  );
  return {
    resource,
    level: 'warning',
    text: text.join('; ') + (names.some(isUnlogged) ? unloggedAdvice : ''),
    differences: publicNames(names),
    ...(names.some(isUnlogged) && { code: findingCodes.unlogged }),
  };
}
