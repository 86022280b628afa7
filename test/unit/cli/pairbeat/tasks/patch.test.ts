import { expect, it, vi } from 'vitest';
import { runPairbeat } from '../../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../../src/cli/pairbeat/session.ts';
import { performTask } from '../../../../../src/cli/pairbeat/tasks/perform-task.ts';
import { run } from '../../run-command.ts';

vi.mock('../../../../../src/cli/pairbeat/tasks/perform-task.ts', () => ({ performTask: vi.fn(async () => 0) }));

it.each([
  ['patch apt upgrade -y', ['apt', 'upgrade', '-y'], undefined],
  ['patch -- apt upgrade -y', ['apt', 'upgrade', '-y'], undefined],
  ['patch -y apt upgrade', ['apt', 'upgrade'], true],
])('gives -y to the program only if it follows its name, in "%s"', async (line, command, yes) => {
  const services = { version: '7' } as PairbeatServices;
  expect(await run((terminal) => runPairbeat(line.split(' '), terminal, services))).toMatchObject({ code: 0 });
  const [call, , readRequest] = vi.mocked(performTask).mock.lastCall!;
  expect(await readRequest({} as never)).toMatchObject({ value: { command } });
  expect(call.flags.yes).toBe(yes);
});
