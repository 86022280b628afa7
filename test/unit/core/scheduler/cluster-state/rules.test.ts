import { describe, expect, it } from 'vitest';
import { parseDateS } from '../../../../../src/core/cib/dates.ts';
import type { Rule, RuleExpression } from '../../../../../src/core/cib/model.ts';
import { ruleHolds } from '../../../../../src/core/scheduler/cluster-state/rules.ts';

const nowS = Date.UTC(2026, 11, 21, 17, 30) / 1000;
const attributes = new Map([
  ['load', '9'],
  ['site', 'a'],
  ['version', '1.10'],
]);
const holds = (...expressions: RuleExpression[]) => {
  const rule: Rule = { kind: 'rule', expressions };
  return ruleHolds(rule, { nowS, attributes, ruleById: new Map() });
};
const attribute = (name: string, operation: string, value?: string, type?: string): RuleExpression => ({
  kind: 'attribute',
  attribute: name,
  operation,
  ...(value === undefined ? {} : { value }),
  ...(type === undefined ? {} : { type }),
});

describe('a rule about attributes', () => {
  it.each([
    ['load', 'lt', '10', undefined, true],
    ['load', 'lt', '10', 'string', false],
    ['site', 'eq', 'a', undefined, true],
    ['absent', 'not_defined', undefined, undefined, true],
    ['absent', 'eq', 'a', undefined, false],
    ['version', 'gt', '1.9', 'version', true],
    ['version', 'gt', '1.9', 'number', false],
  ])('%s %s %s as %s: %s', (name, operation, value, type, expected) => {
    expect(holds(attribute(name, operation, value, type))).toBe(expected);
  });
});

describe('a rule about the date', () => {
  it.each([
    [{ hours: '9-17', weekdays: '1-5' }, true],
    [{ hours: '18-23' }, false],
    [{ years: '2026-' }, true],
    [{ weeks: '52' }, true],
  ])('%o: %s', (dateSpec, expected) => {
    expect(holds({ kind: 'date', operation: 'date_spec', dateSpec })).toBe(expected);
  });

  it('lasts from its start for as long as its duration', () => {
    const from = (start: string) => holds({ kind: 'date', operation: 'in_range', start, duration: { days: '2' } });
    expect([from('2026-12-20'), from('2026-12-18'), from('2026-12-22')]).toEqual([true, false, false]);
  });
});

it.each([
  ['2026-12-21 17:30:00Z', nowS],
  ['20261221T183000+01:00', nowS],
  ['2026-355T17:30', nowS],
  ['2026-W52-1 17:30', nowS],
  ['yesterday', undefined],
])('reads the date %s', (text, expected) => {
  expect(parseDateS(text)).toBe(expected);
});
