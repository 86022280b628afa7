/** A start beside a full disk: first the room that was kept for it, then patience. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { failure, type Result, success } from '../../../src/core/base/result.ts';
import { keepReserve, retryWhileDiskFull } from '../../../src/daemon/startup/full-disk.ts';

let directory: string;
let logged: string[];
const log = { write: (_level: string, { code }: { code: string }) => void logged.push(code) };
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'pairbeat-disk-'));
  logged = [];
});
afterEach(() => rmSync(directory, { recursive: true }));

const full = (): Result<never> => failure('disk-full', { file: 'hb_generation' });
const start = (answers: Result<string>[]) =>
  retryWhileDiskFull(directory, log, () => Promise.resolve(answers.shift() ?? success('started')));

test('the room that was kept is given up, and the start goes on at once', async () => {
  keepReserve(directory);
  expect(await start([full()])).toEqual(success('started'));
  expect(existsSync(join(directory, 'reserve'))).toBe(false);
  expect(logged).toEqual([]);
});

test('without it the start waits, says so once, and comes back by itself', async () => {
  expect(await start([full(), full()])).toEqual(success('started'));
  expect(logged).toEqual(['start-waits-for-disk']);
});

test('no other fault is waited for', async () => {
  expect(await start([failure('identity-damaged', {})])).toMatchObject({ problem: { code: 'identity-damaged' } });
});
