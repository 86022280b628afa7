/**
 * Implements `crm configure show`: prints the draft as the statements that would create it. `save`, `edit` and `filter`
 * use the same text.
 *
 * Objects are printed by kind, in the order of the table in statements.ts. The arguments select objects by ID, by glob
 * pattern or with a filter such as `type:primitive`. An object that no statement can express is printed as an `xml`
 * statement.
 *
 * The draft is the configuration with the changes that are not yet committed.
 *
 * `cursor` hands out the words after `show`, and records which words are acceptable for tab completion.
 * `draft.settings()` returns the sets of cluster properties and defaults, which `draft.objects()` does not include.
 */

import type { RawElement } from '../../../core/cib/model.ts';
import { maskTree } from '../../../core/cib/secret.ts';
import { schema } from '../../../core/cib/validation/schema.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import type { PrintOptions } from './attribute-sets.ts';
import { commentLines } from './comments.ts';
import { type Cursor, StatementError } from './cursor.ts';
import type { Draft } from './draft.ts';
import { containsElement, idOf } from './elements.ts';
import { settingsOf } from './properties.ts';
import { survivesRoundTrip } from './round-trip.ts';
import { type Statement, statementNamed, statements } from './statements.ts';
import { xmlText } from './xml-statement.ts';

interface SessionState {
  readonly draft: Draft;
  readonly committed: RawElement;
  readonly isSorted: boolean;
}

export function showText({ draft, committed, isSorted }: SessionState, cursor: Cursor): string {
  const isXml = cursor.takeKeyword('xml') !== undefined;
  const reveal = cursor.takeKeyword('--reveal') !== undefined;
  if (isXml && cursor.isAtEnd) return writeXml(draft.root);
  // During tab completion the arguments are parsed even if there are none, so that the cursor learns what may follow.
  if (cursor.isAtEnd && !cursor.isCompleting) return configurationText(draft, { reveal, isSorted });
  const { selected, hides } = selection(draft, committed, cursor);
  if (isXml && hides !== undefined && hides.length > 0) throw new StatementError('obscure: cannot be used with xml');
  if (isXml) return (selected ?? []).map((object) => writeXml(object)).join('');
  return configurationText(draft, { selected, reveal, hides, isSorted });
}

/** Converts a glob pattern with `*` and `?` to a regular expression. */
const globOf = (text: string): RegExp =>
  new RegExp(
    `^${text
      .replace(/[^\w*?]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll('?', '.')}$`,
  );

/** The name that selects the fencing topology, whose levels have only generated IDs. */
const topology = 'fencing_topology';

const filters: Readonly<Record<string, (draft: Draft, wanted: string) => readonly RawElement[]>> = {
  type: (draft, wanted) => {
    // The type is the keyword of a statement, or the name of an element in the CIB schema.
    const statement = statementNamed(wanted);
    if (statement === undefined && !Object.hasOwn(schema, wanted))
      throw new StatementError(`type:${wanted}: there is no such type of object`);
    const names = statement !== undefined && 'elements' in statement ? statement.elements : [wanted];
    // `settingsOf` returns the section for `property`, `rsc_defaults` and `op_defaults`, and otherwise undefined.
    const place = wanted === topology ? 'fencing-topology' : settingsOf(wanted);
    return place === undefined ? draft.objects().filter(({ name }) => names.includes(name)) : draft.childrenOf(place);
  },
  tag: (draft, wanted) => {
    const tagged = draft.childrenOf('tags').find((tag) => idOf(tag) === wanted)?.children;
    if (tagged === undefined) throw new StatementError(`tag ${wanted} does not exist`);
    return tagged.flatMap((reference) => draft.find(idOf(reference)) ?? []);
  },
  related: (draft, wanted) => {
    const related = draft.objects().filter((object) => idOf(object) === wanted || refersTo(object, wanted));
    if (related.length === 0) throw new StatementError(`object ${wanted} does not exist`);
    return related;
  },
};

/**
 * Parses the arguments of `show`. Consecutive filters select the union of their objects, and `and` selects the
 * intersection.
 */
function selection(draft: Draft, committed: RawElement, cursor: Cursor): Pick<ShowOptions, 'selected' | 'hides'> {
  let found: Set<RawElement> | undefined;
  const hides: RegExp[] = [];
  const words = ['changed', '<object>', ...Object.keys(filters).map((filter) => `${filter}:`), 'obscure:'];
  for (cursor.expect(...words); !cursor.isAtEnd; cursor.expect(...words)) {
    // `obscure:PATTERN` selects nothing. It masks the values of the parameters that match.
    const obscured = cursor.match(/^obscure:(.+)$/)?.[1];
    if (obscured !== undefined) {
      hides.push(globOf(obscured));
      continue;
    }
    const isNarrowed = cursor.takeKeyword('and') !== undefined;
    const chosen = new Set(objectsMatching(draft, committed, cursor.take('id', ...words)));
    if (found === undefined) found = chosen;
    else if (isNarrowed) found = new Set([...found].filter((object) => chosen.has(object)));
    else for (const object of chosen) found.add(object);
  }
  return { selected: found && [...found], hides };
}

