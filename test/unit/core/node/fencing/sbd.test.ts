/** Tests that an SBD device counts only while the peer's `sbd` daemon is known to read its disks. */

import { describe, expect, it } from 'vitest';
import type { SbdHeader } from '../../../../../src/core/config/fencing/sbd.ts';
import type { SbdDaemon } from '../../../../../src/core/node/fencing/sbd-state.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import type { Inheritance, Name, TwoNodes } from '../two-nodes.ts';
import { evidenceOf, hasLogged, pairWith } from './fenced-pair.ts';

const device = { name: 'sbd', type: 'fence_sbd' };
const header = { uuid: 'aa', watchdogSeconds: 2, msgwaitSeconds: 7 };
const watching = (pid = 7, disks = ['aa']): SbdDaemon => ({ kind: 'watching', pid, disks });

const observe = (pair: TwoNodes, name: Name, daemon: SbdDaemon, own: SbdHeader = header): TwoNodes =>
  pair.sendEvent(name, { type: 'sbdObserved', observation: { daemon, headers: { sbd: [own] } } });

/** Returns a pair in which node2's daemon works. Its device reports success whether or not a daemon reads it. */
function sbdPair(onNode1: SbdDaemon | undefined, changes: Partial<FencingSettings> = {}): TwoNodes {
  const pair = pairWith({ devices: [device], ...changes });
  pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 7100 });
  if (onNode1 !== undefined) observe(pair, 'node1', onNode1);
  return observe(pair, 'node2', watching()).run(200);
}

const verdicts = (pair: TwoNodes): string[] =>
  Object.values(pair.members).map(({ engine }) => protectionOf(engine.node).code);
const alarms = (pair: TwoNodes, name: Name): string[] => [...pair.members[name].engine.node.alarms.keys()];

