/** Tests which groups move when a network cable is pulled. */
import { describe, expect, it } from 'vitest';
import type { Cable } from '../../../../../src/core/network/cable.ts';
import type { NetworkReachability } from '../../../../../src/core/network/reachability.ts';
import { peerStatus } from '../../../../../src/core/node/cluster-events.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';

const reachability = (cable: Cable | 'unknown', missing: number[] = []): NetworkReachability => ({
  groups: [{ key: 'vip', device: 'eth0', cable, missing }],
  cutOff: [],
});

/** Returns a pair with both cables connected. `vip`, which has an address, runs on node1, and `web` on node2. */
function settled(autoFailback = true): TwoNodes {
  const pair = TwoNodes.settled({ autoFailback });
  return see(see(pair, 'node1', 'connected'), 'node2', 'connected').run(3000);
}

const see = (pair: TwoNodes, name: Name, cable: Cable | 'unknown'): TwoNodes =>
  pair.sendEvent(name, { type: 'network', reachability: reachability(cable) });

const alarms = (pair: TwoNodes, name: Name): string[] =>
  [...pair.members[name].engine.node.alarms.values()].map(({ problem }) => problem.code);

describe('a group whose device has lost its carrier', () => {
  it('goes to the peer after two seconds, alone, and never runs on both', () => {
    const pair = see(settled(), 'node1', 'lost').run(1900);
    expect(pair.states).toBe('running stopped | stopped running');
    pair.run(300);
    expect(pair.states).toBe('stopped stopped | running running');
    expect(pair.ranTwice).toEqual(new Set());
    expect(alarms(pair, 'node1')).toEqual([]);
  });

  it('stays when the carrier is back in time, and the time counts from the last loss', () => {
    const pair = settled();
    for (let turn = 0; turn < 5; turn++) {
      see(pair, 'node1', 'lost').run(1500);
      see(pair, 'node1', 'connected').run(100);
    }
    expect(pair.operations).toEqual([]);
  });

  it('fails back once the carrier has been stable, and only with auto_failback', () => {
    const pair = see(settled(), 'node1', 'lost').run(2500);
    see(pair, 'node1', 'connected').run(1500);
    expect(pair.states).toBe('stopped stopped | running running');
    // A loose plug.
    see(pair, 'node1', 'lost').run(100);
    see(pair, 'node1', 'connected').run(1500);
    expect(pair.states).toBe('stopped stopped | running running');
    pair.run(1000);
    expect(pair.states).toBe('running stopped | stopped running');
    const off = see(settled(false), 'node1', 'lost').run(2500);
    see(off, 'node1', 'connected').run(10_000);
    expect(off.states).toBe('stopped stopped | running running');
  });

  it('stays when both nodes have lost their carrier, with an alarm that it is unreachable', () => {
    const pair = see(see(settled(), 'node2', 'lost'), 'node1', 'lost').run(10_000);
    expect(pair.operations).toEqual([]);
    expect(alarms(pair, 'node1')).toEqual(['address-unreachable']);
    see(pair, 'node2', 'connected').run(1900);
    expect(pair.states).toBe('running stopped | stopped running');
    pair.run(400);
    expect(pair.states).toBe('stopped stopped | running running');
    expect(alarms(pair, 'node1')).toEqual([]);
  });

  it('stays unless the peer reports that clients can reach it there', () => {
    const pair = see(see(settled(), 'node2', 'unknown'), 'node1', 'lost').run(10_000);
    expect(pair.operations).toEqual([]);
  });

  it('is not returned to a node whose own cable is disconnected', () => {
    const pair = see(settled(), 'node1', 'lost').run(2500).crash('node1').run(2000);
    pair.restartDaemon('node1');
    see(pair, 'node1', 'lost').run(10_000);
    expect(pair.states).toBe('stopped stopped | running running');
    see(pair, 'node1', 'connected').run(5000);
    expect(pair.states).toBe('running stopped | stopped running');
  });
});

describe('a node without any carrier', () => {
  const cutOff = (devices: string[]): NetworkReachability => ({
    ...reachability(devices.length > 0 ? 'lost' : 'connected'),
    cutOff: devices,
  });

  it('takes nothing over, and after a return only once the peer has had time to be heard', () => {
    const pair = settled().sendEvent('node2', { type: 'network', reachability: cutOff(['eth0', 'eth1']) });
    pair.crash('node1').run(20_000);
    expect(peerStatus(pair.members.node2.engine.node)).toBe('dead');
    expect(pair.states.split(' | ')[1]).toBe('stopped running');
    expect(alarms(pair, 'node2')).toContain('no-carrier');
    pair.sendEvent('node2', { type: 'network', reachability: cutOff([]) }).run(500);
    expect(pair.states.split(' | ')[1]).toBe('stopped running');
    pair.run(200);
    expect(pair.states.split(' | ')[1]).toBe('running running');
    expect(alarms(pair, 'node2')).not.toContain('no-carrier');
  });
});

describe('an address that somebody removed', () => {
  const gone = { type: 'network', reachability: reachability('connected', [0]) } as const;

  it('is restored, and the later resources of its group keep running', () => {
    const pair = settled();
    pair.members.node1.running.delete('vip#0');
    pair.sendEvent('node1', gone).run(500);
    expect(pair.operations).toEqual(['node1 start vip#0']);
    expect(pair.states).toBe('running stopped | stopped running');
  });

  it('is checked first, and not restarted if it is present', () => {
    expect(settled().sendEvent('node1', gone).run(500).operations).toEqual([]);
  });
});
