import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createStartStop, type StartStop } from '../../../../src/daemon/hooks/start-stop.ts';
import type { HookCall } from '../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
let file: string;
let calls: HookCall[];
let ends: (() => void)[];
let logged: string[];
let startStop: StartStop;

beforeEach(() => {
  directory = temporaryDirectory();
  mkdirSync(join(directory, 'resource.d'));
  file = join(directory, 'resource.d', 'startstop');
  calls = [];
  ends = [];
  logged = [];
  const host = {
    runHook(call: HookCall, ended?: () => void): void {
      calls.push(call);
      if (ended !== undefined) ends.push(ended);
    },
  };
  startStop = createStartStop(directory, host, { write: (_level, { code }) => void logged.push(code) });
});

it('calls the script with the phase and the exit code, and waits for it', async () => {
  writeFileSync(file, '#!/bin/sh\n', { mode: 0o755 });
  let over = false;
  const run = startStop.run('post-stop', 6).then(() => {
    over = true;
  });
  expect(calls).toMatchObject([{ file, args: ['post-stop', '6'] }]);
  await Promise.resolve();
  expect(over).toBe(false);
  ends[0]!();
  await run;
  void startStop.run('pre-start');
  expect(calls[1]?.args).toEqual(['pre-start']);
});

it('does not wait if the script is missing or not executable', async () => {
  await startStop.run('pre-start');
  writeFileSync(file, '#!/bin/sh\n', { mode: 0o644 });
  await startStop.run('pre-start');
  expect(calls).toEqual([]);
  expect(logged).toEqual([]);
});

it('reports a world-writable script and does not run it', async () => {
  writeFileSync(file, '#!/bin/sh\n');
  chmodSync(file, 0o777);
  await startStop.run('pre-stop');
  expect(calls).toEqual([]);
  expect(logged).toEqual(['hook-unsafe']);
});
