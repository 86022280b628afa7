/** Tests the closing lines of `add fencing` and `remove fencing`. */
import { expect, it } from 'vitest';
import { reportProtection } from '../../../../../src/admin/procedures/fencing/protection.ts';
import type { TaskContext } from '../../../../../src/admin/procedures/runner/task.ts';
import { success } from '../../../../../src/core/base/result.ts';

it.each([
  [{ losses: [], warning: 'Not covered.' }, ['PROTECTED: Fenced.', 'Not covered.']],
  [{ losses: [] }, ['PROTECTED: Fenced.']],
])('repeats the warning of the status, if there is one', async (fencingGaps, lines) => {
  const status = async () =>
    success({ protection: { state: 'PROTECTED', reason: 'Fenced.', advice: '' }, fencingGaps });
  const context = { pair: { status } } as unknown as TaskContext;
  expect((await reportProtection(context, 'PROTECTED')).lines).toEqual(lines);
});
