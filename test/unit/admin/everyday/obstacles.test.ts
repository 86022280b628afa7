/** Which answers about a failover also keep a planned move from its target. */
import { describe, expect, it } from 'vitest';
import { unreadyNodeOf } from '../../../../src/admin/drill/plan.ts';
import { obstacleToMove } from '../../../../src/admin/everyday/obstacles.ts';
import { unitsOf } from '../../../../src/admin/everyday/units.ts';
import { planOf } from '../../../../src/admin/procedures/patch/plan.ts';
import { losesData, unsafeMoves } from '../../../../src/admin/replication.ts';
import { withUnloggedData } from '../../../../src/daemon/status/model-readiness.ts';
import type { ClusterModel } from '../../../../src/protocol/cluster-model.ts';
import { unloggedItem } from '../../../../src/protocol/readiness.ts';
import { differenceFinding } from '../../../../src/readiness/compare/differences.ts';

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

describe.each([
  [`${unloggedItem} shop.public.prices`, 'db', true],
  [`${unloggedItem} shop.public.prices`, 'web', false],
  ['the setting work_mem', 'db', false],
])('with %s of db, a planned move of %s', (item, moved, isRefused) => {
  const side = (digests: Record<string, string>) => ({ digests, changed: [] });
  const finding = differenceFinding('db', [item], { node1: side({ [item]: '' }), node2: side({}) } as never);
  const readiness = [{ node: 'node1', checked: [], findings: [{ ...finding, text: 'root can read the details' }] }];
  const cluster = {
    nodes: ['node1', 'node2'].map((name) => ({ name, online: true })),
    resources: ['db', 'web'].map((id) =>
      withUnloggedData(
        { id, key: id, managed: true, servingOn: ['node1'], on: {}, survivesLossOf: {} } as never,
        readiness,
      ),
    ),
    verdict: { reasons: [] },
  } as unknown as ClusterModel;

  it(`ends a script that uses crm, crm_resource or hb_standby: ${isRefused}`, () => {
    const moves = unsafeMoves(cluster.resources.filter(({ id }) => id === moved));
    expect(moves.some(losesData)).toBe(isRefused);
  });

  it(`is refused: ${isRefused}`, () => {
    const units = unitsOf(cluster).filter(({ members }) => members[0]?.id === moved);
    expect(obstacleToMove(cluster, units, 'node2')?.remedy.includes('SET LOGGED') === true).toBe(isRefused);
  });

  it('is part of a patch, which is refused before it begins if a table would be emptied', () => {
    const plan = planOf({ command: ['true'], reboots: false, watchSeconds: 0 }, cluster, ['node1', 'node2']);
    expect(!plan.ok && String(plan.problem.fields['reason']).includes('SET LOGGED')).toBe(
      item.startsWith(unloggedItem),
    );
  });

  it(`is refused in a drill: ${isRefused}`, () => {
    const problem = unreadyNodeOf(cluster, { rounds: [{ keys: [moved] }] } as never);
    expect(problem?.code === 'move-empties-tables').toBe(isRefused);
  });
});
