/** Tests a start on a full disk, which first uses the reserve file and then waits. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import { keepReserve, retryWhileDiskFull } from '../../../../src/daemon/startup/full-disk.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
let logged: string[];
const log = { write: (_level: string, { code }: { code: string }) => void logged.push(code) };
beforeEach(() => {
  directory = temporaryDirectory();
  logged = [];
});

const full = (): Result<never> => failure('disk-full', { file: 'hb_generation' });
const start = (answers: Result<string>[]) =>
  retryWhileDiskFull(directory, log, () => Promise.resolve(answers.shift() ?? success('started')));

test('the reserve file is deleted, and the start continues at once', async () => {
  keepReserve(directory);
  expect(await start([full()])).toEqual(success('started'));
  expect(existsSync(join(directory, 'reserve'))).toBe(false);
  expect(logged).toEqual([]);
});

test('without a reserve the start logs once, waits, and continues when there is space', async () => {
  expect(await start([full(), full()])).toEqual(success('started'));
  expect(logged).toEqual(['start-waits-for-disk']);
});

test('any other error fails the start at once', async () => {
  expect(await start([failure('identity-damaged', {})])).toMatchObject({ problem: { code: 'identity-damaged' } });
});
