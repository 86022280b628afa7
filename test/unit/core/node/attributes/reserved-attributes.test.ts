import { expect, it } from 'vitest';
import { attributeRefusal } from '../../../../../src/core/node/attributes/reserved-attributes.ts';
import { noCarrierAttribute } from '../../../../../src/core/scheduler/cluster-state/carrier.ts';
import { checkBanAttribute, checkStayAttribute } from '../../../../../src/core/scheduler/cluster-state/checks.ts';
import {
  formerNodeAttribute,
  haCfDeviceAttribute,
  passiveDevicesAttribute,
  witnessAttribute,
} from '../../../../../src/core/scheduler/cluster-state/nodes.ts';
import { pinAttribute } from '../../../../../src/core/scheduler/cluster-state/pins.ts';
import { TwoNodes } from '../two-nodes.ts';

const published = { '#checks': '[db]', '#check-db': '{"state":"failing","weight":0}', 'check-db': 'failing' };

function withFailingCheck(pair = TwoNodes.settled()): TwoNodes {
  for (const [name, value] of Object.entries(published)) pair.command('node1', { verb: 'attribute', name, value });
  return pair.run(100);
}
const stateOf = (pair: TwoNodes) => pair.members.node1.engine.node;

it.each([
  ...Object.keys(published),
  ...['#check:web', '#quorum', '#member'],
  ...[formerNodeAttribute, haCfDeviceAttribute, passiveDevicesAttribute, witnessAttribute],
  'pairbeat-holds-follow',
  ...[noCarrierAttribute, checkBanAttribute, checkStayAttribute, pinAttribute].map((nameOf) => nameOf('web')),
])('lets not even root set or delete %s, from either node', (name) => {
  for (const { engine } of Object.values(withFailingCheck().members))
    for (const change of [{ name }, { name, value: '1' }])
      expect(attributeRefusal(engine.node, { ...change, node: 'node1' }, true)?.code).toBe('attribute-reserved');
});

it.each(['check-interval', '#health-cpu', 'standby', 'terminate', 'master-db', 'pingd'])('leaves %s free', (name) => {
  expect(attributeRefusal(stateOf(withFailingCheck()), { name, value: '1' }, true)).toBeUndefined();
});

it.each(['fail-count-web#monitor_10000', 'last-failure-web#start_0'])('lets only root change %s', (name) => {
  const pair = TwoNodes.settled();
  for (const change of [{ name }, { name, value: '1' }]) {
    expect(attributeRefusal(stateOf(pair), change, true)).toBeUndefined();
    expect(attributeRefusal(stateOf(pair), change, false)?.code).toBe('attribute-reserved');
  }
  pair.command('node2', { verb: 'attribute', node: 'node1', name, value: '1' }).run(100);
  expect(stateOf(pair).attributes.own.get(name)).toBe('1');
});

it('permits deleting a value that an earlier release has accepted', () => {
  const name = 'fail-count-web#start_0';
  const pair = TwoNodes.settled().command('node1', { verb: 'attribute', name, value: '1' });
  expect(attributeRefusal(stateOf(pair), { name }, false)).toBeUndefined();
});

it('refuses a change that the peer has not checked', () => {
  const pair = withFailingCheck();
  pair.command('node2', { verb: 'attribute', node: 'node1', name: 'check-db', value: 'passing' }).run(100);
  expect(stateOf(pair).attributes.own.get('check-db')).toBe('failing');
});

it.each([{ isHidden: true }, { delayMs: 60_000, keepsDelay: true }])(
  'shows a new check despite an earlier %j',
  (how) => {
    const pair = TwoNodes.settled().command('node1', { verb: 'attribute', name: 'check-db', value: 'passing', ...how });
    expect(stateOf(withFailingCheck(pair)).attributes.own.get('check-db')).toBe('failing');
  },
);
