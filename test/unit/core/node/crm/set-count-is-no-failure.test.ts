/** Tests which entries in a peer's report can justify fencing it while it is alive. */
import { expect, it } from 'vitest';
import { reportsFailure } from '../../../../../src/core/node/crm/fence-live-peer.ts';
import type { Report } from '../../../../../src/core/node/ownership/report-state.ts';
import { roleKey } from '../../../../../src/planner/resource-keys.ts';

it.each([
  ['a fail count that was set', 'db', 0, false],
  ['a failed monitor', 'db', 7, true],
  ['a promoted instance that turned out to be unpromoted', roleKey('db'), 0, true],
])('%s', (_, resource, exitCode, isFailure) => {
  const failures = [{ resource, task: 'monitor', intervalMs: 10_000, exitCode, count: 1 }];
  expect(reportsFailure({ groups: [], crm: { failures } } as unknown as Report)).toBe(isFailure);
});
