/**
 * Returns the effective value of a directive that takes one value: the value that the parser found in the file, or else
 * the default from the directive table. The checks and `build-configuration.ts` read values this way, so that each
 * default is stated only once.
 *
 * A few defaults are computed from other values, and the table describes them in words (`half of deadtime`). For those
 * directives, the caller reads `scalars` itself.
 */
import { assert } from '../../base/assert.ts';
import { type Directive, findDirective } from '../directives.ts';
import { readBoolean, readTime } from '../syntax/values.ts';
import type { ParsedDirectives, Scalar } from './parsed-directives.ts';

type ParsedScalars = Pick<ParsedDirectives, 'scalars'>;

export function directiveValue({ scalars }: ParsedScalars, name: string): Scalar['value'] {
  const written = scalars.get(name);
  if (written !== undefined) return written.value;
  const directive = findDirective('ha.cf', name) ?? findDirective('pairbeat.conf', name);
  assert(directive !== undefined, `there is no directive ${name}`);
  return defaultValueOf(directive);
}

/** Returns the value of a number, or of a time in milliseconds. */
export const numberValue = (parsed: ParsedScalars, name: string): number => Number(directiveValue(parsed, name));

export const booleanValue = (parsed: ParsedScalars, name: string): boolean => directiveValue(parsed, name) === true;

/** Parses the default of a table entry. The time `auto` becomes 0. */
export function defaultValueOf(directive: Directive): Scalar['value'] {
  const value = directive.default === undefined ? undefined : parseDefault(directive, directive.default);
  assert(value !== undefined, `the directive ${directive.name} has no fixed default`);
  return value;
}

function parseDefault({ shape }: Directive, text: string): Scalar['value'] | undefined {
  switch (shape.kind) {
    case 'time': {
      if (shape.auto === true && text === 'auto') return 0;
      const time = readTime(text);
      return time.ok ? time.value : undefined;
    }
    case 'integer':
      return /^\d+$/.test(text) ? Number(text) : undefined;
    case 'boolean':
      return readBoolean(text);
    default:
      return text;
  }
}
