/** The command line of `pairbeat remove fencing`. */
import { expect, it, vi } from 'vitest';
import { runPairbeat } from '../../../../../src/cli/pairbeat/pairbeat.ts';
import { performTask } from '../../../../../src/cli/pairbeat/tasks/perform-task.ts';
import { run } from '../../run-command.ts';

vi.mock('../../../../../src/cli/pairbeat/tasks/perform-task.ts', () => ({ performTask: vi.fn(async () => 0) }));

it.each([
  ['remove fencing --yes', {}],
  ['remove fencing fence_eps', { agent: 'fence_eps' }],
  ['remove --yes fencing ipmi', { agent: 'fence_ipmilan' }],
])('"%s" makes the request %j', async (line, request) => {
  await run((terminal) => runPairbeat(line.split(' '), terminal, { version: '0' } as never));
  expect(await vi.mocked(performTask).mock.lastCall?.[2]({} as never)).toEqual({ ok: true, value: request });
});
