import { readdirSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { taskRecordsIn } from '../../../../../src/admin/procedures/runner/task-record.ts';
import { runResume } from '../../../../../src/cli/pairbeat/tasks/run-resume.ts';
import { taskFailureName, taskRecordName } from '../../../../../src/protocol/procedures.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { run } from '../../run-command.ts';

interface Plan {
  readonly fails: boolean;
  readonly isIrreversible?: boolean;
}

vi.mock('../../../../../src/client/connection.ts', () => ({
  ask: async () => ({ ok: true, value: { node: 'node1', resourceManager: 'crm' } }),
}));
vi.mock('../../../../../src/admin/procedures/tasks.ts', () => {
  const summary = () => ({ lines: [], data: {} });
  const failed = { ok: false, problem: { code: 'procedure-step-failed', fields: { node: 'node1', reason: 'No.' } } };
  const steps = ({ fails, isIrreversible }: Plan) => [
    { title: 'Work', worksWithoutPeer: true, isIrreversible, perform: async () => (fails ? failed : { ok: true }) },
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
