/** The node that would wait for `fence_delay` asks its devices about a late peer, and skips the delay if that is off. */

import { expect, it } from 'vitest';
import { fencing, hasLogged, type Pair, pairWith } from './fenced-pair.ts';

const delayMs = 3000;
const twoDevices = [
  { name: 'ipmi', type: 'external/ipmi' },
  { name: 'pdu', type: 'fence_apc' },
];

/** Returns a pair in which node2 has to wait before it fences, and the list of the power queries that follow. */
function delayedPair(changes = {}): { pair: Pair; queried: string[] } {
  const pair = pairWith({ delayMs, ...changes });
  const queried: string[] = [];
  const { power } = pair;
  pair.power = (target) => {
    queried.push(target);
    return power(target);
  };
  return { pair, queried };
}

it('fences a peer without power at once, and still starts nothing before the fencing', () => {
  const { pair } = delayedPair();
  pair.crash('node1').run(1000);
  expect(pair.operations).toEqual(['node2 fence node1 with ipmi', 'node2 start vip#0', 'node2 start vip#1']);
  expect(hasLogged(pair, 'node2', 'fence-delay-skipped')).toBe(true);
});

it('does nothing before the deadtime is over, although the peer is known to be off', () => {
  const { pair, queried } = delayedPair();
  pair.crash('node1').run(220);
  expect(queried).toEqual(['node1']);
  expect(pair.operations).toEqual([]);
});

it('does not take the report of OFF for a confirmation', () => {
  const { pair } = delayedPair();
  pair.device = () => ({ kills: false, says: 'failed', afterMs: 20 });
  pair.crash('node1').run(10_000);
  expect(pair.operations.filter((operation) => operation.includes(' start '))).toEqual([]);
});

it.each(['on', 'unknown'] as const)('waits for the whole delay if the device reports %s', (answer) => {
  const { pair } = delayedPair();
  pair.power = () => answer;
  pair.crash('node1').run(delayMs);
  expect(pair.operations).toEqual([]);
  pair.run(1000);
  expect(pair.operations).toContain('node2 start vip#0');
});

it.each([
  ['off', 'on'],
  ['on', 'off'],
] as const)('waits if one device reports %s and the other %s', (...answers) => {
  const { pair } = delayedPair({ devices: twoDevices });
  const left = [...answers, ...answers];
  pair.power = () => left.shift() ?? 'unknown';
  pair.crash('node1').run(delayMs);
  expect(pair.operations).toEqual([]);
});

it('ends the delay when a slow device reports OFF after the deadtime', () => {
  const { pair } = delayedPair();
  pair.power = () => 'unknown';
  pair.crash('node1').run(1000);
  pair.sendEvent('node2', { type: 'fenceDeviceProbed', device: 'ipmi', ok: true, detail: '', power: 'off' }).run(200);
  expect(pair.operations).toContain('node2 start vip#0');
});

it('asks once more at the deadtime if a device still reported ON when the peer was late', () => {
  const { pair } = delayedPair();
  const answers = ['on', 'off'] as const;
  let asked = 0;
  pair.power = () => answers[asked++] ?? 'unknown';
  pair.crash('node1').run(1000);
  expect(pair.operations).toContain('node2 start vip#0');
  expect(asked).toBe(2);
});

it('forgets a report of OFF when the peer is heard again', () => {
  const { pair } = delayedPair();
  pair.power = () => 'off';
  pair.network = () => false;
  pair.run(200);
  pair.network = () => true;
  pair.run(300);
  pair.power = () => 'on';
  pair.network = () => false;
  pair.run(1000);
  expect(pair.operations.filter((operation) => operation.includes(' fence '))).toEqual(['node1 fence node2 with ipmi']);
});

it('asks only on the node that would wait, and at most every two seconds', () => {
  const { pair, queried } = delayedPair();
  for (let round = 0; round < 10; round++) {
    pair.network = () => false;
    pair.run(200);
    pair.network = () => true;
    pair.run(300);
  }
  expect(queried).toEqual(['node1', 'node1', 'node1']);
});

/** Lets node2's device watch an outlet that is always off, while node1's device works and takes 500 ms. */
function watchWrongOutlet(pair: Pair): Pair {
  const { power } = pair;
  pair.power = (target) => (target === 'node1' ? 'off' : power(target));
  pair.device = (by) => ({ kills: by === 'node1', says: 'confirmed', afterMs: by === 'node1' ? 500 : 20 });
  return pair;
}

it('waits in a partition if its device has never reported the peer as on', () => {
  const pair = watchWrongOutlet(pairWith({ delayMs }, 'off'));
  pair.boot('node1').boot('node2').run(5000);
  expect(pair.operations).toContain('node1 start vip#0');
  pair.timeline.length = 0;
  pair.network = () => false;
  pair.run(2 * delayMs);
  expect(pair.operations.filter((operation) => operation.startsWith('node2'))).toEqual([]);
});

it('skips the delay on a node that booted while its peer was off', () => {
  const pair = pairWith({ fixedDelayMs: delayMs }, 'off');
  pair.boot('node2').run(1000).boot('node1').run(5000);
  pair.crash('node1').run(1000);
  expect(hasLogged(pair, 'node2', 'fence-delay-skipped')).toBe(true);
});

it.each([
  ['on', true],
  ['off', false],
] as const)('asks a device that a reload has changed, and after %s skips the delay: %s', (answer, isSkipped) => {
  const pair = pairWith({ delayMs });
  const devices = fencing.devices.map((device) => ({ ...device, isNew: true as const }));
  const settings = { ...pair.members.node2.engine.node.options, fencing: { ...fencing, delayMs, devices } };
  pair.power = () => answer;
  pair.sendEvent('node2', { type: 'reconfigure', settings }).run(500);
  pair.power = () => 'off';
  pair.crash('node1').run(1000);
  expect(hasLogged(pair, 'node2', 'fence-delay-skipped')).toBe(isSkipped);
});
