/** Tests `pairbeat check --peer` against the masked answer of the daemon. It replaces modules, so it is not in test/unit/cli. */
import { expect, it, vi } from 'vitest';
import { checkPeer } from '../../../../src/cli/pairbeat/configuration/check-peer.ts';
import { ask } from '../../../../src/client/connection.ts';
import { success } from '../../../../src/core/base/result.ts';
import { configurationFor } from '../../../../src/protocol/public-view.ts';

vi.mock('../../../../src/client/connection.ts');
vi.mock('../../../../src/cli/common/report.ts', () => ({ succeed: (...args: unknown[]) => args.at(-1) }));

const linesWith = (password: string): string[] => [`group node1 db::password=${password}`, 'env API_TOKEN=sha256:0a1b'];

it.each([
  ['the same secrets', 'first', 0],
  ['a difference only in a secret', 'second', 104],
])('compares with the masked lines of the peer: %s', async (_, theirs, exitCode) => {
  const peer = { node: 'node2', digest: theirs, meaning: linesWith(theirs) };
  const report = configurationFor({ isOperator: true }, { node: 'node1', digest: 'first', meaning: [], peer });
  vi.mocked(ask).mockResolvedValue(success(report) as never);
  const services = { loadLinks: async () => success({ digest: 'first', digestLines: linesWith('first') }) };
  expect(await checkPeer({} as never, services as never, {} as never)).toBe(exitCode);
});
