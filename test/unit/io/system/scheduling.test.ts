import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { readActivity, readScheduling } from '../../../../src/io/system/scheduling.ts';
import { soon } from '../../../support/soon.ts';

it('tells a sleeping process from a stopped one, and finds nothing of one that has ended', async () => {
  const child = spawn('sleep', ['600']);
  onTestFinished(() => void child.kill('SIGKILL'));
  const pid = Number(child.pid);
  await soon(() => expect(readActivity(pid)).toBe('asleep'));
  child.kill('SIGSTOP');
  await soon(() => expect(readActivity(pid)).toBe('stopped'));
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(readScheduling(pid)).toBeUndefined();
});

it('sees this process run at normal priority and use CPU time', async () => {
  const before = readScheduling(process.pid);
  expect(readActivity(process.pid)).toBe('runnable');
  expect(before).not.toHaveProperty('realtimePriority');
  await soon(() => expect(readScheduling(process.pid)?.cpuUs).toBeGreaterThan(Number(before?.cpuUs)));
});
