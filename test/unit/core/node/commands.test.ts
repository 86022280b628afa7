import { describe, expect, it } from 'vitest';
import type { NodeCommand } from '../../../../src/core/node/events.ts';
import { messageOf } from '../../../../src/core/transport/codec/message.ts';
import { templateOf } from '../../../../src/messages/catalogue.ts';
import { answering, emptyHello, inventoryOf, LoneNode, vip } from './lone-node.ts';

const standby: NodeCommand = { verb: 'standby', scope: 'all' };
const takeover: NodeCommand = { verb: 'takeover', scope: 'all' };
const cleanup: NodeCommand = { verb: 'cleanup' };
const goodbye = { fields: [{ name: 't', value: 'shutdone' }] };

function startingSlowly(): LoneNode {
  const node = LoneNode.settled();
  node.answer = answering({ 'start web#0': 'hold' });
  return node.peerReports({ web: 'offered' });
}

describe('a request that cannot be carried out is refused at once, with the reason', () => {
  it.each<[string, NodeCommand, () => LoneNode]>([
    ['not-a-member', standby, () => new LoneNode().boot()],
    ['not-a-member', takeover, () => new LoneNode().boot()],
    ['handover-in-progress', standby, () => LoneNode.settled().command(standby, 2)],
    ['handover-in-progress', takeover, () => LoneNode.settled().command(standby, 2)],
    ['handover-in-progress', takeover, () => LoneNode.settled().command(takeover, 2)],
    ['peer-not-there', standby, () => LoneNode.settled().silent()],
    ['peer-not-there', takeover, () => LoneNode.settled().message(goodbye)],
    ['peer-not-ready', standby, () => LoneNode.settled().peerReports({}, { stage: 'leaving' })],
    ['peer-not-ready', standby, () => LoneNode.settled().heard(true)],
    ['peer-not-ready', standby, () => LoneNode.settled().peerReports({ vip: 'unknown' })],
    ['peer-not-ready', takeover, () => LoneNode.settled().heard(true)],
    ['transition-in-progress', standby, startingSlowly],
    ['nothing-to-give', { verb: 'standby', scope: 'foreign' }, () => LoneNode.settled()],
    ['peer-cannot-run', standby, () => LoneNode.settled().peerReports({ vip: 'startFailed' })],
    ['peer-does-not-name', standby, () => LoneNode.settled().peerReports({}, { groups: [] })],
    ['nothing-to-take', { verb: 'takeover', scope: 'local' }, () => LoneNode.settled()],
    ['no-such-group', { verb: 'cleanup', group: 'nonsense' }, () => LoneNode.settled()],
    ['no-such-group', { verb: 'standby', scope: 'all', groups: ['vip', 'nonsense'] }, () => LoneNode.settled()],
    ['no-such-group', { verb: 'takeover', scope: 'all', groups: ['nonsense'] }, () => LoneNode.settled()],
    ['nothing-to-give', { verb: 'standby', scope: 'all', groups: ['web'] }, () => LoneNode.settled()],
    ['nothing-to-take', { verb: 'takeover', scope: 'all', groups: ['vip'] }, () => LoneNode.settled()],
    ['script-message-refused', { verb: 'say', message: messageOf('status', { st: 'dead' }) }, () => LoneNode.settled()],
  ])('%s: %j', (code, command, make) => {
    const node = make().forget().command(command);
    expect(node.replies).toEqual([`1 ${code} final`]);
    expect(node.sentMessages).toEqual([]);
    expect(node.operations).toEqual([]);
    expect(templateOf(code)).toBeDefined();
  });
});

