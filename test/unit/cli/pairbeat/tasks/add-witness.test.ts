import { writeFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { runTask } from '../../../../../src/admin/procedures/runner/run-task.ts';
import { runPairbeat } from '../../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../../src/cli/pairbeat/session.ts';
import { failure } from '../../../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { run } from '../../run-command.ts';

vi.mock('../../../../../src/admin/procedures/runner/run-task.ts', () => ({ runTask: vi.fn() }));
vi.mock('../../../../../src/admin/procedures/add-witness/task.ts', () => ({ addWitnessTask: vi.fn() }));
vi.mock('../../../../../src/cli/pairbeat/tasks/perform-task.ts', async (original) => ({
  ...(await original<object>()),
  withTaskParts: (_: unknown, use: (parts: object) => unknown) => use({ pair: { nodes: ['node1', 'node2'] } }),
}));

const typed = (line: string) =>
  run((terminal) => runPairbeat(line.split(' '), terminal, { version: '7' } as PairbeatServices), { columns: 200 });

it.each([
  ['etcd https://a --ssh root@a', '--ssh applies only to qnetd'],
  ['qnetd a --user pairbeat', '--password-file only to etcd'],
  ['qnetd a --ssh root@a --cert c.pem', '--ssh has no effect'],
  ['qnetd a --watchdog on', '"auto", "none" or a path'],
  ['zookeeper a', 'qnetd, etcd'],
])('refuses "%s"', async (words, reason) => {
  expect(await typed(`add witness ${words}`)).toMatchObject({ code: 64, error: expect.stringContaining(reason) });
});

it('names the release of a peer that refuses steps in haresources mode', async () => {
  vi.mocked(runTask).mockResolvedValue(failure('procedure-needs-crm'));
  expect((await typed('add witness qnetd a')).error).toContain('Upgrade Pairbeat on node2');
});

it('resumes an interrupted run only with the same credentials, and keeps them out of the request', async () => {
  const file = `${temporaryDirectory()}/password`;
  vi.mocked(runTask).mockResolvedValue(failure('procedure-interrupted'));
  async function requestWith(password: string): Promise<string> {
    writeFileSync(file, password, { mode: 0o600 });
    await typed(`add witness etcd https://a --user pairbeat --password-file ${file}`);
    return JSON.stringify(vi.mocked(runTask).mock.lastCall?.[1]);
  }
  const first = await requestWith('hunter2');
  expect(first).not.toContain('hunter2');
  expect(await requestWith('hunter2')).toBe(first);
  expect(await requestWith('hunter3')).not.toBe(first);
});

it('is completed after "add"', async () => {
  expect((await typed('completion bash')).out).toMatch(/ add\) words="[^"]* witness [^"]*--watchdog/);
});
