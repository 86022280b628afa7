import { rmSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Caller } from '../../../../src/daemon/control/control-server.ts';
import { watchPromptly } from '../../../../src/daemon/control/prompt-watch.ts';
import { EventHistory } from '../../../../src/daemon/history/event-history.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { healthy } from '../../cli/fixtures.ts';

// The fake timers do not reach this module by themselves.
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, ms)),
}));

/** Watches a daemon whose status takes `costMs` to build, and collects the time of each status. */
function watching(costMs: number, more = {}) {
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  const directory = temporaryDirectory();
  const history = new EventHistory({ directory, node: 'node1', historyBytes: 1_000_000, nowUs: () => 0 });
  const gone = new AbortController();
  onTestFinished(() => {
    gone.abort();
    history.flushSync();
    vi.useRealTimers();
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  });
  const sentMs: number[] = [];
  const source = { status: () => healthy, nowMs: () => sentMs.length * costMs, history, ...more };
  void (async () => {
    for await (const _ of watchPromptly(source, { gone: gone.signal, isOperator: true } as Caller))
      sentMs.push(Date.now());
  })();
  const journal = history.watching({ append() {}, isSegmentDue: () => false, beginSegment() {} });
  const step = (): void =>
    journal.append({ kind: 'event', us: 0, to: 'node', step: 1, event: { type: 'timer', nowUs: 0 } });
  return { sentMs, history, step };
}

it('sends a costly status soon after a step of the core, and otherwise seldom', async () => {
  const { sentMs, step } = watching(50);
  await vi.advanceTimersByTimeAsync(1100);
  step();
  await vi.advanceTimersByTimeAsync(800);
  expect(sentMs).toEqual([0, 750, 1120, 1870]);
});

it('lets a keepalive go first that would be due while the status is built', async () => {
  const { sentMs } = watching(50, { msUntilKeepalive: () => 400 - (Date.now() % 400) });
  await vi.advanceTimersByTimeAsync(1000);
  expect(sentMs).toEqual([0, 803]);
});

it('sends the status when an event has been stored', async () => {
  const { sentMs, history } = watching(50);
  await vi.advanceTimersByTimeAsync(300);
  history.logged('notice', { code: 'group-stopped', fields: { group: 'web' } });
  await vi.advanceTimersByTimeAsync(200);
  expect(sentMs).toEqual([0, 420]);
});

it('spends at most a fifth of the time on the status, however busy the core is', async () => {
  const { sentMs, step } = watching(50);
  for (let count = 0; count < 100; count += 1) {
    await vi.advanceTimersByTimeAsync(10);
    step();
  }
  expect(sentMs).toEqual([0, 250, 500, 750, 1000]);
});
