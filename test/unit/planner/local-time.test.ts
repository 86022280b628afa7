/** Tests that date rules follow the node's time zone, with the real planner. */
import { afterEach, expect, it, vi } from 'vitest';
import { utcOffsetS } from '../../../src/admin/preview/time-zone.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node } from './cluster.ts';

const secondsOf = (time: string): number => Date.parse(time) / 1000;
/** Central Europe, where summer time began on 29 March 2026. */
const berlin = (atS: number): number => (atS < secondsOf('2026-03-29T01:00Z') ? 3600 : 7200);

/** Returns whether a ban with this date expression holds, and the minutes until the next check. */
function banAt(time: string, attributes: string, child = ''): [boolean, number | undefined] {
  const rule = `<rule id="r" score="-INFINITY"><date_expression id="e" ${attributes}>${child}</date_expression></rule>`;
  const ban = `<rsc_location id="l" rsc="a">${rule}</rsc_location>`;
  const service = new PlanService(cibOf(dummy('a'), { 'cluster-recheck-interval': '0' }, ban), {
    ...environment,
    utcOffsetS: berlin,
  });
  const question = ask(node('node1', { a: 'stopped' }), node('node2', { a: 'stopped' }));
  const { tasks, recheckInMs } = service.answer(question, secondsOf(time));
  return [tasks.length === 0, recheckInMs && Math.round(recheckInMs / 60_000)];
}

it.each([
  ['hours="9-16"', '2026-01-05T07:30Z', [false, 30]],
  ['hours="9-16"', '2026-01-05T08:00Z', [true, 480]],
  ['hours="9-16"', '2026-07-06T15:00Z', [false, 960]],
  ['weekdays="1"', '2026-01-04T23:00Z', [true, 1440]],
  ['weekdays="1"', '2026-03-28T23:00Z', [false, 1380]],
])('a date_spec with %s is read in local time at %s', (spec, time, expected) => {
  expect(banAt(time, 'operation="date_spec"', `<date_spec id="s" ${spec}/>`)).toEqual(expected);
});

it.each([
  ['2026-07-06 12:00', [true, 30]],
  ['2026-07-06 12:00Z', [true, 150]],
  ['2026-07-06 12:00 +03:00', [false, undefined]],
])('the date %s is in local time unless it names a zone', (end, expected) => {
  expect(banAt('2026-07-06T09:30Z', `operation="lt" end="${end}"`)).toEqual(expected);
});

it('a duration counts months from the local date', () => {
  const month = (time: string) => banAt(time, 'start="2026-05-01"', '<duration id="d" months="1"/>')[0];
  expect(['2026-05-31T21:00Z', '2026-05-31T23:00Z'].map(month)).toEqual([true, false]);
});

afterEach(() => vi.restoreAllMocks());

it('the offset of the machine is positive east of Greenwich', () => {
  vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(-330);
  expect(utcOffsetS(0)).toBe(19_800);
});
