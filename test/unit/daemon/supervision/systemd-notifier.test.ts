import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createSystemdNotifier } from '../../../../src/daemon/supervision/systemd-notifier.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** `statusTakesUs` is the time that building the status line takes. */
function scene(keepaliveMs: number, intervalMs: number | undefined, statusTakesUs = 0) {
  let nowUs = 0;
  let status = 'one';
  const sent: string[] = [];
  const supervision = createSystemdNotifier({
    clock: { nowUs: () => nowUs },
    keepaliveMs,
    status() {
      nowUs += statusTakesUs;
      return status;
    },
    notify: (state) => void sent.push(state),
    intervalMs,
  });
  return {
    said: sent,
    statusTakes(microseconds: number) {
      statusTakesUs = microseconds;
    },
    keepaliveAt(milliseconds: number, text = status) {
      status = text;
      nowUs = milliseconds * 1000;
      supervision.keepaliveSent();
      vi.runAllTimers();
    },
  };
}

it('sends WATCHDOG=1 at the first keepalive and then twice per interval, never without a keepalive', () => {
  const one = scene(500, 5000);
  for (let at = 0; at <= 10_000; at += 500) one.keepaliveAt(at);
  expect(one.said.filter((state) => state === 'WATCHDOG=1').length).toBe(5);
  expect(one.said.some((state) => state.startsWith('WATCHDOG_USEC'))).toBe(false);
});

it('extends the timeout if keepalives are too rare for it', () => {
  const one = scene(10_000, 5000);
  one.keepaliveAt(0);
  one.keepaliveAt(10_000);
  expect(one.said.filter((state) => state.startsWith('WATCHDOG'))).toEqual([
    'WATCHDOG_USEC=40000000',
    'WATCHDOG=1',
    'WATCHDOG=1',
  ]);
});

it('sends no WATCHDOG=1 if the watchdog is off', () => {
  const one = scene(500, undefined);
  one.keepaliveAt(0);
  expect(one.said).toEqual(['STATUS=one']);
});

it('sends the status when it has changed, at most once a second', () => {
  const one = scene(100, undefined);
  one.keepaliveAt(0, 'one');
  one.keepaliveAt(900, 'two');
  one.keepaliveAt(1000, 'two');
  one.keepaliveAt(2000, 'two');
  expect(one.said).toEqual(['STATUS=one', 'STATUS=two']);
});

it('builds a slow status less often', () => {
  const one = scene(100, undefined, 10_000);
  one.keepaliveAt(0, 'one');
  one.keepaliveAt(4900, 'two');
  one.keepaliveAt(5000, 'three');
  expect(one.said).toEqual(['STATUS=one', 'STATUS=three']);
});

it('does not freeze the line after one slow call, be it the first or a later one', () => {
  const one = scene(100, undefined, 200_000);
  one.keepaliveAt(0, 'one');
  one.statusTakes(100);
  one.keepaliveAt(5000, 'two');
  one.statusTakes(200_000);
  one.keepaliveAt(6000, 'three');
  one.keepaliveAt(7000, 'four');
  one.keepaliveAt(36_000, 'too early after two slow calls');
  expect(one.said).toEqual(['STATUS=one', 'STATUS=two', 'STATUS=three', 'STATUS=four']);
});

it('builds the status only after the step that sent the keepalive', () => {
  const status = vi.fn(() => 'one');
  createSystemdNotifier({ clock: { nowUs: () => 0 }, keepaliveMs: 100, status, notify: () => {} }).keepaliveSent();
  expect(status).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(status).toHaveBeenCalledOnce();
});
