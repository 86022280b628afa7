import { expect, test } from 'vitest';
import { simulate } from '../../../../../src/core/scheduler/simulate.ts';
import { actionsOf, type Cluster, clone, clusterStateOf, dummy, location, md5, meta, nowS } from '../cluster.ts';

const device = '<primitive id="f" class="stonith" type="fence_dummy"/>';
const fencing = { 'stonith-enabled': 'true' };
const lost = 'in_ccm="false" crmd="offline" join="member" expected="member"';
const left = 'in_ccm="false" crmd="offline" join="down" expected="down"';
const changed = '<instance_attributes id="i"><nvpair id="n" name="x" value="new"/></instance_attributes>';
const promotable = { promotable: 'true' };
const onFail = (name: string, onFailValue: string, interval = '0'): string =>
  `<operations><op id="op" name="${name}" interval="${interval}" on-fail="${onFailValue}"/></operations>`;
const answerOf = (cluster: Cluster) => simulate(clusterStateOf(cluster).cib, { nowS, md5 }).report;
const alone = (resources: string, did: Record<string, string>): Cluster => ({
  resources,
  nodes: ['one'],
  one: { did },
});

test('a blocked resource is freed by the loss of its node, but waits for a fencing that another failure requests later', () => {
  const resources = dummy('a', onFail('stop', 'block')) + dummy('b') + device;
  const did = { a: 'start=0 stop=1', b: 'start=0 stop=1' };
  expect(actionsOf({ resources, options: fencing, one: { did, is: lost } })).toContain('move a one two');
  expect(actionsOf({ resources, options: fencing, one: { did } })).not.toContain(' a ');
});

test.each(['restart', 'ignore'])(
  'without fencing, a stop that returns "not installed" blocks despite on-fail=%s',
  (onFailValue) => {
    const resources = dummy('a', onFail('stop', onFailValue));
    expect(actionsOf({ resources, one: { did: { a: 'start=0 stop=5' } } })).toBe('');
    expect(actionsOf({ resources, one: { did: { a: 'start=0 stop=1' } } })).not.toBe('');
  },
);

test('a demotion resolves only a failure with on-fail=demote', () => {
  const after = (onFailValue: string): string =>
    actionsOf(alone(clone('c', dummy('a', onFail('promote', onFailValue)), promotable), { a: 'promote=1 demote=0' }));
  expect(after('restart')).toBe('recover a:0 one');
  expect(after('demote')).toBe('');
});

test('a monitor that succeeds again cancels the restart for its failure', () => {
  const did = { a: 'start=0 monitor/10000=1 monitor/10000=0' };
  expect(actionsOf(alone(dummy('a'), did))).toBe('');
  expect(actionsOf(alone(dummy('a', onFail('monitor', 'stop', '10s')), did))).toBe('stop a one');
});

test('a monitor keeps running after it has failed, and is managed even without a fence device', () => {
  const { transition } = answerOf({ ...alone(dummy('a'), { a: 'start=0 monitor/10000=1' }), options: fencing });
  expect(transition).toEqual([{ op: 'cancel', resource: 'a', node: 'one', interval: 10_000 }]);
});

test('a node that is lost is not put in standby for a failure', () => {
  const one = { did: { a: 'start=1' }, is: 'in_ccm="true" crmd="offline" join="member" expected="member"' };
  const { nodesBefore } = answerOf({ resources: dummy('a', onFail('start', 'standby')), options: fencing, one });
  expect(nodesBefore['one']).toBe('online+unclean');
});

test('only an operation that applies parameters shows the current ones, even if it failed or is pending', () => {
  const resources = clone('c', dummy('a', changed), promotable);
  expect(actionsOf(alone(resources, { a: 'demote=0' }))).toBe('');
  expect(actionsOf(alone(resources, { a: 'promote=-1' }))).toBe('restart a:0 one');
  const frozen = { options: { 'no-quorum-policy': 'freeze' }, quorum: false };
  expect(actionsOf({ ...alone(dummy('a', changed), { a: 'start=1' }), ...frozen })).toBe('stop a one');
});

test('a resource that requires no fencing and runs elsewhere needs no stop on a lost node', () => {
  const resources = dummy('a', meta('a', { requires: 'quorum', 'resource-stickiness': '1' })) + device;
  const did = { a: 'start=0' };
  expect(actionsOf({ resources, options: fencing, one: { did }, two: { did, is: lost } })).not.toContain(' a ');
});

test('nothing waits for a node that is fenced while it shuts down', () => {
  const one = { did: { a: 'start=0', b: 'start=0 stop=1' }, attributes: { shutdown: String(nowS) } };
  const options = { ...fencing, 'shutdown-lock': 'true' };
  expect(actionsOf({ resources: dummy('a') + dummy('b') + device, options, one })).toContain('move a one two');
});

test('a node that has left does not count for multiple-active=block, and is unclean only if a resource must restart there', () => {
  const options = { 'shutdown-lock': 'true' };
  const resources = dummy('a', meta('a', { 'multiple-active': 'block', 'target-role': 'Stopped' }));
  const did = { a: 'start=0' };
  expect(actionsOf({ resources, options, one: { did }, two: { did, is: left } })).toContain('stop a one');
  const two = { did: { a: 'start=1' }, is: left };
  const stateAfter = (onFailValue: string) =>
    answerOf({ resources: dummy('a', onFail('start', onFailValue)), options, two }).nodes;
  expect(stateAfter('restart')['two']).toBe('offline+unclean');
  expect(stateAfter('stop')['two']).toBe('offline');
});

