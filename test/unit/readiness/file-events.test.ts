import { renameSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { FileEvents } from '../../../src/readiness/file-events.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

let folder: string;
let events: FileEvents;
const changed = vi.fn();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  folder = temporaryDirectory();
  changed.mockClear();
  events = new FileEvents(changed);
});
afterEach(() => {
  events.watch([]);
  vi.useRealTimers();
});

/** The kernel queues an event during the write, and the next iterations of the event loop deliver it. */
async function write(name: string, afterMs: number): Promise<void> {
  writeFileSync(`${folder}/.new`, name);
  renameSync(`${folder}/.new`, `${folder}/${name}`);
  for (let iteration = 0; iteration < 3; iteration += 1) await new Promise(setImmediate);
  vi.advanceTimersByTime(afterMs);
}

it('reports a replaced file once, when it has stayed unchanged for 10 s', async () => {
  events.watch([`${folder}/main.conf`, '/absent/other.conf']);
  await write('main.conf', 9000);
  await write('main.conf', 9000);
  expect(changed).not.toHaveBeenCalled();
  vi.advanceTimersByTime(60_000);
  expect(changed).toHaveBeenCalledOnce();
});

it('reports another file only in a folder that is an input itself', async () => {
  events.watch([`${folder}/main.conf`]);
  await write('access.log', 10_000);
  expect(changed).not.toHaveBeenCalled();
  events.watch([`${folder}/main.conf`, folder]);
  await write('site.conf', 10_000);
  expect(changed).toHaveBeenCalledOnce();
});
