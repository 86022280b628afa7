/** Tests with two engines when a pair falls back on its fence devices, and what holds while that is half done. */
import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../src/core/node/fencing/settings.ts';
import { quorumOf } from '../../../../src/core/node/quorum.ts';
import type { NodeOptions } from '../../../../src/core/node/settings.ts';
import { noDevices, WitnessedPair } from './witnessed-pair.ts';

const { isWitnessOnly: _isWitnessOnly, ...timeouts } = noDevices;
const strip = { name: 'strip', type: 'fence_apc', hasPowerQuery: true } as const;
const fencing: FencingSettings = { ...timeouts, devices: [strip], probeIntervalMs: 2000 };
const names = ['node1', 'node2'] as const;

const pairWith = (changes: Partial<NodeOptions> = {}): WitnessedPair =>
  new WitnessedPair(true, { fencing, keepaliveMs: 250, ...changes }).start();
const bound = ({ hostLeases }: WitnessedPair): string[] => names.filter((name) => hostLeases[name] !== undefined);
const serving = ({ members }: WitnessedPair): string[] =>
  names.filter((name) => members[name].alive && members[name].running.size > 0);

function withWitness(pair: WitnessedPair, isReachable: boolean, forMs = 14_000): WitnessedPair {
  pair.reachesWitness = () => isReachable;
  return pair.run(forMs);
}

function bootedWithoutWitness(cutOff: readonly (typeof names)[number][]): WitnessedPair {
  const pair = pairWith();
  for (const name of cutOff) pair.powerOff(name);
  pair.run(8000);
  pair.reachesWitness = (name) => !cutOff.includes(name);
  for (const name of cutOff) pair.powerOn(name);
  return pair.run(15_000);
}

describe('a pair falls back after a boot', () => {
  it('if the host does not reach the witness for half a minute', () => {
    expect(bound(bootedWithoutWitness(['node2']).run(25_000))).toEqual([]);
  });

  it('as soon as usual if neither host reaches the witness', () => {
    expect(bound(bootedWithoutWitness(names))).toEqual([]);
  });
});

describe('a pair keeps its leases', () => {
  it('through a short outage of the witness', () => {
    expect(bound(withWitness(withWitness(pairWith(), false, 4000), true, 7000))).toEqual(names);
  });

  it('while a host that has booted is slow to reach the witness', () => {
    const pair = bootedWithoutWitness(['node2']).run(10_000);
    expect(bound(pair)).toEqual(names);
    expect(bound(withWitness(pair, true, 30_000))).toEqual(names);
  });

  it('if the witness returns together with the links', () => {
    const pair = pairWith();
    pair.network = () => false;
    withWitness(pair, false);
    pair.network = () => true;
    expect(bound(withWitness(pair, true, 5000))).toEqual(names);
  });

  it.each<[string, (pair: WitnessedPair) => unknown]>([
    ['one node has no device', (pair) => pair.reconfigure('node2', { fencing: noDevices })],
    ['no device answers', (pair) => Object.assign(pair, { answers: () => false })],
    ['a device watches the wrong outlet', (pair) => Object.assign(pair, { power: () => 'off' })],
    [
      'a device only cuts the storage off',
      (pair) => pair.reconfigure('node2', { fencing: { ...fencing, devices: [{ ...strip, cutsOnlyStorage: true }] } }),
    ],
  ])('if %s', (_, change) => {
    const pair = pairWith({ fencing: { ...fencing, probeIntervalMs: 0 } });
    change(pair);
    // The nodes forget what they know about a changed device.
    for (const name of names) {
      const own = pair.members[name].engine.node.options.fencing!;
      pair.reconfigure(name, { fencing: { ...own, devices: own.devices.map((each) => ({ ...each, isNew: true })) } });
    }
    for (let ms = 0; ms < 14_000; ms += 2) expect(bound(withWitness(pair, false, 2)).length).toBe(2);
  });
});

describe('a pair that has fallen back', () => {
  it('takes leases again when a node loses its device, and the active node then survives the standby', () => {
    const pair = withWitness(pairWith(), false);
    expect(bound(pair)).toEqual([]);
    pair.reconfigure('node2', { fencing: noDevices }).run(2000);
    expect(bound(pair)).toEqual(names);
    expect(serving(pair.powerOff('node2').run(5000))).toEqual(['node1']);
  });

  it('takes nothing over and stops nothing if the devices are removed during a split', () => {
    const pair = withWitness(pairWith(), false);
    pair.network = () => false;
    pair.run(100);
    for (const name of names) pair.reconfigure(name, { fencing: noDevices });
    expect(serving(pair.run(10_000))).toEqual(['node1']);
  });

  it('returns to the witness only when the agent hosts have reported the end of the former leases', () => {
    const pair = pairWith();
    pair.hostReplyMs = 25_000;
    expect(bound(withWitness(withWitness(pair, false), true))).toEqual([]);
    expect(bound(pair.run(10_000))).toEqual(names);
  });

  it('keeps quorum with one node despite two_node off', () => {
    const pair = withWitness(pairWith({ isTwoNode: false }), false)
      .powerOff('node1')
      .run(5000);
    expect(quorumOf(pair.members.node2.engine.node).isQuorate).toBe(true);
  });
});

describe('a node whose peer cannot store the withdrawal of its terms', () => {
  function halfDone(failing: string, cutOff: readonly string[] = names): WitnessedPair {
    const pair = pairWith();
    pair.reachesWitness = (name) => !cutOff.includes(name);
    pair.run(5000);
    pair.isDiskFull = (name) => name === failing;
    return pair.run(9000);
  }

  it('stays bound, and both nodes report that', () => {
    const pair = halfDone('node2');
    expect(bound(pair)).toEqual(['node1']);
    for (const name of names) expect(pair.protection(name)).toBe('CANNOT FAIL OVER protection-witness-changing');
  });

  it('keeps the ceded vote, and stays bound after it has fenced the peer', () => {
    const pair = halfDone('node2').powerOff('node2').run(8000);
    expect([serving(pair), bound(pair)]).toEqual([['node1'], ['node1']]);
  });

  it('observes the fence delay although it has the vote', () => {
    const pair = halfDone('node1', ['node1']);
    const fencers: string[] = [];
    pair.device = (name) => {
      fencers.push(name);
      return { kills: true, says: 'confirmed', afterMs: 700 };
    };
    pair.network = () => false;
    expect([serving(pair.run(8000)), fencers]).toEqual([['node1'], ['node1']]);
  });
});
