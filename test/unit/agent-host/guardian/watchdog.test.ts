/** Tests the watchdog's rules with a fake device that records its calls, and the real device code with a FIFO. */

import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { createWatchdog, type Watchdog } from '../../../../src/agent-host/guardian/watchdog.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { type WatchdogView, watchdogTimeoutSeconds } from '../../../../src/core/config/runtime/watchdog.ts';
import { softdog } from '../../../../src/core/config/runtime/watchdog-driver.ts';
import { openWatchdogDevice } from '../../../../src/io/system/watchdog-device.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const settings = { device: '/dev/watchdog', timeoutSeconds: 31, keepaliveMs: 2000 };

let actions: string[];
let logged: string[];
let views: (WatchdogView | undefined)[];
let nowUs: number;
/** Whether the fake device can be opened, and how it answers a new timeout. */
let opens: boolean;
let accepts: number | undefined;
let takes: boolean;
let noWayOut: boolean;
let watchdog: Watchdog;

beforeEach(() => {
  noWayOut = false;
  [actions, logged, views, nowUs, opens, accepts, takes] = [[], [], [], 1_000_000, true, undefined, true];
  watchdog = createWatchdog({
    clock: { nowUs: () => nowUs, wallSeconds: () => 0 },
    log: (level, { code }) => void logged.push(`${level} ${code}`),
    changed: (view) => void views.push(view),
    open(device) {
      actions.push(`open ${device}`);
      if (!opens) return failure('watchdog-unavailable', { device, reason: 'ENOENT' });
      return success({
        timeoutSeconds: () => accepts,
        setTimeoutSeconds(seconds) {
          actions.push(`timeout ${seconds}`);
          return accepts === undefined ? success(seconds) : { ok: false, problem: 'EINVAL' };
        },
        feed() {
          actions.push('tickle');
          return takes ? success(undefined) : failure('watchdog-write', { device, reason: 'EAGAIN' });
        },
        release: () => void actions.push('V, close'),
        driver: softdog,
        noWayOut,
      });
    },
  });
});

