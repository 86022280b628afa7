/** The option parser that all commands except `pairbeat` share. */

import { describe, expect, it } from 'vitest';
import {
  type OptionTable,
  optionWarnings,
  type ParserRules,
  parseOptions,
  wholeNumberBetween,
} from '../../../../src/cli/common/options.ts';

const table: OptionTable = [
  { long: 'query', short: 'Q', exclusive: 'action', help: '' },
  { long: 'delete', short: 'D', exclusive: 'action', help: '' },
  { long: 'name', short: 'n', aliases: ['attr-name'], value: 'NAME', help: '' },
  { long: 'level', short: 'l', value: 'N', valueIsOptional: true, check: wholeNumberBetween(0, 3), help: '' },
  { long: 'include', value: 'NAME', isRepeatable: true, help: '' },
  { long: 'all', short: 'A', onlyWith: ['query'], help: '' },
  { long: 'old', short: 'o', isShortOnly: true, noEffect: true, help: '' },
];

function parse(line: string, rules?: ParserRules): string {
  const parsed = parseOptions(line.split(' '), table, rules);
  if (!parsed.ok) return String(parsed.problem.fields['reason']);
  const { order, words } = parsed.value;
  return [...order.map(({ long, value }) => `${long}=${value}`), '|', ...words].join(' ');
}

describe('parseOptions', () => {
  it.each([
    ['-Qn a', 'query= name=a |'],
    ['-na=b x', 'name=a=b | x'],
    ['x --attr-name=a=b', 'name=a=b | x'],
    ['-n -Q', 'name=-Q |'],
    ['-l -Q', 'level= query= |'],
    ['-l 2', 'level=2 |'],
    ['- -- -Q', '| - -Q'],
    ['-x', 'Unknown option -x'],
    ['--old', 'Unknown option --old'],
    ['-n', 'Missing argument for -n'],
    ['--query=1', 'Option --query takes no value'],
    ['-l4', 'Option -l needs a whole number from 0 to 3, not "4"'],
    ['-QD', 'Options --query and --delete cannot be used together'],
  ])('reads "%s" as "%s"', (line, expected) => expect(parse(line)).toBe(expected));

  it.each<[string, ParserRules, string, string]>([
    [
      '-Q run -D',
      { stopsAtFirstWord: true },
      'query= | run -D',
      'Options --query and --delete cannot be used together',
    ],
    ['node -1', { negativeNumbersAreWords: true }, '| node -1', 'Unknown option -1'],
    ['-n=a', { equalsAfterLetter: true }, 'name=a |', 'name==a |'],
  ])('reads "%s" differently with %j', (line, rules, withRule, withoutRule) => {
    expect([parse(line, rules), parse(line)]).toEqual([withRule, withoutRule]);
  });
});

it.each([
  ['-QA -n a -n a --include a --include b', []],
  ['-o', ['-o has no effect in Pairbeat']],
  ['-DA', ['--all has no effect without --query']],
  ['-n a -n b', ['--name is given more than once; only the last value is used']],
])('"%s" gives the warnings %j', (line, expected) => {
  const parsed = parseOptions(line.split(' '), table);
  expect(parsed.ok && optionWarnings(table, parsed.value)).toEqual(expected);
});
