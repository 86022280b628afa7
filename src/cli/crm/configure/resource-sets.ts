/**
 * Parses and prints the list of resources in a constraint statement of `crm configure`, for constraints.ts.
 *
 * The list becomes `<resource_set>` elements. Plain names form a sequential set, `( a b )` is a set with
 * `sequential=false`, and `[ a b ]` also has `require-all=false`. A name can have a role or an action after a colon, as
 * in `drbd:Promoted` or `drbd:promote`.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 */
import type { Attributes, RawElement } from '../../../core/cib/model.ts';
import type { Cursor } from './cursor.ts';
import { element, idOf, isId } from './elements.ts';

/** What the word after the colon is: a role in colocations, locations and tickets, and an action in orders. */
type Qualifier = 'role' | 'action';

const qualifierValues: Readonly<Record<Qualifier, readonly string[]>> = {
  role: ['Started', 'Stopped', 'Master', 'Slave', 'Promoted', 'Unpromoted'],
  action: ['start', 'stop', 'promote', 'demote'],
};

interface Item {
  readonly id: string;
  /** The role or action after the colon. */
  readonly detail: string | undefined;
}

/** The set that is being read. `bracket` is the one that opened it, or empty for plain names. */
interface OpenSet {
  readonly attributes: Record<string, string>;
  readonly items: Item[];
  readonly bracket: string;
}

/** Parses resources and brackets into sets. A set has one role or action, so a different one starts a new set. */
export function readSets(cursor: Cursor, qualifier: Qualifier): RawElement[] {
  const sets: RawElement[] = [];
  let open: OpenSet | undefined;
  const close = (): void => {
    if (open === undefined) return;
    if (open.items.length === 0) cursor.fail('Empty resource set');
    for (const set of setsFrom(open, qualifier)) sets.push(set);
    open = undefined;
  };
  for (;;) {
    cursor.expect('<resource>', ...(open === undefined || open.bracket === '' ? ['(', '['] : []));
    // A closing brace ends the list in a `location` statement. The caller consumes it.
    if (cursor.isAtEnd || cursor.nextWord === '}') break;
    const word = cursor.nextWord;
    if (word === '(' || word === '[') {
      if (open !== undefined && open.bracket !== '') cursor.fail('Cannot nest resource sets');
      close();
      cursor.take('set');
      const attributes = word === '(' ? { sequential: 'false' } : { sequential: 'false', 'require-all': 'false' };
      open = { attributes, items: [], bracket: word };
    } else if (word === ')' || word === ']') {
      const isFirst = sets.length === 0 && open === undefined;
      if (open === undefined || open.bracket === '')
        cursor.fail(isFirst ? 'Empty resource set' : 'Unmatched closing bracket');
      if ((open!.bracket === '(') !== (word === ')')) cursor.fail('Mismatched closing bracket');
      if (open!.items.length === 0) cursor.fail('Empty resource set');
      cursor.take('set');
      close();
    } else {
      // Only these two options belong to a set. Any other `NAME=VALUE`, or a word that is no ID after the first
      // resource, ends the list and is left to the caller.
      const option = /^(sequential|require-all)=(true|false|yes|no)$/.exec(word);
      if (option !== null) {
        if (open === undefined) cursor.fail('Expected resource');
        // True is the default, so it is not written to the CIB.
        if (option[2] === 'true' || option[2] === 'yes') delete open!.attributes[option[1]!];
        else open!.attributes[option[1]!] = 'false';
        cursor.take('option');
      } else if (word.includes('=') || (hasSome(sets, open) && !isItem(word))) break;
      else {
        open ??= { attributes: {}, items: [], bracket: '' };
        open.items.push(readItem(cursor, qualifier));
      }
    }
  }
  if (open !== undefined && open.bracket !== '')
    cursor.failAtPrevious('Unmatched opening bracket', open.bracket === '(' ? ')' : ']');
  close();
  if (sets.length === 0) cursor.fail(`Expected <rsc>[:<${qualifier}>] <rsc>[:<${qualifier}>] | resource_sets`);
  return sets;
}

const isItem = (word: string): boolean => isId(/^[^:]*/.exec(word)?.[0] ?? '');
const hasSome = (sets: readonly RawElement[], open: OpenSet | undefined): boolean =>
  sets.length > 0 || (open !== undefined && open.items.length > 0);