describe('a single group', () => {
  const both = () => LoneNode.settled().peerReports({ web: 'offered' }).peerReports({ web: 'stopped' }).forget();

  it('is given, and the others stay', () => {
    const node = both().command({ verb: 'standby', scope: 'all', groups: ['web'] });
    expect(node.asked).toEqual(['ask_resources web']);
    node.asks('other', 'web');
    expect(node.operations).toEqual(['stop web#0']);
    expect(node.states).toBe('running offered');
  });

  it('is asked for by name, and given by name when the peer asks', () => {
    const asking = LoneNode.settled().command({ verb: 'takeover', scope: 'all', groups: ['web'] });
    expect(asking.asked).toEqual(['hb_takeover web']);
    const giving = both().message(messageOf('hb_takeover', { rsc_hold: 'all', pbask: 'vip' }));
    expect(giving.asked).toEqual(['ask_resources vip']);
  });

  it('cannot be handed over with a Heartbeat 3 peer, which moves only whole classes', () => {
    const node = both();
    node.state.peer.product = 'heartbeat';
    node.command({ verb: 'standby', scope: 'all', groups: ['web'] });
    expect(node.replies).toEqual(['1 peer-takes-classes final']);
    node.forget().command({ verb: 'standby', scope: 'foreign', groups: ['web'] });
    expect(node.replies).not.toEqual(['1 peer-takes-classes final']);
  });
});

describe('a message of a script', () => {
  it('is sent to the cluster, and also passed to the local hooks', () => {
    const node = LoneNode.settled().command({ verb: 'say', message: messageOf('hello', { words: 'good morning' }) });
    expect(node.sentMessages).toEqual(['hello']);
    expect(node.replies).toEqual(['1 ok final']);
    expect(node.ofType('clusterEvent').map(({ event }) => event.fields)).toEqual([
      { t: 'hello', words: 'good morning', src: 'node1' },
    ]);
  });
});

describe('addnode and delnode from a Heartbeat 3 peer', () => {
  it.each([
    ['addnode', 'node3', ['peer-adds-node']],
    ['addnode', 'node1 NODE2', []],
    ['delnode', 'Node1 ', ['peer-removes-us']],
    ['delnode', 'node3', []],
  ])('%s %s changes nothing, and is logged where it matters', (type, nodelist, logged) => {
    const node = LoneNode.settled().message(messageOf(type, { nodelist }));
    expect(node.logged).toEqual(logged);
    expect(node.states).toBe('running stopped');
    expect(node.operations).toEqual([]);
  });
});

describe('takeover', () => {
  it('asks the peer to give, and is done when all of it runs here', () => {
    const node = LoneNode.settled().command(takeover);
    expect(node.sentMessages).toEqual(['hb_takeover']);
    expect(node.replies).toEqual(['1 ok']);
    node.asks('me', 'web').peerReports({ web: 'stopping' }).peerReports({ web: 'offered' });
    expect(node.states).toBe('running running');
    expect(node.replies).toEqual(['1 ok', '1 ok final']);
  });

  it('asks a busy peer again, at first every second, and gives up after a minute', () => {
    const node = LoneNode.settled().command(takeover);
    expect(node.forget().pass(2000).sentMessages).toEqual(['hb_takeover', 'hb_takeover']);
    expect(node.pass(57_999).replies).toEqual([]);
    expect(node.pass(1).replies).toEqual(['1 handover-timeout final']);
    expect(node.forget().pass(5000).sentMessages).toEqual([]);
  });

  it('stops asking once the peer has begun, and reports a failed stop on the peer', () => {
    const node = LoneNode.settled().command(takeover).asks('me', 'web').peerReports({ web: 'stopping' }).forget();
    expect(node.pass(120_000).sentMessages).toEqual([]);
    expect(node.peerReports({ web: 'stopFailed' }).replies).toEqual(['1 peer-stop-failed final']);
  });

  it('fails when the group fails to start here, and after an hour', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'failed' });
    node.command(takeover).asks('me', 'web').peerReports({ web: 'offered' });
    expect(node.replies).toEqual(['1 ok', '1 group-start-failed final']);
    const slow = LoneNode.settled()
      .command(takeover)
      .asks('me', 'web')
      .peerReports({ web: 'stopping' })
      .pass(3_599_999);
    expect(slow.replies).toEqual(['1 ok']);
    expect(slow.pass(1).replies).toEqual(['1 ok', '1 handover-timeout final']);
  });

  it('is done when the peer falls silent meanwhile: everything is here', () => {
    expect(LoneNode.settled().command(takeover).silent().replies).toEqual(['1 ok', '1 ok final']);
  });

  it('tries a group again that had failed to start here', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'failed' });
    node.peerReports({ web: 'offered' }).peerReports({ web: 'running' });
    expect(node.states).toBe('running startFailed');
    node.answer = answering({});
    node.command(takeover);
    expect(node.states).toBe('running stopped');
  });

  it('from the peer mirrors the scope: its local is our foreign', () => {
    const hbTakeover = (scope: string) => ({
      fields: [
        { name: 't', value: 'hb_takeover' },
        { name: 'rsc_hold', value: scope },
      ],
    });
    expect(LoneNode.settled().message(hbTakeover('foreign')).sentMessages).toEqual(['ask_resources me']);
    expect(LoneNode.settled().message(hbTakeover('all')).sentMessages).toEqual(['ask_resources me']);
    expect(LoneNode.settled().message(hbTakeover('local')).sentMessages).toEqual([]);
  });
});

