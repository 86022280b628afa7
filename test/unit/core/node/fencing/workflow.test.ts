/** Tests fencing between two complete engines: which node is fenced, when, and which starts that permits. */
import { describe, expect, it } from 'vitest';
import { healthOf } from '../../../../../src/core/node/fencing/fencing-state.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { templateOf } from '../../../../../src/messages/catalogue.ts';
import { LoneNode } from '../lone-node.ts';
import { evidenceOf, fencing, hasLogged, lastProof, type Pair, pairWith } from './fenced-pair.ts';

const twoDevices: FencingSettings = {
  ...fencing,
  devices: [
    { name: 'ipmi', type: 'external/ipmi' },
    { name: 'pdu', type: 'fence_apc' },
  ],
};

const starts = (pair: Pair): string[] => pair.operations.filter((deed) => deed.includes(' start '));
const fences = (pair: Pair): string[] => pair.operations.filter((deed) => deed.includes(' fence '));

describe('a peer that falls silent', () => {
  it('is fenced before anything of it is started', () => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    expect(pair.operations).toEqual(['node1 fence node2 with ipmi', 'node1 start web#0']);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced', device: 'ipmi', action: 'reset' });
    expect(pair.states.split(' | ')[0]).toBe('running running');
  });

  it('is fenced even where it held nothing: it is about to do the same to us', () => {
    const pair = pairWith();
    pair.command('node2', { verb: 'standby', scope: 'all' }).run(500);
    pair.timeline.length = 0;
    pair.crash('node2').run(1000);
    expect(pair.operations).toEqual(['node1 fence node2 with ipmi']);
  });

  it('is not fenced after a clean shutdown', () => {
    const pair = pairWith();
    pair.sendEvent('node2', { type: 'stopRequested' }).run(2000);
    expect(fences(pair)).toEqual([]);
    expect(starts(pair)).toEqual(['node1 start web#0']);
  });

  it('is not fenced any more when it is heard again before the first attempt', () => {
    const pair = pairWith({ delayMs: 500 });
    pair.network = () => false;
    pair.run(400);
    pair.network = () => true;
    pair.run(2000);
    // node1 made its attempt at once, and the device below would have powered node2 off.
    expect(fences(pair)).toEqual(['node1 fence node2 with ipmi']);
  });
});

describe.each(['failed', 'unknown', 'never'] as const)('a device whose answer is "%s"', (says) => {
  it('permits no start and is retried with growing pauses, until the takeover proceeds by itself (L6, S8)', () => {
    const pair = pairWith({ timeoutMs: 1000 });
    pair.device = () => ({ kills: true, says, afterMs: 20 });
    pair.crash('node2').run(40_000);
    expect(starts(pair)).toEqual([]);
    const attempts = fences(pair).length;
    expect(attempts).toBeGreaterThan(3);
    expect(attempts).toBeLessThan(9);
    expect(pair.members.node1.engine.node.alarms.has('fencing-failed')).toBe(true);
    pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 20 });
    pair.run(40_000);
    expect(starts(pair)).toEqual(['node1 start web#0']);
    expect(pair.members.node1.engine.node.alarms.has('fencing-failed')).toBe(false);
  });
});

describe('several devices', () => {
  it('are tried one after the other without a pause, then again after one', () => {
    const pair = pairWith(twoDevices);
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 20 });
    pair.crash('node2').run(2000);
    expect(fences(pair).map((deed) => deed.split(' ').at(-1))).toEqual(['ipmi', 'pdu', 'ipmi', 'pdu']);
  });

  it('one success is enough', () => {
    const pair = pairWith(twoDevices);
    pair.device = (_node, { device }) => ({
      kills: true,
      says: device === 'pdu' ? 'confirmed' : 'failed',
      afterMs: 20,
    });
    pair.crash('node2').run(1000);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced', device: 'pdu' });
  });
});

describe('no device of this node reaches the peer', () => {
  it('nothing is started before an operator has confirmed that it is off', () => {
    const pair = pairWith({ devices: [] });
    pair.crash('node2').run(5000);
    expect(starts(pair)).toEqual([]);
    expect(pair.members.node1.engine.node.alarms.has('fencing-no-device')).toBe(true);
    pair.command('node1', { verb: 'confirmOff', node: 'node2' }).run(500);
    expect(starts(pair)).toEqual(['node1 start web#0']);
    expect(evidenceOf(pair, 'node1', 'web')).toEqual({ kind: 'operator', who: 'root' });
  });
});

