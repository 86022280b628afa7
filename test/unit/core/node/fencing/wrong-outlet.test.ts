/** When a device is doubted, and when it is used again. */
import { expect, it } from 'vitest';
import { distrustedDevices, fenceDevicesChanged } from '../../../../../src/core/node/fencing/devices.ts';
import { adoptRule } from '../../../../../src/core/node/fencing/pair-rule.ts';
import { trustedDevices } from '../../../../../src/core/node/fencing/power.ts';
import { noteOutlet, readWrongOutlet } from '../../../../../src/core/node/fencing/wrong-outlet.ts';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { nodeWith } from '../node-changes.ts';
import { TwoNodes } from '../two-nodes.ts';
import { fencing, hasLogged, type Pair, pairWith } from './fenced-pair.ts';

const devices = [{ name: 'ipmi', type: 'fence_ipmilan', hasPowerQuery: true }] as const;
const changed = { ...fencing, devices: [{ ...devices[0], isNew: true }] };
const nodeOf = (pair: Pair) => pair.members.node2.engine.node;
const reload = (pair: Pair) =>
  pair.sendEvent('node2', { type: 'reconfigure', settings: { ...nodeOf(pair).options, fencing: changed } });
const answerOff = (pair: Pair) =>
  pair.sendEvent('node2', { type: 'fenceDeviceProbed', device: 'ipmi', ok: true, detail: '', power: 'off' });

it('keeps a device whose peer has lost power while its last packets arrive', () => {
  const pair = pairWith({ devices });
  pair.power = () => 'off';
  answerOff(pair).run(900);
  expect(hasLogged(pair.crash('node1').run(5000), 'node2', 'peer-fenced')).toBe(true);
});

it('disables a device whose peer goes on running, on both nodes, until it reports ON', () => {
  const pair = pairWith({ devices });
  const verdicts = () => Object.values(pair.members).map(({ engine }) => protectionOf(engine.node).code);
  pair.power = () => 'off';
  answerOff(pair).run(2000);
  expect(verdicts()).toEqual(['protection-fence-lied', 'protection-fence-lied']);
  expect(hasLogged(pair, 'node2', 'fence-device-failing')).toBe(true);
  pair.power = () => 'on';
  pair.run(2500);
  expect(verdicts()).toEqual(['protection-fenced', 'protection-fenced']);
});

it('gives nothing back to a peer that has booted until the device has reported it as on', () => {
  const returned = (answer: 'on' | 'off'): Pair => {
    const pair = TwoNodes.settled({ autoFailback: true, fencing: { ...fencing, devices } })
      .crash('node1')
      .run(10_000);
    Object.assign(pair, { probeMs: () => 4000, power: () => answer });
    return pair.boot('node1').run(2000);
  };
  expect([...returned('off').crash('node1').run(30_000).members.node2.running]).toContain('vip#0');
  expect([...returned('on').run(4000).members.node1.running]).toContain('vip#0');
  expect([...returned('on').command('node2', { verb: 'cleanup' }).run(500).members.node1.running]).toContain('vip#0');
});

it('keeps the doubt when the parameters change while the peer is silent', () => {
  const pair = pairWith({ devices });
  pair.power = () => 'off';
  reload(pair).run(500).crash('node1').run(5000);
  expect(trustedDevices(nodeOf(reload(pair).run(5000)))).toEqual([]);
});

it('uses a device that was right when its password is changed while the peer is silent', () => {
  const pair = pairWith({ devices }).crash('node1').run(5000);
  expect(trustedDevices(nodeOf(reload(pair).run(5000)))).toEqual(['ipmi']);
});

it('uses a device that cannot report the power, unless it has reported OFF', () => {
  const pair = pairWith({ devices });
  pair.power = () => 'unknown';
  expect(trustedDevices(nodeOf(reload(pair).run(500)))).toEqual(['ipmi']);
  pair.power = () => 'off';
  const node = nodeOf(reload(pair).run(500));
  noteOutlet(node, 'ipmi', 'unknown');
  expect(trustedDevices(node)).toEqual([]);
});

it('lets an order wait for the first answer of a new device', () => {
  const pair = reload(pairWith({ devices }));
  pair.command('node2', { verb: 'fence', node: 'node1', action: 'off' });
  expect(hasLogged(pair.run(2000), 'node2', 'peer-fenced')).toBe(true);
});

it.each([{ liars: ['ipmi'] }, { liars: [], doubted: ['ipmi'] }])('keeps %o until the first CIB is loaded', (rule) => {
  const state = nodeWith();
  const { options } = state;
  Object.assign(state, { options: { ...options, awaitsCib: true, fencing: undefined } });
  adoptRule(state, { needsProof: true, ...rule });
  fenceDevicesChanged(state);
  Object.assign(state, { options: { ...options, fencing: changed } });
  fenceDevicesChanged(state, true);
  expect([trustedDevices(state), distrustedDevices(state)]).toEqual([[], rule.liars]);
});

it.each([
  ['has run without fencing', undefined, 7, []],
  ['has run with fencing', { needsProof: true, liars: [] }, 7, ['ipmi']],
  ['is new', undefined, 0, ['ipmi']],
])('decides at the start whether to use a device if the pair %s', (_, rule, storedPeerGeneration, trusted) => {
  const state = nodeWith({ settings: { devices }, fencing: { storedPeerGeneration } });
  adoptRule(state, rule);
  expect(trustedDevices(state)).toEqual(trusted);
});

it('is UNPROTECTED while a peer of an earlier release uses such a device', () => {
  const node = nodeOf(pairWith({ devices }));
  readWrongOutlet(node, messageOf('status', { pboutlet: 'pdu' }));
  expect(protectionOf(node)).toMatchObject({ state: 'UNPROTECTED', fields: { device: 'pdu', node: 'node1' } });
});