describe('the watchdog', () => {
  it('is opened at the first keepalive, and fed at each keepalive and never otherwise', async () => {
    watchdog.configure(settings);
    expect(actions).toEqual([]);
    expect(views.at(-1)).toEqual({ device: '/dev/watchdog', state: 'waiting' });
    watchdog.keepaliveSent();
    watchdog.keepaliveSent();
    expect(actions).toEqual(['open /dev/watchdog', 'timeout 31', 'tickle', 'tickle']);
    expect(views.at(-1)).toEqual({ device: '/dev/watchdog', state: 'armed', driver: softdog, timeoutSeconds: 31 });
    await new Promise((resolve) => setImmediate(resolve));
    expect(actions.length).toBe(4);
    expect(logged).toEqual(['notice watchdog-armed']);
  });

  it('stays armed while a daemon that wants no watchdog has sent no keepalive', () => {
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    watchdog.configureFromNextKeepalive(undefined);
    expect([actions.at(-1), watchdog.view()?.state]).toEqual(['tickle', 'armed']);
    watchdog.keepaliveSent();
    expect([actions.at(-1), watchdog.view()]).toEqual(['V, close', undefined]);
  });

  it('is disarmed when nothing is held, and armed again by the next daemon', () => {
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    watchdog.release();
    expect(actions.at(-1)).toBe('V, close');
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    expect(actions.slice(-3)).toEqual(['open /dev/watchdog', 'timeout 31', 'tickle']);
  });

  it('logs a device that cannot be disarmed, both when it is armed and when it is released', () => {
    noWayOut = true;
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    expect(logged).toEqual(['notice watchdog-armed', 'warning watchdog-no-way-out']);
    watchdog.release();
    expect(logged.at(-1)).toBe('critical watchdog-goes-on');
  });

  it('is neither fed nor disarmed once a resource could not be stopped', () => {
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    watchdog.stopFeeding();
    const before = [...actions];
    watchdog.keepaliveSent();
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    watchdog.configure(undefined);
    watchdog.release();
    expect(actions).toEqual(before);
    expect(logged.at(-1)).toBe('critical watchdog-condemned');
    expect(watchdog.view()?.state).toBe('condemned');
  });

  it('ignores stopFeeding if there is no device', () => {
    watchdog.stopFeeding();
    watchdog.configure(settings);
    watchdog.stopFeeding();
    watchdog.keepaliveSent();
    expect(watchdog.view()?.state).toBe('armed');
  });

  it('logs one error if the device cannot be opened, and retries after a minute', () => {
    opens = false;
    watchdog.configure(settings);
    for (let second = 0; second < 59; second += 2) {
      watchdog.keepaliveSent();
      nowUs += 2_000_000;
    }
    expect(actions).toEqual(['open /dev/watchdog']);
    nowUs += 2_000_000;
    watchdog.keepaliveSent();
    expect(logged).toEqual(['error watchdog-unavailable']);
    expect(watchdog.view()).toEqual({ device: '/dev/watchdog', state: 'unavailable', reason: 'ENOENT' });
    opens = true;
    nowUs += 60_000_000;
    watchdog.keepaliveSent();
    expect(watchdog.view()?.state).toBe('armed');
  });

  it('uses a device whose timeout cannot be set, unless it would reset a healthy machine', () => {
    accepts = 6;
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    expect(logged).toEqual(['warning watchdog-timeout', 'notice watchdog-armed']);
    expect(actions.at(-1)).toBe('tickle');
    accepts = 5;
    watchdog.configure({ ...settings, timeoutSeconds: 30 });
    watchdog.keepaliveSent();
    expect(logged.at(-1)).toBe('error watchdog-too-short');
    expect(actions.at(-1)).toBe('V, close');
  });

  it('logs one error while the device cannot be fed', () => {
    watchdog.configure(settings);
    takes = false;
    watchdog.keepaliveSent();
    watchdog.keepaliveSent();
    expect(logged.filter((line) => line === 'error watchdog-write').length).toBe(1);
  });

  it('extends the timeout for a planned restart of the daemon, and restores it afterwards', () => {
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    actions = [];
    watchdog.extendForRestart(30);
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    expect(actions).toEqual(['timeout 61', 'tickle', 'timeout 31', 'tickle']);
  });

  it('disarms a device for the restart if its timeout cannot be extended', () => {
    accepts = 10;
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    actions = [];
    watchdog.extendForRestart(30);
    expect(actions).toEqual(['timeout 61', 'V, close']);
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    expect(actions.slice(2)).toEqual(['open /dev/watchdog', 'timeout 31', 'tickle']);
  });

  it('is released when ha.cf does not name it any more', () => {
    watchdog.configure(settings);
    watchdog.keepaliveSent();
    watchdog.configure(undefined);
    expect(actions.at(-1)).toBe('V, close');
    expect(watchdog.view()).toBeUndefined();
  });

  it('has the timeout of Heartbeat 3.0.6: the deadtime plus 10 ms, in whole seconds', () => {
    expect([100, 990, 991, 30_000].map(watchdogTimeoutSeconds)).toEqual([1, 1, 2, 31]);
  });
});

describe('the device', () => {
  let directory: string;
  beforeEach(() => {
    directory = temporaryDirectory();
  });

  it('gets a zero byte for each feed and V before it is closed; a FIFO has no timeout to set', () => {
    const path = join(directory, 'watchdog');
    execFileSync('mkfifo', [path]);
    const reader = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const opened = openWatchdogDevice(path);
    if (!opened.ok) throw new Error(opened.problem.code);
    expect(opened.value.setTimeoutSeconds(31)).toEqual({ ok: false, problem: 'ENOTTY' });
    expect(opened.value.timeoutSeconds()).toBeUndefined();
    expect(opened.value.feed().ok).toBe(true);
    opened.value.release();
    const bytes = Buffer.alloc(10);
    expect(bytes.subarray(0, readSync(reader, bytes)).toString('latin1')).toBe('\0V');
    closeSync(reader);
  });

  it('gives a failure, not an exception, if it is missing or has no driver', () => {
    expect(openWatchdogDevice(join(directory, 'none'))).toMatchObject({
      ok: false,
      problem: { code: 'watchdog-unavailable', fields: { reason: 'ENOENT' } },
    });
    const path = join(directory, 'watchdog');
    execFileSync('mkfifo', [path]);
    expect(openWatchdogDevice(path)).toMatchObject({ ok: false, problem: { fields: { reason: 'ENXIO' } } });
  });
});
