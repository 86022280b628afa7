/** Tests where the group `vip` runs when its network fails between the nodes, while another link works. */
import { describe, expect, it } from 'vitest';
import type { LinkId } from '../../../../../src/core/base/types.ts';
import type { ServiceNetwork } from '../../../../../src/core/network/view.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from '../crm/pair.ts';
import { node1 } from '../lone-node.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';

const both = ['node1', 'node2'] as const;
const link = 'bcast eth7' as LinkId;
const gateway = '10.0.0.1';
const linkEvent = (up: boolean) => ({ type: 'linkState', node: node1, link, up }) as const;

function networkEvent(more: Partial<ServiceNetwork> = {}) {
  const targets = [{ address: gateway, family: 4 }] as const;
  const network = { name: '10.0.0.9', device: 'eth7', groups: ['vip'], links: [link], targets, hasPingNodes: false };
  const groups = [{ key: 'vip', device: 'eth7', cable: 'connected', missing: [] }] as const;
  return { type: 'network', reachability: { groups, cutOff: [], networks: [{ ...network, ...more }] } } as const;
}

function settled(more: Partial<ServiceNetwork> = {}): TwoNodes {
  const pair = TwoNodes.settled({ autoFailback: true });
  for (const name of both) pair.sendEvent(name, networkEvent(more)).sendEvent(name, linkEvent(true));
  return pair.run(3000);
}

function fail(pair: TwoNodes, answered: readonly Name[], linkDownAt: readonly Name[] = both): TwoNodes {
  pair.reaches = (name) => answered.includes(name);
  for (const name of both) pair.sendEvent(name, linkEvent(!linkDownAt.includes(name)));
  return pair;
}

const starts = (pair: TwoNodes): string[] =>
  pair.operations.filter((line) => line.includes('start vip#0')).map((line) => line.slice(0, 5));
const alarms = (pair: TwoNodes): string[] => both.flatMap((name) => [...pair.members[name].engine.node.alarms.keys()]);

describe('in haresources mode', () => {
  it('sends no ping while the link works', () => {
    const pair = settled();
    let pings = 0;
    pair.reaches = () => ++pings > 0;
    pair.run(3000);
    expect(pings).toBe(0);
  });

  it.each([[both], [['node1']], [['node2']]] as const)(
    'leaves a dead port whose link is down at %j, and returns',
    (at) => {
      const pair = fail(settled(), ['node2'], at).run(5200);
      expect(pair.states).toBe('stopped stopped | running running');
      expect(alarms(pair)).toEqual(['service-network-lost eth7']);
      fail(pair, both, []).run(3000);
      expect([starts(pair), alarms(pair), [...pair.ranTwice]]).toEqual([['node2', 'node1'], [], []]);
    },
  );

  it('leaves a dead port that has no heartbeat link', () => {
    expect(starts(fail(settled({ links: [] }), ['node2'], []).run(5200))).toEqual(['node2']);
  });

  it.each([[both], [[]], [['node1']]] as const)('stays if the gateway answers %j', (answered) => {
    expect(fail(settled(), answered).run(10_000).operations).toEqual([]);
  });

  it('stays if the nodes lose and regain the gateway one ping apart', () => {
    const pair = fail(settled({ links: [] }), ['node2']).run(500);
    fail(pair, []).run(6000);
    fail(pair, ['node2']).run(500);
    expect(fail(pair, both).run(6000).operations).toEqual([]);
  });

  it('stays if the peer reports no result, as an older release does', () => {
    const pair = settled().sendEvent('node2', networkEvent({ targets: [] }));
    expect(fail(pair, ['node2']).run(10_000).operations).toEqual([]);
  });

  it.each<[string, (pair: TwoNodes) => unknown]>([
    ['the gateway fails', (pair) => fail(pair, [])],
    ['its route expires', (pair) => pair.sendEvent('node1', networkEvent({ targets: [] }))],
    [
      'its node reboots',
      (pair) => pair.crash('node1').run(3000).restartDaemon('node1').sendEvent('node1', networkEvent()),
    ],
  ])('does not return to the dead port when %s', (_, happen) => {
    const pair = fail(settled(), ['node2']).run(6000);
    happen(pair);
    expect(starts(pair.run(10_000))).toEqual(['node2']);
  });
});

describe.each(both)('in crm mode with %s as the coordinator', (coordinator) => {
  it.each([
    [['node2'], 'node2'],
    [both, 'node1'],
    [[], 'node1'],
  ] as const)('if the gateway answers %j, the address runs on %s', (answered, holder) => {
    const pair = new Pair(
      cibOf(dummy('vip'), {}, '<rsc_location id="l" rsc="vip" node="node1" score="100"/>'),
      coordinator,
    );
    for (const name of both) pair.nodes[name].dispatch(networkEvent());
    for (let ping = 0; ping < 12; ping++) {
      for (const name of answered) pair.nodes[name].dispatch({ type: 'pingAnswer', address: gateway });
      pair.rounds(50);
    }
    expect(pair.held).toEqual({ node1: [], node2: [], [holder]: ['vip'] });
  });
});
