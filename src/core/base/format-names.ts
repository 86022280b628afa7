/**
 * Translates between the property names that the code uses and those of a serialized format. Formats are frozen,
 * because other releases read them, so a property that was renamed in the code keeps its former name there. Each format
 * has a table of such names, which its writer applies just before `JSON.stringify` and its reader just after
 * `JSON.parse`.
 *
 * A translation never changes its input, keeps the order of properties, and passes through everything that the table
 * does not mention. For example, `{ fields: { plan: { fields: { notifications: { as: 'notices' } } } } }` encodes `{
 * plan: { id: 1, notifications: {} } }` as `{ plan: { id: 1, notices: {} } }`.
 */

import { type JsonParser, type JsonValidator, jsonParser } from './json.ts';

/** Describes how one value differs in the format. At most one of `fields`, `each` and `values` may be present. */
export interface FormatNames {
  /** The format's name for the property that holds this value, or for this message type. */
  readonly as?: string;
  /** For an object: the properties that differ or contain a difference, by their names in the code. */
  readonly fields?: Readonly<Record<string, FormatNames>>;
  /** For an array or a record: the differences in each element. */
  readonly each?: FormatNames;
  /** For a string: the format's value for each value of the code that differs. */
  readonly values?: Readonly<Record<string, string>>;
}

export interface Translation {
  /** Returns the value with the names of the format. */
  readonly encode: Translate;
  /** Returns the value with the names of the code. It accepts any value, so validation can follow it. */
  readonly decode: Translate;
}

type Translate = (value: unknown) => unknown;
type Direction = keyof Translation;

export function createTranslation(names: FormatNames): Translation {
  return { encode: translator(names, 'encode'), decode: translator(names, 'decode') };
}

/**
 * Returns the translation for a union of messages that are distinguished by `type`. A message whose type is not in the
 * table, such as a keepalive, costs one lookup and is not copied.
 */
export function createMessageTranslation(namesByType: Readonly<Record<string, FormatNames>>): Translation {
  return { encode: messageTranslator(namesByType, 'encode'), decode: messageTranslator(namesByType, 'decode') };
}

const parseObject = jsonParser({ type: 'object' });

/** Returns a parser that decodes a JSON object and then validates it, so the schema uses the names of the code. */
export function translatingParser<Value>({ decode }: Translation, validate: JsonValidator<Value>): JsonParser<Value> {
  return (text) => {
    const parsed = parseObject(text);
    return parsed.ok ? validate(decode(parsed.value)) : parsed;
  };
}

function messageTranslator(namesByType: Readonly<Record<string, FormatNames>>, direction: Direction): Translate {
  const translators = new Map<unknown, Translate>();
  for (const [type, { as = type, fields }] of Object.entries(namesByType)) {
    const names = { fields: { ...fields, type: { values: { [type]: as } } } };
    translators.set(direction === 'encode' ? type : as, translator(names, direction));
  }
  return (message) => {
    const translate = isObject(message) ? translators.get(message['type']) : undefined;
    return translate === undefined ? message : translate(message);
  };
}

function translator({ fields, each, values }: FormatNames, direction: Direction): Translate {
  if (fields !== undefined) return objectTranslator(fields, direction);
  if (each !== undefined) return elementTranslator(translator(each, direction));
  const pairs = Object.entries(values ?? {});
  const replacements = new Map<unknown, string>(
    direction === 'encode' ? pairs : pairs.map(([inCode, inFormat]) => [inFormat, inCode]),
  );
  return (value) => replacements.get(value) ?? value;
}

function objectTranslator(fields: Readonly<Record<string, FormatNames>>, direction: Direction): Translate {
  const rules = new Map<string, { readonly to: string; readonly translate: Translate }>();
  for (const [inCode, names] of Object.entries(fields)) {
    const inFormat = names.as ?? inCode;
    const [from, to] = direction === 'encode' ? [inCode, inFormat] : [inFormat, inCode];
    rules.set(from, { to, translate: translator(names, direction) });
  }
  const affectedNames = [...rules.keys()];
  return (value) => {
    if (!isObject(value) || !affectedNames.some((name) => Object.hasOwn(value, name))) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, held]) => {
        const rule = rules.get(name);
        return rule === undefined ? [name, held] : [rule.to, rule.translate(held)];
      }),
    );
  };
}

function elementTranslator(translate: Translate): Translate {
  return (value) => {
    if (Array.isArray(value)) return value.map((element) => translate(element));
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, element]) => [key, translate(element)]));
  };
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