describe('an SBD device', () => {
  it.each(['fence_sbd', 'rhcs/sbd', 'external/sbd'])('of the type %s fences a peer whose daemon runs', (type) => {
    const pair = sbdPair(watching(), { devices: [{ name: 'sbd', type }] });
    expect(verdicts(pair)).toEqual(['protection-fenced', 'protection-fenced']);
    pair.crash('node1').run(8000);
    expect(evidenceOf(pair, 'node2', 'vip')).toMatchObject({ kind: 'peerFenced', device: 'sbd' });
  });

  it.each<[string, SbdDaemon | undefined]>([
    ['not-running', { kind: 'not-running' }],
    ['no-watchdog', { kind: 'no-watchdog' }],
    ['weak-watchdog', { kind: 'weak-watchdog' }],
    ['no-slot', { kind: 'no-slot' }],
    ['unknown', undefined],
    ['other-disks', watching(7, ['bb'])],
    ['other-disks', watching(7, ['aa', 'bb', 'cc'])],
  ])('is not used, and both nodes say why: %s', (obstacle, daemon) => {
    const pair = sbdPair(daemon);
    if (daemon !== undefined) expect(verdicts(pair)[0]).toBe(`protection-fence-sbd-${obstacle}`);
    expect(verdicts(pair)[1]).toBe(`protection-fence-sbd-${obstacle}`);
    pair.crash('node1').run(5000);
    expect(pair.operations).toEqual([]);
    expect(verdicts(pair)[1]).toBe(`protection-fence-sbd-${obstacle}`);
  });

  it.each([{ msgwaitSeconds: 2 }, { msgwaitSeconds: 3 }, { msgwaitSeconds: 6 }, { loopSeconds: 2 }])(
    'is not used if it could report success before the watchdog has run out: %o',
    (change) => {
      const pair = observe(sbdPair(watching()), 'node2', watching(), { ...header, ...change }).run(200);
      expect(verdicts(pair)).toEqual(Array(2).fill('protection-fence-sbd-msgwait-short'));
      expect(pair.crash('node1').run(5000).operations).toEqual([]);
    },
  );

  it('compares the shortest msgwait of its disks with their longest watchdog timeout', () => {
    const daemon = watching(7, ['aa', 'bb']);
    const headers = { sbd: [header, { uuid: 'bb', watchdogSeconds: 4, msgwaitSeconds: 9 }] };
    const pair = sbdPair(daemon).sendEvent('node2', { type: 'sbdObserved', observation: { daemon, headers } });
    expect(verdicts(pair)[1]).toBe('protection-fence-sbd-msgwait-short');
  });

  it.each(['off', 'reset'] as const)('permits a start only a whole msgwait after an early success of %s', (action) => {
    const pair = sbdPair(watching(), { action });
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 3000 });
    expect(evidenceOf(pair.crash('node1').run(10_000), 'node2', 'vip')).toBeUndefined();
    expect(evidenceOf(pair.run(1000), 'node2', 'vip')).toMatchObject({ kind: 'peerFenced', verified: false });
  });

  it.each([
    [7100, 9100],
    [3000, 12_000],
  ])('waits for the second stage of the watchdog after a success at %i ms', (afterMs, safeMs) => {
    const pair = sbdPair({ kind: 'watching', pid: 7, disks: ['aa'], isTwoStage: true });
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs });
    expect(verdicts(pair)).toEqual(['protection-fenced', 'protection-fenced']);
    expect(evidenceOf(pair.crash('node1').run(safeMs), 'node2', 'vip')).toBeUndefined();
    expect(evidenceOf(pair.run(1000), 'node2', 'vip')).toMatchObject({ kind: 'peerFenced' });
  });

  it('drops an early success if the peer returns', () => {
    const pair = sbdPair(watching());
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 1 });
    pair.network = () => false;
    pair.run(2000).network = () => true;
    expect([pair.run(9000).states, [...pair.ranTwice]]).toEqual(['running stopped | stopped running', []]);
  });

  it('does not count on the daemon that an earlier incarnation of the peer has announced', () => {
    const pair = sbdPair(watching());
    const { peer, options } = pair.members.node2.engine.node;
    const { uuid, generation, linkViewVersion } = peer;
    pair.sendEvent('node2', {
      type: 'peerHeard',
      node: options.peer,
      uuid,
      generation: generation + 1,
      returning: false,
      linkViewVersion,
    });
    pair.crash('node1').run(9000);
    expect([pair.operations, verdicts(pair)[1]]).toEqual([[], 'protection-fence-sbd-unknown']);
  });

  it('leaves the fencing to the next device', () => {
    const pair = sbdPair({ kind: 'not-running' }, { devices: [device, { name: 'ipmi', type: 'fence_ipmilan' }] });
    expect([verdicts(pair)[1], alarms(pair, 'node1')]).toEqual(['protection-fenced', ['sbd-not-running']]);
    expect(pair.crash('node1').run(1000).operations[0]).toBe('node2 fence node1 with ipmi');
  });

  it('proves nothing about a peer that was never heard, but an operator can confirm', () => {
    const pair = pairWith({ devices: [device], waitForAll: false }, 'off').boot('node2');
    expect(observe(pair, 'node2', watching()).run(10_000).operations).toEqual([]);
    pair.command('node2', { verb: 'confirmOff', node: 'node1' }).run(100);
    expect(pair.states).toContain('| running running');
  });

  it.each(['on', 'off'] as const)('is not believed if the slot says %s', (power) => {
    const pair = sbdPair(watching());
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 1 });
    pair.power = () => power;
    pair.crash('node1').run(1000).command('node2', { verb: 'confirmOff', node: 'node1' }).run(100);
    expect(pair.members.node2.engine.node.fencing.proof).toMatchObject({ by: 'operator', verified: false });
  });

  it('still counts for a restarted daemon whose predecessor heard the peer', () => {
    const pair = sbdPair(watching()).crash('node1');
    const record = pair.records.findLast((line) => line.startsWith('node2 peer-contact.json '))!;
    const { contact } = JSON.parse(record.slice(record.indexOf('{'))) as { contact: Inheritance['peerContact'] & {} };
    const predecessor = { beganUs: 0, end: { kind: 'crash' }, followedUs: pair.nowUs } as const;
    pair.restartDaemon('node2', {}, undefined, { peerContact: contact, predecessor });
    observe(pair, 'node2', watching()).run(9000);
    expect(evidenceOf(pair, 'node2', 'vip')).toMatchObject({ kind: 'peerFenced' });
  });

  it.each<Partial<FencingSettings>>([
    { timeoutMs: 7000 },
    { devices: [{ ...device, timeoutMs: 7000 }] },
    { devices: [{ ...device, agentTimeoutMs: 7000 }] },
  ])('does not protect the pair if a timeout is not above msgwait: %j', (changes) => {
    const pair = sbdPair(watching(), changes);
    expect(alarms(pair, 'node1')).toEqual(['sbd-timeout-short']);
    expect(verdicts(pair)).toEqual(Array(2).fill('protection-fence-sbd-timeout-short'));
  });
});

describe('an sbd daemon that ends', () => {
  it('stops nothing while the peer hears of it', () => {
    const pair = observe(sbdPair(watching()), 'node1', { kind: 'not-running' }).run(2000);
    expect([pair.operations, verdicts(pair)[1]]).toEqual([[], 'protection-fence-sbd-not-running']);
    expect(verdicts(observe(pair, 'node1', watching(8)).run(200))).toEqual(['protection-fenced', 'protection-fenced']);
  });

  it.each<SbdDaemon>([{ kind: 'not-running' }, watching(8)])(
    'makes its node release everything in a split, before the peer starts it: $kind',
    (daemon) => {
      const pair = sbdPair(watching());
      pair.device = (node) => ({ kills: false, says: node === 'node2' ? 'confirmed' : 'failed', afterMs: 200 });
      pair.network = () => false;
      observe(pair.run(50), 'node1', daemon).run(9000);
      expect(hasLogged(pair, 'node1', 'sbd-ended-unannounced')).toBe(true);
      expect([pair.states, [...pair.ranTwice]]).toEqual(['stopped stopped | running running', []]);
    },
  );

  it('fails an order to fence its node that is under way', () => {
    const pair = sbdPair(watching()).command('node2', { verb: 'fence', node: 'node1', action: 'reset' }).run(10);
    observe(pair, 'node1', { kind: 'not-running' }).run(9000);
    expect(pair.members.node2.problems).toMatchObject([{ code: 'fence-order-failed' }]);
    expect(pair.states).toBe('running stopped | stopped running');
  });
});
