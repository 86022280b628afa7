/**
 * Validates a request that the daemon receives on a control socket. It checks the shape, the protocol version, the verb
 * and the arguments, in this order, and each failure has its own problem code.
 */

import type { ErrorObject } from 'ajv';
import type { JSONSchema } from 'json-schema-to-ts';
import { type JsonValidator, jsonValidator } from '../core/base/json.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { noRequest, type Request, recordOf } from './messages.ts';
import { argumentSchemas } from './schemas.ts';
import { protocolVersion, type Verb, verbs } from './verbs.ts';

export function readRequest(frame: unknown): Result<Request> {
  const request = recordOf(frame);
  const id = request?.['id'];
  if (request === undefined || !Number.isSafeInteger(id))
    return failure('request-malformed', { expected: '{v, id, verb, args}' });
  const version = request['v'];
  if (typeof version !== 'number' || version < protocolVersion.min || version > protocolVersion.max) {
    return failure('protocol-version', { asked: shown(version), min: protocolVersion.min, max: protocolVersion.max });
  }
  const verb = request['verb'];
  if (typeof verb !== 'string' || !Object.hasOwn(verbs, verb)) {
    return failure('unknown-verb', { verb: shown(verb), known: Object.keys(verbs).join(' ') });
  }
  const args = recordOf(request['args'] ?? {});
  if (args === undefined) return failure('invalid-arguments', { verb, reason: 'args must be an object' });
  const checked = validators[verb as Verb](args);
  if (!checked.ok) return failure('invalid-arguments', { verb, reason: describeViolation(checked.problem.violation) });
  // `client` is the command's name, for the `apiauth` rules of ha.cf. An invalid name is dropped, as if none were sent.
  const client = request['client'];
  const named = typeof client === 'string' && /^[A-Za-z0-9_.-]{1,64}$/.test(client) ? { client } : {};
  return success({ v: version, id: id as number, verb: verb as Verb, args, ...named });
}

/** `String` would throw for an object such as `{"toString": 1}`. */
const shown = (value: unknown): string =>
  (typeof value === 'object' ? JSON.stringify(value) : String(value)).slice(0, 64);

/** Returns the ID with which to answer a request that failed validation. */
export function requestIdOf(frame: unknown): number {
  const id = recordOf(frame)?.['id'];
  return Number.isSafeInteger(id) ? (id as number) : noRequest;
}

function describeViolation(violation: ErrorObject | undefined): string {
  if (violation === undefined) return 'args is not valid';
  const allowed = violation.params['allowedValues'];
  const extra = violation.params['additionalProperty'];
  const detail = Array.isArray(allowed)
    ? ` (${allowed.join(', ')})`
    : typeof extra === 'string'
      ? ` (${extra.slice(0, 64)})`
      : '';
  return `${violation.instancePath.replace(/^\//, '') || 'args'} ${violation.message ?? 'is not valid'}${detail}`;
}

const validators = Object.fromEntries(
  Object.entries(argumentSchemas).map(([verb, schema]) => [verb, jsonValidator<JSONSchema, unknown>(schema)]),
) as Readonly<Record<Verb, JsonValidator<unknown>>>;
