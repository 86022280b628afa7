/** `params`, `meta`, `utilization`, `attributes` and the sets of properties: pairs that may hold only under a rule. */

import type { RawElement } from '../../../core/cib/model.ts';
import { isPassword, maskedValue } from '../../../core/cib/secret.ts';
import type { Cursor, Expected } from './cursor.ts';
import { element, scoreOf, shortScore } from './elements.ts';
import { readRule, ruleText } from './rules.ts';
import { quoted } from './tokenize.ts';

/** Words that begin another part of a statement. */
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

/** One set, behind its keyword. `$id-ref=` alone refers to another one. @param names - what can be said in it. */
export function readSet(cursor: Cursor, name: string, names: Expected, id?: string): RawElement {
  const reference = cursor.match(/^\$id-ref=(.+)$/, '$id-ref=')?.[1];
  if (reference !== undefined) return element(name, { 'id-ref': reference });
  const given = cursor.match(/^\$id=(.+)$/, '$id=')?.[1] ?? id;
  const score = cursor.match(/^([+-]?\w+):$/, '<score>:')?.[1];
  const children: RawElement[] = [];
  while (cursor.takeKeyword('rule') !== undefined) children.push(readRule(cursor));
  children.push(...readPairs(cursor, names));
  return element(name, { id: given, score: score === undefined ? undefined : (scoreOf(score) ?? score) }, children);
}

export function readPairs(cursor: Cursor, names: Expected): RawElement[] {
  const pairs: RawElement[] = [];
  for (;;) {
    cursor.expect(names);
    const pair = cursor.isAtEnd || isPartKeyword(cursor.nextWord) ? undefined : readPair(cursor);
    if (pair === undefined) return pairs;
    pairs.push(pair);
  }
}

function readPair(cursor: Cursor): RawElement | undefined {
  const reference = cursor.match(/^@([^:]+)(?::(.+))?$/);
  if (reference !== undefined) return element('nvpair', { 'id-ref': reference[1], name: reference[2] });
  const named = cursor.match(/^\$([^:=]+):([^=]+)=([\s\S]*)$/);
  if (named !== undefined) return element('nvpair', { id: named[1], name: named[2], value: named[3] });
  const called = cursor.match(/^\$(?!(?:id|id-ref|role)=)([^:=]+)=([\s\S]*)$/);
  if (called !== undefined) return element('nvpair', { id: called[1], name: called[1], value: called[2] });
  const pair = cursor.match(/^([^=\s:$][^=\s]*)=([\s\S]*)$/);
  if (pair !== undefined) return element('nvpair', { name: pair[1], value: pair[2] });
  const bare = cursor.match(/^[A-Za-z_#][\w.#-]*$/);
  return bare === undefined ? undefined : element('nvpair', { name: bare[0] });
}

/** How statements are written out. */
export interface PrintOptions {
  /** Passwords too. */
  readonly reveal: boolean;
  /** Names of parameters that get stars all the same. */
  readonly hides?: readonly RegExp[];
  /** Ids that are said where they are in the middle of an object, because something refers to them. */
  readonly references?: ReadonlySet<string> | undefined;
  /** Nodes by name: fencing levels that are the same for all are said once. */
  readonly nodes: readonly string[];
}

/** Between the parts of a statement. */
export const lineBreak = ' \\\n\t';

const partNames: Readonly<Record<string, string>> = {
  instance_attributes: 'params',
  meta_attributes: 'meta',
  utilization: 'utilization',
};

/** Sets as parts of a statement; what is no set is left out. */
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
  const isHidden =
    (!reveal && isPassword(attributes['name'])) || hides.some((pattern) => pattern.test(attributes['name'] ?? ''));
  return `${name}=${isHidden ? `"${maskedValue}"` : quoted(value)}`;
}

export const descriptionText = ({ description }: RawElement['attributes']): string =>
  description === undefined ? '' : `${lineBreak}description=${quoted(description)}`;

/** ` name=value` where it is given. */
export const optionText = (attributes: RawElement['attributes'], name: string): string =>
  attributes[name] === undefined ? '' : ` ${name}=${quoted(attributes[name])}`;
