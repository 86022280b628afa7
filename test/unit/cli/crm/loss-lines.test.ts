/** What `crm what-if` says about the loss of a node beside the moves. */
import { expect, it } from 'vitest';
import { lossLines } from '../../../../src/cli/crm/preview/replication.ts';
import { splitOutcome } from '../../../../src/cli/crm/preview/witness-outcome.ts';

const database = {
  ...{ id: 'db', key: 'db', agent: 'ocf:pairbeat:PostgreSQL', servingOn: ['node1'] },
  ...{ replication: { state: 'in-sync', redundant: true }, survivesLossOf: {}, on: {} },
};

it("says that the loss of the replica's node holds the writes", () => {
  expect(lossLines([database as never], 'node2')).toEqual([expect.stringContaining('writes of db would wait')]);
  expect(lossLines([database as never], 'node1')).toEqual([]);
});

it('promises no fencing in a split if neither node has a device', () => {
  const status = { protection: {}, fencing: { devices: [], peer: { state: 'none' } } };
  expect(splitOutcome(status as never).lines).toEqual([expect.stringContaining('neither would take over')]);
});
