import { describe, expect, it } from 'vitest';
import { eth0, LoneNode, ms, node2 } from '../lone-node.ts';

const boot = () => new LoneNode().boot();

describe('joining', () => {
  it('waits for a fresh report of a peer that is heard, however long it takes', () => {
    const node = boot().heard().pass(5000);
    expect(node.stage).toBe('joining');
    node.peerReports({}, { pbto: 99 });
    node.peerReports({}, { ackGeneration: 99 });
    expect(node.stage).toBe('joining');
    expect(node.peerReports().stage).toBe('member');
    expect(node.logged).toContain('joined');
    expect(node.evidence).toEqual(['vip#0 peerConfirmedStopped', 'vip#1 peerConfirmedStopped']);
    expect(node.states).toBe('running stopped');
  });

  it('joins alone after initdead and not before, and takes all groups', () => {
    const node = boot().pass(599);
    expect(node.stage).toBe('joining');
    node.pass(1);
    expect(node.logged).toContain('joined-alone');
    expect(node.states).toBe('running running');
    expect(new Set(node.evidence.map((words) => words.split(' ')[1]))).toEqual(new Set(['unprotected']));
  });

  it('keeps waiting, with an alarm, while a live peer does not receive our packets', () => {
    const node = boot();
    for (let passed = 0; passed < 2000; passed += 100) {
      node.dispatch({ type: 'peerDoesNotHearUs', node: node2 });
      node.pass(100);
    }
    expect(node.stage).toBe('joining');
    expect(node.operations.filter((words) => words.startsWith('start'))).toEqual([]);
    expect(node.alarms).toContain('peer-does-not-hear-us');
    expect(node.pass(499).stage).toBe('joining');
    expect(node.pass(1).states).toBe('running running');
  });

  it('ends that wait whatever microsecond the last such keepalive arrived in', () => {
    for (let atUs = 424_001; atUs < 424_050; atUs++) {
      const node = boot().pass(atUs / 1000);
      node.dispatch({ type: 'peerDoesNotHearUs', node: node2 });
      expect(node.pass(1000).states, `at ${atUs}`).toBe('running running');
    }
  });

  it('forgets that alarm once the peer is heard, and is not made to wait by a peer that is known', () => {
    const node = boot();
    node.dispatch({ type: 'peerDoesNotHearUs', node: node2 });
    expect(node.heard().alarms).not.toContain('peer-does-not-hear-us');
    node.dispatch({ type: 'peerDoesNotHearUs', node: node2 });
    expect(node.alarms).not.toContain('peer-does-not-hear-us');
  });

  it('joins alone when the peer that was heard falls silent or leaves', () => {
    expect(boot().heard().silent().states).toBe('running running');
    const node = boot()
      .heard()
      .message({ fields: [{ name: 't', value: 'shutdone' }] });
    expect(node.states).toBe('running running');
    expect(new Set(node.evidence.map((words) => words.split(' ')[1]))).toEqual(new Set(['peerShutDown']));
  });
});

describe('silence', () => {
  it('is recorded with its times, and starts what the peer ran', () => {
    const node = LoneNode.settled();
    node.silent();
    expect(node.ofType('record').map(({ record }) => record)).toEqual([
      { kind: 'peerSilent', us: node.nowUs, node: node2, lastHeardUs: node.nowUs - ms(300) },
    ]);
    expect(node.logged).toContain('peer-silent');
    expect(node.evidence).toEqual(['web#0 unprotected']);
    expect(node.states).toBe('running running');
  });

  it('declared with an outdated link view version is ignored', () => {
    const node = LoneNode.settled();
    node.dispatch({
      type: 'peerSilent',
      node: node2,
      lastHeardUs: node.nowUs,
      deadtimeMs: 300,
      linkViewVersion: node.state.peer.linkViewVersion - 1,
    });
    expect(node.state.peer.presence).toBe('up');
    expect(node.states).toBe('running stopped');
  });

  it('of a peer that has left changes nothing', () => {
    const node = LoneNode.settled().message({ fields: [{ name: 't', value: 'shutdone' }] });
    node.forget().silent();
    expect(node.state.peer.presence).toBe('left');
    expect(node.logged).toEqual([]);
  });

  it("makes the node ignore the peer's messages until it is heard again", () => {
    const node = LoneNode.settled().silent().forget();
    node.peerReports({ web: 'running' });
    expect(node.state.peer.presence).toBe('silent');
    expect(node.logged).toEqual([]);
  });
});

