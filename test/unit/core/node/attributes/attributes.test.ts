import { describe, expect, it } from 'vitest';
import {
  attributeLimits,
  changeAttribute,
  readAttributes,
  setDampenedAttribute,
} from '../../../../../src/core/node/attributes/attributes.ts';
import { attributeRefusal } from '../../../../../src/core/node/attributes/reserved-attributes.ts';
import type { PingNodeOptions } from '../../../../../src/core/node/ping/ping-nodes.ts';
import type { ReachOptions } from '../../../../../src/core/node/ping/reach-state.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { LoneNode, ms } from '../lone-node.ts';
import { TwoNodes } from '../two-nodes.ts';

const watched = (name: string, listed: boolean): PingNodeOptions => ({
  name,
  kind: 'ping',
  targets: [{ address: name, family: 4 }],
  intervalUs: ms(100),
  deadUs: ms(300),
  listed,
});

const pingd = {
  kind: 'pingd',
  multiplier: 100,
  dampenMs: 500,
  attribute: 'pingd',
  hosts: [],
  intervalMs: 100,
  attempts: 3,
} as const;

const reach: ReachOptions = {
  pingNodes: [watched('10.9.0.1', true), watched('10.9.0.2', true), watched('10.9.0.3', false)],
  ipfail: false,
  pingd: [pingd, { ...pingd, attribute: 'uplink', hosts: ['10.9.0.3'], multiplier: 1, dampenMs: 0 }],
};

const own = (pair: TwoNodes, name: 'node1' | 'node2' = 'node1') =>
  Object.fromEntries(pair.members[name].engine.node.attributes.own);
const told = (pair: TwoNodes) => Object.fromEntries(pair.members.node2.engine.node.attributes.peer);

describe('pingd', () => {
  it('reserves its attribute for root', () => {
    const { node } = TwoNodes.settled({ reach }).members.node1.engine;
    const refusals = [false, true].map((isRoot) => attributeRefusal(node, { name: 'uplink' }, isRoot)?.code);
    expect(refusals).toEqual(['attribute-reserved', undefined]);
  });

  it('keeps the multiplier times the ping nodes that answer, after the dampening, and tells the peer', () => {
    const pair = TwoNodes.settled({ reach });
    expect(own(pair)).toEqual({ uplink: '1' });
    pair.run(600);
    expect(own(pair)).toEqual({ pingd: '200', uplink: '1' });
    expect(told(pair)).toEqual({ pingd: '200', uplink: '1' });
  });

  it('follows a change that lasts, and not one that does not', () => {
    const pair = TwoNodes.settled({ reach }).run(600);
    pair.reaches = (name, address) => name === 'node2' || address !== '10.9.0.1';
    pair.run(600);
    expect(own(pair)['pingd']).toBe('200');
    pair.reaches = () => true;
    pair.run(1500);
    expect(pair.members.node1.log.filter((code) => code === 'attribute-changed')).toHaveLength(2);
    pair.reaches = (name, address) => name === 'node2' || address !== '10.9.0.1';
    pair.run(1000);
    expect(own(pair)['pingd']).toBe('100');
    expect(own(pair, 'node2')['pingd']).toBe('200');
    expect(told(pair)['pingd']).toBe('100');
  });

  it('watches hosts of its own beside the ping nodes', () => {
    const pair = TwoNodes.settled({ reach }).run(600);
    pair.reaches = (_name, address) => address !== '10.9.0.3';
    pair.run(500);
    expect(own(pair)).toEqual({ pingd: '200', uplink: '0' });
    // These hosts do not count as ping nodes of the pair.
    expect(pair.members.node2.engine.node.peer.report?.pings).toEqual({ live: 2 });
  });
});

