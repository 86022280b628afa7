import { afterEach, expect, it, vi } from 'vitest';
import { nodeReadiness } from '../../../../src/daemon/readiness/node-readiness.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { put } from '../../readiness/units/fixture.ts';

const checks = vi.hoisted(() => ({ rehearsal: { lastMs: 0 }, noteChange() {}, run: async (_: object) => {} }));
vi.mock('../../../../src/daemon/readiness/readiness.ts', () => ({
  Readiness: function Readiness({ run }: typeof checks) {
    return Object.assign(checks, { run });
  },
}));
vi.mock('../../../../src/daemon/readiness/request.ts');
afterEach(() => vi.useRealTimers());

it('doubles the pause after each automatic rehearsal without a result, up to an hour', async () => {
  vi.useFakeTimers({ now: 0 });
  const parts = {
    engine: { node: { options: {}, groups: [] }, transport: {} },
    directories: { runDir: temporaryDirectory() },
    journal: { trouble() {} },
    host: {
      runHook({ args }: { args: string[] }, done: () => void) {
        put(args[1]!, JSON.stringify({ outcomes: { rehearsal: { asksForRehearsal: true } } }));
        done();
      },
    },
  };
  const minutes: number[] = [];
  const performStep = async () => {
    if (minutes.push(Date.now() / 60_000) === 9) checks.rehearsal = { lastMs: Date.now() };
  };
  nodeReadiness(parts as never, { resources: () => [], observe() {}, performStep } as never);
  for (let minute = 0; minute < 250; minute += 1) {
    await checks.run({});
    await vi.advanceTimersByTimeAsync(60_000);
  }
  const pauses = minutes.slice(1).map((minute, at) => minute - minutes[at]!);
  expect(pauses).toEqual([1, 2, 4, 8, 16, 32, 60, 60, 60, 1, 2]);
});
