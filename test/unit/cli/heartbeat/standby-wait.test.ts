/** The time limit of `hb_standby --wait` in crm mode, against a daemon whose resource stays for 20 minutes. */
import { afterEach, expect, it, vi } from 'vitest';
import { waitForStandby } from '../../../../src/cli/heartbeat/standby-wait.ts';
import { run } from '../run-command.ts';

const world = vi.hoisted(() => ({ nowMs: 0, stage: '', state: '' }));
vi.mock('../../../../src/cli/common/pause.ts', () => ({
  async pause(ms: number) {
    world.nowMs += ms;
  },
}));
vi.mock('../../../../src/admin/progress.ts', () => ({
  readProgress: async () => ({ stage: world.stage, explain: () => 'It waits for a fencing.' }),
}));
vi.mock('../../../../src/client/connection.ts', () => ({
  async ask() {
    const holdings = { node1: world.nowMs < 20 * 60_000 ? world.state : 'stopped' };
    return { ok: true, value: { groups: [{ key: 'web', holdings }] } };
  },
}));
afterEach(() => void vi.restoreAllMocks());

it.each([
  ['gives up after five minutes in which the planned stop does not begin', 'planned', 'running', 1, 5],
  ['waits longer for a stop that is under way', 'planned', 'stopping', 0, 20],
  ['waits longer while another agent is running', 'acting', 'running', 0, 20],
])('%s', async (_, stage, state, code, minutes) => {
  Object.assign(world, { nowMs: 0, stage, state });
  vi.spyOn(performance, 'now').mockImplementation(() => world.nowMs);
  const result = await run((terminal) => waitForStandby('', 'node1', terminal), { columns: 400 });
  expect([result.code, Math.floor(world.nowMs / 60_000)]).toEqual([code, minutes]);
  expect(result.error.includes('It waits for a fencing')).toBe(code === 1);
});
