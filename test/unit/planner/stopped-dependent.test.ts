/** Tests that a volume stays on its host while an administrator has stopped its users, for example to run e2fsck. */
import { expect, it } from 'vitest';
import { placementAttributes } from '../../../src/core/health/placement.ts';
import type { CrmNode } from '../../../src/core/node/crm-plan.ts';
import { outcomeOf } from '../../../src/core/scheduler/explain/outcome.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { roleKey } from '../../../src/planner/resource-keys.ts';
import { published } from '../core/checks/attributes.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const meta = (name: string, value: string): string =>
  `<meta_attributes id="m-${name}"><nvpair id="p-${name}" name="${name}" value="${value}"/></meta_attributes>`;
const address = '<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>';
const withVolume =
  '<rsc_colocation id="c" score="INFINITY" rsc="site" with-rsc="disk-clone" with-rsc-role="Promoted"/>';

/** The group runs nowhere, and node1 has the volume. */
function promotedNode(targetRole: string, trouble: Partial<CrmNode>): string | undefined {
  const group = `<group id="site">${meta('target-role', targetRole)}${address}${dummy('app')}</group>`;
  const volume = `<clone id="disk-clone">${meta('promotable', 'true')}${dummy('disk')}</clone>`;
  const resources = { vip: 'stopped', app: 'stopped', disk: 'running' } as const;
  const nodes = [
    node(
      'node1',
      { ...resources, [roleKey('disk')]: 'running' },
      { ...trouble, attributes: { 'master-disk': '2000', ...trouble.attributes } },
    ),
    node(
      'node2',
      { ...resources, [roleKey('disk')]: 'stopped' },
      { attributes: { 'master-disk': '1000', ...published({}) } },
    ),
  ];
  const decision = new PlanService(cibOf(group + volume, {}, withVolume), environment).decide(ask(...nodes), nowS);
  return decision.cluster.primitives.map((one) => outcomeOf(decision, one)).find(({ promoted }) => promoted)?.to?.name;
}

it.each<[string, Partial<CrmNode>]>([
  ['has just been sick', { attributes: { [placementAttributes.hold]: 'a sickness has only just ended' } }],
  ['is sick, but need not hand over', { attributes: { [placementAttributes.avoid]: 'systemd is silent' } }],
  ['has a failing check', { attributes: published({ state: 'failing' }) }],
  ['has lost a carrier', { noCarrier: { vip: 'avoided' } }],
])('moves the volume off a host that %s only when its users are to start', (_, trouble) => {
  expect(promotedNode('Stopped', trouble)).toBe('node1');
  expect(promotedNode('Started', trouble)).toBe('node2');
});

it('moves the volume of a stopped group off a host that would otherwise be fenced', () => {
  expect(promotedNode('Stopped', { attributes: { [placementAttributes.leave]: 'a disk has failed' } })).toBe('node2');
});