test('a unique instance beyond clone-max has neither the options nor the roles of its clone', () => {
  const options = { ...promotable, 'globally-unique': 'true', 'clone-max': '1', 'is-managed': 'false' };
  const { actions } = answerOf(alone(clone('c', dummy('a'), options), { 'a:1': 'start=0' }));
  expect(actions).toMatchObject([{ action: 'stop', resource: 'a:1' }]);
  expect(actions[0]).not.toHaveProperty('fromRole');
});

const pair = `<group id="g">${dummy('a')}${dummy('b')}</group>`;

test('an instance of a cloned group is listed with its highest role, and not at all if it is unmanaged on a lost node', () => {
  const resources = clone('c', pair, promotable);
  const partly = answerOf({ ...alone(resources, { a: 'promote=0', b: 'start=0' }), options: fencing });
  expect(partly.current.resources['b']).toEqual({ one: 'Promoted' });
  const did = { a: 'start=0', b: 'start=0' };
  const options = { ...fencing, 'maintenance-mode': 'true' };
  const { current } = answerOf({ resources, options, one: { did }, two: { did, is: lost } });
  expect(current.resources['b']).toEqual({ one: 'Unpromoted' });
});

test('a standby for a failure ends when a monitor has found the resource stopped', () => {
  const stateAfter = (a: string) => answerOf(alone(dummy('a', onFail('start', 'standby')), { a })).nodesBefore['one'];
  expect(stateAfter('start=1 stop=0')).toBe('online+standby+standby_onfail');
  expect(stateAfter('start=1 stop=0 monitor/17000=7?')).toBe('online');
});

test('a node that is to be terminated is not pending', () => {
  const one = { is: 'in_ccm="true" crmd="offline" join="down" expected="down"', attributes: { terminate: 'true' } };
  expect(answerOf({ resources: '', options: fencing, one }).nodesBefore['one']).toBe('online+unclean');
});

test('each of two records of an anonymous clone on one node is stopped under its own name', () => {
  const resources = clone('c', dummy('a'), { 'target-role': 'Stopped' });
  expect(answerOf(alone(resources, { 'a:0': 'start=0', 'a:1': 'monitor=9' })).revised.resources).toEqual({ a: {} });
});

test('a probe that found the resource running but took too long does not expire', () => {
  const { cib } = clusterStateOf(alone(dummy('a', meta('a', { 'failure-timeout': '5s' })), { a: 'monitor=0' }));
  const timedOut = JSON.parse(JSON.stringify(cib).replace('"op-status":"0"', '"op-status":"2"'));
  expect(simulate(timedOut, { nowS, md5 }).report.actions).toMatchObject([{ action: 'recover' }]);
});

test('a resource with requires=fencing causes no unfencing', () => {
  const resources =
    dummy('a', meta('a', { requires: 'unfencing' })) + dummy('b', meta('b', { requires: 'fencing' })) + device;
  const constraints = location('a', 'one', 5) + location('f', 'one', 5) + location('b', 'two', 5);
  const did = { a: 'monitor=7', b: 'monitor=7', f: 'monitor=7' };
  const { actions } = answerOf({ resources, constraints, options: fencing, one: { did }, two: { did } });
  expect(actions.filter(({ action }) => action === 'fence')).toMatchObject([{ op: 'on', node: 'one' }]);
});

test('a member that was only started has no role if another is found promoted, but has one if another failed to stop', () => {
  const resources = clone('c', pair, { ...promotable, 'target-role': 'Stopped' });
  const roleOnPeer = (a: string) =>
    answerOf(alone(resources, { a, b: 'start=0' })).actions.find(({ resource }) => resource === 'b')?.fromRole;
  expect(roleOnPeer('start=0 monitor/10000=9')).toBeUndefined();
  expect(roleOnPeer('start=0 stop=1')).toBe('Unpromoted');
});

test('a resource that is frozen without quorum restarts although a lost node cannot be fenced', () => {
  const options = { ...fencing, 'no-quorum-policy': 'freeze' };
  const states = { one: { did: { a: 'start=0 monitor/10000=1' } }, two: { is: lost } };
  expect(actionsOf({ resources: dummy('a') + device, options, quorum: false, ...states })).toContain('recover a one');
});

test('the single listed stop of a multiply active resource is blocked if it cannot stop where it failed', () => {
  const cluster: Cluster = {
    resources: dummy('a'),
    options: { 'shutdown-lock': 'true' },
    one: { did: { a: 'start=0' } },
    two: { is: left, did: { a: 'start=1' } },
  };
  expect(actionsOf(cluster)).toBe('stop a one blocked');
});

test('a resource that failed to stop on a node that has left is listed as moving', () => {
  const two = { is: left, did: { a: 'start=0 stop=1' } };
  const cluster: Cluster = { resources: dummy('a') + device, options: fencing, two };
  expect(actionsOf(cluster)).toBe('fence two, move a two one, start f one');
});
