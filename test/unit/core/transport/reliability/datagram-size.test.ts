/** Large messages on paths that drop large datagrams and IP fragments. */
import { describe, expect, it } from 'vitest';
import type { AuthenticationMethod } from '../../../../../src/core/config/configuration.ts';
import { type Field, type Message, messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { createTransport, type TransportOptions } from '../../../../../src/core/transport/machine.ts';
import { type Delivery, linkA, linkB, messageIn, ms, optionsFor, Pair } from '../harness.ts';
import { keys } from '../support.ts';

type Name = 'node1' | 'node2';
const names = ['node1', 'node2'] as const;
const capabilities = ['parts'];
const reportOf = (bytes: number, letter = 'r'): string => letter.repeat(bytes);

function advertise(pair: Pair, name: Name, report: string, immediately = false, deadtimeMs = 300): void {
  const fields: Field[] = [
    { name: 'pbgrp', value: report },
    { name: 'pbaddr', value: `694 192.0.2.${name.at(-1)}` },
  ];
  pair.give(name, { type: 'advertise', nowUs: pair.nowUs, status: 'active', deadtimeMs, fields, immediately });
}

/** Both nodes have a report of `reportBytes` before they start; the network carries `limit` bytes. */
function pairOn(limit: number, changes: Partial<TransportOptions> = {}, reportBytes = 8000): Pair {
  const pair = new Pair({ capabilities, ...changes });
  pair.network = ({ bytes }) => (bytes.length > limit ? [] : [100]);
  for (const name of names) advertise(pair, name, reportOf(reportBytes));
  return pair;
}

const largest = (deliveries: readonly Delivery[]): number => Math.max(...deliveries.map(({ bytes }) => bytes.length));
const reports = (pair: Pair, name: Name) =>
  pair.delivered(name, 'status', 'pbgrp').filter((text) => text !== undefined);
const silences = (pair: Pair) => names.flatMap((name) => pair.heard(name, 'peerSilent'));
const isPart = ({ bytes }: Delivery): boolean => textOf(messageIn(bytes), 't') === 'NS_pbpart';
const indexOf = ({ bytes }: Delivery) => textOf(messageIn(bytes), 'pbpart')?.split(' ')[1];

describe('between two nodes that read parts', () => {
  it.each<AuthenticationMethod>(['crc', 'sha1', 'sha512', 'aes256gcm'])(
    'no datagram exceeds an MTU of 1280 under %s: at boot, in a commit, during a split and after it',
    (method) => {
      const pair = pairOn(1232, { authentication: keys(method), messageFormat: 'classic', detour: true });
      const { network } = pair;
      pair.start('node1').run(ms(400)).start('node2').run(ms(300));
      pair.send('node1', messageOf('pbcib', { data: 'ü'.repeat(20_000) }));
      pair.run(ms(100));
      expect(silences(pair)).toEqual([]);
      pair.network = () => [];
      pair.run(ms(1000));
      pair.network = network;
      advertise(pair, 'node1', reportOf(8000, 's'));
      pair.run(ms(500));
      expect(largest(pair.recorded)).toBeLessThanOrEqual(1232);
      expect(pair.delivered('node2', 'pbcib', 'data')).toEqual(['ü'.repeat(20_000)]);
      expect(reports(pair, 'node2').at(-1)).toBe(reportOf(8000, 's'));
      expect(pair.members.node1.state.paths.get(linkA)?.narrow).toBeUndefined();
    },
  );

  it('a status of any size near the limit reaches a peer that has not been heard yet', () => {
    for (let bytes = 600; bytes <= 900; bytes += 7) {
      const pair = pairOn(1232, { messageFormat: 'classic' }, bytes).start('node1', 'node2').run(ms(20));
      expect(largest(pair.recorded)).toBeLessThanOrEqual(1232);
      expect(reports(pair, 'node2')).toContain(reportOf(bytes));
    }
  });

  it('a lost part delays the report, but the sender stays alive and no partial report is delivered', () => {
    const pair = pairOn(1232).start('node1', 'node2').run(ms(500));
    pair.network = (delivery) => (isPart(delivery) && indexOf(delivery) === '3' ? [] : [100]);
    advertise(pair, 'node1', reportOf(8000, 's'), true);
    const before = pair.heard('node2', 'message').length;
    pair.run(ms(190));
    expect(pair.heard('node2', 'message').slice(before + 1)).toEqual([]);
    pair.run(ms(1000));
    expect(silences(pair)).toEqual([]);
    expect(new Set(reports(pair, 'node2'))).toEqual(new Set([reportOf(8000)]));
    // After a deadtime the node learns that its report is out of date.
    expect(pair.delivered('node2', 'status', 'pbshort').at(-1)).toBe('1');
  });

  it('a report whose last part is overtaken by a newer status is never delivered', () => {
    const pair = pairOn(1232).start('node1', 'node2').run(ms(510));
    pair.network = (delivery) => (isPart(delivery) && indexOf(delivery) === '0' ? [ms(2)] : [100]);
    advertise(pair, 'node1', reportOf(8000, 'o'), true);
    pair.network = () => [100];
    advertise(pair, 'node1', reportOf(8000, '-'), true);
    pair.run(ms(200));
    expect(reports(pair, 'node2')).not.toContain(reportOf(8000, 'o'));
    expect(reports(pair, 'node2').at(-1)).toBe(reportOf(8000, '-'));
  });

  it('retransmissions complete a message of which every copy loses a part, and it is delivered once', () => {
    const pair = pairOn(1232, { links: [linkA, linkB] }, 10)
      .start('node1', 'node2')
      .run(ms(500));
    let parts = 0;
    pair.network = (delivery) => (isPart(delivery) && ++parts % 7 === 0 ? [] : [100, 150]);
    pair.send('node1', messageOf('pbcib', { data: 'x'.repeat(30_000) }));
    pair.run(ms(1000));
    expect(pair.delivered('node2', 'pbcib', 'data')).toEqual(['x'.repeat(30_000)]);
  });

  it('stores no part that fails authentication, and at most 32 incomplete messages', () => {
    const pair = pairOn(1232, {}, 10).start('node1', 'node2').run(ms(500));
    const { parts } = pair.members.node2.state.accounts;
    pair.network = () => [];
    pair.send('node1', messageOf('pbcib', { data: 'x'.repeat(3000) }));
    const bytes = pair.recorded.at(-1)!.bytes.map((byte, at) => (at === 200 ? byte ^ 1 : byte));
    pair.arrive('node2', { from: 'node1', link: linkA, bytes });
    expect(parts.size).toBe(0);
    pair.network = (delivery) => (indexOf(delivery) === '0' ? [100] : []);
    for (let number = 0; number < 100; number++) pair.send('node1', messageOf('pbcib', { data: 'x'.repeat(3000) }));
    pair.run(ms(1));
    expect(parts.size).toBe(32);
  });

  it('reports cross the detour in parts, also when only one node uses it', () => {
    const pair = pairOn(1232, { detour: true }).start('node1', 'node2').run(ms(500));
    pair.network = ({ from, to, bytes }) =>
      bytes.length > 1232 || (from === 'node2' && to === undefined) ? [] : [100];
    advertise(pair, 'node2', reportOf(8000, 's'));
    pair.run(ms(1000));
    expect(silences(pair)).toEqual([]);
    expect(reports(pair, 'node1').at(-1)).toBe(reportOf(8000, 's'));
  });
});

describe('on a path with an MTU below 1280', () => {
  it.each([500, 8000])('the nodes meet and exchange reports of %i bytes', (bytes) => {
    const pair = pairOn(548, {}, bytes).start('node1', 'node2').run(ms(2000));
    expect(silences(pair)).toEqual([]);
    for (const name of names) expect(reports(pair, name).at(-1)).toBe(reportOf(bytes));
  });

  describe.each([500, 8000])('with reports of %i bytes and a short status above 548 bytes', (bytes) => {
    const authentication = { ...keys('sha512'), keys: [1, 2, 3, 4].flatMap((at) => keys('sha512', 'secret', at).keys) };
    const started = (limit: number): Pair =>
      pairOn(limit, { authentication, messageFormat: 'classic' }, bytes).start('node1', 'node2');

    it('the nodes meet before initdead and exchange their reports', () => {
      const pair = started(548).run(ms(590));
      const short = pair.recorded.find(
        (delivery) => textOf(messageIn(delivery.bytes, authentication), 'pbshort') === '1',
      );
      expect(short?.bytes.length).toBeGreaterThan(548);
      for (const name of names) expect(pair.heard(name, 'peerHeard')).toHaveLength(1);
      pair.run(ms(2000));
      expect(silences(pair)).toEqual([]);
      for (const name of names) expect(reports(pair, name).at(-1)).toBe(reportOf(bytes));
    });

    it('the nodes meet when the path appears after initdead', () => {
      const pair = started(0).run(ms(2000));
      pair.network = (delivery) => (delivery.bytes.length > 548 ? [] : [100]);
      pair.run(ms(2000));
      for (const name of names) expect(reports(pair, name).at(-1)).toBe(reportOf(bytes));
    });

    it('a restarted node meets its peer again', () => {
      const pair = started(548).run(ms(2000));
      const options = optionsFor('node2', { capabilities, authentication, messageFormat: 'classic', generation: 101 });
      pair.members.node2.state = createTransport(options);
      advertise(pair, 'node2', reportOf(bytes, 's'));
      pair.start('node2').run(ms(2000));
      expect(reports(pair, 'node1').at(-1)).toBe(reportOf(bytes, 's'));
    });

    it('a node that was restored from a backup learns that it is rejected, and proves that it is alive', () => {
      const pair = started(548).run(ms(2000));
      const options = optionsFor('node2', { capabilities, authentication, messageFormat: 'classic', generation: 7 });
      pair.members.node2.state = createTransport(options);
      advertise(pair, 'node2', reportOf(bytes));
      pair.start('node2').run(ms(3000));
      expect(pair.heard('node2', 'refusedHere').at(-1)?.event).toMatchObject({ invited: 101 });
    });

    it('nodes that hear each other on a wider path send it in one datagram only', () => {
      const pair = started(1232).run(ms(1000));
      const settled = pair.recorded.length;
      pair.run(ms(1000));
      const messages = pair.recorded.slice(settled).map((delivery) => messageIn(delivery.bytes, authentication));
      const whole = messages.filter((message) => textOf(message, 't') === 'status');
      const cut = messages.filter((message) => textOf(message, 't') === 'NS_pbpart');
      const idOf = (message: Message): string => `${textOf(message, 'src')} ${textOf(message, 'seq')}`;
      expect(whole.length).toBeGreaterThan(0);
      expect(whole.map(idOf).filter((id) => cut.map(idOf).includes(id))).toEqual([]);
    });
  });

  it('a link that drops everything in one direction is not reported for its MTU', () => {
    const pair = pairOn(1232, { links: [linkA, linkB] }, 10).start('node1', 'node2');
    pair.run(ms(500));
    pair.network = ({ from, link }) => (from === 'node1' && link === linkB ? [] : [100]);
    pair.run(ms(35_000));
    const logged = pair.members.node1.effects.flatMap((effect) => (effect.type === 'log' ? [effect.message.code] : []));
    expect(pair.members.node1.state.paths.get(linkB)?.narrow?.count).toBeGreaterThan(5);
    expect(logged).not.toContain('link-drops-large-packets');
  });

  it('a route that shrinks in one direction causes no silence, is reported, and is used fully once it recovers', () => {
    const pair = pairOn(1232, {}, 500).start('node1', 'node2').run(ms(500));
    pair.network = ({ from, bytes }) => (from === 'node1' && bytes.length > 548 ? [] : [100]);
    pair.run(ms(500));
    const settled = pair.recorded.length;
    pair.run(ms(35_000));
    expect(silences(pair)).toEqual([]);
    const probes = pair.recorded.slice(settled).filter(({ from, bytes }) => from === 'node1' && bytes.length > 548);
    expect(probes.map(({ bytes }) => bytes.length)).toEqual([1232, 1232, 1232, 1232, 1232]);
    const logged = pair.members.node1.effects.flatMap((effect) => (effect.type === 'log' ? [effect.message.code] : []));
    expect(logged).toContain('link-drops-large-packets');
    pair.network = () => [100];
    pair.run(ms(30_000));
    expect(pair.recorded.slice(-20).filter(isPart)).toEqual([]);
  });
});

describe('when the MTU shrinks while the pair runs and keepalives still fit', () => {
  const running = (): Pair =>
    pairOn(1232, { links: [linkA, linkB] }, 300)
      .start('node1', 'node2')
      .run(ms(500));
  const sizeMessages = (pair: Pair): Delivery[] =>
    pair.recorded.filter(({ bytes }) => textOf(messageIn(bytes), 't') === 'NS_pbsize');
  const logged = (pair: Pair): string[] =>
    pair.members.node1.effects.flatMap((effect) => (effect.type === 'log' ? [effect.message.code] : []));
  const commit = (pair: Pair, bytes: number): void => pair.send('node1', messageOf('pbcib', { data: reportOf(bytes) }));

  function shrunk(): Pair {
    const pair = running();
    pair.network = ({ bytes }) => (bytes.length > 972 ? [] : [100]);
    return pair.run(ms(1000));
  }

  it('an idle pair sends no probes', () => {
    expect(sizeMessages(shrunk().run(ms(5000)))).toEqual([]);
  });

  it.each([800, 30_000])('a commit of %i bytes arrives in small parts', (bytes) => {
    const pair = shrunk();
    commit(pair, bytes);
    pair.run(ms(500));
    expect(pair.delivered('node2', 'pbcib', 'data')).toEqual([reportOf(bytes)]);
    expect(silences(pair)).toEqual([]);
  });

  it('the sender reports it, and returns to the usual size when the path recovers', () => {
    const pair = shrunk();
    commit(pair, 3000);
    pair.run(ms(33_000));
    expect(logged(pair)).toContain('link-drops-large-packets');
    pair.network = () => [100];
    pair.run(ms(32_000));
    expect(pair.recorded.slice(-20).filter(isPart)).toEqual([]);
  });

  it('a link that still carries the usual size keeps it', () => {
    const pair = running();
    const untilUs = pair.nowUs + ms(500);
    pair.network = (delivery) => (isPart(delivery) && delivery.nowUs < untilUs ? [] : [100]);
    commit(pair, 3000);
    pair.run(ms(700));
    expect(pair.delivered('node2', 'pbcib', 'data')).toEqual([reportOf(3000)]);
    expect(sizeMessages(pair)).not.toEqual([]);
    for (const link of [linkA, linkB]) expect(pair.members.node1.state.paths.get(link)?.narrow).toBeUndefined();
  });

  it('the repeated loss of a small message causes no probe', () => {
    const pair = running();
    pair.network = ({ bytes }) => (textOf(messageIn(bytes), 't') === 'pbcib' ? [] : [100]);
    commit(pair, 10);
    expect(sizeMessages(pair.run(ms(1000)))).toEqual([]);
  });
});

it.each([
  [10, 100],
  [40, 1000],
])(
  'a pair with a keepalive of %i ms and a deadtime of %i ms stays together at an MTU of 576',
  (keepaliveMs, deadtimeMs) => {
    const timing = { ...optionsFor('node1').timing, keepaliveMs, warntimeMs: deadtimeMs / 2, deadtimeMs };
    const pair = pairOn(1232, { timing }, 300);
    for (const name of names) advertise(pair, name, reportOf(300), false, deadtimeMs);
    pair.start('node1', 'node2').run(ms(500));
    pair.network = ({ bytes }) => (bytes.length > 548 ? [] : [100]);
    pair.run(ms(3 * deadtimeMs));
    expect(silences(pair)).toEqual([]);
    expect(pair.members.node1.state.paths.get(linkA)?.narrow).toBeDefined();
  },
);

describe('with a deadtime of 30 ms', () => {
  const timing = { ...optionsFor('node1').timing, keepaliveMs: 10, warntimeMs: 15, deadtimeMs: 30 };
  const running = (): Pair => pairOn(1232, { timing, detour: true }, 300).start('node1', 'node2').run(ms(500));

  it('a silence does not multiply the datagrams, which would keep a busy peer silent', () => {
    const pair = running();
    const { network } = pair;
    const before = pair.recorded.length;
    pair.network = () => [];
    pair.run(ms(400));
    pair.network = network;
    pair.run(ms(100));
    const messages = pair.recorded.slice(before).map(({ bytes }) => messageIn(bytes));
    expect(silences(pair)).toHaveLength(2);
    expect(new Set(messages.map((message) => textOf(message, 't')))).not.toContain('NS_pbsize');
    expect(messages.filter((message) => textOf(message, 'pbshort') === '1')).toHaveLength(0);
  });

  it('a commit still arrives on a path that carries only the keepalives', () => {
    const pair = running();
    pair.network = ({ bytes }) => (bytes.length > 972 ? [] : [100]);
    pair.send('node1', messageOf('pbcib', { data: reportOf(3000) }));
    expect(pair.run(ms(500)).delivered('node2', 'pbcib', 'data')).toEqual([reportOf(3000)]);
  });
});

describe('a peer that does not read parts', () => {
  function mixed(): Pair {
    const pair = pairOn(Number.POSITIVE_INFINITY);
    pair.members.node2.state = createTransport(optionsFor('node2'));
    return pair;
  }

  it('gets every message in one datagram', () => {
    const pair = mixed().start('node1', 'node2').run(ms(500));
    expect(pair.recorded.filter(isPart)).toEqual([]);
    expect(reports(pair, 'node2').length).toBeGreaterThanOrEqual(5);
  });

  it('gets whole reports after initdead even if it was never heard', () => {
    const pair = mixed();
    pair.network = (delivery) => (delivery.from === 'node2' || isPart(delivery) ? [] : [100]);
    pair.start('node1', 'node2').run(ms(590));
    expect(reports(pair, 'node2')).toEqual([]);
    expect(silences(pair)).toEqual([]);
    pair.run(ms(200));
    expect(reports(pair, 'node2')).toContain(reportOf(8000));
  });
});

it('the requests of two nodes on the detour do not grow', () => {
  const pair = pairOn(Number.POSITIVE_INFINITY, { detour: true, capabilities: [] }, 10).start('node1', 'node2');
  pair.run(ms(500));
  pair.network = ({ to, bytes }) =>
    to === undefined || textOf(messageIn(bytes), 'pbdetour') === 'answer' ? [] : [100];
  pair.run(ms(5000));
  expect(silences(pair)).toEqual([]);
  expect(largest(pair.recorded)).toBeLessThan(800);
});
