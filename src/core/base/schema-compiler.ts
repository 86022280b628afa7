/**
 * Compiles a JSON schema with ajv, for `json.ts`. This file is used only when the source runs unbundled, as in the
 * tests. In the installed programs the build replaces it with validators that ajv generated in advance
 * (`scripts/precompile-schemas.mjs`), because loading ajv and compiling take tens of milliseconds, which would delay a
 * failover or a short command.
 */
import { Ajv, type AnySchema, type Options, type ValidateFunction } from 'ajv';
import type { JSONSchema } from 'json-schema-to-ts';

/** The build uses the same options, and also checks each schema against the meta-schema. */
export const ajvOptions: Options = { strict: true, strictTuples: false, strictRequired: false, allowUnionTypes: true };

const ajv = new Ajv({ ...ajvOptions, meta: false, validateSchema: false });

export function compileSchema(schema: JSONSchema): ValidateFunction {
  return ajv.compile(schema as AnySchema);
}
