/**
 * Parses and prints attribute sets: the name-value pairs after `params`, `meta`, `utilization` and `attributes`, and
 * those of `property` and the defaults.
 *
 * The syntax of a set is `[$id=ID] [SCORE:] [rule ...] NAME=VALUE ...`, or `$id-ref=ID` for a reference to another set.
 * The other statement parsers of `crm configure` call these functions. Printing masks passwords unless `reveal` is set.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 */

import { maskedValue, maskValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import type { Cursor, Expected } from './cursor.ts';
import { element, scoreOf, shortScore } from './elements.ts';
import { readRule, ruleText } from './rules.ts';
import { quoted } from './tokenize.ts';

/** The keywords that end a list of pairs, because they begin another part of the statement. */
const keywords = new Set([
  'params',
  'meta',
  'utilization',
  'op',
  'operations',
  'op_params',
  'op_meta',
  'attributes',
  'rule',
  'select',
  'to',
  'network',
  'storage',
  'port-mapping',
  'storage-mapping',
  'primitive',
  '}',
]);

const isPartKeyword = (word: string): boolean => keywords.has(word.toLowerCase());

/**
 * Parses one set. The caller has consumed its keyword.
 * @param name - the name of the element to create.
 * @param names - the kind of names in the set, for hints and completion.
 * @param id - the ID of the set, unless `$id=` gives one.
 */
export function readSet(cursor: Cursor, name: string, names: Expected, id?: string): RawElement {
  const reference = cursor.match(/^\$id-ref=(.+)$/, '$id-ref=')?.[1];
  if (reference !== undefined) return element(name, { 'id-ref': reference });
  const given = cursor.match(/^\$id=(.+)$/, '$id=')?.[1] ?? id;
  const score = cursor.match(/^([+-]?\w+):$/, '<score>:')?.[1];
  const children: RawElement[] = [];
  while (cursor.takeKeyword('rule') !== undefined) children.push(readRule(cursor));
  // An agent's parameter may lack a value. `property` has its own message for a missing one.
  const needsValues = name !== 'instance_attributes' && name !== 'cluster_property_set';
  for (const pair of readPairs(cursor, names, { needsValues })) children.push(pair);
  // `scoreOf` converts to the CIB's spelling, such as `inf` to INFINITY. A word that is no score is kept as typed.
  return element(name, { id: given, score: score === undefined ? undefined : (scoreOf(score) ?? score) }, children);
}

/**
 * Parses pairs up to the next keyword, or to a word that is no pair. A name that is repeated with another value is an
 * error, because only one of the values could take effect.
 * @param needsValues - if true, a name without `=` is an error instead of a pair without a value.
 */
export function readPairs(cursor: Cursor, names: Expected, { needsValues = false } = {}): RawElement[] {
  const pairs: RawElement[] = [];
  const values = new Map<string, string | undefined>();
  for (;;) {
    cursor.expect(names);
    const pair = cursor.isAtEnd || isPartKeyword(cursor.nextWord) ? undefined : readPair(cursor, needsValues);
    if (pair === undefined) return pairs;
    const { name, value } = pair.attributes;
    if (name !== undefined) {
      if (values.has(name) && values.get(name) !== value) cursor.failAtPrevious(`${name} is given twice`);
      values.set(name, value);
    }
    pairs.push(pair);
  }
}

const bareName = /^#?[A-Za-z_][\w.#-]*$/;

/** Parses `NAME=VALUE`, `$ID:NAME=VALUE`, `$NAME=VALUE` (the name is also the ID), `@ID[:NAME]` or a bare `NAME`. */
function readPair(cursor: Cursor, needsValue: boolean): RawElement | undefined {
  const reference = cursor.match(/^@([^:]+)(?::(.+))?$/);
  if (reference !== undefined) return element('nvpair', { 'id-ref': reference[1], name: reference[2] });
  const named = cursor.match(/^\$([^:=]+):([^=]+)=([\s\S]*)$/);
  if (named !== undefined) return element('nvpair', { id: named[1], name: named[2], value: named[3] });
  const called = cursor.match(/^\$(?!(?:id|id-ref|role)=)([^:=]+)=([\s\S]*)$/);
  if (called !== undefined) return element('nvpair', { id: called[1], name: called[1], value: called[2] });
  const pair = cursor.match(/^([^=\s:$][^=\s]*)=([\s\S]*)$/);
  if (pair !== undefined) return element('nvpair', { name: pair[1], value: pair[2] });
  // A word is left, so `end` throws "Unknown arguments".
  if (needsValue && bareName.test(cursor.nextWord)) cursor.end();
  const bare = cursor.match(bareName);
  return bare === undefined ? undefined : element('nvpair', { name: bare[0] });
}

/** The options for printing statements. */
export interface PrintOptions {
  /** If true, passwords are printed unmasked. */
  readonly reveal: boolean;
  /** Patterns for further parameter names whose values are masked. */
  readonly hides?: readonly RegExp[];
  /** The IDs of inner elements that must be printed, because something refers to them. */
  readonly references?: ReadonlySet<string> | undefined;
  /** The names of all nodes. Fencing levels that are the same for every node are printed once. */
  readonly nodes: readonly string[];
}

/** The separator between the parts of a printed statement: a continuation line. */
export const lineBreak = ' \\\n\t';

const partNames: Readonly<Record<string, string>> = {
  instance_attributes: 'params',
  meta_attributes: 'meta',
  utilization: 'utilization',
};

/** Prints the attribute sets among `children` as parts of a statement, and skips other elements. */
export function setsText(children: readonly RawElement[], printOptions: PrintOptions, names = partNames): string {
  return children
    .map((child) =>
      names[child.name] === undefined
        ? ''
        : `${lineBreak}${`${names[child.name]} ${setText(child, printOptions)}`.trimEnd()}`,
    )
    .join('');
}

export function setText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  if (attributes['id-ref'] !== undefined) return `$id-ref=${attributes['id-ref']}`;
  const id = printOptions.references?.has(attributes['id'] ?? '') ? [`$id=${attributes['id']}`] : [];
  const score = attributes['score'] === undefined ? [] : [`${shortScore(attributes['score'])}:`];
  return [...id, ...score, ...children.map((child) => pairOrRule(child, printOptions))].join(' ');
}

export const pairOrRule = (child: RawElement, printOptions: PrintOptions): string =>
  child.name === 'rule' ? ruleText(child, printOptions.references) : pairText(child, printOptions);

function pairText({ attributes }: RawElement, { reveal, hides = [], references }: PrintOptions): string {
  const { id = '', value } = attributes;
  const name = references?.has(id) ? `$${id}:${attributes['name']}` : attributes['name'];
  const reference = attributes['id-ref'];
  if (reference !== undefined) return `@${reference}${name === undefined ? '' : `:${name}`}`;
  if (value === undefined) return name ?? '';
  const isHidden = hides.some((pattern) => pattern.test(attributes['name'] ?? ''));
  const shown = isHidden ? maskedValue : reveal ? value : maskValue(attributes['name'], value);
  return `${name}=${shown === maskedValue ? `"${maskedValue}"` : quoted(shown)}`;
}

export const descriptionText = ({ description }: RawElement['attributes']): string =>
  description === undefined ? '' : `${lineBreak}description=${quoted(description)}`;

/** Returns ` name=value`, or an empty string if the attribute is absent. */
export const optionText = (attributes: RawElement['attributes'], name: string): string =>
  attributes[name] === undefined ? '' : ` ${name}=${quoted(attributes[name])}`;
