/**
 * Checks the value of an XML attribute against its type in the CIB schema, and describes the type for error messages.
 *
 * structure.ts uses it for every attribute. The schema is stricter than the parsers of ../values.ts: for example, a
 * boolean attribute must be true, false, 0 or 1, while an nvpair may also say yes or on.
 */
import { isWellFormedId } from '../ids.ts';
import type { ValueType } from './schema.ts';

/** Returns whether the value has this type. The schema allows white space around numbers and keywords. */
export function isOfType(type: ValueType, value: string): boolean {
  if (type === 'text') return true;
  const text = value.trim();
  if (typeof type === 'object') return 'choices' in type ? type.choices.includes(text) : type.pattern.test(value);
  switch (type) {
    case 'id':
    case 'idref':
      return isWellFormedId(text);
    case 'boolean':
      return /^(true|false|0|1)$/.test(text);
    case 'integer':
      return /^[+-]?\d+$/.test(text);
    case 'natural':
      return /^(\+?\d+|-0+)$/.test(text);
    case 'positive':
      return /^\+?0*[1-9]\d*$/.test(text);
    case 'score':
      return /^([+-]?\d+|[+-]?INFINITY)$/.test(text);
  }
}

export function expectedOf(type: ValueType): string {
  if (typeof type === 'object') return 'choices' in type ? `one of ${type.choices.join(', ')}` : type.expected;
  return expected[type];
}

export function choicesOf(type: ValueType): readonly string[] {
  if (typeof type === 'object') return 'choices' in type ? type.choices : [];
  if (type === 'boolean') return ['true', 'false'];
  return type === 'score' ? ['INFINITY', '-INFINITY'] : [];
}

const expected: Readonly<Record<Extract<ValueType, string>, string>> = {
  text: 'any text',
  id: 'an ID: a letter or _, followed by letters, digits, dots, _ and -',
  idref: 'an ID: a letter or _, followed by letters, digits, dots, _ and -',
  boolean: 'true or false',
  integer: 'a whole number',
  natural: 'a whole number of at least 0',
  positive: 'a whole number of at least 1',
  score: 'a whole number, INFINITY or -INFINITY',
};