describe('a peer that is heard again', () => {
  it('in the same incarnation must send a new report before its states count', () => {
    const node = LoneNode.settled();
    node.heard(true);
    expect(node.state.peer.fresh).toBe(false);
    expect(node.logged).toContain('peer-returned');
    expect(node.operations).toEqual(['announce vip#0']);
    node.peerReports();
    expect(node.state.peer.fresh).toBe(true);
  });

  it('in a new incarnation has no report yet', () => {
    const node = LoneNode.settled().peerRestarts().heard();
    expect(node.state.peer.report).toBeUndefined();
    expect(node.logged).toContain('peer-heard');
    // A delayed message of its earlier incarnation.
    node.peerGeneration--;
    node.peerReports({ web: 'offered' });
    expect(node.state.peer.report).toBeUndefined();
  });
});

describe('reports', () => {
  it('that arrive out of order are ignored, by version and by acknowledgement', () => {
    const node = LoneNode.settled();
    const { version, ack } = node.state.peer.report!;
    node.peerReports({ web: 'offered' }, { version: version - 1 });
    node.peerReports({ web: 'offered' }, { ack: ack - 1 });
    expect(node.states).toBe('running stopped');
    expect(node.peerReports({ web: 'offered' }).states).toBe('running running');
  });

  it('log once that the peer is leaving', () => {
    const node = LoneNode.settled().peerReports({}, { stage: 'leaving' }).peerReports({}, { stage: 'leaving' });
    expect(node.logged.filter((code) => code === 'peer-leaving')).toHaveLength(1);
    expect(node.ofType('record').map(({ record }) => record.kind)).toEqual(['handoverRequested']);
  });

  it('log that once also for a peer that released everything before it could report leaving', () => {
    const left = { stage: 'left' } as const;
    const node = LoneNode.settled().peerReports({ web: 'offered' }, left).peerReports({}, left);
    expect(node.logged.filter((code) => code === 'peer-leaving')).toHaveLength(1);
  });

  it('carry the deadtime and the configuration that the peer has', () => {
    const node = LoneNode.settled().peerReports({}, { fields: { dt: '7d0', pbdig: 'abc' } });
    expect(node.state.peer.deadtimeMs).toBe(2000);
    expect(node.state.peer.configurationDigest).toBe('abc');
    expect(node.peerReports({}, { fields: { dt: '0' } }).state.peer.deadtimeMs).toBe(2000);
  });
});

describe('a peer with another configuration', () => {
  it('is an alarm as long as it lasts, logged once', () => {
    const other = { fields: { pbdig: 'ffff' } };
    const node = LoneNode.settled().peerReports({}, other).peerReports({}, other).peerReports({}, other);
    expect(node.logged.filter((code) => code === 'configuration-differs')).toHaveLength(1);
    expect(node.alarms).toEqual(['configuration-differs']);
    const same = { fields: { pbdig: '0123456789abcdef' } };
    expect(node.peerReports({}, same).peerReports({}, same).alarms).toEqual([]);
  });
});

describe('links', () => {
  it('are logged when they die and when they come back; a late keepalive is the transport’s to log', () => {
    const node = LoneNode.settled();
    node.dispatch({ type: 'linkState', node: node2, link: eth0, up: false });
    node.dispatch({ type: 'linkState', node: node2, link: eth0, up: true });
    node.dispatch({ type: 'lateHeartbeat', node: node2, intervalMs: 250 });
    expect(node.logged).toEqual(['link-dead', 'link-up']);
  });
});

describe('the node machine', () => {
  it('asserts that time does not run backwards', () => {
    const node = LoneNode.settled();
    node.nowUs -= 1;
    expect(() => node.pass(0).peerReports()).toThrow('time must not run backwards');
  });
});
