/** Tests storage fencing: when a node unfences itself, and what a node does that was fenced and keeps running. */

import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import type { NodeOptions } from '../../../../../src/core/node/settings.ts';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { awaitsUnfencing } from '../../../../../src/core/node/storage-access.ts';
import { nodeOptions, vip, web } from '../lone-node.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';
import { fencing } from './fenced-pair.ts';

const settingsFor = (version = '1', isStorage = true): FencingSettings => ({
  ...fencing,
  delayMs: 1000,
  devices: [{ name: 'scsi', type: 'fence_x', ...(isStorage ? { cutsOnlyStorage: true } : {}) }],
  ownDevices: [{ name: 'scsi', type: 'fence_x', isStorage, version }],
});

/** A pair that is not booted yet, on disks where `keys` are the nodes with access. node1 owns all groups. */
function storagePair(changes: Partial<NodeOptions> = {}) {
  const options = { fencing: settingsFor(), groups: [vip, { ...web, owner: vip.owner }], ...changes };
  const pair = new TwoNodes(options);
  const keys = new Set<string>();
  const broken = new Set<Name>();
  const calls: string[] = [];
  pair.ownDevice = (node, action) => {
    if (action === 'identify') return 'storage';
    if (action === 'on') {
      calls.push(`${node} on`);
      if (broken.has(node)) return 'failed';
      keys.add(node);
    }
    return keys.has(node) ? 'open' : 'cut';
  };
  pair.device = (_, { target, action }) => {
    calls.push(`${target} ${action}`);
    keys.delete(target);
    return { kills: false, says: 'confirmed', afterMs: 20 };
  };
  const { outcome } = pair;
  pair.outcome = (node, operation) => {
    if (operation.group === 'web') calls.push(`${node} ${operation.action}`);
    return outcome(node, operation);
  };
  const callsOn = (node: Name): string[] => calls.filter((call) => call.startsWith(node)).map((call) => call.slice(6));
  const verdict = (node: Name): string => protectionOf(pair.members[node].engine.node).code;
  const alarms = (node: Name): string[] => [...pair.members[node].engine.node.alarms.keys()];
  const boot = (): TwoNodes => pair.boot('node1', 'node2').run(1000);
  return { pair, keys, broken, options, callsOn, verdict, alarms, boot };
}

describe('a node unfences itself', () => {
  it.each([true, false])('before it probes or starts a service (known without metadata: %s)', (isStorage) => {
    const { boot, callsOn } = storagePair({ fencing: settingsFor('1', isStorage) });
    boot();
    expect([callsOn('node1'), callsOn('node2')]).toEqual([
      ['on', 'status', 'start'],
      ['on', 'status'],
    ]);
  });

  it('never, if the metadata show a power device', () => {
    const { pair, boot, callsOn, verdict } = storagePair({ fencing: settingsFor('1', false) });
    pair.ownDevice = (_, action) => (action === 'identify' ? 'power' : 'failed');
    boot();
    expect([callsOn('node1'), verdict('node1')]).toEqual([['status', 'start'], 'protection-fenced']);
  });

  it('as soon as an agent that had not answered turns out to fence storage', () => {
    const { pair, boot, keys } = storagePair({ fencing: settingsFor('1', false) });
    const { ownDevice } = pair;
    pair.ownDevice = () => 'failed';
    expect(boot().states).toBe('running running | stopped stopped');
    pair.ownDevice = ownDevice;
    pair.run(21_000);
    expect(keys.size).toBe(2);
  });

  it('but a takeover never waits for the metadata of a changed device', () => {
    const { pair, boot, options } = storagePair({ fencing: settingsFor('1', false) });
    pair.ownDevice = () => 'power';
    boot().crash('node1');
    pair.ownDevice = () => 'never';
    const settings = nodeOptions('node2', { ...options, fencing: settingsFor('2', false) });
    expect(pair.sendEvent('node2', { type: 'reconfigure', settings }).run(2000).states).toContain('| running running');
  });

  it('not while it is alone, even if the peer has no access either, until an operator confirms', () => {
    const { pair, callsOn } = storagePair({ fencing: { ...settingsFor(), waitForAll: false } });
    expect(pair.boot('node1').run(30_000).operations).toEqual([]);
    expect(callsOn('node1')).toEqual([]);
    pair.command('node1', { verb: 'confirmOff', node: 'node2' }).run(200);
    expect(callsOn('node1')).toEqual(['on', 'status', 'start']);
  });

  it('again when the parameters change, and only then', () => {
    const { pair, boot, callsOn, options } = storagePair();
    boot();
    for (const version of ['1', '2', '2']) {
      const settings = nodeOptions('node1', { ...options, fencing: settingsFor(version) });
      pair.sendEvent('node1', { type: 'reconfigure', settings }).run(100);
    }
    expect(callsOn('node1')).toEqual(['on', 'status', 'start', 'on']);
  });

  it('and can stop while it still waits to', () => {
    const { pair } = storagePair();
    pair.boot('node1').run(1000).sendEvent('node1', { type: 'stopRequested' }).run(1000);
    expect(pair.stage('node1')).toBe('left');
  });
});