describe('a partition', () => {
  const cut = (pair: Pair): Pair => {
    pair.network = () => false;
    return pair;
  };

  it('is survived by the node that held more groups, because the peer delays its attempt (S5)', () => {
    const pair = pairWith({ delayMs: 200 });
    pair.command('node1', { verb: 'standby', scope: 'all' }).run(500);
    pair.timeline.length = 0;
    cut(pair).run(2000);
    expect(pair.operations).toEqual(['node2 fence node1 with ipmi']);
    expect([...pair.ranTwice]).toEqual([]);
  });

  it('with equal numbers of groups lets the lower name fence first', () => {
    const pair = pairWith({ delayMs: 200 });
    cut(pair).run(2000);
    expect(fences(pair)).toEqual(['node1 fence node2 with ipmi']);
    expect(pair.states.split(' | ')[0]).toBe('running running');
  });

  it('powers both nodes off if neither delays its attempt', () => {
    const pair = pairWith({ delayMs: 0 });
    cut(pair).run(2000);
    expect(fences(pair)).toHaveLength(2);
    expect(pair.members.node1.alive || pair.members.node2.alive).toBe(false);
  });

  it('that recurs while the device is still busy waits only until the device is free', () => {
    const pair = pairWith({ delayMs: 60_000 });
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 1200 });
    cut(pair).run(400);
    pair.network = () => true;
    pair.run(300);
    cut(pair).run(2000);
    const struck = pair.timeline.filter((line) => line.includes('fence')).map((line) => Number(line.split(' ')[0]));
    expect(struck[1]! - struck[0]!).toBeLessThan(1300);
  });

  it('that ends during an attempt makes its success void', () => {
    const pair = pairWith({ delayMs: 5000 });
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 1000 });
    cut(pair).run(600);
    pair.network = () => true;
    pair.run(3000);
    expect(starts(pair)).toEqual([]);
    expect(hasLogged(pair, 'node1', 'fence-late-result')).toBe(true);
    expect(pair.states).toBe('running stopped | stopped running');
  });
});

describe('a device that gives a false confirmation', () => {
  it('the surviving target releases its groups as soon as it learns of it, and rejoins as a new incarnation', () => {
    const pair = pairWith({ delayMs: 5000 });
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 20 });
    pair.network = () => false;
    pair.run(1500);
    expect([...pair.ranTwice]).toEqual(['web#0']);
    pair.network = () => true;
    pair.run(200);
    expect(hasLogged(pair, 'node2', 'fenced-but-alive')).toBe(true);
    expect(hasLogged(pair, 'node1', 'fenced-peer-heard')).toBe(true);
    pair.run(3000);
    expect(pair.members.node2.generation).toBe(101);
    expect(pair.states).toBe('running running | stopped stopped');
  });

  it('a target that held nothing learns of it too', () => {
    const pair = pairWith({ delayMs: 5000 });
    pair.command('node2', { verb: 'standby', scope: 'all' }).run(500);
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 20 });
    pair.network = () => false;
    pair.run(1500);
    pair.network = () => true;
    pair.run(3000);
    expect(hasLogged(pair, 'node2', 'fenced-but-alive')).toBe(true);
    expect(pair.members.node1.engine.node.peer.presence).toBe('up');
  });

  it('a machine that replaces the fenced one is heard, whatever its generation', () => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    const { node } = pair.members.node1.engine;
    const { linkViewVersion } = node.peer;
    const uuid = '33'.repeat(16);
    const peer = node.options.peer;
    pair.sendEvent('node1', { type: 'peerHeard', node: peer, uuid, generation: 7, returning: false, linkViewVersion });
    expect(node.peer.presence).toBe('up');
    expect(node.fencing.proof).toBeUndefined();
  });

  it('late packets of a peer that is really off change nothing', () => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    const { node } = pair.members.node1.engine;
    const { generation, uuid, linkViewVersion } = node.peer;
    pair.sendEvent('node1', {
      type: 'peerHeard',
      node: node.options.peer,
      uuid,
      generation,
      returning: true,
      linkViewVersion: linkViewVersion + 1,
    });
    expect(node.peer.presence).toBe('silent');
    expect(node.alarms.has('fenced-peer-heard')).toBe(true);
  });
});

