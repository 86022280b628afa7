import { expect, it } from 'vitest';
import { supportWarning } from '../../../packaging/runtime/support.ts';

it.each([
  ['20.20.2', '2026-04-30', false],
  ['20.20.2', '2026-05-01', true],
  ['24.11.0', '2027-01-01', false],
  ['25.1.0', '2027-01-01', true],
  ['40.0.0', '2027-01-01', false],
])('Node.js %s on %s gets a warning: %s', (version, day, isWarned) => {
  expect(supportWarning(version, new Date(day))?.includes(version) ?? false).toBe(isWarned);
});
