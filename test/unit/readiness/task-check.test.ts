import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { takeLock } from '../../../src/io/files/command-lock.ts';
import type { CheckContext } from '../../../src/readiness/check.ts';
import { taskCheck } from '../../../src/readiness/host/task-check.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

it('reports the record of a task only while no command is performing it, and a failure after a boot', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'task-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const context = { self: 'node1', directories: { stateDir: folder, runDir: folder } } as CheckContext;
  const findings = async () => (await taskCheck.run(context)).findings;
  expect(await findings()).toEqual([]);
  const unlock = await takeLock(folder);
  writeFileSync(join(folder, 'procedure.json'), '{}');
  expect(await findings()).toEqual([]);
  unlock!();
  expect(await findings()).toEqual([{ level: 'warning', text: expect.stringContaining('"pairbeat resume" on node1') }]);
  rmSync(join(folder, 'procedure.json'));
  writeFileSync(join(folder, 'procedure-failed'), '');
  expect(await findings()).toEqual([{ level: 'warning', text: expect.stringContaining('after a boot has failed') }]);
});

it.each([
  [{ task: 'remove', notes: { status: 'Run this.' } }, /Run this\./],
  [{ task: 'add postgresql', notes: {} }, /"pairbeat resume --peer-lost"/],
])('gives the steps for the record %o', async (record, text) => {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'procedure.json'), JSON.stringify(record));
  const context = { self: 'node1', directories: { stateDir: folder, runDir: folder } } as CheckContext;
  expect((await taskCheck.run(context)).findings).toEqual([{ level: 'warning', text: expect.stringMatching(text) }]);
});

it.each([
  ['the note of a run during its next attempt', { task: 'remove', notes: { status: 'Run this.' } }, true, 1],
  ["nothing for the hand-over of the peer's command", { task: 'remove (hand-over)', notes: {} }, false, 0],
])('shows %s', async (_, record, isRunning, count) => {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'procedure.json'), JSON.stringify(record));
  if (isRunning) onTestFinished((await takeLock(folder))!);
  const context = { self: 'node1', directories: { stateDir: folder, runDir: folder } } as CheckContext;
  expect((await taskCheck.run(context)).findings).toHaveLength(count);
});

it('reports a hand-over that was left long ago', async () => {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'procedure.json'), JSON.stringify({ task: 'remove (hand-over)', notes: {} }));
  utimesSync(join(folder, 'procedure.json'), 1e9, 1e9);
  const context = { self: 'node1', directories: { stateDir: folder, runDir: folder } } as CheckContext;
  expect((await taskCheck.run(context)).findings).toHaveLength(1);
});
