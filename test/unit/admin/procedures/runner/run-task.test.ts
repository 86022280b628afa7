import { describe, expect, it } from 'vitest';
import { resumeTask } from '../../../../../src/admin/procedures/runner/run-task.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import type { Task } from '../../../../../src/admin/procedures/runner/task.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';

/** A request is a list of letters, each of which is a step. A capital cannot be undone. */
function setUp() {
  const world = { log: '', made: new Set<string>(), offlinePolls: 0, faults: new Map<string, () => Result<unknown>>() };
  const nodes = () => [
    { name: 'node1', online: true },
    { name: 'node2', online: world.offlinePolls <= 0 },
  ];
  const pair = {
    nodes: ['node1', 'node2'],
    status: async () => success({ cluster: { nodes: nodes() } }),
    pause: async () => world.offlinePolls--,
  };
  const act = (word: string, change: () => unknown) => async () => {
    world.log += word;
    return world.faults.get(word)?.() ?? success(change());
  };
  const summary = { lines: [], data: {} };
  const task: Task<string, string> = {
    name: 'spell',
    question: 'Spell?',
    check: async (plan) => success([...plan].every((one) => world.made.has(one)) ? { unchanged: summary } : { plan }),
    describe: () => summary,
    report: async () => summary,
    steps: (plan) =>
      [...plan].map((title) => ({
        title,
        perform: act(`+${title}`, () => world.made.add(title)),
        undo: act(`-${title}`, () => world.made.delete(title)),
        ...(/[A-Z]/.test(title) && { isIrreversible: true }),
      })),
  };
  return { world, task, runs: new TaskRuns(pair as unknown as RunningPair) };
}

const broken = () => failure('broken');

it('changes nothing in a dry run, without consent, and in a second run', async () => {
  const { world, task, runs } = setUp();
  expect(await runs.run(task, 'ab', { isDryRun: true })).toMatchObject({
    value: { outcome: 'dry-run', steps: ['a', 'b'] },
  });
  expect(await runs.run(task, 'ab', { confirm: async () => false })).toEqual(failure('procedure-not-confirmed'));
  expect([world.log, runs.record]).toEqual(['', undefined]);
  for (const outcome of ['done', 'unchanged']) expect(await runs.run(task, 'ab')).toMatchObject({ value: { outcome } });
  expect([world.log, runs.record]).toEqual(['+a+b', undefined]);
});

it.each([
  ['fails', broken],
  ['throws', () => JSON.parse('')],
])('undoes a step that %s, and then the earlier ones', async (_, fault) => {
  const { world, task, runs } = setUp();
  world.faults.set('+b', fault);
  expect(await runs.run(task, 'abc')).toMatchObject({ problem: { rollback: 'complete' } });
  expect([world.log, runs.record]).toEqual(['+a+b-b-a', undefined]);
});

it('answers Ctrl-C at once, although the step goes on', async () => {
  const { world, task, runs } = setUp();
  const key = new AbortController();
  let lastLine: string | undefined;
  world.faults.set('+a', () => {
    key.abort();
    lastLine = runs.lines.at(-1);
    return success(undefined);
  });
  await runs.run(task, 'ab', { interrupted: key.signal });
  expect(lastLine).toMatch(/^Interrupted/);
});

it('begins no further step after Ctrl-C', async () => {
  const { world, task, runs } = setUp();
  expect(await runs.pressCtrlC(task, 'abc', 2)).toMatchObject({ problem: { code: 'procedure-interrupted' } });
  expect(world.log).toBe('+a+b-b-a');
});

it('stops at an undo that fails, and completes it before the next run', async () => {
  const { world, task, runs } = setUp();
  world.faults.set('+c', broken).set('-b', broken);
  expect(await runs.run(task, 'abc')).toMatchObject({ problem: { rollback: 'incomplete' } });
  expect(world.log).toBe('+a+b+c-c-b');
  world.faults.clear();
  await runs.run(task, 'abc');
  expect(world.log).toBe('+a+b+c-c-b-b-a+a+b+c');
});

it('only continues after an irreversible step', async () => {
  const { world, task, runs } = setUp();
  world.faults.set('+c', broken);
  expect(await runs.run(task, 'aBc')).toMatchObject({ problem: { rollback: 'kept' } });
  world.faults.clear();
  expect(await resumeTask(task, true, runs.parts())).toMatchObject({ problem: { code: 'procedure-irreversible' } });
  await resumeTask(task, false, runs.parts());
  expect([world.log, runs.record]).toEqual(['+a+B+c+c', undefined]);
});

it('begins no step that a full disk keeps it from recording, and still undoes the others', async () => {
  const { world, task, runs } = setUp();
  const { records } = runs.parts();
  const write: typeof records.write = (record) => {
    if (world.log !== '') throw new Error('ENOSPC');
    records.write(record);
  };
  expect(await runs.run(task, 'ab', { records: { ...records, write } })).toMatchObject({
    problem: { rollback: 'complete' },
  });
  expect([world.log, runs.record]).toEqual(['+a-a', undefined]);
});

describe('after a power cut in the second step', () => {
  it.each([
    ['the same request continues', 'spell', 'abc', '+b+c'],
    ['another request undoes the run first', 'spell', 'x', '-b-a+x'],
    ['another task is refused', 'count', 'abc', ''],
  ])('%s', async (_, name, request, log) => {
    const { world, task, runs } = setUp();
    await runs.cutPower(task, 'abc', 2);
    await runs.run({ ...task, name }, request, { isDryRun: true });
    expect((await runs.run({ ...task, name }, request)).ok).toBe(log !== '');
    expect(world.log).toBe(`+a+b${log}`);
  });
});

it.each([
  ['repeats the step when the peer returns', 100, '+a+b+b+c'],
  ['gives up if the peer stays away', 5000, '+a+b-b-a'],
])('%s', async (_, polls, log) => {
  const { world, task, runs } = setUp();
  world.faults.set('+b', () => {
    world.offlinePolls = polls;
    world.faults.clear();
    return broken();
  });
  await runs.run(task, 'abc');
  expect(world.log).toBe(log);
});

it.each([
  ['procedure-busy', { isRunning: true }],
  ['procedure-unfinished', { isRunning: false, task: 'patch' }],
])('answers %s for a task of the peer', async (code, activity) => {
  const { world, task, runs } = setUp();
  runs.peerActivity = activity;
  expect([await runs.run(task, 'a'), world.log]).toMatchObject([{ problem: { code, fields: { node: 'node2' } } }, '']);
});
