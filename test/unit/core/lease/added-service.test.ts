/** Tests that a node starts no service while its peer could take over at the end of the address lifetimes. */
import { describe, expect, it } from 'vitest';
import { vip, web } from '../node/lone-node.ts';
import { address, WitnessedPair } from './witnessed-pair.ts';

function splitPair(keepsState: boolean): WitnessedPair {
  const pair = new WitnessedPair(keepsState).start();
  pair.network = () => false;
  return pair.run(10_000);
}

function rejoin(pair: WitnessedPair): WitnessedPair {
  pair.network = () => true;
  return pair.run(10_000);
}

const running = ({ members }: WitnessedPair): number => members.node1.running.size;
const isAlarmed = ({ members }: WitnessedPair): boolean => members.node1.engine.node.alarms.has('lease-only-addresses');

describe.each([
  ['a running group', [vip]],
  ['a new group', [address, { ...web, owner: address.owner }]],
])('a service that is added to a pair of addresses, in %s,', (_name, groups) => {
  const add = (pair: WitnessedPair): WitnessedPair => pair.reconfigure('node1', { groups }).run(5000);

  it('waits for the peer under a vote that the peer can win, and the address stays', () => {
    const pair = add(splitPair(false));
    expect([running(pair), isAlarmed(pair)]).toEqual([1, true]);
    rejoin(pair.reconfigure('node2', { groups }));
    expect([running(pair), isAlarmed(pair)]).toEqual([2, false]);
  });

  it('waits after a restart of the daemon too', () => {
    expect(running(add(splitPair(false).restartDaemon('node1')).run(10_000))).toBe(1);
  });

  it('starts when the peer is confirmed to be off', () => {
    const pair = add(splitPair(false).powerOff('node2'));
    pair.command('node1', { verb: 'confirmOff', node: 'node2' }).run(5000);
    expect([running(pair), isAlarmed(pair)]).toEqual([2, false]);
  });

  it('starts under a lasting vote, which the node keeps until the peer has stored the new terms', () => {
    const pair = add(splitPair(true));
    expect([running(pair), isAlarmed(pair)]).toEqual([2, false]);
    pair.isDiskFull = (node) => node === 'node2';
    expect([running(rejoin(pair)), pair.holder]).toEqual([2, 'node1']);
    pair.isDiskFull = () => false;
    expect(pair.run(5000).holder).toBe('nobody');
  });

  it('waits for the disk of a peer that is online', () => {
    const pair = new WitnessedPair(true).start();
    pair.isDiskFull = (node) => node === 'node2';
    expect(running(add(pair.reconfigure('node2', { groups })))).toBe(1);
    pair.isDiskFull = () => false;
    expect(running(pair.run(5000))).toBe(2);
  });

  it('starts without an alarm in a healthy pair', () => {
    const pair = add(new WitnessedPair(false).start().reconfigure('node2', { groups }));
    expect(running(pair)).toBe(2);
    expect(pair.members.node1.log.join()).not.toContain('lease-only-addresses');
  });
});
