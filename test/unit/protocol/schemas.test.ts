/** Tests the JSON schemas of the control socket's verbs. */
import { Ajv } from 'ajv';
import { expect, it } from 'vitest';
import { argumentSchemas } from '../../../src/protocol/schemas.ts';

/** The daemon skips this check to start faster. */
it.each(Object.entries(argumentSchemas))('the arguments of %s have a valid JSON schema', (_, schema) => {
  const ajv = new Ajv({ strict: true });
  expect(ajv.validateSchema(schema), ajv.errorsText()).toBe(true);
});
