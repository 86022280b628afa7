/** Which answers about a failover also keep a planned move from its target. */
import { expect, it } from 'vitest';
import { obstacleToMove } from '../../../../src/admin/everyday/obstacles.ts';
import { unitsOf } from '../../../../src/admin/everyday/units.ts';
import type { ClusterModel } from '../../../../src/protocol/cluster-model.ts';

const reason = 'node2 has no carrier.';

it.each([
  ['its code', 'survival-no-carrier', [], reason],
  ['the verdict of release 1.2.0', undefined, [{ code: 'survival-no-carrier', text: reason }], reason],
  ['nothing else', 'protection-fence-failing', [], undefined],
])('recognizes an unfit target by %s', (_, code, reasons, expected) => {
  const survivesLossOf = { node1: { answer: 'no', reason, code } };
  const cluster = {
    nodes: ['node1', 'node2'].map((name) => ({ name, online: true })),
    resources: [{ id: 'web', managed: true, servingOn: ['node1'], on: {}, survivesLossOf }],
    verdict: { reasons },
  } as unknown as ClusterModel;
  expect(obstacleToMove(cluster, unitsOf(cluster), 'node2')?.reason).toBe(expected);
});
