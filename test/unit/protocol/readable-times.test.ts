import { expect, it } from 'vitest';
import { durationText, withReadableTimes } from '../../../src/core/base/duration-text.ts';
import { describe } from '../../../src/messages/catalogue.ts';

it.each([
  [0.423, '0.42 ms'],
  [999.6, '1 s'],
  [13_059.9, '13.1 s'],
  [119_800, '2 min'],
  [125_000, '2 min 5 s'],
  [3_599_700, '1 h'],
  [5_400_000, '1 h 30 min'],
])('writes %d ms as %s', (ms, text) => {
  expect(durationText(ms)).toBe(text);
});

it('gives long times in seconds, in messages and in the events of an earlier release', () => {
  expect(describe({ code: 'moment-started', fields: { resource: 'db', ms: '13059.9' } }).what).toBe(
    'db runs (13.1 s).',
  );
  expect(withReadableTimes('after 13059.9 ms (start 226.9 ms)')).toBe('after 13.1 s (start 226.9 ms)');
});