describe('attributes', () => {
  it('carry any value to the peer', () => {
    const pair = TwoNodes.settled({ reach });
    const { node } = pair.members.node1.engine;
    setDampenedAttribute(node, 'odd', 'a b=c %20 \n<<<\n>>>\nt=shutdone\nä"', 0);
    pair.run(200);
    expect(told(pair)['odd']).toBe('a b=c %20 \n<<<\n>>>\nt=shutdone\nä"');
  });

  it('are bounded in number, name and value', () => {
    const { state } = LoneNode.settled();
    for (let index = 0; index < attributeLimits.count; index++)
      expect(setDampenedAttribute(state, `name${index}`, '1', 0)).toBe(true);
    expect(setDampenedAttribute(state, 'more', '1', 0)).toBe(false);
    expect(setDampenedAttribute(state, 'name1', '2', 0)).toBe(true);
    for (const [name, value] of [
      ['', '1'],
      ['a b', '1'],
      ['a=b', '1'],
      ['a'.repeat(129), '1'],
      ['name2', 'x'.repeat(8193)],
      ['name2', 'no\0end'],
    ] as const)
      expect(setDampenedAttribute(state, name, value, 0), name).toBe(false);
    const large = Array.from({ length: 200 }, (_, at) => setDampenedAttribute(state, `name${at}`, 'x'.repeat(8192), 0));
    expect([large.includes(true), large.includes(false)]).toEqual([true, true]);
  });

  it('reach the peer in any number, change and go there too, and cost no keepalive anything', () => {
    const pair = TwoNodes.settled({ reach });
    const { node } = pair.members.node1.engine;
    for (let at = 0; at < 1000; at++) setDampenedAttribute(node, `a#${at}`, 'x'.repeat(100), 0);
    pair.run(1000);
    expect(Object.keys(told(pair))).toHaveLength(1002);
    expect(node.published.attributes).toBe('');
    pair.command('node1', { verb: 'attribute', name: 'a#7' });
    pair.command('node2', { verb: 'attribute', node: 'node1', name: 'a#8', value: 'new' });
    pair.run(200);
    expect(told(pair)['a#7']).toBeUndefined();
    expect(told(pair)['a#8']).toBe('new');
  });

  it('are sent in full to a restarted peer', () => {
    const pair = TwoNodes.settled({ reach });
    setDampenedAttribute(pair.members.node1.engine.node, 'master-db', '10', 0);
    pair.run(200).restartDaemon('node2').run(1000);
    expect(told(pair)['master-db']).toBe('10');
  });

  it('survive a restart of the daemon while its resources run, but not a start of the node', () => {
    const left = [
      { name: 'master-db', value: '10' },
      { name: 'token', value: '1', isHidden: true },
    ];
    const kept = new LoneNode().boot({ adopted: true }, { attributes: left });
    expect([...kept.state.attributes.own]).toEqual([['master-db', '10']]);
    expect([...kept.state.attributes.hidden]).toEqual([['token', '1']]);
    expect(new LoneNode().boot({}, { attributes: left }).state.attributes.own.size).toBe(0);
  });

  it('take effect on both nodes as soon as the dampening has ended on one', () => {
    const pair = TwoNodes.settled({ reach });
    const nodes = [pair.members.node1.engine.node, pair.members.node2.engine.node] as const;
    for (const node of nodes) setDampenedAttribute(node, 'way', '100', 0);
    pair.run(100);
    changeAttribute(nodes[0], { name: 'way', value: '0', delayMs: 400 });
    pair.run(300);
    changeAttribute(nodes[1], { name: 'way', value: '0', delayMs: 400 });
    expect(nodes.map(({ attributes }) => attributes.own.get('way'))).toEqual(['100', '100']);
    pair.run(200);
    expect(nodes.map(({ attributes }) => attributes.own.get('way'))).toEqual(['0', '0']);
  });

  it('that are private are replicated but never take effect', () => {
    const pair = TwoNodes.settled({ reach });
    changeAttribute(pair.members.node1.engine.node, { name: 'token', value: '1', isHidden: true });
    pair.run(200);
    expect(told(pair)['token']).toBeUndefined();
    expect(own(pair)['token']).toBeUndefined();
    expect(pair.members.node2.engine.node.attributes.peerHidden.get('token')).toBe('1');
  });

  it('can be incremented', () => {
    const { state } = LoneNode.settled();
    const count = (value: string) => {
      changeAttribute(state, { name: 'fails', value });
      return state.attributes.own.get('fails');
    };
    expect([count('fails++'), count('value+=5'), count('value++'), count('a++')]).toEqual(['1', '6', '7', 'a++']);
  });

  it('of a peer that sends them only in keepalives come from its last keepalive', () => {
    const pair = TwoNodes.settled({ reach });
    const { attributes } = pair.members.node2.engine.node;
    attributes.incoming = { ...attributes.incoming, upTo: 0 };
    readAttributes(pair.members.node2.engine.node, messageOf('status', { pbattr: 'pingd=100 odd=a%20b' }));
    expect(told(pair)).toEqual({ pingd: '100', odd: 'a b' });
    readAttributes(pair.members.node2.engine.node, messageOf('status'));
    expect(told(pair)).toEqual({});
  });
});

describe('an attribute with a lifetime', () => {
  const lasting = { verb: 'attribute', name: 'standby', value: 'on' } as const;
  const temporary = { ...lasting, lifetimeMs: 100 };
  const standbyOf = (node: LoneNode) => node.state.attributes.own.get('standby');

  it('gets its former value back once it is no longer renewed', () => {
    const node = LoneNode.settled().command({ ...lasting, value: 'off' });
    for (let count = 0; count < 3; count++) expect(standbyOf(node.command(temporary).pass(99))).toBe('on');
    expect(standbyOf(node.pass(1))).toBe('off');
  });

  it('is ended early only if no other client has set it for good', () => {
    const end = { verb: 'attribute', name: 'standby', endsLifetime: true } as const;
    expect(standbyOf(LoneNode.settled().command(temporary).command(end))).toBeUndefined();
    expect(standbyOf(LoneNode.settled().command(temporary).command(lasting).command(end))).toBe('on');
  });

  it('stays if another client has set the same value for good', () => {
    expect(standbyOf(LoneNode.settled().command(temporary).command(lasting).command(temporary).pass(200))).toBe('on');
  });
});
