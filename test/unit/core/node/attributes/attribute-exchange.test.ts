import { describe, expect, it } from 'vitest';
import { receiveUpdates } from '../../../../../src/core/node/attributes/attribute-exchange.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { TwoNodes } from '../two-nodes.ts';

type Name = 'node1' | 'node2';

const attributesOfPeer = (pair: TwoNodes, name: Name) =>
  Object.fromEntries(pair.members[name].engine.node.attributes.peer);

/** Counts the datagrams of both nodes. Beyond the limit the network drops them, so that a storm cannot hang the test. */
function datagramsWithin(pair: TwoNodes, durationMs: number): number {
  let datagrams = 0;
  pair.network = () => ++datagrams <= 1000;
  pair.run(durationMs);
  return datagrams;
}

function pairThatDeletedLast(names: readonly Name[], kept: boolean): TwoNodes {
  const pair = TwoNodes.settled();
  for (const name of names) {
    if (kept) pair.command(name, { verb: 'attribute', name: 'kept', value: '1' }).run(50);
    pair.command(name, { verb: 'attribute', name: 'master-db', value: '10' }).run(50);
    pair.command(name, { verb: 'attribute', name: 'master-db' }).run(50);
  }
  return pair;
}

function split(pair: TwoNodes, passes: (from: Name) => boolean = () => false): TwoNodes {
  pair.network = passes;
  return pair.run(2000);
}

describe('the exchange of attributes', () => {
  it.each([
    [['node1'], true],
    [['node2'], false],
    [['node1', 'node2'], true],
  ] as const)('comes to an end after a split when the last change on %s was a deletion', (names, kept) => {
    const pair = split(pairThatDeletedLast(names, kept));
    expect(datagramsWithin(pair, 1000)).toBeLessThan(100);
    for (const name of names)
      expect(attributesOfPeer(pair, name === 'node1' ? 'node2' : 'node1')).toEqual(kept ? { kept: '1' } : {});
  });

  it('comes to an end after a restart of the peer when the last change was a deletion', () => {
    const pair = pairThatDeletedLast(['node1'], true).restartDaemon('node2');
    expect(datagramsWithin(pair, 1000)).toBeLessThan(100);
    expect(attributesOfPeer(pair, 'node2')).toEqual({ kept: '1' });
    const { outgoing } = pair.members.node1.engine.node.attributes;
    expect(outgoing.confirmed).toBe(outgoing.lastChange);
  });

  it('does not answer the empty updates that an earlier release sends in reply to every answer', () => {
    const { node } = pairThatDeletedLast(['node2'], true).members.node1.engine;
    const answersTo = (number: number): number => {
      node.effects = [];
      const message = messageOf('pbattrs', { after: String(number), upto: String(number), told: '[]' });
      receiveUpdates(node, message);
      return node.effects.length;
    };
    expect(answersTo(node.attributes.incoming.upTo)).toBe(0);
    // The sender must still learn that this node has less than it assumes.
    expect(answersTo(node.attributes.incoming.upTo + 1)).toBe(1);
  });

  it('delivers the attributes to a restarted peer that has received nothing for a minute', () => {
    const pair = TwoNodes.settled({ keepaliveMs: 30_000, deadtimeMs: 90_000, initdeadMs: 180_000 });
    pair.command('node1', { verb: 'attribute', name: 'secret', value: '10', isHidden: true }).run(50);
    pair.network = (from) => from === 'node2';
    pair.restartDaemon('node2').run(70_000);
    pair.network = () => true;
    expect(pair.run(60_000).members.node2.engine.node.attributes.peerHidden.get('secret')).toBe('10');
  });

  it('restores the attributes of a peer that was silent but never noticed', () => {
    const pair = split(pairThatDeletedLast(['node1'], true), (from) => from === 'node2');
    expect(attributesOfPeer(pair, 'node2')).toEqual({});
    datagramsWithin(pair, 2000);
    expect(attributesOfPeer(pair, 'node2')).toEqual({ kept: '1' });
  });
});