describe('a failed unfencing', () => {
  it('blocks the starts on that node, is reported by both, and is repeated', () => {
    const { pair, broken, boot, verdict, alarms } = storagePair();
    broken.add('node1');
    expect(boot().operations).toEqual([]);
    expect([verdict('node1'), verdict('node2')]).toEqual(Array(2).fill('protection-fence-not-unfenced'));
    expect(alarms('node1')).toEqual(['unfencing-failed scsi']);
    broken.clear();
    expect([pair.run(5000).states, alarms('node1')]).toEqual(['running running | stopped stopped', []]);
  });

  it('does not block the peer', () => {
    const { broken, boot } = storagePair();
    broken.add('node2');
    expect(boot().states).toBe('running running | stopped stopped');
  });

  it('holds a failback up', () => {
    const { pair, broken, boot } = storagePair({ autoFailback: true });
    boot().crash('node1').run(3000);
    broken.add('node1');
    pair.timeline.length = 0;
    expect(pair.restartDaemon('node1').run(3000).operations).toEqual([]);
    broken.clear();
    expect(pair.run(6000).states).toBe('running running | stopped stopped');
  });
});

describe('a node that was fenced and keeps running', () => {
  it('releases everything in a lasting split, stays fenced, and rejoins when the split ends', () => {
    const { pair, boot, keys, verdict, alarms } = storagePair({ groups: [vip, web] });
    boot();
    const { device } = pair;
    pair.device = (node, effect) =>
      node === 'node2' ? device(node, effect) : { kills: false, says: 'failed', afterMs: 1 };
    pair.network = () => false;
    expect([pair.run(30_000).states, [...keys]]).toEqual(['stopped stopped | running running', ['node2']]);
    expect(alarms('node1')).toContain('fenced-from-storage');
    expect(verdict('node2')).toBe('protection-peer-cut-off');
    pair.network = () => true;
    pair.run(2000);
    expect([keys.size, alarms('node1'), alarms('node2')]).toEqual([2, [], []]);
  });

  it('does not make the peer distrust its device', () => {
    const { pair, boot, keys, verdict, alarms, callsOn } = storagePair();
    boot().command('node2', { verb: 'fence', node: 'node1', action: 'reset' }).run(3000);
    expect(callsOn('node1')).toEqual(['on', 'status', 'start', 'off', 'stop', 'on', 'start']);
    expect([[...pair.ranTwice], keys.size]).toEqual([[], 2]);
    expect([alarms('node1'), alarms('node2'), verdict('node2')]).toEqual([[], [], 'protection-storage-not-addresses']);
  });

  it('stays fenced and out of the cluster while a stop has failed', () => {
    const { pair, boot, keys } = storagePair();
    boot();
    const { outcome } = pair;
    pair.outcome = (node, operation) =>
      node === 'node1' && operation.group === 'web' && operation.action === 'stop'
        ? 'failed'
        : outcome(node, operation);
    pair.command('node2', { verb: 'fence', node: 'node1', action: 'off' }).run(20_000);
    expect([pair.states, [...keys]]).toEqual(['stopped stopFailed | running running', ['node2']]);
    pair.outcome = outcome;
    pair.command('node1', { verb: 'cleanup' }).run(3000);
    expect([pair.states, keys.size]).toEqual(['stopped stopped | running running', 2]);
  });

  it('is taken over from only at the end of its lease, if the pair has a witness', () => {
    const { pair, boot, keys } = storagePair();
    const view = {
      isValid: true,
      hasVote: true,
      canCede: false,
      ability: 'watchdog',
      peerAbility: 'outvoted',
    } as const;
    boot().crash('node1').sendEvent('node2', { type: 'lease', view }).run(3000);
    expect([pair.members.node2.running.size, [...keys]]).toEqual([0, ['node2']]);
    pair.sendEvent('node2', { type: 'lease', view: { ...view, peerEndedBy: 'watchdog' } }).run(100);
    expect(pair.states).toContain('| running running');
  });

  it('starts nothing if the nodes have cut each other off', () => {
    const { pair, boot } = storagePair({ groups: [vip, web], fencing: { ...settingsFor(), delayMs: 0 } });
    boot();
    pair.network = () => false;
    pair.run(5000);
    expect([pair.states, [...pair.ranTwice]]).toEqual(['stopped stopped | stopped stopped', []]);
  });
});

it('calls a pair with storage fencing PROTECTED only if it runs no address', () => {
  const states = [[web], [vip, web]].map(
    (groups) => protectionOf(storagePair({ groups }).boot().members.node1.engine.node).state,
  );
  expect(states).toEqual(['PROTECTED', 'UNPROTECTED']);
});

it.each([true, false])(
  'after a failed unfencing with stonith-enabled=%s, a start waits only if that is true',
  (requiresFencing) => {
    const { pair, broken } = storagePair();
    broken.add('node1');
    const { node } = pair.boot('node1').boot('node2').run(500).members.node1.engine;
    const crm = { digest: '', resources: [], requiresFencing, isStartFailureFatal: true };
    expect(awaitsUnfencing({ ...node, options: { ...node.options, crm } }, 'web')).toBe(requiresFencing);
  },
);

it('a node with a power device knows that the storage device of its peer protects no address', () => {
  const { pair, verdict } = storagePair();
  const { node } = pair.boot('node1').boot('node2').run(500).members.node1.engine;
  const settings = { ...node.options, fencing: { ...settingsFor(), devices: fencing.devices } };
  pair.sendEvent('node1', { type: 'reconfigure', settings }).run(500);
  expect(verdict('node1')).toBe('protection-storage-not-addresses');
});