/** Returns a pair in which node1 has booted alone, while node2 has power but is not heard. */
function booted(): Pair {
  const pair = pairWith({}, 'off');
  pair.power = () => 'on';
  return pair.boot('node1');
}

describe('after a boot (S7)', () => {
  it('a node that never sees its peer neither fences nor starts', () => {
    const pair = booted().run(60_000);
    expect(pair.operations).toEqual([]);
    expect(pair.members.node1.engine.node.alarms.has('waiting-for-peer')).toBe(true);
  });

  it('it goes on as soon as the peer is there', () => {
    const pair = booted().run(60_000);
    pair.boot('node2').run(1000);
    expect(pair.states).toBe('running stopped | stopped running');
    expect(fences(pair)).toEqual([]);
  });

  it('a manual confirmation ends the wait, even before initdead', () => {
    const pair = pairWith({}, 'off').boot('node1').run(100);
    pair.command('node1', { verb: 'confirmOff', node: 'node2' }).run(200);
    expect(pair.states.split(' | ')[0]).toBe('running running');
  });

  it('with wait_for_all off it fences first', () => {
    const pair = pairWith({ waitForAll: false }, 'off');
    pair.power = () => 'on';
    pair.boot('node1').run(2000);
    expect(pair.operations.filter((deed) => !deed.includes('#1'))).toEqual([
      'node1 fence node2 with ipmi',
      'node1 start vip#0',
      'node1 start web#0',
    ]);
  });

  it('a restarted daemon remembers that the peer is fenced, and does not fence it again', () => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    const proof = lastProof(pair, 'node1');
    pair.timeline.length = 0;
    pair.restartDaemon('node1', {}, proof).run(2000);
    expect(fences(pair)).toEqual([]);
    expect(pair.states.split(' | ')[0]).toBe('running running');
  });

  it.each([
    ['was stopped or down for longer than its deadtime', { adopted: false, inventory: [], lastBeatUs: 0 }],
    ['whose guardian had to let go', { adopted: false, inventory: [], guardianActed: true }],
  ])('a daemon that %s waits for its peer, which may have returned and taken over', (_, hello) => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    const proof = lastProof(pair, 'node1');
    pair.timeline.length = 0;
    pair.power = () => 'on';
    pair.members.node1.running.clear();
    pair.restartDaemon('node1', hello, proof).run(300);
    expect(pair.operations.filter((deed) => deed.includes('start'))).toEqual([]);
    pair.run(3000);
    expect(pair.operations.filter((deed) => /fence|start web/.test(deed))).toEqual([]);
    pair.power = () => 'off';
    pair.run(30_000);
    expect(pair.operations.filter((deed) => /fence|start web/.test(deed))).toEqual(['node1 start web#0']);
  });
});

describe('the proof', () => {
  it('waits for the disk, but not for long: a hung disk does not forbid a proven takeover', () => {
    const quick = pairWith();
    quick.diskMs = 50;
    const slow = pairWith();
    slow.diskMs = 60_000;
    for (const pair of [quick, slow]) pair.crash('node2').run(1500);
    const startedAt = (pair: Pair): number =>
      Number(pair.timeline.find((line) => line.includes('start'))!.split(' ')[0]);
    expect(startedAt(slow) - startedAt(quick)).toBe(450);
  });

  it('is void once the peer is heard in a new incarnation', () => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    expect(lastProof(pair, 'node1')).toMatchObject({ by: 'device', name: 'ipmi', peerGeneration: 100 });
    pair.restartDaemon('node2').run(2000);
    expect(lastProof(pair, 'node1')).toBeUndefined();
    pair.timeline.length = 0;
    pair.crash('node2').run(1000);
    expect(fences(pair)).toEqual(['node1 fence node2 with ipmi']);
  });

  it('ends with a stall, during which the peer may have returned', () => {
    const pair = pairWith();
    pair.crash('node2').run(1000);
    pair.power = () => 'on';
    pair.sendEvent('node1', { type: 'stall', gapUs: 1_000_000 }).run(100);
    expect(pair.members.node1.engine.node.fencing.proof).toBeUndefined();
    pair.run(3000);
    expect(fences(pair)).toHaveLength(2);
  });

  it('unblocks a group whose stop failed on the peer (S9)', () => {
    const pair = pairWith();
    pair.outcome = (node, { action }) => (action === 'stop' && node === 'node2' ? 'failed' : 'done');
    pair.command('node2', { verb: 'standby', scope: 'all' }).run(2000);
    expect(pair.states).toBe('running stopped | stopped stopFailed');
    pair.crash('node2').run(1000);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced' });
  });
});

