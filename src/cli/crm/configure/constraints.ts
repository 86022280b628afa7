/**
 * Parses and prints the constraint statements of `crm configure`: `location`, `colocation`, `order` and `rsc_ticket`.
 *
 * Each `read...` function turns the words of a statement into a CIB element, and each `...Text` function does the
 * reverse for `show`. A constraint between two plain resources uses attributes (`rsc` and `with-rsc`, or `first` and
 * `then`). Any other list of resources becomes `<resource_set>` children, which resource-sets.ts handles.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 *
 * `colocationText` and `orderText` return undefined if the sets cannot be written in a way that would be parsed back to
 * the same constraint. `pairIn` returns the two resources of sets that need not be sets, and `endSets` fails if a word
 * is left.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { lineBreak, optionText, type PrintOptions } from './attribute-sets.ts';
import type { Cursor } from './cursor.ts';
import { element, isId, scoreOf, shortScore } from './elements.ts';
import {
  endSets,
  pairIn,
  pairText,
  readSets,
  resourceSetsText,
  setConstraintText,
  takeSetKeyword,
  withQualifier,
} from './resource-sets.ts';
import { readId } from './resources.ts';
import { readRule, ruleText } from './rules.ts';

const kinds = ['Mandatory', 'Optional', 'Serialize'];
const discoveries = ['always', 'never', 'exclusive'];
const lossPolicies = ['stop', 'demote', 'fence', 'freeze'];

export function readLocation(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const pattern = cursor.match(/^\/(.+)\/$/)?.[1];
  const isSet = pattern === undefined && cursor.takeKeyword('{') !== undefined;
  const sets = isSet ? readSets(cursor, 'role') : [];
  if (isSet && cursor.takeKeyword('}') === undefined) cursor.fail('Expected }');
  const rsc = pattern === undefined && !isSet ? readResource(cursor) : undefined;
  const attributes: Record<string, string | undefined> = { id, rsc, 'rsc-pattern': pattern };
  const option = () =>
    cursor.match(
      /^(role|resource-discovery)=(.+)$/,
      'role=',
      ...discoveries.map((word) => `resource-discovery=${word}`),
    );
  for (let match = option(); match !== undefined; match = option()) {
    if (attributes[match[1]!] !== undefined) cursor.failAtPrevious(`${match[1]} is given twice`);
    attributes[match[1]!] = match[2];
  }
  const rules: RawElement[] = [];
  while (cursor.takeKeyword('rule') !== undefined) rules.push(readRule(cursor));
  if (rules.length === 0) {
    attributes['score'] = readScore(cursor, 'expected <score>: <node> or <rule> [<rule> ...]');
    attributes['node'] = cursor.take('identifier', '<node>');
  }
  cursor.end();
  return element('rsc_location', attributes, [...sets, ...rules]);
}

export function locationText({ attributes, children }: RawElement, { references }: PrintOptions): string {
  const pattern = attributes['rsc-pattern'];
  const sets = children.filter(({ name }) => name === 'resource_set');
  let subject = pattern === undefined ? attributes['rsc'] : `/${pattern}/`;
  if (sets.length > 0) subject = `{ ${resourceSetsText(sets, 'role')} }`;
  const head = `${attributes['id']} ${subject}${optionText(attributes, 'role')}${optionText(attributes, 'resource-discovery')}`;
  const rules = children.filter(({ name }) => name === 'rule');
  if (rules.length > 0) return head + rules.map((rule) => lineBreak + ruleText(rule, references)).join('');
  return `${head} ${shortScore(attributes['score'] ?? 'INFINITY')}: ${attributes['node']}`;
}

function readResource(cursor: Cursor): string {
  cursor.expect('<resource>');
  if (!isId(cursor.nextWord)) cursor.fail('Expected resource');
  return cursor.take('resource');
}

function readScore(cursor: Cursor, otherwise = 'Expected <score>:'): string {
  cursor.expect('<score>:');
  const score = scoreOf(/^(.+):$/.exec(cursor.nextWord)?.[1] ?? '');
  if (score === undefined) cursor.fail(otherwise);
  cursor.take('score');
  return score!;
}

export function readColocation(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const score = readScore(cursor);
  // The keyword `_rsc_set_` forces sets even for two resources. In a pair, `detail` is the role or action after the
  // colon.
  const isSet = takeSetKeyword(cursor);
  const sets = readSets(cursor, 'role');
  const attribute = cursor.match(/^node-attribute=(.+)$/, 'node-attribute=')?.[1];
  endSets(cursor);
  const pair = isSet ? undefined : pairIn(sets);
  if (pair === undefined) return element('rsc_colocation', { id, score, 'node-attribute': attribute }, sets);
  return element('rsc_colocation', {
    id,
    score,
    rsc: pair[0].id,
    'rsc-role': pair[0].detail,
    'with-rsc': pair[1].id,
    'with-rsc-role': pair[1].detail,
    'node-attribute': attribute,
  });
}

export function colocationText({ attributes, children }: RawElement): string | undefined {
  const { id, score = 'INFINITY', rsc } = attributes;
  const items =
    rsc === undefined ? setConstraintText(children, 'role') : pairText(attributes, ['rsc', 'with-rsc'], 'role');
  if (items === undefined) return undefined;
  return `${id} ${shortScore(score)}: ${items}${optionText(attributes, 'node-attribute')}`;
}

export function readOrder(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const given = cursor.match(/^([^:]+):$/, ...kinds.map((kind) => `${kind}:`), '<score>:')?.[1];
  const kind = given === undefined ? undefined : kindOf(cursor, given);
  const isSet = takeSetKeyword(cursor);
  const sets = readSets(cursor, 'action');
  cursor.expect('symmetrical=true', 'symmetrical=false');
  const isSymmetrical = parseBoolean(/^symmetrical=(.+)$/.exec(cursor.nextWord)?.[1]);
  if (isSymmetrical !== undefined) cursor.take('symmetrical');
  const symmetrical = isSymmetrical === undefined ? undefined : String(isSymmetrical);
  endSets(cursor);
  const pair = isSet ? undefined : pairIn(sets);
  if (pair === undefined) return element('rsc_order', { id, kind, symmetrical }, sets);
  return element('rsc_order', {
    id,
    kind,
    first: pair[0].id,
    'first-action': pair[0].detail,
    then: pair[1].id,
    'then-action': pair[1].detail,
    symmetrical,
  });
}

/**
 * Reads the kind of an order. A score in its place is the older syntax: 0 means Optional, and any other score
 * Mandatory.
 */
