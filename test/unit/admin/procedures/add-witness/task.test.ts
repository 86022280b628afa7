/** What the undo of `pairbeat add witness` changes, and what it leaves. */
import { expect, it, vi } from 'vitest';
import type { WitnessPlan } from '../../../../../src/admin/procedures/add-witness/plan.ts';
import { addWitnessTask } from '../../../../../src/admin/procedures/add-witness/task.ts';
import { readSetup } from '../../../../../src/admin/procedures/fencing/devices.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { healthy } from '../../../cli/fixtures.ts';

const witness = { kind: 'qnetd', addresses: ['a'], name: 'pair' } as const;
const nodes = ['node1', 'node2'];

vi.mock('../../../../../src/admin/procedures/fencing/devices.ts', async (original) => ({
  ...(await original<object>()),
  readSetup: vi.fn(),
}));
vi.mock('../../../../../src/admin/procedures/witness/server-access.ts', () => ({ testPort: () => success(undefined) }));
vi.mock('../../../../../src/admin/procedures/witness/add.ts', async (original) => ({
  ...(await original<object>()),
  surveyPair: () =>
    success({
      witness,
      nodes: nodes.map((name) => ({ name, unapplied: [], status: { ...healthy, resourceManager: 'crm' } })),
    }),
}));

const contextWith = (steps: object) =>
  ({ progress() {}, pair: { nodes, directories: {}, on: () => steps, readCib: () => success({}) } }) as never;

it.each([
  ['false', true],
  ['true', false],
  [undefined, false],
])('with stonith-enabled=%s before, the undo turns fencing off: %s', async (enabled, awaitsFencing) => {
  vi.mocked(readSetup).mockReturnValue(success({ devices: [], constraints: [], enabled, whenReady: 'true' }));
  const checked = await addWitnessTask().check({ ...witness, watchdog: 'none' }, contextWith({}));
  expect(checked).toMatchObject({ value: { plan: { awaitsFencing } } });
});

it.each([
  ['/dev/watchdog', 0],
  ['/dev/watchdog1', 2],
])('undoes the preparation of a host that had %s, although a later drop-in outranks it', async (prepared, calls) => {
  const prepare = vi.fn(async () => failure('witness-watchdog-overridden'));
  const plan = { witness, watchdog: '/dev/watchdog', hosts: nodes.map((node) => ({ node, prepared })) };
  const step = addWitnessTask().steps(plan as unknown as WitnessPlan, contextWith({ prepare }))[1];
  expect(await step?.undo?.({} as never)).toMatchObject({ ok: true });
  expect(prepare).toHaveBeenCalledTimes(calls);
});