describe('a manual confirmation', () => {
  it.each([
    ['of another node', 'node3', 'confirm-off-not-the-peer'],
    ['of a peer in contact', 'node2', 'confirm-off-peer-is-there'],
  ])('is refused when it is given %s', (_what, node, code) => {
    const pair = pairWith();
    pair.command('node1', { verb: 'confirmOff', node });
    expect(pair.members.node1.replies).toContain(`1 ${code} final`);
  });

  it("is reported as not needed while a device's confirmation is being written", () => {
    const pair = pairWith();
    pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 20 });
    pair.diskMs = 300;
    pair.crash('node2').run(400);
    pair.command('node1', { verb: 'confirmOff', node: 'node2' });
    expect(pair.members.node1.replies).toContain('1 confirm-off-not-needed final');
  });

  it('that was wrong is not published to the peer, and the previous holder keeps the group', () => {
    const pair = pairWith({ devices: [] });
    pair.network = () => false;
    pair.run(1000);
    pair.command('node1', { verb: 'confirmOff', node: 'node2' }).run(500);
    pair.network = () => true;
    pair.run(3000);
    expect(hasLogged(pair, 'node2', 'fenced-but-alive')).toBe(false);
    expect(pair.states).toBe('running stopped | stopped running');
  });
});

describe('the protection that status names', () => {
  const word = (pair: Pair): string => {
    const { state, code } = protectionOf(pair.members.node1.engine.node);
    expect(templateOf(code)).toBeDefined();
    return `${state} ${code}`;
  };

  it('is PROTECTED while a device works, and says what is missing otherwise', () => {
    expect(word(pairWith())).toBe('PROTECTED protection-fenced');
    expect(word(pairWith({ devices: [] }))).toBe('CANNOT FAIL OVER protection-fence-none');
    const failing = pairWith();
    failing.sendEvent('node1', { type: 'fenceDeviceProbed', device: 'ipmi', ok: false, detail: 'no route' });
    expect(word(failing)).toBe('CANNOT FAIL OVER protection-fence-failing');
    failing.sendEvent('node1', { type: 'fenceDeviceProbed', device: 'ipmi', ok: true, detail: '' });
    expect(word(failing)).toBe('PROTECTED protection-fenced');
  });

  it('a fence attempt updates the health of a device, as a probe does', () => {
    const pair = pairWith();
    pair.device = () => ({ kills: true, says: 'failed', afterMs: 20 });
    pair.crash('node2').run(500);
    expect(word(pair)).toBe('CANNOT FAIL OVER protection-fence-failing');
    pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 20 });
    pair.run(2000);
    expect(healthOf(pair.members.node1.engine.node.fencing, 'ipmi').state).toBe('ok');
    expect(pair.members.node1.engine.node.alarms.has('fence-device-failing ipmi')).toBe(false);
  });

  it('follows a takeover from the silence to the proof', () => {
    const pair = pairWith();
    pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 500 });
    pair.crash('node2').run(400);
    expect(word(pair)).toBe('CANNOT FAIL OVER protection-fencing');
    pair.run(1000);
    expect(word(pair)).toBe('CANNOT FAIL OVER protection-peer-was-reset');
  });

  it('after a boot alone says whom it waits for', () => {
    expect(word(booted().run(2000))).toBe('CANNOT FAIL OVER protection-waiting-for-peer');
  });
});

it('devices are probed at boot and after each interval, and a failing one every minute', () => {
  const node = new LoneNode({ fencing: { ...fencing, probeIntervalMs: 3_600_000 } }).boot();
  const probes = (): number => node.ofType('probeFenceDevice').filter(({ power }) => power === undefined).length;
  expect(probes()).toBe(1);
  node.dispatch({ type: 'fenceDeviceProbed', device: 'ipmi', ok: false, detail: 'no route' });
  node.pass(61_000);
  expect(probes()).toBe(2);
  node.dispatch({ type: 'fenceDeviceProbed', device: 'ipmi', ok: true, detail: '' });
  node.pass(3_500_000);
  expect(probes()).toBe(2);
  node.pass(100_000);
  expect(probes()).toBe(3);
});
