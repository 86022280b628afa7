/** The names that `pairbeat readiness accept` passes to the daemon. */
import { expect, it, vi } from 'vitest';
import { acceptDifferences } from '../../../../src/admin/readiness.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import { success } from '../../../../src/core/base/result.ts';
import { run } from '../run-command.ts';

vi.mock('../../../../src/admin/readiness.ts');

async function accept(words: readonly string[], ended: string[] = []) {
  vi.mocked(acceptDifferences).mockReset().mockResolvedValue(success(ended));
  const argv = ['readiness', 'accept', ...words];
  const { code, error } = await run((terminal) => runPairbeat(argv, terminal, { version: '0' } as never));
  return { code, error: error.replace(/\s+/g, ' '), names: vi.mocked(acceptDifferences).mock.lastCall?.[1].names };
}

it.each([
  ['--always', 'powerloss', 'power-loss'],
  ['--always', 'Power_Loss', 'power-loss'],
  ['--always', '“hypervisor–loss”\r', 'hypervisor-loss'],
  ['--undo', 'Heartbeat.service', 'heartbeat.service'],
])('with %s, takes %j for %s', async (flag, typed, name) => {
  expect(await accept([flag, typed])).toEqual({ code: 0, error: '', names: [name] });
});

it('asks for --always with any spelling', async () => {
  expect(await accept(['powerloss'])).toMatchObject({ code: 64, names: undefined });
});

it('suggests a close name, even if another name has ended a difference', async () => {
  expect(await accept(['--always', 'work_mem', 'power-los'], ['work_mem'])).toEqual({
    code: 0,
    error: expect.stringContaining('Did you mean power-loss'),
    names: ['work_mem', 'power-los'],
  });
});

it.each(['work_mem', '/power-loss', '/etc/Power_Loss'])('accepts %s as it is, with a warning', async (name) => {
  const { error, ...rest } = await accept(['--always', name]);
  expect(rest).toEqual({ code: 0, names: [name] });
  expect(error).toContain('no present difference has such a name');
});
