/** Tests that a node keeps to the enforcement that its peer has stored, also across boots and releases. */
import { expect, it } from 'vitest';
import { enforcementMs } from '../../../../src/core/config/runtime/lease-timing.ts';
import { decodeTerms, type LeaseTerms, termsFields } from '../../../../src/core/lease/terms.ts';
import { vip } from '../node/lone-node.ts';
import { noDevices, WitnessedPair } from './witnessed-pair.ts';

function pairWithWatchdogs(keepsState: boolean): WitnessedPair {
  const pair = new WitnessedPair(keepsState, { groups: [vip], fencing: { ...noDevices, waitForAll: false } });
  pair.watchdogMs = 2000;
  return pair.start();
}

function bootedAlone(keepsState: boolean, watchdogMs: number | undefined): WitnessedPair {
  const pair = pairWithWatchdogs(keepsState).powerOff('node1').powerOff('node2');
  pair.watchdogMs = watchdogMs;
  return pair.powerOn('node1').run(20_000);
}

const serves = ({ members }: WitnessedPair): boolean => members.node1.running.size > 0;

it.each([undefined, 9000])(
  'does not serve with a watchdog of %s ms under a vote that the peer can win',
  (watchdogMs) => {
    const pair = bootedAlone(false, watchdogMs);
    expect([serves(pair), pair.holder]).toEqual([false, 'nobody']);
    expect(pair.protection('node1')).toBe('CANNOT FAIL OVER protection-alone-weakened');
    expect(serves(pair.powerOn('node2').run(5000))).toBe(true);
  },
);

it('serves alone with the same watchdog, with a lasting vote, or when the peer is confirmed to be off', () => {
  const confirmed = bootedAlone(false, undefined).command('node1', { verb: 'confirmOff', node: 'node2' }).run(5000);
  expect([bootedAlone(false, 2000), bootedAlone(true, undefined), confirmed].map(serves)).toEqual([true, true, true]);
});

it('gets no renewal for an agent host of release 1.0.0 that would weaken the watchdog before the peer can store that', () => {
  const pair = pairWithWatchdogs(false);
  pair.isDiskFull = (node) => node === 'node2';
  pair.watchdogMs = 9000;
  const { untilUs } = pair.run(400).hostLeases.node1!;
  expect(pair.run(800).hostLeases.node1).toMatchObject({ untilUs, reliedOn: { watchdogMs: 2000 } });
  pair.isDiskFull = () => false;
  expect(pair.run(10_000).hostLeases.node1?.reliedOn?.watchdogMs).toBe(9000);
});

it('makes a peer of release 1.0.0 wait for both countdowns, and reads its terms', () => {
  const terms: LeaseTerms = { witness: 'w', deadtimeMs: 5000, enforcement: { kind: 'watchdog', timeoutMs: 6000 } };
  const fields = termsFields(terms);
  const oldWaitMs = 1.1 * Number(fields['terms']!.split(' ')[1]) + 500;
  expect(oldWaitMs).toBeGreaterThanOrEqual(enforcementMs(terms.enforcement, 0));
  expect([decodeTerms(fields['terms']!, fields['watchdog']!), decodeTerms('5000 6000 w', '')]).toEqual([terms, terms]);
});

it('remembers across a restart of the daemon what it has promised while its disk was full', () => {
  const pair = pairWithWatchdogs(false);
  pair.isDiskFull = (node) => node === 'node1';
  pair.watchdogMs = 1000;
  pair.run(2000).network = () => false;
  expect(pair.restartDaemon('node1').run(100).hostLeases.node1?.reliedOn?.watchdogMs).toBe(1000);
});

it('promises no stricter watchdog until its own disk has the promise, which a boot would otherwise lose', () => {
  const pair = pairWithWatchdogs(false);
  const promisedToPeer = () => pair.members.node2.engine.lease.record.peerTerms?.enforcement;
  pair.isDiskFull = (node) => node === 'node1';
  pair.watchdogMs = 1000;
  pair.run(2000);
  expect(promisedToPeer()).toEqual({ kind: 'watchdog', timeoutMs: 2000 });
  pair.isDiskFull = () => false;
  pair.run(5000);
  expect(promisedToPeer()).toEqual({ kind: 'watchdog', timeoutMs: 1000 });
});

it('promises its watchdog again on a full disk, if a new daemon hears the peer before its agent host', () => {
  const pair = pairWithWatchdogs(false);
  pair.isDiskFull = (node) => node === 'node1';
  pair.hostReplyMs = 500;
  pair.restartDaemon('node1').run(5000);
  expect(pair.members.node2.engine.lease.record.peerTerms?.enforcement).toEqual({ kind: 'watchdog', timeoutMs: 2000 });
});
