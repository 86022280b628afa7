/** The built-in Stateful agent as an instance of a promotable clone. */
import { expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { promotedRole, promotedSuffix } from '../../../../../src/core/config/crm-configuration.ts';
import { createBuiltInRunner } from '../../../../../src/io/agents/built-in/runner.ts';
import type { AgentAction } from '../../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { fakeNetwork } from '../../../resource-agents/fake-network.ts';

function stateful() {
  const agentStateDir = temporaryDirectory();
  const call = { resource: 'db', class: 'ocf', provider: 'pairbeat', type: 'Stateful' };
  const calls = { db: { ...call, parameters: {} } };
  const runner = createBuiltInRunner({
    net: fakeNetwork([], []).net,
    nowUs: () => 1,
    haDir: () => '/nonexistent',
    settings: () => ({ initDir: '/nonexistent', ocfRoot: '/nonexistent', agentStateDir, environment: {}, calls }),
    conflictCheck: () => false,
    log: () => undefined,
    conflict: () => undefined,
  });
  const as = (written: string, args: readonly string[]) => (action: AgentAction) => {
    const resource = { written, kind: 'call', type: 'ocf:pairbeat:Stateful', args } as const;
    return runner.run({ id: 1, group: groupKey(written), index: 0, resource, action, timeoutMs: 60_000 });
  };
  return { instance: as('db', ['db']), role: as(`db${promotedSuffix}`, ['db', promotedRole]) };
}

it('is promoted, stays promoted through a repeated start, and is demoted', async () => {
  const { instance, role } = stateful();
  await instance('start');
  expect(await role('start')).toMatchObject({ outcome: 'done' });
  await instance('start');
  expect(await instance('status')).toMatchObject({ outcome: 'running', exitCode: 8 });
  expect(await role('status')).toMatchObject({ outcome: 'running' });
  expect(await role('stop')).toMatchObject({ outcome: 'done' });
  expect(await instance('status')).toMatchObject({ outcome: 'running', exitCode: 0 });
});

it('cannot be promoted while it is stopped, and then counts as demoted', async () => {
  const { role } = stateful();
  expect(await role('start')).toMatchObject({ outcome: 'failed' });
  expect(await role('stop')).toMatchObject({ outcome: 'done' });
});
