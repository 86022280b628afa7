import { describe, expect, it } from 'vitest';
import type { HostHello } from '../../../../src/core/node/agents.ts';
import { answering, emptyHello, inventoryOf, LoneNode, ms, resourceOf, vip, web } from './lone-node.ts';

/** An agent host that runs `vip`, and whose guardian was active until now. */
const guarded = (node: LoneNode): Partial<HostHello> => ({
  adopted: true,
  inventory: inventoryOf(vip),
  lastBeatUs: node.nowUs - ms(50),
});

describe('boot', () => {
  it('probes every resource, and starts no group before its probes have finished', () => {
    const node = new LoneNode();
    node.answer = () => 'hold';
    node.boot().heard().peerReports();
    expect(node.operations).toEqual(['status vip#0', 'status vip#1', 'status web#0']);
    expect([node.stage, node.states]).toEqual(['member', 'unknown unknown']);
    node.answer = () => 'done';
    const [address, service] = node.held;
    node.result(address!, 'not-running');
    expect(node.changes).toEqual([]);
    node.result(service!, 'not-running');
    expect(node.changes).toEqual(['start vip#0', 'start vip#1']);
  });

  it.each(['running', 'failed', 'timeout', 'unknown'] as const)(
    'releases the whole group when the probe of its address returns %s and the peer is not heard',
    (outcome) => {
      const node = new LoneNode();
      node.answer = answering({ 'status vip#0': outcome });
      node.boot();
      expect(node.logged).toContain('found-running-at-boot');
      expect([node.states, ...node.changes]).toEqual(['unknown stopped']);
      node.pass(300);
      expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
      expect(node.states).toBe('stopped stopped');
    },
  );

  it('adopts the resources of a guarded agent host without a stop, start or probe', () => {
    const node = new LoneNode();
    node.boot(guarded(node)).heard().peerReports();
    expect(node.states).toBe('running stopped');
    expect(node.logged).toContain('group-adopted');
    expect(node.operations).toEqual(['status web#0']);
  });

  it.each<[string, (node: LoneNode) => Partial<HostHello>]>([
    ['whose guardian has acted', (node) => ({ ...guarded(node), guardianActed: true })],
  ])('releases the addresses first, then stops, what a host runs %s', (_, hello) => {
    const node = new LoneNode();
    node.boot(hello(node));
    expect(node.logged).toContain('found-left-running');
    const order = node.effects.flatMap((effect) =>
      effect.type === 'releaseAddresses' || (effect.type === 'operation' && effect.operation.action === 'stop')
        ? [effect.type]
        : [],
    );
    expect(order).toEqual(['releaseAddresses', 'operation', 'operation']);
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.states).toBe('stopped stopped');
  });

  it('stops everything when it is not known what an earlier host left running, before it starts anything', () => {
    const node = new LoneNode();
    node.boot({ inventoryLost: true });
    expect(node.logged).toContain('found-state-unknown');
    expect(node.operations.filter((text) => text.startsWith('stop'))).toEqual([
      'stop vip#1',
      'stop web#0',
      'stop vip#0',
    ]);
    expect(node.states).toBe('stopped stopped');
  });

  it('does not adopt changed resources, or those with an interrupted operation', () => {
    const whole = inventoryOf(vip);
    const busy = new LoneNode();
    busy.boot({ ...guarded(busy), inventory: inventoryOf(vip, 'unknown') });
    expect(busy.changes).toEqual(['stop vip#1', 'stop vip#0']);
    const other = whole.map((entry) => ({ ...entry, resource: resourceOf('other') })).slice(0, 1);
    const node = new LoneNode();
    node.boot({ ...guarded(node), inventory: other });
    // A resource that is no longer in haresources is stopped, since nothing else would stop it.
    node.heard().peerReports().peerReports();
    expect(node.changes).toEqual(['stop vip#0', 'start vip#0', 'start vip#1']);
  });

  it('keeps a failed stop failed, whether the host or the disk remembers it (S9)', () => {
    const byHost = new LoneNode();
    byHost.boot({ ...guarded(byHost), inventory: inventoryOf(vip, 'stop-failed') });
    const byDisk = new LoneNode().boot({}, { stickyStopFailures: ['vip'] });
    for (const node of [byHost, byDisk]) {
      expect(node.pass(5000).states.split(' ')[0]).toBe('stopFailed');
      expect(node.operations.filter((words) => words.includes('vip'))).toEqual([]);
    }
  });

  it('remembers a failed stop on the peer, and an unacknowledged split brain', () => {
    const node = new LoneNode().boot({}, { stopFailedAtPeer: ['web'], splitGroups: ['vip'] });
    expect(node.state.split?.groups).toEqual(['vip']);
    expect(node.pass(1000).states).toBe('running stopped');
    expect(node.command({ verb: 'cleanup', group: 'web' }).states).toBe('running running');
    expect(node.persisted('stuck-at-peer.json')).toEqual(['{"groups":[]}']);
  });

  it('remembers which adopted groups were taken over without fencing', () => {
    const node = new LoneNode();
    node.boot(guarded(node), { takenUnfenced: ['vip', 'web', 'gone'] });
    expect(node.state.groups.map(({ takenUnfenced }) => takenUnfenced)).toEqual([true, false]);
    expect(node.persisted('taken-on-silence.json')).toEqual(['{"groups":["vip"]}']);
  });
});

