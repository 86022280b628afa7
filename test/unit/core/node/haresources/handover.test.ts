import { describe, expect, it } from 'vitest';
import { textOf } from '../../../../../src/core/transport/codec/message.ts';
import { answering, eth0, LoneNode, ms, node2 } from '../lone-node.ts';

const standby = { verb: 'standby', scope: 'all' } as const;
const asking = (changes = {}, self: 'node1' | 'node2' = 'node1') => LoneNode.settled(changes, self).command(standby, 7);

describe('giving', () => {
  it('asks first, stops when the peer has agreed, and is done when the peer runs the group', () => {
    const node = asking();
    expect(node.sentMessages).toEqual(['ask_resources me']);
    expect(node.replies).toEqual(['7 ok']);
    expect(node.states).toBe('running stopped');
    node.asks('other', 'vip');
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.states).toBe('offered stopped');
    expect(node.sentMessages).toContain('ask_resources done');
    node.peerReports({ vip: 'starting' });
    expect(node.states).toBe('stopped stopped');
    expect(node.replies).toEqual(['7 ok']);
    node.peerReports({ vip: 'running' });
    expect(node.replies).toEqual(['7 ok', '7 ok final']);
    expect(node.logged).toContain('handover-done');
    expect(node.ofType('record').map(({ record }) => record.kind)).toEqual(['handoverRequested', 'handoverReleased']);
  });

  it('names the groups in its request', () => {
    const [send] = asking().ofType('send');
    expect(textOf(send!.message, 'pbask')).toBe('vip');
    expect(textOf(send!.message, 'rsc_hold')).toBe('all');
  });

  it('asks again every 200 ms, stops nothing meanwhile, and gives up after 10 s', () => {
    const node = asking().pass(1000);
    expect(node.sentMessages).toHaveLength(6);
    node.pass(8999);
    expect(node.replies).toEqual(['7 ok']);
    node.pass(1);
    expect(node.replies).toEqual(['7 ok', '7 handover-timeout final']);
    expect(node.operations).toEqual([]);
    expect(node.forget().pass(5000).sentMessages).toEqual([]);
  });

  it('ends without a stop when the peer refuses', () => {
    const node = asking().asks('no', '');
    expect(node.replies).toEqual(['7 ok', '7 peer-refused final']);
    expect(node.states).toBe('running stopped');
  });

  it('ends when the peer falls silent or leaves, and restarts the stopped groups', () => {
    for (const gone of [(node: LoneNode) => node.silent(), (node: LoneNode) => node.message(goodbye)]) {
      const node = gone(asking().asks('other', 'vip'));
      expect(node.replies).toEqual(['7 ok', '7 peer-gone final']);
      expect(node.states).toBe('running running');
    }
  });

  it('ends when a stop fails here, and the group stays here, failed', () => {
    const node = asking();
    node.answer = answering({ 'stop vip#1': 'timeout' });
    node.asks('other', 'vip').pass(100);
    expect(node.replies).toEqual(['7 ok', '7 group-stop-failed final']);
    expect(node.states).toBe('stopFailed stopped');
  });

  it('ends when the peer cannot start the group, and the owner takes it back', () => {
    const node = asking()
      .asks('other', 'vip')
      .peerReports({ vip: 'starting' })
      .peerReports({ vip: 'stopping' })
      .peerReports({ vip: 'startFailed' });
    expect(node.replies).toEqual(['7 ok', '7 peer-could-not-start final']);
    expect(node.states).toBe('running stopped');
  });

  it('does not end while the peer has not acknowledged the offer', () => {
    const node = asking().asks('other', 'vip');
    node.peerReports({}, { ack: 1 }).peerReports({}, { ack: 2 }).pass(1000);
    expect(node.states).toBe('offered stopped');
    expect(node.replies).toEqual(['7 ok']);
  });

  it('proceeds on the node with the lower name if both ask at once', () => {
    const lower = asking().asks('me', 'web');
    expect(lower.sentMessages).toEqual(['ask_resources me']);
    expect(lower.asks('other', 'vip').states).toBe('offered stopped');
    const higher = asking({}, 'node2').asks('me', 'vip');
    expect(higher.replies).toEqual(['7 ok', '7 peer-asked-first final']);
    expect(higher.sentMessages).toEqual(['ask_resources me', 'ask_resources other']);
  });
});

describe('taking', () => {
  const asked = () => LoneNode.settled().asks('me', 'web');

  it('agrees, starts the offered groups, and sends done when they run', () => {
    const node = asked();
    expect(node.sentMessages).toEqual(['ask_resources other']);
    node.peerReports({ web: 'stopping' });
    expect(node.operations).toEqual([]);
    node.peerReports({ web: 'offered' });
    expect(node.states).toBe('running running');
    expect(node.evidence).toEqual(['web#0 peerConfirmedStopped']);
    expect(node.sentMessages).toEqual(['ask_resources other', 'ask_resources done']);
    expect(node.logged).toContain('handover-done');
  });

  it('answers every repetition of the request, and counts one handover', () => {
    const node = asked().asks('me', 'web').asks('me', 'web');
    expect(node.sentMessages).toEqual(['ask_resources other', 'ask_resources other', 'ask_resources other']);
    expect(node.ofType('record')).toHaveLength(1);
  });

  it('refuses a request for an earlier incarnation, one without groups, and any while it is not a member', () => {
    expect(LoneNode.settled().asks('me', 'web', 'all', 99).sentMessages).toEqual(['ask_resources no']);
    expect(LoneNode.settled().asks('me', '').sentMessages).toEqual(['ask_resources no']);
    expect(new LoneNode().boot().heard().asks('me', 'web').sentMessages).toEqual(['ask_resources no']);
    const hostless = LoneNode.settled();
    hostless.dispatch({ type: 'hostLost', reason: 'gone' });
    expect(hostless.asks('me', 'web').sentMessages).toEqual(['ask_resources no']);
  });

  it('gives up when the giver never stops, when it takes the group back, and when the start fails here', () => {
    expect(asked().pass(10_000).logged).toContain('handover-failed');
    expect(asked().peerReports({ web: 'stopping' }).peerReports({ web: 'running' }).logged).toContain(
      'handover-failed',
    );
    const node = asked();
    node.answer = answering({ 'start web#0': 'failed' });
    node.peerReports({ web: 'offered' });
    expect(node.states).toBe('running startFailed');
    expect(node.logged).toContain('handover-failed');
  });

  it('lets a slow stop take its time once the giver has begun', () => {
    const node = asked().peerReports({ web: 'stopping' }).pass(600_000);
    expect(node.logged).not.toContain('handover-failed');
    expect(node.peerReports({ web: 'offered' }).states).toBe('running running');
  });
});

