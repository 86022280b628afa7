/** Tests what the runner tells the daemons. */
import { afterEach, expect, it, vi } from 'vitest';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { rebooting } from '../../../../../src/admin/procedures/runner/run-procedure.ts';
import type { TaskParts } from '../../../../../src/admin/procedures/runner/run-task.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import type { Task, TaskContext } from '../../../../../src/admin/procedures/runner/task.ts';
import { WorkNotes } from '../../../../../src/admin/procedures/runner/work-notes.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import type { WorkNote } from '../../../../../src/protocol/planned-work.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';

afterEach(() => void vi.useRealTimers());

type Perform = (context: TaskContext) => Promise<Result<unknown>>;
const passes: Perform = async () => success(undefined);

function pairWith(peer = { online: true, isOld: false }) {
  const notes: Record<string, string[]> = { node1: [], node2: [] };
  const pair = {
    nodes: ['node1', 'node2'],
    status: async () =>
      success({
        cluster: {
          nodes: [
            { name: 'node1', online: true },
            { name: 'node2', ...peer },
          ],
        },
      }),
    on: (node: string) =>
      stepsThrough(async (_, input) => {
        const { phase, away, step } = input as WorkNote;
        notes[node]!.push([phase, away, step].filter(Boolean).join(' '));
        return node === 'node2' && peer.isOld ? failure('procedure-node-too-old') : success(null);
      }),
  } as unknown as RunningPair;
  function run(steps: readonly Perform[], changes: Partial<TaskParts> = {}) {
    const task: Task<object, object> = {
      name: 'patch',
      question: '',
      worksWithoutPeer: true,
      check: async () => success(steps.length === 0 ? { unchanged: { lines: [], data: {} } } : { plan: {} }),
      describe: () => ({ lines: [], data: {} }),
      steps: (_, context) =>
        steps.map((one) => ({ title: 'Move', worksWithoutPeer: true, perform: () => one(context) })),
      report: async () => ({ lines: [], data: {} }),
    };
    return new TaskRuns(pair).run(task, {}, { work: new WorkNotes(pair), ...changes });
  }
  return { notes, run };
}

it.each([false, true])('an absence lasts for one step (the peer is of 1.2.0: %s)', async (isOld) => {
  const { notes, run } = pairWith({ online: true, isOld });
  expect(await run([({ work }) => work!.expectAbsence('node2').then(success), passes, passes])).toMatchObject({
    ok: true,
  });
  const expected = ['running', 'running node2', 'running', 'done'];
  expect(notes).toEqual({ node1: expected, node2: expected });
});

it('a dry run, a declined question and a run with nothing to do note nothing', async () => {
  const { notes, run } = pairWith();
  await run([passes], { isDryRun: true });
  await run([passes], { confirm: async () => false });
  await run([]);
  expect(notes).toEqual({ node1: [], node2: [] });
});

it('a failure names its step, and the reboot of this host is no end', async () => {
  const { notes, run } = pairWith();
  await run([async () => failure('procedure-step-failed')]);
  await run([async () => rebooting('node1')]);
  expect(notes['node1']).toEqual(['running', 'failed Move', 'running']);
});

it('a peer that joins during a step is told, and then reminded', async () => {
  vi.useFakeTimers();
  const peer = { online: false, isOld: false };
  const { notes, run } = pairWith(peer);
  void run([() => new Promise(() => {})]);
  await vi.advanceTimersByTimeAsync(10_000);
  peer.online = true;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(notes).toEqual({ node1: ['running'], node2: ['running', 'running'] });
});
