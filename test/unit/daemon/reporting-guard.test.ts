import { expect, it } from 'vitest';
import { guardedReport } from '../../../src/daemon/reporting-guard.ts';

it('logs a lasting error once, and reports again when it is over', () => {
  const codes: string[] = [];
  const error = new Error('a bug');
  let isBroken = true;
  const report = guardedReport('the line', { write: (_, { code }) => void codes.push(code) }, () => {
    if (isBroken) throw error;
    return 'OK';
  });
  expect([report(), report()]).toEqual([undefined, undefined]);
  isBroken = false;
  expect(report()).toBe('OK');
  expect(codes).toEqual(['reporting-fault']);
});