describe('cleanup', () => {
  it('retries a failed stop, and starts the group here again if that succeeds', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'stop vip#1': 'failed' });
    node.command(standby).asks('other', 'vip').pass(100);
    expect(node.states).toBe('stopFailed stopped');
    expect(node.alarms).toContain('group-stop-failed vip');
    expect(node.persisted('failed-stops.json')).toEqual(['{"groups":["vip"]}']);
    node.answer = answering({});
    node.forget().command({ verb: 'cleanup', group: 'vip' }, 3);
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0', 'start vip#0', 'start vip#1']);
    expect(node.replies).toEqual(['3 ok final']);
    expect(node.alarms).toEqual([]);
    expect(node.persisted('failed-stops.json').at(-1)).toBe('{"groups":[]}');
  });

  it('lets a group that failed to start be tried again', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#1': 'failed' });
    node.boot().heard().peerReports();
    expect(node.states).toBe('startFailed stopped');
    node.answer = answering({});
    expect(node.command(cleanup).peerReports().states).toBe('running stopped');
  });

  it('confirms that a silent peer no longer runs a group whose stop failed, and names the user in the evidence', () => {
    const node = LoneNode.settled().peerReports({ web: 'stopFailed' }).silent();
    expect(node.states).toBe('running stopped');
    node.command({ verb: 'cleanup', group: 'web' });
    expect(node.states).toBe('running running');
    expect(node.evidence).toEqual(['web#0 operator']);
    expect(node.ofType('operation').at(-1)!.evidence).toEqual({ kind: 'operator', who: 'root' });
  });

  it('loses that confirmation when the peer reports again', () => {
    const node = LoneNode.settled().peerReports({ web: 'stopFailed' }).silent();
    // Without an agent host nothing starts, so the confirmation stays unused.
    node.dispatch({ type: 'hostLost', reason: 'killed' });
    node.command({ verb: 'cleanup', group: 'web' });
    node.heard(true).peerReports({ web: 'stopFailed' }).silent();
    node.dispatch({ type: 'hostReady', hello: { ...emptyHello, inventory: inventoryOf(vip) } });
    expect(node.states).toBe('running stopped');
  });

  it('confirms nothing about a peer that is up', () => {
    const node = LoneNode.settled().peerReports({ web: 'stopFailed' }).command({ verb: 'cleanup', group: 'web' });
    expect(node.replies).toEqual(['1 cleanup-at-peer final']);
    expect(node.silent().states).toBe('running stopped');
  });
});

describe('a SPLIT record', () => {
  it('is cleared by an administrator, also on disk', () => {
    const node = LoneNode.settled().peerReports({ vip: 'running*' });
    expect(node.state.split?.groups).toEqual(['vip']);
    node.forget().command({ verb: 'acknowledgeSplit' });
    expect(node.state.split).toBeUndefined();
    expect(node.persisted('split.json')).toEqual(['{"groups":[]}']);
    expect(node.replies).toEqual(['1 ok final']);
  });
});