function kindOf(cursor: Cursor, typed: string): string {
  const kind = kinds.find((item) => item.toLowerCase() === typed.toLowerCase());
  if (kind !== undefined) return kind;
  const score = scoreOf(typed);
  if (score === undefined) cursor.failAtPrevious(`Invalid kind: ${typed}`, ...kinds, '<score>');
  return Number(score) === 0 ? 'Optional' : 'Mandatory';
}

export function orderText({ attributes, children }: RawElement): string | undefined {
  const { id, kind, first } = attributes;
  const items =
    first === undefined ? setConstraintText(children, 'action') : pairText(attributes, ['first', 'then'], 'action');
  if (items === undefined) return undefined;
  return `${id}${kind === undefined ? '' : ` ${kind}:`} ${items}${optionText(attributes, 'symmetrical')}`;
}

export function readTicket(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const ticket = cursor.match(/^(.+):$/, '<ticket>:')?.[1];
  if (ticket === undefined) cursor.fail('Expected <ticket-id>:');
  const sets = readSets(cursor, 'role');
  const words = lossPolicies.map((word) => `loss-policy=${word}`);
  const policy = cursor.match(/^loss-policy=(stop|demote|fence|freeze)$/, ...words)?.[1];
  endSets(cursor);
  const [first] = sets;
  const isSingle = sets.length === 1 && first!.children.length === 1;
  const single = isSingle ? { rsc: first!.children[0]!.attributes['id'], 'rsc-role': first!.attributes['role'] } : {};
  return element('rsc_ticket', { id, ...single, ticket, 'loss-policy': policy }, isSingle ? [] : sets);
}

export function ticketText({ attributes, children }: RawElement): string {
  const { id, ticket = '', rsc } = attributes;
  const items = rsc === undefined ? resourceSetsText(children, 'role') : withQualifier(rsc, attributes['rsc-role']);
  return `${id} ${ticket}: ${items}${optionText(attributes, 'loss-policy')}`;
}