describe('the agent host', () => {
  it('that loses an operation: the group may run, is stopped as a whole, and only then started anew', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#1': 'hold' });
    node.boot().heard().peerReports().forget();
    node.answer = answering({});
    node.result(node.held[0]!, 'unknown');
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0', 'start vip#0', 'start vip#1']);
    expect(node.states).toBe('running stopped');
  });

  it('lost before the answer is there: the group waits, unknown, for the next host', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#1': 'hold' });
    node.boot().heard().peerReports().forget();
    node.dispatch({ type: 'hostLost', reason: 'signal 9' });
    node.result(node.held[0]!, 'unknown');
    expect(node.states).toBe('unknown stopped');
    expect(node.operations).toEqual([]);
    expect(node.alarms).toContain('host-lost');
    node.peerReports({ web: 'offered' });
    expect(node.operations).toEqual([]);
    node.answer = answering({});
    node.dispatch({ type: 'hostReady', hello: { ...emptyHello, inventory: inventoryOf(vip, 'unknown') } });
    expect(node.operations.filter((words) => words.includes('vip')).slice(0, 3)).toEqual([
      'stop vip#1',
      'stop vip#0',
      'start vip#0',
    ]);
    expect(node.states).toBe('running running');
    expect(node.alarms).not.toContain('host-lost');
  });

  it('that returns with the expected inventory changes nothing', () => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'hostLost', reason: 'gone' });
    for (const state of ['running', 'unknown'] as const)
      node.dispatch({ type: 'hostReady', hello: { ...emptyHello, inventory: inventoryOf(vip, state) } });
    expect(node.operations).toEqual([]);
    expect(node.states).toBe('running stopped');
  });

  it.each([
    ['nothing of what we know to run', []],
    ['a failed stop', inventoryOf(vip, 'stop-failed')],
    ['something that we did not start', [...inventoryOf(vip), ...inventoryOf(web)]],
  ])('back with %s: the group is stopped', (_, inventory) => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'hostReady', hello: { ...emptyHello, inventory } });
    const group = inventory.length > 2 ? 'web' : 'vip';
    expect(node.operations.filter((words) => words.startsWith('stop'))).toEqual(
      group === 'web' ? ['stop web#0'] : ['stop vip#1', 'stop vip#0'],
    );
  });

  it('whose guardian released everything in the meantime is treated as a stall', () => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'hostReady', hello: { ...emptyHello, guardianActed: true } });
    expect(node.stage).toBe('paused');
    expect(node.ofType('rejoin')).toHaveLength(1);
  });

  it('whose guardian acted: an alarm, addresses released, all stopped', () => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'guardianActed', inventory: inventoryOf(vip) });
    expect(node.alarms).toContain('guardian-acted');
    expect(node.logged).toContain('guardian-acted');
    expect(node.effects.findIndex(({ type }) => type === 'releaseAddresses')).toBe(0);
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0']);
  });
});

