/**
 * Parses JSON text and validates it against a JSON schema. Every process reads its JSON files and messages through this
 * file, so that no unchecked value is ever cast to a type (`test/unit/tidy` rejects any other `JSON.parse`).
 *
 *     const parsePid = jsonParser({ type: 'object', properties: { pid: { type: 'integer' } }, required: ['pid'] });
 *     const result = parsePid(text); // result.value has the type { pid: number }
 *
 * Create parsers and validators at the top level of a module outside `src/bin`. The build finds them there and compiles
 * their schemas in advance (`scripts/precompile-schemas.mjs`), so that no program pays for loading ajv.
 *
 * A schema for a stored file or a message must accept what earlier releases wrote, and must allow unknown properties.
 */
import type { ErrorObject, ValidateFunction } from 'ajv';
import type { FromSchema, JSONSchema } from 'json-schema-to-ts';
import { type Result, success } from './result.ts';
import { compileSchema } from './schema-compiler.ts';

export interface JsonFailure {
  /** `syntax`: the text is not JSON. `schema`: it is JSON, but does not match the schema. */
  readonly kind: 'syntax' | 'schema';
  /** A description for a message, such as `pid must be integer`. */
  readonly reason: string;
  /** The first violation that ajv found. Absent for a syntax error. */
  readonly violation?: ErrorObject;
}

export type JsonResult<Value> = Result<Value, JsonFailure>;
export type JsonValidator<Value> = (value: unknown) => JsonResult<Value>;
export type JsonParser<Value> = (text: string) => JsonResult<Value>;

/** The schemas of all parsers and validators created so far. The build reads this list. */
export const declaredSchemas: JSONSchema[] = [];

/**
 * Returns a function that validates a value that has already been parsed. The result type is derived from the schema,
 * unless the caller declares it: `const validate: JsonValidator<Inventory> = jsonValidator(schema)`.
 */
export function jsonValidator<const Schema extends JSONSchema, Value = FromSchema<Schema>>(
  schema: Schema,
): JsonValidator<Value> {
  declaredSchemas.push(schema);
  let validate: ValidateFunction | undefined;
  return (value) => {
    validate ??= compileSchema(schema);
    if (validate(value)) return success(value as Value);
    return { ok: false, problem: schemaFailure(validate.errors?.[0]) };
  };
}

/**
 * Returns a function that parses and validates JSON text, and never throws. The result type is derived from the schema,
 * unless the caller declares it: `const parse: JsonParser<Inventory> = jsonParser(schema)`. `reviver` is that of
 * `JSON.parse`, and runs before the validation.
 */
export function jsonParser<const Schema extends JSONSchema, Value = FromSchema<Schema>>(
  schema: Schema,
  reviver?: (key: string, value: unknown) => unknown,
): JsonParser<Value> {
  const validate = jsonValidator<JSONSchema, Value>(schema);
  return (text) => {
    let value: unknown;
    try {
      value = JSON.parse(text, reviver);
    } catch (error) {
      return { ok: false, problem: { kind: 'syntax', reason: (error as Error).message } };
    }
    return validate(value);
  };
}

function schemaFailure(violation: ErrorObject | undefined): JsonFailure {
  if (violation === undefined) return { kind: 'schema', reason: 'the value is not valid' };
  const property = violation.instancePath.slice(1) || 'the value';
  return { kind: 'schema', reason: `${property} ${violation.message ?? 'is not valid'}`, violation };
}
