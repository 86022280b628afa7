import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../src/core/base/non-empty.ts';
import { changeOwner } from '../../../src/core/node/groups/group-state.ts';
import { changeOwnership } from '../../../src/core/node/ownership/ownership-record.ts';
import { decodeReport } from '../../../src/core/node/ownership/report.ts';
import { textOf } from '../../../src/core/transport/codec/message.ts';
import { answering, LoneNode, node1, node2, resourceOf, vip } from './lone-node.ts';

const reportsOf = (node: LoneNode) => node.ofType('advertise').map(({ fields }) => decodeReport({ fields })!);
const holdsOf = (node: LoneNode) =>
  node
    .ofType('send')
    .filter(({ message }) => textOf(message, 't') === 'resource')
    .map(({ message }) => `${textOf(message, 'rsc_hold')} ${textOf(message, 'isstable')}`);

describe('what is said of this node', () => {
  it('is said at once when it changes, with a version that grows by one, and not otherwise', () => {
    const node = LoneNode.settled();
    node.says({ web: 'offered' });
    const states = reportsOf(node).map(({ groups }) => groups.map(({ ownership }) => ownership).join(' '));
    expect(states).toEqual(['running starting', 'running running']);
    const [first, second] = reportsOf(node);
    expect(second!.version).toBe(first!.version + 1);
    expect(node.ofType('advertise').every(({ immediately }) => immediately)).toBe(true);
    node.forget().pass(10_000);
    expect(node.effects).toEqual([]);
  });

  it('is said again, in the same version, when the peer’s next word has been read', () => {
    const node = LoneNode.settled();
    const { reportVersion } = node.state;
    node.says();
    const [report, ...more] = reportsOf(node);
    expect(more).toEqual([]);
    expect(report).toMatchObject({ version: reportVersion, ack: node.state.peer.report!.version, ackGeneration: 50 });
  });

  it('is said in a new version also when something was changed and changed back at once', () => {
    const node = LoneNode.settled();
    node.says();
    const { reportVersion, groups } = node.state;
    const [group] = groups;
    const { owner } = group!;
    for (const each of [owner === node1 ? node2 : node1, owner]) changeOwner(group!, each);
    node.says({ web: 'offered' });
    // Otherwise this node would wait for ever for the other one to have read it.
    expect(group!.withdrawnAtVersion).toBe(reportVersion + 1);
  });

  it('is not said anew for an offer that came and went in one step', () => {
    const node = LoneNode.settled();
    node.says();
    const { reportVersion, groups } = node.state;
    for (const ownership of ['offered', 'stopped'] as const) changeOwnership(groups[1]!, ownership);
    node.says();
    expect(node.state.reportVersion).toBe(reportVersion);
  });

  it('carries stage, owner and mark of every group, and what the configuration is', () => {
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

  it('begins a new count of what was acknowledged with each life of the peer', () => {
    const node = LoneNode.settled().peerRestarts().heard();
    expect(reportsOf(node).at(-1)).toMatchObject({ ack: 0, ackGeneration: 51 });
  });

  it('says up until it is a member, and dead when it has left', () => {
    const node = new LoneNode().boot();
    expect(node.ofType('advertise').at(-1)!.status).toBe('up');
    node.heard().says();
    expect(node.ofType('advertise').at(-1)!.status).toBe('active');
    node.give({ type: 'ownPause', gapUs: 900_000 });
    expect(node.ofType('advertise').at(-1)!.status).toBe('up');
    node.give({ type: 'stopRequested' });
    expect(node.ofType('advertise').at(-1)!.status).toBe('dead');
  });
});

describe('the classic resource message', () => {
  it('follows the class of what is held, once for each change, stable when nothing moves', () => {
    const node = new LoneNode().boot().heard().says();
    expect(holdsOf(node)).toEqual(['none 0', 'local 0', 'local 1']);
    node.forget().says({ web: 'offered' });
    expect(holdsOf(node)).toEqual(['all 0', 'all 1']);
    node.forget().command({ verb: 'standby', scope: 'local' }).asks('other', 'vip').says({ vip: 'running' });
    expect(holdsOf(node)).toEqual(['all 0', 'foreign 1']);
  });

  it('says none when everything is given away, and still holds what could not be stopped', () => {
    const standby = { verb: 'standby', scope: 'all' } as const;
    const empty = LoneNode.settled().command(standby).asks('other', 'vip');
    expect(holdsOf(empty).at(-1)).toBe('none 1');
    const stuck = LoneNode.settled();
    stuck.answer = answering({ 'stop vip#1': 'failed' });
    expect(holdsOf(stuck.command(standby).asks('other', 'vip').pass(1000)).at(-1)).toBe('local 1');
  });

  it('carries the report as well: whichever arrives first will do', () => {
    const node = new LoneNode().boot();
    const { message } = node.ofType('send')[0]!;
    expect(decodeReport(message)).toEqual(reportsOf(node)[0]);
  });
});

describe('that a group is being stopped for the other node', () => {
  const saidOf = (node: LoneNode) =>
    node
      .ofType('advertise')
      .map(({ immediately }, at) => `${reportsOf(node)[at]!.groups[0]!.ownership} ${immediately}`);
  function giving(...resources: string[]): LoneNode {
    const node = LoneNode.settled({ groups: [{ ...vip, resources: nonEmpty(resources.map(resourceOf)) }] });
    node.answer = () => 'hold';
    return node.command({ verb: 'standby', scope: 'all' }).forget().asks('other', 'vip');
  }

  it('is said at once of a service', () => {
    const node = giving('10.0.0.1', 'apache');
    expect([saidOf(node), holdsOf(node)]).toEqual([['stopping true'], ['local 0']]);
  });

  it('waits for the next keepalive if it is an address, whose end is said at once', () => {
    const node = giving('10.0.0.1');
    expect([saidOf(node), holdsOf(node)]).toEqual([['stopping false'], []]);
    node.result(node.held[0]!, 'done');
    expect([saidOf(node), holdsOf(node)]).toEqual([['stopping false', 'o true'], ['none 1']]);
  });
});
