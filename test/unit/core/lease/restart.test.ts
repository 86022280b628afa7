/** When a daemon that has inherited a lease claims the vote. */
import { describe, expect, it } from 'vitest';
import type { Name } from '../node/two-nodes.ts';
import { WitnessedPair } from './witnessed-pair.ts';

/** Announces a longer deadtime, as `heartbeat -R` does. */
function prepared(pair: WitnessedPair, name: Name): WitnessedPair {
  const peer = name === 'node1' ? 'node2' : 'node1';
  pair.reconfigure(name, { deadtimeMs: 6000 }).run(300);
  for (const each of [name, peer] as const) expect(pair.hostLeases[each]!.untilUs - pair.nowUs).toBeGreaterThan(6e6);
  return pair;
}

function expectUninterrupted({ holder, members, operations }: WitnessedPair): void {
  expect([holder, members.node1.running.size]).toEqual(['node1', 1]);
  expect(operations.filter((line) => !line.includes('announce'))).toEqual([]);
}

describe.each([
  ['with state', true],
  ['without state', false],
])('a restart with a witness %s', (_name, keepsState) => {
  const started = () => new WitnessedPair(keepsState).start();

  describe.each(['planned', 'after a crash'])('%s', (kind) => {
    function down(name: Name, forMs: number): WitnessedPair {
      const pair = kind === 'planned' ? prepared(started(), name) : started();
      pair.members[name].alive = false;
      return pair.run(forMs);
    }
    /** Longer than the lease and its enforcement. */
    const settleMs = kind === 'planned' ? 14_000 : 4000;

    it.each(['node1', 'node2'] as const)('of %s takes no vote beside a healthy peer', (name) => {
      const pair = down(name, 200).restartDaemon(name).run(2000);
      expect([...pair.members.node1.log, ...pair.members.node2.log].join()).not.toContain('witness-vote');
      expect(pair.protection(name)).toBe('PROTECTED protection-witness');
    });

    it.each([200, 3000])('of %i ms interrupts nothing if the standby then loses power', (downMs) => {
      for (const upMs of [1, 20]) {
        const pair = down('node2', downMs).restartDaemon('node2').run(upMs).powerOff('node2').run(settleMs);
        expectUninterrupted(pair);
      }
    });

    it.each([
      ['both directions', () => false],
      ['one direction', (from: Name) => from === 'node1'],
    ])("keeps the active node's lease if the link has failed in %s", (_how, network) => {
      for (const downMs of kind === 'planned' ? [0, 600, 3000, 5500] : [0, 600]) {
        const pair = down('node1', downMs);
        pair.network = network;
        pair.restartDaemon('node1').run(settleMs);
        expectUninterrupted(pair);
      }
    });

    it('lets the standby claim within a deadtime if the active node has failed', () => {
      const pair = down('node2', 200).powerOff('node1').restartDaemon('node2').run(1010);
      expect(pair.holder).toBe('node2');
      expect(pair.run(settleMs).members.node2.running.size).toBe(1);
    });
  });

  describe.each(['node1', 'node2'] as const)('of %s that is planned, and takes several deadtimes', (name) => {
    function restarted(): WitnessedPair {
      const pair = prepared(started(), name);
      pair.members[name].alive = false;
      return pair.run(3000).restartDaemon(name);
    }

    it('makes neither node take the vote', () => {
      const pair = restarted().run(3000);
      expect([...pair.members.node1.log, ...pair.members.node2.log].join()).not.toContain('witness-vote');
    });

    it.each([1, 3, 5, 20])('ends in a failover if the active node loses power %i ms later', (upMs) => {
      const pair = restarted().run(upMs).powerOff('node1').run(30_000);
      expect(pair.members.node2.running.size).toBe(1);
    });
  });

  it('lets the active node claim before a peer of release 1.0.0, which does not wait', () => {
    const pair = prepared(started(), 'node1');
    pair.members.node1.alive = false;
    pair.network = (from) => from === 'node1';
    expect(pair.run(3000).eraseSource('node1').restartDaemon('node1').run(1).holder).toBe('node1');
  });

  it('lets a survivor claim at once', () => {
    const pair = started().powerOff('node2').run(2000).restartDaemon('node1').run(5);
    expect(pair.members.node1.engine.lease.witness.vote).toBeDefined();
  });
});
