/** Tests edge cases of membership, each of which catches a mutation that no other test did. */
import { describe, expect, it } from 'vitest';
import { encodeReport } from '../../../../../src/core/node/ownership/report.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { LoneNode, node1, node2, uuids, vip, web } from '../lone-node.ts';

const boot = (): LoneNode => new LoneNode().boot();
const goodbye = messageOf('shutdone');

describe('a report of the peer', () => {
  it("is discarded when another machine uses the peer's name, even with the same generation", () => {
    const node = LoneNode.settled();
    expect(node.state.peer.report).toBeDefined();
    const event = { type: 'peerHeard', node: node2, generation: node.peerGeneration, returning: false } as const;
    node.dispatch({ ...event, uuid: uuids.node1, linkViewVersion: 9 });
    expect(node.state.peer.report).toBeUndefined();
  });

  it('is ignored while the peer is silent, or after it has left', () => {
    const silent = LoneNode.settled().silent();
    const { report } = silent.state.peer;
    expect(silent.peerReports({ web: 'stopFailed' }).state.peer).toMatchObject({ presence: 'silent', report });
    expect(silent.states).toBe('running running');
    const left = LoneNode.settled().message(goodbye).forget();
    const { report: last } = left.state.peer;
    expect(left.peerReports({ web: 'stopFailed' }).state.peer).toMatchObject({ presence: 'left', report: last });
    expect(left.states).toBe('running running');
    left.message(goodbye);
    expect(left.logged).not.toContain('peer-left');
  });

  it('for our earlier incarnation is kept only if it is the newest', () => {
    const node = boot().heard();
    const aloud = (version: number): LoneNode => {
      const groups = [{ key: 'vip', ownership: 'running', takenUnfenced: false, owner: node1 }] as const;
      const report = { version, ack: 0, ackGeneration: 7, stage: 'member', groups } as const;
      const status = messageOf('status', { st: 'active', pbver: '1', pbsees: 'dead', pbto: '7' });
      return node.message({ fields: [...status.fields, ...encodeReport(report)] });
    };
    aloud(5);
    aloud(3);
    expect(node.state.peer.latestReport?.version).toBe(5);
    expect(aloud(6).state.peer.latestReport?.version).toBe(6);
  });
});

describe('a status', () => {
  it('is stored, and one without a value changes nothing', () => {
    const node = LoneNode.settled();
    expect(node.state.peer.status).toBe('active');
    node.peerReports({}, { fields: { st: 'up' } });
    expect(node.state.peer.status).toBe('up');
    node.message(messageOf('status', { dt: '12c', pbver: '1' }));
    expect(node.state.peer.status).toBe('up');
  });

  it('without a digest keeps that of a Pairbeat peer, and a Heartbeat 3 peer has none', () => {
    const node = LoneNode.settled().peerReports({}, { fields: { pbdig: '0123' } });
    expect(node.peerReports().state.peer.configurationDigest).toBe('0123');
    node.forget().message(messageOf('status', { st: 'active', dt: '12c' }));
    expect(node.state.peer.configurationDigest).toBeUndefined();
    expect(node.logged).toContain('peer-is-heartbeat');
    node.forget().peerReports();
    expect(node.state.peer.product).toBe('pairbeat');
    expect(node.logged).not.toContain('peer-is-heartbeat');
  });
});

describe('a node that waits', () => {
  it('does not have its wait shortened by a peer that does not receive its packets', () => {
    const node = new LoneNode({ initdeadMs: 10_000 }).boot();
    node.dispatch({ type: 'peerDoesNotHearUs', node: node2 });
    expect(node.pass(9_999).stage).toBe('joining');
    expect(node.pass(1).stage).toBe('member');
  });

  it('does not join while there is no agent host', () => {
    const node = boot();
    node.dispatch({ type: 'hostLost', reason: 'killed' });
    expect(node.heard().peerReports().pass(2000).stage).toBe('joining');
    const hello = { hostPid: 2, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 };
    node.dispatch({ type: 'hostReady', hello });
    expect(node.peerReports().stage).toBe('member');
  });
});

it('a peer that comes back is remembered as returning, one that is new is not', () => {
  const node = LoneNode.settled();
  expect(node.state.peer.returnedUs).toBeUndefined();
  node.silent().pass(100).heard(true);
  expect(node.state.peer.returnedUs).toBe(node.nowUs);
});

it('an unfenced start records the deadtime that the peer advertised, or else our own', () => {
  const told = LoneNode.settled().silent();
  const deadtimeOf = (node: LoneNode): unknown =>
    node.ofType('operation').findLast(({ evidence }) => evidence)?.evidence;
  expect(deadtimeOf(told)).toMatchObject({ kind: 'unprotected', deadtimeMs: 300 });
  const unheard = new LoneNode({ deadtimeMs: 450, groups: [vip, web] }).boot().pass(2000);
  expect(deadtimeOf(unheard)).toMatchObject({ kind: 'unprotected', deadtimeMs: 450 });
});
