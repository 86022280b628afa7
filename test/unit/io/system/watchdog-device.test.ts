/** Tests what the agent host promises for each kind of driver. A plain file is the device, and the ioctls are simulated. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createWatchdog, type Watchdog } from '../../../../src/agent-host/guardian/watchdog.ts';
import { openWatchdogDevice } from '../../../../src/io/system/watchdog-device.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

interface Driver {
  identity: string | undefined;
  options: number;
  seconds: number;
  shortest: number;
}

const driver = vi.hoisted(() => ({}) as Driver);

vi.mock('../../../../src/io/system/libc.ts', async (original) => ({
  ...(await original<object>()),
  libc: () => ({
    lastError: () => 'EINVAL',
    ioctl(_descriptor: number, request: number, argument: Uint8Array): number {
      const numbers = new Int32Array(argument.buffer);
      if (request === 0x80285700) {
        if (driver.identity === undefined) return -1;
        numbers[0] = driver.options;
        argument.set(Buffer.from(driver.identity), 8);
        return 0;
      }
      if (request === 0xc0045706) {
        if (numbers[0]! < driver.shortest) return -1;
        driver.seconds = numbers[0]!;
      }
      numbers[0] = driver.seconds;
      return 0;
    },
  }),
}));

function armed(timeoutSeconds: number, traits: Partial<Driver>): { watchdog: Watchdog; daemonConnects: () => void } {
  Object.assign(driver, { identity: 'iTCO_wdt', options: 0x8180, seconds: 30, shortest: 1 }, traits);
  const device = join(temporaryDirectory(), 'device');
  writeFileSync(device, '');
  const clock = { nowUs: () => 1, wallSeconds: () => 0 };
  const watchdog = createWatchdog({ clock, open: openWatchdogDevice, log: () => {}, changed: () => {} });
  onTestFinished(() => watchdog.release());
  const daemonConnects = (): void => {
    watchdog.configure({ device, timeoutSeconds, keepaliveMs: 200 });
    watchdog.keepaliveSent();
  };
  daemonConnects();
  return { watchdog, daemonConnects };
}

describe('the promised time until the reset', () => {
  it.each([
    ['i6300ESB timer', 11_000],
    ['Software Watchdog', 11_000],
    ['iTCO_wdt', 22_000],
    ['an unknown driver', 22_000],
  ])('with %s and a timeout of 11 s is %i ms', (identity, ms) => {
    expect(armed(11, { identity }).watchdog.promisedMs()).toBe(ms);
  });

  it.each([
    ['has no magic close', { options: 0x8080 }],
    ['does not identify itself', { identity: undefined }],
  ])('is absent if the driver %s, although the device is used', (_, traits) => {
    const { watchdog } = armed(11, traits);
    expect([watchdog.view()?.state, watchdog.promisedMs()]).toEqual(['armed', undefined]);
  });

  it('is given for IPMI, whose driver does not declare its magic close', () => {
    expect(armed(11, { identity: 'IPMI', options: 0 }).watchdog.promisedMs()).toBe(11_000);
  });
});

describe('a timeout that the driver refuses', () => {
  it('is replaced by the shortest one that it accepts', () => {
    const { watchdog } = armed(2, { shortest: 3 });
    expect([driver.seconds, watchdog.promisedMs()]).toEqual([3, 6000]);
  });

  it('does not leave the long timeout of a planned restart in force', () => {
    const { watchdog, daemonConnects } = armed(2, { shortest: 3 });
    watchdog.extendForRestart(30);
    expect(driver.seconds).toBe(32);
    daemonConnects();
    expect([driver.seconds, watchdog.promisedMs()]).toEqual([3, 6000]);
  });

  it('is never replaced by one that is longer than the present one', () => {
    armed(2, { shortest: 40 });
    expect(driver.seconds).toBe(30);
  });
});
