import { readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { taskRecordsIn } from '../../../../../src/admin/procedures/runner/task-record.ts';
import { runResume } from '../../../../../src/cli/pairbeat/tasks/run-resume.ts';
import { takeLock } from '../../../../../src/io/files/command-lock.ts';
import { taskFailureName, taskRecordName } from '../../../../../src/protocol/procedures.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { run } from '../../run-command.ts';

interface Plan {
  readonly fails: boolean;
  readonly isIrreversible?: boolean;
  readonly isHeld?: boolean;
  readonly isOutdated?: boolean;
}

const world = vi.hoisted(() => ({ attempts: 0, failures: 0, unknown: 0, onPause: (): void => {} }));
vi.mock('node:timers/promises', async (original) => ({
  ...(await original<object>()),
  setTimeout: async () => world.onPause(),
}));

vi.mock('../../../../../src/client/connection.ts', () => ({
  ask: async () => ({ ok: true, value: { node: 'node1', resourceManager: 'crm' } }),
}));
vi.mock('../../../../../src/admin/procedures/tasks.ts', () => {
  const summary = () => ({ lines: [], data: {} });
  const failed = { ok: false, problem: { code: 'procedure-step-failed', fields: { node: 'node1', reason: 'No.' } } };
  const steps = ({ fails, isIrreversible, isHeld, isOutdated }: Plan) => [
    {
      ...{
        title: 'Work',
        worksWithoutPeer: true,
        isIrreversible,
        isOutdated: async () => isOutdated === true,
        holdsService: async () => (world.unknown-- > 0 ? 'unknown' : isHeld),
      },
      perform: async () => (++world.attempts <= world.failures || fails ? failed : { ok: true }),
    },
  ];
  return { tasks: { patch: async () => ({ name: 'patch', question: '', describe: summary, report: summary, steps }) } };
});

afterEach(() => vi.restoreAllMocks());

it.each<[string, Plan, boolean, string[]]>([
  ['a mark of a run at boot that was undone', { fails: true }, true, [taskFailureName]],
  ['only the record of a run at boot that is stuck', { fails: true, isIrreversible: true }, true, [taskRecordName]],
  ['nothing of a run at boot that has succeeded', { fails: false }, true, []],
  ['nothing of a failure that the terminal has shown', { fails: true }, false, []],
])('leaves %s', async (_, plan, atBoot, files) => {
  vi.spyOn(process, 'getuid').mockReturnValue(0);
  const directories = { stateDir: temporaryDirectory(), runDir: temporaryDirectory() };
  const record = { task: 'patch', request: {}, plan, begun: 1, notes: {} };
  taskRecordsIn(directories.stateDir).write({ ...record, nodes: ['node1', 'node2'], direction: 'perform' });
  const flags = atBoot ? { atBoot } : { yes: true };
  const { code } = await run((terminal) =>
    runResume({ invocation: { request: 'pairbeat resume', json: false, terminal }, directories, flags } as never),
  );
  expect([code !== 0, readdirSync(directories.stateDir)]).toEqual([plan.fails, files]);
});

function interruptedRun(plan: Plan, ageHours = 0) {
  vi.spyOn(process, 'getuid').mockReturnValue(0);
  Object.assign(world, { attempts: 0, failures: 0, unknown: 0, onPause: () => {} });
  const directories = { stateDir: temporaryDirectory(), runDir: temporaryDirectory() };
  const records = taskRecordsIn(directories.stateDir);
  records.write({
    task: 'patch',
    request: {},
    plan,
    begun: 1,
    notes: {},
    nodes: ['node1', 'node2'],
    direction: 'perform',
  });
  const written = new Date(Date.now() - ageHours * 3_600_000);
  utimesSync(join(directories.stateDir, taskRecordName), written, written);
  const call = { directories, flags: { atBoot: true } };
  const resume = () =>
    run((terminal) =>
      runResume({ ...call, invocation: { request: 'pairbeat resume', json: false, terminal } } as never),
    );
  return { ...directories, records, resume };
}

it.each([2, -2])('continues a record of the age %i h only if its step holds a service', async (hours) => {
  const refused = await interruptedRun({ fails: false }, hours).resume();
  expect([world.attempts, refused.error]).toEqual([0, expect.stringMatching(/more than\s+an\s+hour/)]);
  const { code } = await interruptedRun({ fails: false, isHeld: true }, hours).resume();
  expect([world.attempts, code]).toEqual([1, 0]);
});

it('takes the age from the record itself, because a restore can give its file a new time', async () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 2 * 3_600_000);
  const { resume, stateDir } = interruptedRun({ fails: false });
  clock.mockRestore();
  utimesSync(join(stateDir, taskRecordName), new Date(), new Date());
  expect([(await resume()).error, world.attempts]).toEqual([expect.stringMatching(/more than\s+an\s+hour/), 0]);
});

it('does not continue a recent record of a run that has ended since', async () => {
  const { error } = await interruptedRun({ fails: false, isOutdated: true }).resume();
  expect([world.attempts, error]).toEqual([0, expect.stringMatching(/--abandon/)]);
});

it('repeats a failed step that holds a service until it succeeds, and slows down after 30 attempts', async () => {
  const { resume } = interruptedRun({ fails: false, isIrreversible: true, isHeld: true });
  world.failures = 2;
  expect([(await resume()).code, world.attempts]).toEqual([0, 3]);
  const stuck = interruptedRun({ fails: false, isIrreversible: true, isHeld: true });
  let seconds = 0;
  Object.assign(world, { failures: 31, onPause: () => (seconds += 1) });
  expect([(await stuck.resume()).code, world.attempts, seconds]).toEqual([0, 32, 29 * 30 + 2 * 120]);
});

it.each([true, false])(
  'decides on an old record only when the pair shows whether it holds a service: %s',
  async (isHeld) => {
    const { resume } = interruptedRun({ fails: false, isHeld }, 2);
    world.unknown = 2;
    await resume();
    expect([world.attempts, world.unknown]).toEqual([Number(isHeld), -1]);
  },
);

it.each([
  ['continues a killed command that holds a service', true, false, 1],
  ['leaves any other killed command to the administrator', false, false, 0],
  ['does nothing after a command that has ended', true, true, 0],
])('%s', async (_, isHeld, ends, attempts) => {
  const { runDir, records, resume } = interruptedRun({ fails: false, isHeld });
  const unlock = await takeLock(runDir);
  let pauses = 0;
  world.onPause = () => {
    if (++pauses !== 5) return;
    expect(world.attempts).toBe(0);
    if (ends) records.remove();
    unlock!();
  };
  expect([(await resume()).code, world.attempts, pauses >= 5]).toEqual([0, attempts, true]);
});
