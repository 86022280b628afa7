import { expect, it } from 'vitest';
import { supportWarning } from '../../../packaging/runtime/support.ts';

it.each([
  ['26.13.1', '2029-04-30', false],
  ['26.13.1', '2029-05-01', true],
  ['40.0.0', '2027-01-01', false],
])('Node.js %s on %s gets a warning: %s', (version, day, isWarned) => {
  expect(supportWarning(version, new Date(day))?.includes(version) ?? false).toBe(isWarned);
});
