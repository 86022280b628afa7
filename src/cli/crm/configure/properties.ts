/**
 * Parses and prints the `property`, `rsc_defaults` and `op_defaults` statements of `crm configure`.
 *
 * Each statement merges name-value pairs into a set of its section: new names are added, and existing names get the new
 * value. `property night: ...` names a set; without a name, the section's default set is used.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 */

import { hasControls } from '../../../core/base/control-characters.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { canonicalName, type OptionScope, optionNamed } from '../../../core/cib/options.ts';
import { maskTree } from '../../../core/cib/secret.ts';
import { lineBreak, type PrintOptions, pairOrRule, readSet } from './attribute-sets.ts';
import { commentLines } from './comments.ts';
import { type Cursor, type Expected, StatementError } from './cursor.ts';
import type { Draft, Section } from './draft.ts';
import { element, idOf } from './elements.ts';
import { xmlText } from './xml-statement.ts';

interface SettingsSection {
  readonly section: Section;
  /** The element name of a set in this section. */
  readonly set: string;
  /** The ID of the set to use if the statement names none. */
  readonly defaultSetId: string;
  /** The kind of names in the set, for hints and completion. */
  readonly names: Expected;
}

const sectionsByKeyword: Readonly<Record<string, SettingsSection>> = {
  property: {
    section: 'crm_config',
    set: 'cluster_property_set',
    defaultSetId: 'cib-bootstrap-options',
    names: '<property>=',
  },
  rsc_defaults: {
    section: 'rsc_defaults',
    set: 'meta_attributes',
    defaultSetId: 'rsc-options',
    names: '<meta attribute>=',
  },
  op_defaults: {
    section: 'op_defaults',
    set: 'meta_attributes',
    defaultSetId: 'op-options',
    names: '<operation attribute>=',
  },
};

export function changeProperties(draft: Draft, cursor: Cursor): void {
  cursor.requireArguments(1);
  const { section, set: name, defaultSetId, names } = sectionsByKeyword[cursor.keyword]!;
  const id = cursor.match(/^([\p{L}_][\p{L}\p{N}\p{M}_.-]*):$/u)?.[1];
  const set = readSet(cursor, name, names, id);
  const empty = set.children.find((child) => child.name === 'nvpair' && child.attributes['value'] === '');
  if (empty !== undefined) cursor.failAtPrevious(`Empty value for ${empty.attributes['name']} is not allowed`);
  const bare = set.children.find(
    ({ attributes }) => attributes['name'] !== undefined && attributes['value'] === undefined,
  );
  if (bare !== undefined) {
    const { name: word = '' } = bare.attributes;
    cursor.failAtPrevious(`Unknown arguments: ${word}${cursor.isAtEnd ? ` near <${word}>` : ''}`, names);
  }
  // `readSet` accepts a score, but these statements have none.
  if (set.attributes['score'] !== undefined)
    cursor.failAtPrevious(`Unknown arguments: ${set.attributes['score']}:`, names);
  cursor.end();
  // The scope selects the table of option names. That of clones includes the meta attributes of all resources.
  const scope = section === 'crm_config' ? 'cluster' : 'clone';
  const wanted = idOf(set) || defaultSetId;
  const known = draft.findIn(section, wanted);
  if (known === undefined) {
    const created = { ...set, attributes: { ...set.attributes, id: wanted } };
    // While `load` replaces the configuration, the pairs take their IDs and masked passwords from the previous set.
    draft.add(draft.withPreviousIds(created), section);
    return;
  }
  draft.put({ ...known, children: mergePairs(known.children, set.children, scope) }, section);
}

/** Adds each pair, or replaces the pair for the same option, which may be present under its other name. */
function mergePairs(known: readonly RawElement[], pairs: readonly RawElement[], scope: OptionScope): RawElement[] {
  const optionOf = ({ name, attributes }: RawElement): string | undefined =>
    name === 'nvpair' ? canonicalName(scope, attributes['name'] ?? '') : undefined;
  const merged = [...known];
  const places = new Map(known.map((child, at) => [optionOf(child), at] as const).reverse());
  for (const pair of pairs) {
    const at = pair.name === 'nvpair' ? places.get(optionOf(pair)) : undefined;
    const { name, value } = pair.attributes;
    if (at === undefined) places.set(optionOf(pair), merged.push(pair) - 1);
    else merged[at] = element('nvpair', { ...merged[at]!.attributes, name, value });
  }
  return merged;
}

export const settingsOf = (keyword: string): Section | undefined => sectionsByKeyword[keyword]?.section;

export function propertiesText(
  draft: Draft,
  printOptions: PrintOptions,
  { keyword, selected }: { readonly keyword: string; readonly selected?: readonly RawElement[] | undefined },
): readonly string[] {
  const sets = draft.childrenOf(sectionsByKeyword[keyword]!.section).filter((set) => selected?.includes(set) ?? true);
  return [...sets].sort(byId).map((set) => {
    const comments = commentLines(set);
    const entries = set.children.filter(({ name }) => name !== '#comment');
    const parts = entries.map((child) => lineBreak + pairOrRule(child, printOptions));
    const isPrintable =
      entries.every(hasStatementSyntax) && set.attributes['score'] === undefined && !parts.some(hasControls);
    const { section } = sectionsByKeyword[keyword]!;
    // A set that the statement cannot express is printed as an `xml` statement, so that nothing is lost.
    return isPrintable
      ? `${comments}${keyword} ${idOf(set)}:${parts.join('')}`
      : xmlText(element(section, {}, [printOptions.reveal ? set : maskTree(set)]), printOptions.hides);
  });
}

/**
 * Returns whether a child of a set can be printed in a statement. A rule must come first, and there is no syntax for
 * rules about agents or operations.
 */
const hasStatementSyntax = ({ name, attributes, children }: RawElement, at: number): boolean =>
  name === 'rule'
    ? at === 0 && children.every((child) => /^(expression|date_expression)$/.test(child.name))
    : name === 'nvpair' && attributes['value'] !== undefined && !/^$|\n/.test(attributes['value']);

const byId = (left: RawElement, right: RawElement): number => (idOf(left) < idOf(right) ? -1 : 1);

/**
 * Implements `get_property`: returns a cluster property of the draft, the uncommitted configuration, or else its
 * default. Either name of a renamed property finds it.
 */
export function propertyValue(draft: Draft, name: string): string {
  const pairs = draft.childrenOf('crm_config').flatMap(({ children }) => children);
  const value =
    pairs.find(
      ({ attributes }) => canonicalName('cluster', attributes['name'] ?? '') === canonicalName('cluster', name),
    )?.attributes['value'] ?? optionNamed('cluster', name)?.default;
  if (value === undefined) throw new StatementError(`configure.get_property: ${name}: Property not set`, undefined);
  return value;
}
