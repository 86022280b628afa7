/** Tests the messages of `pairbeat check --peer`. It replaces a module, so it is not in test/unit/cli. */
import { expect, it, vi } from 'vitest';
import { checkPeer } from '../../../../src/cli/pairbeat/configuration/check-peer.ts';
import { ask } from '../../../../src/client/connection.ts';
import { failure, success } from '../../../../src/core/base/result.ts';

vi.mock('../../../../src/client/connection.ts');

async function check(haDir: string, files: object): Promise<string> {
  const peer = { node: 'node2', digest: 'a', meaning: [] };
  vi.mocked(ask).mockResolvedValue(success({ node: 'node1', peer }) as never);
  const parts: string[] = [];
  const out = (text: string): void => void parts.push(text);
  const invocation = { request: 'pairbeat check', json: false, terminal: { columns: 80, out, error: out } };
  const code = await checkPeer(
    invocation as never,
    { loadLinks: async () => files } as never,
    { haDir, runDir: '' } as never,
  );
  return `${code} ${parts.join('').replace(/\s+/g, ' ')}`;
}

it('says what it has not compared', async () => {
  const text = await check('/etc/ha.d', success({ digest: 'a', digestLines: [] }));
  expect(text).toMatch(/^0 .*checks.* not compared.*push-config --dry-run/);
});

it('tells a node name from a directory with errors', async () => {
  const invalid = failure('observe-configuration-invalid', { directory: 'there', errors: 3 });
  expect(await check('node2', invalid)).toMatch(/^6 .*no directory node2.*takes no node name/);
  expect(await check(import.meta.dirname, invalid)).toMatch(/^6 .*has 3 error/);
});
