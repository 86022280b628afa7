import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createFailfast } from '../../../../src/agent-host/respawn/failfast.ts';
import { failure } from '../../../../src/core/base/result.ts';

let deeds: string[] = [];
beforeEach(() => {
  vi.useFakeTimers();
  deeds = [];
});
afterEach(() => void vi.useRealTimers());

/** Begins a reboot on a machine that cannot be rebooted. */
function begin(hasDaemon: boolean) {
  const failfast = createFailfast({
    requestLogSync: () => hasDaemon,
    rebootMachine() {
      deeds.push('reboot');
      return failure('reboot-failed', { reason: 'EPERM' });
    },
  });
  void failfast.reboot(({ code }) => deeds.push(code));
  return failfast;
}

it('reboots when the daemon has saved its log, and is pending until that has failed', async () => {
  const failfast = begin(true);
  await vi.advanceTimersByTimeAsync(1000);
  expect([deeds, failfast.isPending()]).toEqual([[], true]);
  failfast.logSaved();
  await vi.advanceTimersByTimeAsync(0);
  expect([deeds, failfast.isPending()]).toEqual([['reboot', 'reboot-failed'], false]);
});

it.each([
  ['a daemon that does not answer', true, 2000],
  ['no daemon', false, 200],
])('waits no longer than necessary with %s', async (_, hasDaemon, waitMs) => {
  begin(hasDaemon);
  await vi.advanceTimersByTimeAsync(waitMs - 1);
  expect(deeds).toEqual([]);
  await vi.advanceTimersByTimeAsync(1);
  expect(deeds).toContain('reboot');
});
