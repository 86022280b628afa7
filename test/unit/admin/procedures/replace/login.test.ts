import { expect, it, vi } from 'vitest';
import { connectOverSsh } from '../../../../../src/admin/procedures/init/connect.ts';
import { withUnattendedLogin } from '../../../../../src/admin/procedures/replace/login.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { describeWithAdvice } from '../../../../../src/messages/catalogue.ts';

vi.mock('../../../../../src/admin/procedures/init/connect.ts', () => ({ connectOverSsh: vi.fn() }));

const host = 'admin@node2';

// ganeti/ganeti#72
it("names the command that forgets the old host's ssh key", async () => {
  vi.mocked(connectOverSsh).mockResolvedValue(failure('init-host-key', { host, reason: 'it has changed' }));
  const result = await withUnattendedLogin(host, async () => success(undefined));
  expect(result.ok || describeWithAdvice(result.problem)).toContain('"ssh-keygen -R node2"');
});

// ClusterLabs/crmsh#1033
it('refuses a new host with another release before any step, and closes the connection', async () => {
  const [lock, close, use] = [vi.fn(), vi.fn(), vi.fn()];
  vi.mocked(connectOverSsh).mockResolvedValue(success({ version: '99.0.0', steps: { lock }, close } as never));
  expect(await withUnattendedLogin(host, use)).toMatchObject({
    problem: { code: 'init-peer-version', fields: { host, version: 'version 99.0.0' } },
  });
  expect([lock, use, close].map(({ mock }) => mock.calls.length)).toEqual([0, 0, 1]);
});
