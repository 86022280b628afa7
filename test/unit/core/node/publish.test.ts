import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { changeOwner } from '../../../../src/core/node/groups/group-state.ts';
import { changeOwnership } from '../../../../src/core/node/ownership/ownership-record.ts';
import { decodeReport } from '../../../../src/core/node/ownership/report.ts';
import { textOf } from '../../../../src/core/transport/codec/message.ts';
import { answering, LoneNode, node1, node2, resourceOf, vip } from './lone-node.ts';

const reportsOf = (node: LoneNode) => node.ofType('advertise').map(({ fields }) => decodeReport({ fields })!);
const holdsOf = (node: LoneNode) =>
  node
    .ofType('send')
    .filter(({ message }) => textOf(message, 't') === 'resource')
    .map(({ message }) => `${textOf(message, 'rsc_hold')} ${textOf(message, 'isstable')}`);

describe('the report of this node', () => {
  it('is published at once with the next version when it changes, and not otherwise', () => {
    const node = LoneNode.settled();
    node.peerReports({ web: 'offered' });
    const states = reportsOf(node).map(({ groups }) => groups.map(({ ownership }) => ownership).join(' '));
    expect(states).toEqual(['running starting', 'running running']);
    const [first, second] = reportsOf(node);
    expect(second!.version).toBe(first!.version + 1);
    expect(node.ofType('advertise').every(({ immediately }) => immediately)).toBe(true);
    node.forget().pass(10_000);
    expect(node.effects).toEqual([]);
  });

  it('is published again in the same version to acknowledge a new report of the peer', () => {
    const node = LoneNode.settled();
    const { reportVersion } = node.state;
    node.peerReports();
    const [report, ...more] = reportsOf(node);
    expect(more).toEqual([]);
    expect(report).toMatchObject({ version: reportVersion, ack: node.state.peer.report!.version, ackGeneration: 50 });
  });

  it('gets a new version even if a state changed and changed back within one step', () => {
    const node = LoneNode.settled();
    node.peerReports();
    const { reportVersion, groups } = node.state;
    const [group] = groups;
    const { owner } = group!;
    for (const each of [owner === node1 ? node2 : node1, owner]) changeOwner(group!, each);
    node.peerReports({ web: 'offered' });
    // Otherwise this node would wait forever for the peer's acknowledgement.
    expect(group!.withdrawnAtVersion).toBe(reportVersion + 1);
  });

  it('gets no new version for an offer that was made and withdrawn within one step', () => {
    const node = LoneNode.settled();
    node.peerReports();
    const { reportVersion, groups } = node.state;
    for (const ownership of ['offered', 'stopped'] as const) changeOwnership(groups[1]!, ownership);
    node.peerReports();
    expect(node.state.reportVersion).toBe(reportVersion);
  });

  it('carries the stage, the owner and unfenced flag of every group, and the configuration digest', () => {
    const node = LoneNode.settled().silent();
    const { fields, deadtimeMs, status } = node.ofType('advertise').at(-1)!;
    expect(decodeReport({ fields })).toMatchObject({
      stage: 'member',
      groups: [
        { key: 'vip', ownership: 'running', takenUnfenced: false, owner: 'node1' },
        { key: 'web', ownership: 'running', takenUnfenced: true, owner: 'node2' },
      ],
    });
    expect([deadtimeMs, status, textOf({ fields }, 'pbdig')]).toEqual([300, 'active', '0123456789abcdef']);
  });

  it('restarts its acknowledgement with each incarnation of the peer', () => {
    const node = LoneNode.settled().peerRestarts().heard();
    expect(reportsOf(node).at(-1)).toMatchObject({ ack: 0, ackGeneration: 51 });
  });

  it('has the status up until the node is a member, and dead when it has left', () => {
    const node = new LoneNode().boot();
    expect(node.ofType('advertise').at(-1)!.status).toBe('up');
    node.heard().peerReports();
    expect(node.ofType('advertise').at(-1)!.status).toBe('active');
    node.dispatch({ type: 'stall', gapUs: 900_000 });
    expect(node.ofType('advertise').at(-1)!.status).toBe('up');
    node.dispatch({ type: 'stopRequested' });
    expect(node.ofType('advertise').at(-1)!.status).toBe('dead');
  });
});

describe("Heartbeat's resource message", () => {
  it('follows the class of what is held, once for each change, stable when nothing moves', () => {
    const node = new LoneNode().boot().heard().peerReports();
    expect(holdsOf(node)).toEqual(['none 0', 'local 0', 'local 1']);
    node.forget().peerReports({ web: 'offered' });
    expect(holdsOf(node)).toEqual(['all 0', 'all 1']);
    node.forget().command({ verb: 'standby', scope: 'local' }).asks('other', 'vip').peerReports({ vip: 'running' });
    expect(holdsOf(node)).toEqual(['all 0', 'foreign 1']);
  });

  it('claims none when everything is handed over, but still claims a group whose stop failed', () => {
    const standby = { verb: 'standby', scope: 'all' } as const;
    const empty = LoneNode.settled().command(standby).asks('other', 'vip');
    expect(holdsOf(empty).at(-1)).toBe('none 1');
    const stuck = LoneNode.settled();
    stuck.answer = answering({ 'stop vip#1': 'failed' });
    expect(holdsOf(stuck.command(standby).asks('other', 'vip').pass(1000)).at(-1)).toBe('local 1');
  });

  it('also carries the report', () => {
    const node = new LoneNode().boot();
    const { message } = node.ofType('send')[0]!;
    expect(decodeReport(message)).toEqual(reportsOf(node)[0]);
  });
});

describe('the start of a stop for a handover', () => {
  const saidOf = (node: LoneNode) =>
    node
      .ofType('advertise')
      .map(({ immediately }, at) => `${reportsOf(node)[at]!.groups[0]!.ownership} ${immediately}`);
  function giving(...resources: string[]): LoneNode {
    const node = LoneNode.settled({ groups: [{ ...vip, resources: nonEmpty(resources.map(resourceOf)) }] });
    node.answer = () => 'hold';
    return node.command({ verb: 'standby', scope: 'all' }).forget().asks('other', 'vip');
  }

  it('is published at once for a service', () => {
    const node = giving('10.0.0.1', 'apache');
    expect([saidOf(node), holdsOf(node)]).toEqual([['stopping true'], ['local 0']]);
  });

  it('waits for the next keepalive for an address, whose finished stop is published at once', () => {
    const node = giving('10.0.0.1');
    expect([saidOf(node), holdsOf(node)]).toEqual([['stopping false'], []]);
    node.result(node.held[0]!, 'done');
    expect([saidOf(node), holdsOf(node)]).toEqual([['stopping false', 'offered true'], ['none 1']]);
  });
});
