/** Tests when a daemon must not start resources on what the previous daemon knew about the peer. */
import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { fencesUnheardPeer } from '../../../../../src/core/node/fencing/unheard-peer.ts';
import { TwoNodes } from '../two-nodes.ts';
import { fencing, lastProof, type Pair, pairWith } from './fenced-pair.ts';

function storedOf(pair: Pair) {
  const line = pair.records.findLast((record) => record.startsWith('node1 peer-contact.json '));
  const { contact: peerContact, departure } = JSON.parse(line?.split(' ')[2] ?? '{}');
  return { peerContact, departure, storedPeerGeneration: 100 };
}

/** Stops and starts the service of node1. The new process begins after `downMs`, and boots `startupMs` later. */
function restart(pair: Pair, { downMs = 10, startupMs = 0 } = {}): Pair {
  pair.sendEvent('node1', { type: 'stopRequested' }).run(100);
  const end = { kind: 'stop', atUs: pair.nowUs } as const;
  pair.members.node1.alive = false;
  const predecessor = { beganUs: pair.members.node1.engine.node.bootUs, end, followedUs: pair.run(downMs).nowUs };
  const stored = { ...storedOf(pair.run(startupMs)), predecessor };
  return pair.restartDaemon('node1', { lastBeatUs: 0 }, lastProof(pair, 'node1'), stored).run(3000);
}

const ownStates = (pair: Pair): string | undefined => pair.states.split(' | ')[0];

describe.each(['has shut down', 'was confirmed off'] as const)('a node whose peer %s', (how) => {
  function leaveAlone(pair: Pair): Pair {
    pair.members.node1.engine.node.fencing.storedPeerGeneration = 0;
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 20 });
    pair.power = () => 'on';
    if (how === 'has shut down') pair.sendEvent('node2', { type: 'stopRequested' }).run(1000).crash('node2');
    else pair.crash('node2').run(1000).command('node1', { verb: 'confirmOff', node: 'node2', force: 'unplugged' });
    expect(ownStates(pair.run(1000))).toBe('running running');
    return pair;
  }

  it('serves after each of several restarts, also on a slow machine', () => {
    const pair = restart(restart(leaveAlone(pairWith())), { startupMs: 10_000 });
    expect(ownStates(pair)).toBe('running running');
  });

  it('waits if the new process was held up for long before it could listen', () => {
    expect(ownStates(restart(leaveAlone(pairWith()), { startupMs: 60_000 }))).toBe('stopped stopped');
  });

  it('waits if the previous daemon had rejected the record, but could not erase it', () => {
    const pair = leaveAlone(pairWith());
    const written = pair.records.length;
    restart(pair, { downMs: 60_000 }).records.length = written;
    expect(ownStates(restart(pair))).toBe('stopped stopped');
  });

  it('waits if the previous daemon had rejected the record, and crashed before it could erase it', () => {
    const pair = leaveAlone(pairWith());
    const written = pair.records.length;
    restart(pair, { downMs: 60_000 }).records.length = written;
    const beganUs = pair.members.node1.engine.node.bootUs;
    const predecessor = { beganUs, end: { kind: 'crash' }, followedUs: pair.nowUs } as const;
    pair.restartDaemon('node1', { lastBeatUs: pair.nowUs }, lastProof(pair, 'node1'), {
      ...storedOf(pair),
      predecessor,
    });
    expect(ownStates(pair.run(3000))).toBe('stopped stopped');
  });

  /** `keys` are the nodes with access to the disks. */
  function aloneOnStorage(): { readonly pair: Pair; readonly keys: Set<string> } {
    const storage: FencingSettings = {
      ...fencing,
      waitForAll: false,
      devices: [{ name: 'scsi', type: 'fence_x', cutsOnlyStorage: true }],
      ownDevices: [{ name: 'scsi', type: 'fence_x', isStorage: true, version: '1' }],
    };
    const pair = new TwoNodes({ fencing: storage });
    const keys = new Set<string>();
    pair.ownDevice = (node, action) => {
      if (action === 'on') keys.add(node);
      return keys.has(node) ? 'open' : 'cut';
    };
    leaveAlone(pair.boot('node1', 'node2').run(1000)).network = () => false;
    return { pair, keys };
  }

  it('serves as soon as its storage device shows that it still has access', () => {
    const { pair } = aloneOnStorage();
    const { ownDevice } = pair;
    pair.ownDevice = (node, action) => (action === 'status' ? 'failed' : ownDevice(node, action));
    expect(ownStates(restart(pair))).not.toBe('running running');
    pair.ownDevice = ownDevice;
    expect(ownStates(pair.run(5000))).toBe('running running');
  });

  it('does not unfence itself if the peer has booted behind a partition and taken the storage', () => {
    const { pair, keys } = aloneOnStorage();
    pair.device = (_, { target }) => {
      keys.delete(target);
      return { kills: false, says: 'confirmed', afterMs: 20 };
    };
    pair.restore('node2', 101).run(10_000);
    expect([...keys]).toEqual(['node2']);
    expect([restart(pair).states, ...keys]).toEqual(['stopped stopped | running running', 'node2']);
  });
});

it('gains no right to fence from a restart, if a device has only found the peer off', () => {
  const pair = new TwoNodes({ fencing });
  pair.power = () => 'off';
  expect(ownStates(restart(pair.boot('node1').run(10_000)))).toBe('running running');
  expect(fencesUnheardPeer(pair.members.node1.engine.node)).toBe(false);
});
