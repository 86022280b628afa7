/**
 * Checks a value before a command stores it. The scheduler treats an invalid value as if the option were not set, so
 * `target-role=Stoped` would be stored successfully and stop nothing. Names that have no fixed meaning accept any
 * value.
 */
import { failure, type Result, success } from '../core/base/result.ts';
import { isValidValue, type OptionScope, optionNamed } from '../core/cib/options.ts';
import { parseBoolean, parseInteger, parseScore } from '../core/cib/values.ts';

/** What a name belongs to: a scope of options, the attributes of a node, or the utilization of a node or resource. */
export type ValueScope = OptionScope | 'node' | 'utilization';

const expectedByType: Readonly<Record<string, string>> = {
  boolean: 'true or false',
  integer: 'an integer',
  score: 'an integer, INFINITY or -INFINITY',
  duration: 'a duration such as 30s, 2min or PT30S',
  percentage: 'a percentage such as 80%',
};

/** Fails with `crm-value-invalid`. */
export function checkValue(scope: ValueScope, name: string, value: string): Result<void> {
  // An empty value and `#default` select the default. `NAME++` and `NAME+=5` are computed when they are stored.
  const isSpecial = value === '' || /^#?default$/i.test(value) || /\+\+$|\+=/.test(value);
  const expected = isSpecial ? undefined : unmetExpectation(scope, name, value);
  return expected === undefined ? success(undefined) : failure('crm-value-invalid', { name, value, expected });
}

/** Describes the values that `name` accepts, or returns `undefined` if `value` is one of them. */
function unmetExpectation(scope: ValueScope, name: string, value: string): string | undefined {
  if (scope === 'utilization') return parseInteger(value) === undefined ? expectedByType['integer'] : undefined;
  if (scope === 'node') {
    if (name === 'standby' || name === 'maintenance')
      return parseBoolean(value) === undefined ? 'on or off' : undefined;
    return undefined;
  }
  const option = optionNamed(scope, name);
  if (option === undefined || isValidValue(option, value)) return undefined;
  return expectedByType[option.type] ?? `one of ${option.values?.filter((choice) => choice !== '').join(', ')}`;
}

export function checkPromotionScore(name: string, value: string): Result<void> {
  if (value === '' || parseScore(value) !== undefined) return success(undefined);
  return failure('crm-value-invalid', { name, value, expected: expectedByType['score']! });
}
