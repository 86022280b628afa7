/** Masks the secrets in the fields of a log message, before its text is built from them. */

import type { Problem } from '../../core/base/result.ts';
import { maskEmbeddedSecrets, maskValue } from '../../core/base/secret.ts';
import { withDigestAliases } from './digest-aliases.ts';

/** The fields that quote a program's output or, at debug level, a whole event. */
const outputFields = new Set(['said', 'reason', 'detail', 'output']);
/** The fields with the values of the setting or attribute that the field `name` names. */
const valueFields = new Set(['value', 'former']);
/** This field lists the numbers of the keys in authkeys. */
const keyNumbersField = 'keys';

/** `maskOutput` masks the secrets that the caller knows. */
export function maskMessage(message: Problem, maskOutput: (line: string) => string = maskEmbeddedSecrets): Problem {
  const masked = Object.entries(message.fields).map(([field, value]) => {
    if (typeof value !== 'string' || value === '' || field === keyNumbersField) return [field, value];
    if (field === 'digest') return [field, withDigestAliases(value)];
    if (field === 'detail' && message.code.startsWith('debug-')) return [field, withDigestAliases(maskOutput(value))];
    if (outputFields.has(field)) return [field, maskOutput(value)];
    return [field, maskValue(valueFields.has(field) ? String(message.fields['name']) : field, value)];
  });
  return { ...message, fields: Object.fromEntries(masked) };
}
