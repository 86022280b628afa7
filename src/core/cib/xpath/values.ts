/** The four kinds of value in XPath 1.0, with their conversions, operators and functions. */
import { textOf, type XpathNode } from './nodes.ts';
import { XpathError } from './parse.ts';

type Scalar = string | number | boolean;
/** A list of nodes is in document order, without duplicates. */
export type Value = Scalar | readonly XpathNode[];

/** The node for which an expression is evaluated, and its place among the candidates, from 1. */
export interface Context {
  readonly node: XpathNode;
  readonly position: number;
  readonly size: number;
}

export function asNodes(value: Value): readonly XpathNode[] {
  if (typeof value !== 'object') throw new XpathError('it gives a value where elements are needed');
  return value;
}

export const asBoolean = (value: Value): boolean => (typeof value === 'object' ? value.length > 0 : Boolean(value));

function asString(value: Value): string {
  if (typeof value !== 'object') return String(value);
  return value[0] === undefined ? '' : textOf(value[0]);
}

function asNumber(value: Value): number {
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value);
  const text = asString(value).trim();
  return /^-?(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : Number.NaN;
}

const numberOperators: Readonly<Record<string, (left: number, right: number) => number | boolean>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  div: (left, right) => left / right,
  mod: (left, right) => left % right,
  '<': (left, right) => left < right,
  '<=': (left, right) => left <= right,
  '>': (left, right) => left > right,
  '>=': (left, right) => left >= right,
};

/** Applies an arithmetic operator or a comparison. A comparison with nodes holds if it holds for any of them. */
export function applyOperator(operator: string, left: Value, right: Value): Scalar {
  if (!/[=<>]/.test(operator)) return numberOperators[operator]!(asNumber(left), asNumber(right));
  const scalars = (value: Value, other: Value): readonly Scalar[] => {
    if (typeof value !== 'object') return [value];
    return typeof other === 'boolean' ? [asBoolean(value)] : value.map(textOf);
  };
  const rights = scalars(right, left);
  return scalars(left, right).some((first) => rights.some((second) => compare(operator, first, second)));
}

function compare(operator: string, left: Scalar, right: Scalar): boolean {
  if (operator !== '=' && operator !== '!=')
    return numberOperators[operator]!(asNumber(left), asNumber(right)) === true;
  const types = [typeof left, typeof right];
  const convert = types.includes('boolean') ? asBoolean : types.includes('number') ? asNumber : asString;
  return (convert(left) === convert(right)) === (operator === '=');
}

type Definition = readonly [
  operandsMin: number,
  operandsMax: number,
  run: (operands: readonly Value[], context: Context) => Value,
];

/** Defines a function of one operand. If that is optional, it defaults to the context node. */
const ofOne = (operandsMin: number, run: (value: Value) => Value): Definition => [
  operandsMin,
  1,
  ([value], { node }) => run(value ?? [node]),
];
const ofStrings = (count: number, run: (...texts: string[]) => Value): Definition => [
  count,
  count,
  (operands) => run(...operands.map(asString)),
];
const nameOf = ofOne(0, (value) => asNodes(value)[0]?.name ?? '');

function substring([text, start, length]: readonly Value[]): string {
  const from = Math.round(asNumber(start!));
  const end = length === undefined ? Number.POSITIVE_INFINITY : from + Math.round(asNumber(length));
  return [...asString(text!)].filter((_, index) => index + 1 >= from && index + 1 < end).join('');
}

const functions: ReadonlyMap<string, Definition> = new Map<string, Definition>([
  ['last', [0, 0, (_, { size }) => size]],
  ['position', [0, 0, (_, { position }) => position]],
  ['true', [0, 0, () => true]],
  ['false', [0, 0, () => false]],
  ['count', ofOne(1, (value) => asNodes(value).length)],
  ['sum', ofOne(1, (value) => asNodes(value).reduce((sum, node) => sum + asNumber([node]), 0))],
  ['name', nameOf],
  ['local-name', nameOf],
  ['not', ofOne(1, (value) => !asBoolean(value))],
  ['boolean', ofOne(1, asBoolean)],
  ['string', ofOne(0, asString)],
  ['number', ofOne(0, asNumber)],
  ['floor', ofOne(1, (value) => Math.floor(asNumber(value)))],
  ['ceiling', ofOne(1, (value) => Math.ceil(asNumber(value)))],
  ['round', ofOne(1, (value) => Math.round(asNumber(value)))],
  ['string-length', ofOne(0, (value) => [...asString(value)].length)],
  ['normalize-space', ofOne(0, (value) => asString(value).trim().replace(/\s+/g, ' '))],
  ['concat', [2, Number.POSITIVE_INFINITY, (operands) => operands.map(asString).join('')]],
  ['contains', ofStrings(2, (text, part) => text.includes(part))],
  ['starts-with', ofStrings(2, (text, part) => text.startsWith(part))],
  ['substring', [2, 3, substring]],
  ['substring-before', ofStrings(2, (text, part) => text.slice(0, Math.max(text.indexOf(part), 0)))],
  [
    'substring-after',
    ofStrings(2, (text, part) => (text.includes(part) ? text.slice(text.indexOf(part) + part.length) : '')),
  ],
  [
    'translate',
    ofStrings(3, (text, from, to) =>
      [...text].map((each) => (from.includes(each) ? ([...to][[...from].indexOf(each)] ?? '') : each)).join(''),
    ),
  ],
]);

export function callFunction(name: string, operands: readonly Value[], context: Context): Value {
  const definition = functions.get(name);
  if (definition === undefined) throw new XpathError(`there is no function ${name}()`);
  const [operandsMin, operandsMax, run] = definition;
  if (operands.length < operandsMin || operands.length > operandsMax)
    throw new XpathError(`${name}() has the wrong number of arguments`);
  return run(operands, context);
}