function objectsMatching(draft: Draft, committed: RawElement, word: string): readonly RawElement[] {
  if (word === 'changed') return changedObjects(draft, committed);
  const [kind = '', ...rest] = word.split(':');
  const filter = rest.length === 0 ? undefined : filters[kind];
  if (filter !== undefined) return filter(draft, rest.join(':'));
  if (word === topology) return draft.childrenOf('fencing-topology');
  if (/[*?]/.test(word)) {
    const pattern = globOf(word);
    const found = [...draft.objects(), ...draft.settings()].filter((item) =>
      [idOf(item), item.attributes['uname'] ?? ''].some((name) => pattern.test(name)),
    );
    if (found.length > 0) return found;
  }
  const object = draft.find(word) ?? draft.settings().find((set) => idOf(set) === word);
  if (object === undefined) throw new StatementError(`object ${word} does not exist`);
  return [object];
}

function changedObjects(draft: Draft, committed: RawElement): readonly RawElement[] {
  return [...draft.objects(), ...draft.settings(), ...draft.childrenOf('fencing-topology')].filter(
    (object) => !containsElement(committed, object),
  );
}

const refersTo = ({ attributes, children }: RawElement, id: string): boolean =>
  Object.values(attributes).includes(id) || children.some((child) => refersTo(child, id));

export interface ShowOptions {
  /** The objects to print. The default is all. */
  readonly selected?: readonly RawElement[] | undefined;
  /** If true, passwords are printed unmasked. */
  readonly reveal?: boolean;
  /** Patterns for further parameter names whose values are masked. */
  readonly hides?: readonly RegExp[] | undefined;
  /**
   * If true, the text must be loadable into an empty configuration, so every inner ID that is referred to is printed.
   */
  readonly isWhole?: boolean;
  /** If true, objects of one kind are sorted by name; otherwise they are in document order. */
  readonly isSorted?: boolean;
}

export function configurationText(
  draft: Draft,
  { selected, reveal = false, hides = [], isWhole = false, isSorted = true }: ShowOptions = {},
): string {
  const printOptions: PrintOptions = {
    reveal,
    hides,
    references: referencesIn(draft.root, isWhole),
    nodes: draft.childrenOf('nodes').map(({ attributes }) => attributes['uname'] ?? ''),
  };
  const objects = selected ?? draft.objects();
  const texts = statements.flatMap((statement) => {
    // A statement with `change`, such as `property`, stands for a whole section and prints that itself.
    if ('change' in statement) return statement.texts(draft, printOptions, { keyword: statement.keyword, selected });
    const own = objects.filter(({ name }) => statement.elements.includes(name));
    return (isSorted ? own.sort((left, right) => compare(sortKey(left), sortKey(right))) : own).map((object) =>
      objectText(statement, object, printOptions),
    );
  });
  return texts.map((text) => `${text}\n`).join('');
}

/** Prints one object, with its comments on the lines above it. */
function objectText(statement: Statement, object: RawElement, printOptions: PrintOptions): string {
  const comments = commentLines(object);
  const children = object.children.filter(({ name }) => name !== '#comment');
  const bare = { ...object, children };
  const whole = statement.text(bare, { ...printOptions, reveal: true, hides: [] });
  // The statement is used only if parsing its unmasked text gives the same object again. Otherwise an `edit` would lose
  // something.
  const hasStatementSyntax = whole !== undefined && survivesRoundTrip(statement, bare, whole);
  const shown = printOptions.reveal ? bare : maskTree(bare);
  const text = hasStatementSyntax
    ? `${statement.keyword} ${statement.text(shown, printOptions)}`
    : xmlText(shown, printOptions.hides);
  return `${comments}${text}`;
}

const sortKey = ({ name, attributes }: RawElement): string =>
  (name === 'node' ? attributes['uname'] : attributes['id']) ?? '';
const compare = (left: string, right: string): number => (left < right ? -1 : Number(left > right));

/** Returns the IDs that `id-ref` attributes refer to: all of them, or only those of rules. */
function referencesIn({ name, attributes, children }: RawElement, all: boolean): ReadonlySet<string> {
  const own = attributes['id-ref'] === undefined || !(all || name === 'rule') ? [] : [attributes['id-ref']];
  return new Set([...own, ...children.flatMap((child) => [...referencesIn(child, all)])]);
}
