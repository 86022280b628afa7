import { expect, it, vi } from 'vitest';
import { copyBeforeMove } from '../../../../../src/admin/procedures/files/before-move.ts';

const waits = vi.hoisted((): { ms: number; end(): void }[] => []);
vi.mock('../../../../../src/io/kept-files/records.ts', () => ({ readSets: () => [{ paths: ['/etc/nginx'] }] }));
vi.mock('../../../../../src/admin/procedures/files/sync.ts', () => ({ syncAll: () => new Promise(() => {}) }));
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number, value: unknown, { signal }: { signal: AbortSignal }) =>
    new Promise((resolve, reject) => {
      waits.push({ ms, end: () => resolve(value) });
      signal.addEventListener('abort', reject);
    }),
}));

it.each(['the limit of 30 s', 'Ctrl-C'])('ends a copy that hangs with a warning after %s', async (cause) => {
  vi.spyOn(process, 'getuid').mockReturnValue(0);
  const interruption = new AbortController();
  const warnings = copyBeforeMove({} as never, interruption.signal);
  const wait = await vi.waitUntil(() => waits.pop(), 60_000);
  expect(wait.ms).toBe(30_000);
  if (cause === 'Ctrl-C') interruption.abort();
  else wait.end();
  expect(await warnings).toEqual([expect.stringContaining('may not have reached the peer')]);
});
