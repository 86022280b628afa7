/** Seeds with complaints in which a move once went past the ledger. */
import { expect, it } from 'vitest';
import { complaintsPlan, runComplaints } from './complaint-runs.ts';

it.each([
  ['a failback from a sick host', 300_233_139, false],
  ['a failback of a failing primary to a node that has just joined', 300_401_750, true],
  ['a move from a sick host that was ordered during a split brain', 300_402_017, true],
])('counts %s', (_, seed, isCrm) => {
  expect(runComplaints(complaintsPlan(seed, isCrm)).violation).toBeUndefined();
});
