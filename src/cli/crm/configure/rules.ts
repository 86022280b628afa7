/**
 * Parses and prints rules, which make a location constraint or an attribute set of `crm configure` conditional.
 *
 * The syntax is `rule [$id=ID] [$role=ROLE] [SCORE:] EXPRESSION { and|or EXPRESSION }`. An expression tests a node
 * attribute (`pingd lte 0`, `not_defined pingd`) or the date (`date spec hours=1-4`). A score that is not a number
 * names the node attribute that holds the score.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import type { Cursor } from './cursor.ts';
import { element, scoreOf, shortScore } from './elements.ts';
import { quoted } from './tokenize.ts';

const comparisons = ['lt', 'gt', 'lte', 'gte', 'eq', 'ne'] as const;
const valueTypes = ['string', 'integer', 'number', 'version'] as const;
const comparison = new RegExp(`^(?:(${valueTypes.join('|')}):)?(${comparisons.join('|')})$`, 'i');

/**
 * The field names of both `<duration>` and `<date_spec>`. `yearsdays` is a variant spelling of `yeardays` that the CIB
 * schema has.
 */
const durations = [
  'seconds',
  'minutes',
  'hours',
  'monthdays',
  'weekdays',
  'yearsdays',
  'yeardays',
  'days',
  'months',
  'weeks',
  'years',
  'weekyears',
  'moon',
] as const;
const duration = new RegExp(`^(${durations.join('|')})=(.+)$`);

/** Parses a rule. The caller has consumed the word `rule`. */
export function readRule(cursor: Cursor): RawElement {
  const reference = cursor.match(/^\$id-ref=(.+)$/)?.[1];
  if (reference !== undefined) return element('rule', { 'id-ref': reference });
  const id = cursor.match(/^\$id=(.+)$/, '$id=')?.[1];
  const role = cursor.match(/^\$?role=(.+)$/, '$role=')?.[1];
  const typed = cursor.match(/^([+-]?[\w.#-]+):$/, '<score>:')?.[1];
  const score = typed === undefined ? 'INFINITY' : scoreOf(typed);
  const expressions = [readExpression(cursor)];
  let operator: string | undefined;
  for (let next = cursor.takeKeyword('and', 'or'); next !== undefined; next = cursor.takeKeyword('and', 'or')) {
    if (operator !== undefined && operator !== next)
      cursor.failAtPrevious('Cannot mix "and" and "or" in one rule', operator);
    operator = next;
    expressions.push(readExpression(cursor));
  }
  return element(
    'rule',
    {
      id,
      role,
      score,
      ...(score === undefined ? { 'score-attribute': typed } : {}),
      'boolean-op': operator === 'or' ? operator : undefined,
    },
    expressions,
  );
}

function readExpression(cursor: Cursor): RawElement {
  if (cursor.takeKeyword('date') !== undefined) return readDate(cursor);
  const unary = cursor.takeKeyword('defined', 'not_defined');
  if (unary !== undefined)
    return element('expression', { operation: unary, attribute: cursor.take('identifier', '<node attribute>') });
  const attribute = cursor.take('identifier', '<node attribute>', '#uname');
  const match = cursor.match(comparison, ...comparisons);
  if (match === undefined) cursor.fail(`Expected one of ${comparisons.join(', ')}`);
  const [, type, operation] = match as RegExpExecArray;
  return element('expression', {
    operation: operation!.toLowerCase(),
    attribute,
    type: type?.toLowerCase(),
    value: cursor.take('value', attribute === '#uname' ? '<node>' : '<value>'),
  });
}

function readDate(cursor: Cursor): RawElement {
  const operation = cursor.takeKeyword('in_range', 'in', 'gt', 'lt', 'date_spec', 'spec');
  if (operation === undefined) cursor.fail('Expected (in_range|gt|lt|date_spec|spec|in)$');
  if (operation === 'lt') return element('date_expression', { operation, end: cursor.take('date', '<date>') });
  if (operation === 'gt') return element('date_expression', { operation, start: cursor.take('date', '<date>') });
  if (operation === 'spec' || operation === 'date_spec') {
    const spec = readDurations(cursor);
    if (Object.keys(spec).length === 0) cursor.fail('Expected at least one name-value pair');
    return element('date_expression', { operation: 'date_spec' }, [element('date_spec', spec)]);
  }
  const start = cursor.match(/^start=(.+)$/, 'start=')?.[1];
  const end = cursor.match(/^end=(.+)$/, 'end=')?.[1];
  const length = readDurations(cursor);
  const isSpan = start !== undefined && (end !== undefined || Object.keys(length).length > 0);
  if (!isSpan) cursor.fail('Expected at least 2 name-value pairs');
  const children = Object.keys(length).length === 0 ? [] : [element('duration', length)];
  return element('date_expression', { operation: 'in_range', start, end }, children);
}

function readDurations(cursor: Cursor): Record<string, string> {
  const found: Record<string, string> = {};
  const nextPart = () => cursor.match(duration, ...durations.map((name) => `${name}=`));
  for (let match = nextPart(); match !== undefined; match = nextPart()) {
    if (found[match[1]!] !== undefined) cursor.failAtPrevious(`${match[1]} is given twice`);
    found[match[1]!] = match[2]!;
  }
  return found;
}

/** Prints a rule. Its ID is printed only if it is in `references`, the IDs to which other elements refer. */
export function ruleText({ attributes, children }: RawElement, references?: ReadonlySet<string>): string {
  const { role, score, 'score-attribute': attribute, 'boolean-op': operator = 'and' } = attributes;
  if (attributes['id-ref'] !== undefined) return `rule $id-ref=${attributes['id-ref']}`;
  const weight = attribute ?? (score === undefined || score === 'INFINITY' ? undefined : shortScore(score));
  const head = [
    'rule',
    ...(references?.has(attributes['id'] ?? '') ? [`$id=${attributes['id']}`] : []),
    ...(role === undefined ? [] : [`$role=${role}`]),
    ...(weight === undefined ? [] : [`${weight}:`]),
  ];
  return `${head.join(' ')} ${children.map(expressionText).join(` ${operator} `)}`;
}

function expressionText({ name, attributes, children }: RawElement): string {
  const { operation = '', attribute = '', type, value = '', start, end } = attributes;
  if (name === 'date_expression') {
    const inner = children.flatMap((child) =>
      Object.entries(child.attributes)
        .filter(([key]) => key !== 'id')
        .map(([key, text]) => `${key}=${quoted(text)}`),
    );
    if (operation === 'date_spec') return ['date spec', ...inner].join(' ');
    if (operation === 'lt' || operation === 'gt') return `date ${operation} ${quoted(start ?? end ?? '')}`;
    const range = Object.entries({ start, end }).flatMap(([key, text]) =>
      text === undefined ? [] : [`${key}=${quoted(text)}`],
    );
    return ['date in', ...range, ...inner].join(' ');
  }
  if (operation === 'defined' || operation === 'not_defined') return `${operation} ${attribute}`;
  return `${attribute} ${type === undefined || type === 'string' ? '' : `${type}:`}${operation} ${quoted(value)}`;
}
