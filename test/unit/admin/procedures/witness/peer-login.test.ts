/** Which login `pairbeat witness` uses for the peer. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { connectOverSsh } from '../../../../../src/admin/procedures/init/connect.ts';
import { localNode } from '../../../../../src/admin/procedures/witness/local-node.ts';
import type { PairOptions } from '../../../../../src/admin/procedures/witness/pair-change.ts';
import { answerStep } from '../../../../../src/admin/procedures/witness/remote-node.ts';
import { removeWitness } from '../../../../../src/admin/procedures/witness/remove.ts';
import { peerLogin } from '../../../../../src/cli/pairbeat/witness/peer-login.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { type FakeNode, startFakePair } from './fake-pair.ts';

vi.mock('../../../../../src/admin/procedures/init/connect.ts');
const close = vi.fn();
let node1: FakeNode;
let node2: FakeNode;

beforeEach(async () => {
  vi.resetAllMocks();
  [node1, node2] = await startFakePair();
  const witness = (request: string): unknown => answerStep(localNode(node2.options().runDir), request);
  vi.mocked(connectOverSsh).mockResolvedValue(success({ steps: { witness }, close } as never));
});
afterEach(() => Promise.all([node1.end(), node2.end()]));

const refused: Partial<PairOptions> = { ssh: async () => failure('ssh-failed', { host: 'node2', reason: 'Host key' }) };

async function outcome(options: Partial<PairOptions>): Promise<string> {
  const login = peerLogin({ terminal: {}, json: true } as never);
  const result = await removeWitness({ ...node1.options(), logIn: login.open, ...options }).finally(login.close);
  return result.ok ? 'ok' : result.problem.code;
}

it.each([
  ["root's ssh works", {}, 0],
  ['root is named', { peerHost: 'root@node2' }, 0],
  ["root's ssh fails", refused, 1],
  ['another user is named', { peerHost: 'admin@node2' }, 1],
])('reaches the peer if %s', async (_, options, logins) => {
  expect(await outcome(options)).toBe('ok');
  expect(close).toHaveBeenCalledTimes(logins);
});

it('keeps the result of plain ssh if the other login fails', async () => {
  vi.mocked(connectOverSsh).mockResolvedValue(failure('init-sudo-failed', { host: 'node2', reason: 'No password' }));
  const warn = vi.fn();
  expect(await outcome({ peerHost: 'admin@node2' })).toBe('ok');
  expect(await outcome({ ...refused, warn })).toBe('witness-no-ssh');
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('sudo failed'));
});