describe('a stall', () => {
  const paused = (): LoneNode => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'stall', gapUs: ms(900) });
    return node;
  };

  it('releases addresses before anything else, stops the rest, then becomes a new incarnation', () => {
    const node = paused();
    const order = node.effects.flatMap((effect) =>
      effect.type === 'operation' || effect.type === 'releaseAddresses' || effect.type === 'rejoin'
        ? [effect.type]
        : [],
    );
    expect(order).toEqual(['releaseAddresses', 'operation', 'operation', 'rejoin']);
    expect(node.effects[0]?.type).toBe('releaseAddresses');
    const [release] = node.ofType('releaseAddresses');
    expect(release?.operations.map(({ resource }) => resource.written)).toEqual(['10.0.0.1']);
    expect(node.states).toBe('stopped stopped');
    expect(node.stage).toBe('paused');
  });

  it('ignores the peer until the new generation is stored, and then accepts only reports addressed to it', () => {
    const node = paused();
    node.heard().peerReports({ web: 'offered', vip: 'offered' }).silent().pass(10_000);
    expect(node.operations.filter((words) => words.startsWith('start'))).toEqual([]);
    expect(node.ofType('rejoin')).toHaveLength(1);
    node.dispatch({ type: 'rejoined', generation: 101 });
    expect(node.stage).toBe('joining');
    node.peerReports({ web: 'running', vip: 'stopped' }, { pbto: 100, ackGeneration: 100 });
    expect(node.stage).toBe('joining');
    node.peerReports();
    expect(node.stage).toBe('member');
    expect(node.states).toBe('running stopped');
  });

  it('gives the peer two deadtimes to be heard before it goes alone', () => {
    const node = paused();
    node.dispatch({ type: 'rejoined', generation: 101 });
    expect(node.pass(599).states).toBe('stopped stopped');
    expect(node.pass(1).states).toBe('running running');
  });

  it('gives the peer half a second to store the new generation, however short the deadtime is', () => {
    const node = LoneNode.settled({ deadtimeMs: 30 });
    node.dispatch({ type: 'stall', gapUs: ms(900) });
    node.dispatch({ type: 'rejoined', generation: 101 });
    expect(node.pass(499).states).toBe('stopped stopped');
    expect(node.pass(1).states).toBe('running running');
  });

  it('does not delay a start because the guardian has cancelled the earlier ones', () => {
    const node = paused();
    node.answer = ({ action }) => (action === 'start' ? 'hold' : 'done');
    for (const generation of [101, 102, 103, 104]) {
      node.dispatch({ type: 'rejoined', generation });
      expect(node.pass(600).states).toBe('starting starting');
      node.dispatch({ type: 'stall', gapUs: ms(900) });
      for (const start of [...node.held]) node.result(start, 'unknown', { reason: 'cancelled' });
    }
  });

  it('keeps the count of failed starts, which limits the attempts of a promotion', () => {
    const node = paused();
    node.answer = ({ action }) => (action === 'start' ? 'failed' : 'done');
    node.dispatch({ type: 'rejoined', generation: 101 });
    node.pass(600).dispatch({ type: 'stall', gapUs: ms(900) });
    expect(node.state.groups.map(({ backOff }) => backOff?.start?.failures)).toEqual([1, 1]);
  });

  it('rejoins only after all stops have ended, even if one has failed', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'stop vip#1': 'hold' });
    node.dispatch({ type: 'stall', gapUs: ms(900) });
    expect(node.ofType('rejoin')).toHaveLength(0);
    node.answer = answering({ 'stop vip#1': 'failed' });
    node.result(node.held[0]!, 'failed');
    node.pass(1000);
    expect(node.states).toBe('stopFailed stopped');
    expect(node.ofType('rejoin')).toHaveLength(1);
  });

  it("discards the peer's silence, so that the peer is waited for again", () => {
    const node = paused();
    node.dispatch({ type: 'rejoined', generation: 101 });
    node.silent();
    expect(node.stage).toBe('joining');
    expect(node.states).toBe('stopped stopped');
  });

  it('also makes the node wait for a peer that had left, since it may have returned', () => {
    const node = LoneNode.settled().message({ fields: [{ name: 't', value: 'shutdone' }] });
    node.dispatch({ type: 'stall', gapUs: ms(900) });
    node.dispatch({ type: 'rejoined', generation: 101 });
    expect(node.states).toBe('stopped stopped');
  });
});

describe('problems that are detected later', () => {
  it('an address conflict raises an alarm until a cleanup of the group, which keeps running', () => {
    const node = LoneNode.settled();
    const conflict = {
      operationId: 1,
      group: vip.key,
      resource: vip.resources[0]!,
      hardwareAddress: '02:00:00:00:00:09',
    };
    node.dispatch({ type: 'addressConflict', conflict });
    expect(node.alarms).toContain('address-shared vip');
    expect(node.logged).toEqual(['address-shared']);
    expect(node.states).toBe('running stopped');
    node.dispatch({ type: 'command', requestId: 1, command: { verb: 'cleanup', group: vip.key }, who: 'root' });
    expect(node.alarms).toEqual([]);
    expect(node.states).toBe('running stopped');
  });

  it('a disk that fails is an alarm until it works again', () => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'recordPersisted', recordId: 1, ok: false });
    expect(node.alarms).toContain('disk-failed');
    node.dispatch({ type: 'recordPersisted', recordId: 2, ok: true });
    expect(node.alarms).toEqual([]);
  });

  it('a failed write is repeated after a second, so that the next daemon finds no outdated record', () => {
    const node = LoneNode.settled();
    const names = ['failed-stops.json', 'split.json', 'taken-on-silence.json', 'stuck-at-peer.json'];
    node.dispatch({ type: 'recordPersisted', recordId: 1, ok: false });
    node.pass(999);
    expect(names.flatMap((name) => node.persisted(name))).toEqual([]);
    node.pass(1);
    expect(names.map((name) => node.persisted(name))).toEqual(names.map(() => ['{"groups":[]}']));
  });
});