describe('failback', () => {
  const back = (autoFailback: boolean) => {
    const node = LoneNode.settled({ autoFailback }).silent();
    expect(node.states).toBe('running running');
    return node.forget().peerRestarts().heard();
  };

  it('offers a returned owner its groups, once for each return', () => {
    const node = back(true);
    expect(node.sentMessages).toEqual([]);
    node.peerReports();
    expect(node.sentMessages).toContain('ask_resources me');
    node.asks('no', '').forget().peerReports().peerReports().pass(2000);
    expect(node.sentMessages).toEqual([]);
    expect(node.states).toBe('running running');
    expect(node.silent().peerRestarts().heard().peerReports().sentMessages).toContain('ask_resources me');
  });

  it('does not happen with auto_failback off, while the owner is joining, or over a one-way link', () => {
    expect(back(false).peerReports().peerReports().sentMessages).not.toContain('ask_resources me');
    expect(back(true).peerReports({}, { stage: 'joining' }).sentMessages).not.toContain('ask_resources me');
    const deaf = back(true).peerReports({}, { fields: { pbsees: 'dead' } });
    expect(deaf.sentMessages).not.toContain('ask_resources me');
    expect(deaf.peerReports().sentMessages).toContain('ask_resources me');
  });

  it('waits until the owner has stopped the copies that its init system started', () => {
    const node = back(true).peerReports({ web: 'unknown' }).peerReports({ web: 'stopping' });
    expect(node.sentMessages).not.toContain('ask_resources me');
    expect(node.peerReports({ web: 'stopped' }).sentMessages).toContain('ask_resources me');
  });

  it('waits until nothing moves here', () => {
    const node = LoneNode.settled({ autoFailback: true });
    node.answer = answering({ 'start web#0': 'hold' });
    node.silent().forget().peerRestarts().heard().peerReports();
    expect(node.sentMessages).not.toContain('ask_resources me');
    node.result(node.held[0]!, 'done');
    expect(node.sentMessages).toContain('ask_resources me');
  });
});

describe('announcements', () => {
  it('are repeated when so configured, of addresses that run here', () => {
    const node = LoneNode.settled({ announceIntervalMs: 1000 }).pass(3000);
    expect(node.operations).toEqual(['announce vip#0', 'announce vip#0', 'announce vip#0']);
    node.dispatch({ type: 'linkState', node: node2, link: eth0, up: true });
    expect(node.forget().command(standby).asks('other', 'vip').forget().pass(3000).operations).toEqual([]);
  });
});

describe('operations', () => {
  it('have the timeout of their action, and a start that is not urgent checks for address conflicts first', () => {
    const node = new LoneNode().boot().heard().peerReports();
    const of = (action: string) =>
      node.ofType('operation').find(({ operation }) => operation.action === action)!.operation;
    expect([of('status').timeoutMs, of('start').timeoutMs]).toEqual([3000, 1000]);
    expect(of('start').careful).toBe(true);
    node.forget().peerReports({ web: 'running' }).peerReports({ web: 'offered' });
    expect(of('start').careful).toBe(false);
    expect(node.command(standby).asks('other', 'vip web').ofType('operation').at(-1)!.operation.timeoutMs).toBe(2000);
  });

  it('check for conflicts first if the peer was never seen, but not after it fell silent', () => {
    expect(new LoneNode().boot().pass(600).ofType('operation').at(-1)!.operation.careful).toBe(true);
    expect(LoneNode.settled().silent().ofType('operation').at(-1)!.operation.careful).toBe(false);
  });

  it('that fail with an address conflict name the other host', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#0': 'hold' });
    node.boot().heard().peerReports();
    node.result(node.held[0]!, 'failed', { conflictWith: '02:00:00:00:00:09', reason: 'in use', exitCode: 1 });
    expect(node.logged).toContain('address-in-use');
    expect(node.states).toBe('startFailed stopped');
    expect(node.state.groups[0]!.lastFailure).toBe('start of 10.0.0.1: failed (in use)');
  });

  it('whose result arrives after they were abandoned change nothing', () => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'operationResult', result: { id: 999, outcome: 'failed', startedUs: 0, finishedUs: ms(1) } });
    expect(node.effects).toEqual([]);
    expect(node.states).toBe('running stopped');
  });
});

const goodbye = { fields: [{ name: 't', value: 'shutdone' }] };