/** Fails if any word is left. The caller has consumed the options that may follow the resources. */
export function endSets(cursor: Cursor): void {
  if (cursor.nextWord.includes('=')) cursor.fail('Unknown attribute');
  cursor.end();
}

function setsFrom({ attributes, items }: OpenSet, qualifier: Qualifier): RawElement[] {
  const runs: Item[][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run === undefined || run[0]!.detail !== item.detail) runs.push([item]);
    else run.push(item);
  }
  return runs.map((run) =>
    element(
      'resource_set',
      { ...attributes, [qualifier]: run[0]!.detail },
      run.map(({ id }) => element('resource_ref', { id })),
    ),
  );
}

function readItem(cursor: Cursor, qualifier: Qualifier): Item {
  const [, id, word] = /^([^:]+)(?::(.+))?$/.exec(cursor.take('resource', '<resource>')) ?? [];
  if (id === undefined || !isId(id)) cursor.failAtPrevious('Expected resource', '<resource>');
  if (word === undefined) return { id: id!, detail: undefined };
  const known = qualifierValues[qualifier].find((item) => item.toLowerCase() === word.toLowerCase());
  if (known === undefined)
    cursor.failAtPrevious(
      `Invalid ${qualifier} '${word}' for '${id}'`,
      ...qualifierValues[qualifier].map((item) => `${id}:${item}`),
    );
  return { id: id!, detail: known };
}

/**
 * Returns the two resources if the sets contain exactly two and have no options. Such a constraint is written without
 * sets.
 */
export function pairIn(sets: readonly RawElement[]): readonly [Item, Item] | undefined {
  const detailOf = ({ attributes }: RawElement) => attributes['role'] ?? attributes['action'];
  const isPlain = sets.every(({ attributes }) => Object.keys(attributes).every((name) => /^(role|action)$/.test(name)));
  const items = sets.flatMap((set) =>
    set.children.map(({ attributes }) => ({ id: attributes['id']!, detail: detailOf(set) })),
  );
  return isPlain && items.length === 2 ? [items[0]!, items[1]!] : undefined;
}

export const withQualifier = (id = '', qualifier?: string): string =>
  qualifier === undefined ? id : `${id}:${qualifier}`;

export const pairText = (attributes: Attributes, names: readonly string[], qualifier: Qualifier): string =>
  names.map((name) => withQualifier(attributes[name], attributes[`${name}-${qualifier}`])).join(' ');

export function resourceSetsText(children: readonly RawElement[], qualifier: Qualifier): string {
  return children
    .filter(({ name }) => name === 'resource_set')
    .map(({ attributes, children: references }) => {
      const items = references.map((reference) => withQualifier(idOf(reference), attributes[qualifier])).join(' ');
      const isUnordered = attributes['sequential'] === 'false';
      if (attributes['require-all'] === 'false') return `[ ${items}${isUnordered ? '' : ' sequential=true'} ]`;
      return isUnordered ? `( ${items} )` : items;
    })
    .join(' ');
}

/** The word that makes a constraint between two resources use sets anyway. */
const setKeyword = '_rsc_set_';
export const takeSetKeyword = (cursor: Cursor): boolean => cursor.match(/^_rsc_set_$/i) !== undefined;

/**
 * Prints the sets of a colocation or order. Returns undefined if the text would be parsed as something else: a single
 * resource, or adjacent plain sets that would merge into one.
 */
export function setConstraintText(children: readonly RawElement[], qualifier: Qualifier): string | undefined {
  const sets = children.filter(({ name }) => name === 'resource_set');
  const isPlain = ({ attributes }: RawElement): boolean => !('sequential' in attributes || 'require-all' in attributes);
  const merge = sets.some((set, at) => {
    const before = sets[at - 1];
    return (
      before !== undefined &&
      isPlain(set) &&
      isPlain(before) &&
      set.attributes[qualifier] === before.attributes[qualifier]
    );
  });
  const count = sets.flatMap((set) => set.children).length;
  if (merge || count < 2) return undefined;
  const looksLikePair = count === 2 && (sets.length === 2 || isPlain(sets[0]!));
  return `${looksLikePair ? `${setKeyword} ` : ''}${resourceSetsText(sets, qualifier)}`;
}
