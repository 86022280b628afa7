import { expect, it } from 'vitest';
import { outdateUntilEffective } from '../../../../src/agent-host/runners/drbd-outdate.ts';

const exited = (exitCode: number, output = '') => ({ kind: 'exited', exitCode, output, errorOutput: '' }) as const;

it('repeats the command until DRBD has noticed the broken link, and has outdated the disk', async () => {
  let attempts = 0;
  const code = await outdateUntilEffective(async (command) => {
    if (command === 'dstate') return exited(0, attempts < 3 ? 'UpToDate/UpToDate\n' : 'Outdated/DUnknown\n');
    attempts++;
    return exited(0);
  }, Number.POSITIVE_INFINITY);
  expect({ code, attempts }).toEqual({ code: 0, attempts: 3 });
});

it.each([
  [exited(0, 'Outdated/UpToDate'), 0],
  [exited(0, 'Inconsistent/DUnknown'), 0],
  [exited(0, 'Diskless/DUnknown'), 0],
  [exited(0, 'UpToDate/UpToDate'), undefined],
  [exited(0, 'Consistent/DUnknown'), undefined],
  [exited(0, 'Outdated/DUnknown\nUpToDate/UpToDate'), undefined],
  [exited(10), undefined],
])('succeeds only if no volume can be promoted: %j', async (state, code) => {
  expect(await outdateUntilEffective(async (command) => (command === 'dstate' ? state : exited(0)), 0)).toBe(code);
});

it('passes on a refusal by drbdadm', async () => {
  expect(await outdateUntilEffective(async () => exited(17), Number.POSITIVE_INFINITY)).toBe(17);
});
