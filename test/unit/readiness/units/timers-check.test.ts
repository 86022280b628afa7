import { expect, it } from 'vitest';
import { timersCheck } from '../../../../src/readiness/units/timers-check.ts';
import { contextOf, said } from './fixture.ts';

const after = (event: string): string => `TimersMonotonic={ On${event}USec=1h ; next_elapse=0 }`;
const daily = 'TimersCalendar={ OnCalendar=*-*-* 00:00:00 ; next_elapse=(null) }';
const [never, again] = [/^warning: .* may never run job.service/, /^warning: .* runs job.service again/];

it.each<[string[], RegExp]>([
  [[after('UnitActive')], never],
  [[after('UnitInactive')], never],
  [[after('Boot'), after('UnitActive'), 'Persistent=yes'], never],
  [[after('Boot'), after('UnitActive')], /^$/],
  [[after('Active'), after('UnitActive'), 'Persistent=yes'], /^$/],
  [[after('UnitActive'), 'Requires=sysinit.target job.service'], /^$/],
  [[after('UnitActive'), daily], /^$/],
  [[daily, 'Requires=sysinit.target job.service'], again],
  [[daily, 'Wants=job.service'], again],
  [[daily, 'Requires=sysinit.target', 'Persistent=yes'], /^$/],
])('judges a timer with %j', async (lines, expected) => {
  expect(said(await timersCheck.run(contextOf(['Unit=job.service', ...lines])))).toMatch(expected);
});
