/** Tests that a volume stays on its host while an administrator has stopped its users, for example to run e2fsck. */
import { describe, expect, it } from 'vitest';
import type { CrmNode, CrmPresence, Placement } from '../../../src/core/node/crm-plan.ts';
import { outcomeOf } from '../../../src/core/scheduler/explain/outcome.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { roleKey } from '../../../src/planner/resource-keys.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const meta = (name: string, value: string): string =>
  `<meta_attributes id="m-${name}"><nvpair id="p-${name}" name="${name}" value="${value}"/></meta_attributes>`;
const address = '<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>';
const colocation = (id: string, primary: string, more = ''): string =>
  `<rsc_colocation id="c-${id}" score="INFINITY" rsc="${id}" with-rsc="${primary}" ${more}/>`;
const withVolume = (id: string): string => colocation(id, 'disk-clone', 'with-rsc-role="Promoted"');

interface Pair {
  readonly targetRole?: string;
  readonly node1?: Partial<CrmNode>;
  readonly node2?: Partial<CrmNode>;
  readonly constraints?: string;
}

/** The group runs nowhere, and node1 has the volume. Only a constraint ties `shop` to the group. */
function promotedNode({ targetRole = 'Stopped', node1, node2, constraints = '' }: Pair): string | undefined {
  const group = `<group id="site">${meta('target-role', targetRole)}${address}${dummy('app')}</group>`;
  const volume = `<clone id="disk-clone">${meta('promotable', 'true')}${dummy('disk')}</clone>`;
  const nodeOf = (name: string, role: CrmPresence, score: string, trouble: Partial<CrmNode> = {}): CrmNode =>
    node(
      name,
      { vip: 'stopped', app: 'stopped', shop: 'stopped', disk: 'running', [roleKey('disk')]: role },
      { ...trouble, attributes: { 'master-disk': score, ...trouble.attributes } },
    );
  const question = ask(nodeOf('node1', 'running', '2000', node1), nodeOf('node2', 'stopped', '1000', node2));
  const cib = cibOf(group + volume + dummy('shop'), {}, withVolume('site') + constraints);
  const decision = new PlanService(cib, environment).decide(question, nowS);
  return decision.cluster.primitives.map((one) => outcomeOf(decision, one)).find(({ promoted }) => promoted)?.to?.name;
}

function placing(kind: Placement['kind'], source: Placement['source'], keys = ['vip', 'shop']): Partial<CrmNode> {
  return { placements: Object.fromEntries(keys.map((key) => [key, { kind, source, cause: 'it is in trouble' }])) };
}
const wasSick = placing('hold', 'host');

describe.each<[string, Partial<CrmNode>]>([
  ['has just been sick', wasSick],
  ['is sick, but need not hand over', placing('avoid', 'host')],
  ['has a failing check', placing('avoid', 'check', ['vip'])],
  ['has lost a carrier', { noCarrier: { vip: 'avoided' } }],
])('a host that %s', (_, trouble) => {
  it('keeps the volume until its users are to start', () => {
    expect(promotedNode({ node1: trouble })).toBe('node1');
    expect(promotedNode({ node1: trouble, targetRole: 'Started' })).toBe('node2');
  });

  it('keeps the volume if a service beside the stopped group cannot start either', () => {
    expect(promotedNode({ node1: trouble, constraints: colocation('shop', 'vip') })).toBe('node1');
  });

  it('does not get the volume of a stopped group that prefers it', () => {
    const constraints = '<rsc_location id="l" rsc="site" node="node2" score="INFINITY"/>';
    expect(promotedNode({ constraints })).toBe('node2');
    expect(promotedNode({ constraints, node2: trouble })).toBe('node1');
  });
});

it('moves the volume for another service, although the stopped group is banned from the healthy host', () => {
  const constraints = `${withVolume('shop')}<rsc_location id="l" rsc="site" node="node2" score="-INFINITY"/>`;
  expect(promotedNode({ constraints })).toBe('node1');
  expect(promotedNode({ constraints, node1: wasSick })).toBe('node2');
});

it('moves the volume of a stopped group off a host that would otherwise be fenced', () => {
  expect(promotedNode({ node1: placing('leave', 'host') })).toBe('node2');
});

it('moves a promoted role about which its agent complains, unless the other node cannot be promoted', () => {
  const node1 = placing('leave', 'service', [roleKey('disk')]);
  expect(promotedNode({ node1, targetRole: 'Started' })).toBe('node2');
  expect(promotedNode({ node1, node2: { attributes: { 'master-disk': '-INFINITY' } } })).toBe('node1');
});
