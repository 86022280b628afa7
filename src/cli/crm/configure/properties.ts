/** `property`, `rsc_defaults`, `op_defaults`: pairs join those that are there, and take the place of those of their name. */
import type { RawElement } from '../../../core/cib/model.ts';
import { optionNamed } from '../../../core/cib/vocabulary.ts';
import { type Cursor, type Expected, Misread } from './cursor.ts';
import type { Draft, Section } from './draft.ts';
import { element, idOf } from './elements.ts';
import { next, pairOrRule, readSet, type Style } from './sets.ts';
import { xmlText } from './xml-statement.ts';

interface Place {
  readonly section: Section;
  readonly set: string;
  /** The id of the set that is meant where none is named. */
  readonly usual: string;
  readonly names: Expected;
}

const places: Readonly<Record<string, Place>> = {
  property: {
    section: 'crm_config',
    set: 'cluster_property_set',
    usual: 'cib-bootstrap-options',
    names: '<property>=',
  },
  rsc_defaults: {
    section: 'rsc_defaults',
    set: 'meta_attributes',
    usual: 'rsc-options',
    names: '<meta attribute>=',
  },
  op_defaults: { section: 'op_defaults', set: 'meta_attributes', usual: 'op-options', names: '<operation attribute>=' },
};

export function changeProperties(draft: Draft, cursor: Cursor): void {
  cursor.needs(1);
  const { section, set: name, usual, names } = places[cursor.keyword]!;
  const id = cursor.match(/^([\p{L}_][\p{L}\p{N}\p{M}_.-]*):$/u)?.[1];
  const set = readSet(cursor, name, names, id);
  const empty = set.children.find((child) => child.name === 'nvpair' && child.attributes['value'] === '');
  if (empty !== undefined) cursor.refuse(`Empty value for ${empty.attributes['name']} is not allowed`);
  const bare = set.children.find(
    ({ attributes }) => attributes['name'] !== undefined && attributes['value'] === undefined,
  );
  if (bare !== undefined) {
    const { name: word = '' } = bare.attributes;
    cursor.refuse(`Unknown arguments: ${word}${cursor.isAtEnd ? ` near <${word}>` : ''}`, names);
  }
  if (set.attributes['score'] !== undefined) cursor.refuse(`Unknown arguments: ${set.attributes['score']}:`, names);
  cursor.end();
  const wanted = idOf(set) || usual;
  const sets = draft.in(section);
  const at = sets.findIndex((each) => idOf(each) === wanted);
  const known = sets[at];
  if (known === undefined) {
    const made = { ...set, attributes: { ...set.attributes, id: wanted } };
    draft.change(section, [...sets, draft.asBefore(made)]);
    return;
  }
  const children = set.children.reduce(joined, [...known.children]);
  draft.change(section, sets.with(at, { ...known, children }));
}

function joined(children: RawElement[], pair: RawElement): RawElement[] {
  const at = children.findIndex(
    ({ name, attributes }) =>
      name === 'nvpair' && pair.name === 'nvpair' && attributes['name'] === pair.attributes['name'],
  );
  const known = children[at];
  if (known === undefined) return [...children, pair];
  return children.with(at, element('nvpair', { ...known.attributes, value: pair.attributes['value'] }));
}

export const settingsOf = (keyword: string): Section | undefined => places[keyword]?.section;

export function propertiesText(
  draft: Draft,
  style: Style,
  { keyword, selected }: { readonly keyword: string; readonly selected?: readonly RawElement[] | undefined },
): readonly string[] {
  const sets = draft.in(places[keyword]!.section).filter((set) => selected?.includes(set) ?? true);
  return [...sets].sort(byId).map((set) => {
    const comments = set.children.filter(({ name }) => name === '#comment').map(({ text = '' }) => `${text}\n`);
    const said = set.children.filter(({ name }) => name !== '#comment');
    const parts = said.map((child) => next + pairOrRule(child, style));
    const isSayable = said.every(isSaid) && set.attributes['score'] === undefined;
    const { section } = places[keyword]!;
    return isSayable
      ? `${comments.join('')}${keyword} ${idOf(set)}:${parts.join('')}`
      : xmlText(element(section, {}, [set]));
  });
}

/** Rules about agents and operations have no words, and a rule stands first. */
const isSaid = ({ name, attributes, children }: RawElement, at: number): boolean =>
  name === 'rule'
    ? at === 0 && children.every((child) => /^(expression|date_expression)$/.test(child.name))
    : name === 'nvpair' && attributes['value'] !== undefined && !/^$|\n/.test(attributes['value']);

const byId = (one: RawElement, other: RawElement): number => (idOf(one) < idOf(other) ? -1 : 1);

export function propertyValue(draft: Draft, name: string): string {
  const pairs = draft.in('crm_config').flatMap(({ children }) => children);
  const value =
    pairs.find(({ attributes }) => attributes['name'] === name)?.attributes['value'] ??
    optionNamed('cluster', name)?.default;
  if (value === undefined) throw new Misread(`configure.get_property: ${name}: Property not set`, undefined);
  return value;
}
