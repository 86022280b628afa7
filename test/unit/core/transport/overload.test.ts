/** A node that has fallen behind must not get more work because of that, or the pair stays overloaded. */
import { expect, it } from 'vitest';
import { messageOf, textOf } from '../../../../src/core/transport/codec/message.ts';
import { linkA, messageIn, ms, Pair } from './harness.ts';

const timing = { keepaliveMs: 10, deadtimeMs: 1000, warntimeMs: 20, initdeadMs: 2000, deadpingMs: 1000 };

function startedPair({ persistMs = 2, detour = false } = {}) {
  const pair = new Pair({ timing, detour });
  pair.persistDelayUs.node1 = ms(persistMs);
  for (const [at, name] of (['node1', 'node2'] as const).entries()) {
    const fields = [{ name: 'pbaddr', value: `694 192.0.2.${at + 1}` }];
    const { nowUs } = pair;
    pair.give(name, { type: 'advertise', nowUs, status: 'active', deadtimeMs: 1000, fields, immediately: false });
  }
  return pair.start('node1', 'node2').run(ms(100));
}

const sentWith = (pair: Pair, field: string, value: string) =>
  pair.recorded.filter(({ bytes }) => textOf(messageIn(bytes), field) === value);

it("does not request the keepalives that arrived while the peer's generation was written", () => {
  const pair = startedPair({ persistMs: 400 }).run(ms(1000));
  expect(pair.heard('node1', 'peerHeard')).toHaveLength(1);
  expect(sentWith(pair, 't', 'NS_rexmit')).toHaveLength(0);
});

it.each(['arrived', 'was lost'])('requests another message that %s during that write', (fate) => {
  const pair = startedPair({ persistMs: 400 });
  pair.network = () => (fate === 'arrived' ? [100] : []);
  pair.send('node2', messageOf('resource', { n: '1' }));
  pair.network = () => [100];
  expect(pair.run(ms(1000)).delivered('node1', 'resource', 'n')).toEqual(['1']);
});

it('retransmits lost keepalives a few at a time, and does not let them delay another message', () => {
  const pair = startedPair();
  pair.network = ({ from }) => (from === 'node2' ? [] : [100]);
  pair.run(ms(400)).send('node2', messageOf('resource', { n: '1' }));
  pair.network = () => [100];
  pair.recorded.length = 0;
  expect(pair.run(ms(25)).delivered('node1', 'resource', 'n')).toEqual(['1']);
  expect(pair.recorded.filter(({ from }) => from === 'node2').length).toBeLessThan(12);
  expect(pair.run(ms(1000)).members.node1.state.peer?.window.missing.size).toBe(0);
});

it('answers only the first few of the detour requests that have queued up', () => {
  const pair = startedPair({ detour: true });
  pair.pause('node1');
  pair.run(ms(500)).resume('node1');
  expect(sentWith(pair, 'pbdetour', 'ask').length).toBeGreaterThan(40);
  expect(sentWith(pair, 'pbdetour', 'answer')).toHaveLength(4);
});

it('gives the node machine the same fields for a keepalive on the detour, so that its fast path applies', () => {
  const pair = startedPair({ detour: true });
  pair.members.node1.heard.length = 0;
  pair.run(ms(50)).network = ({ link }) => (link === linkA ? [] : [100]);
  const messages = pair.run(ms(300)).heard('node1', 'message');
  const names = messages.map(({ event }) => 'message' in event && event.message.fields.map(({ name }) => name).join());
  expect(messages.length).toBeGreaterThan(30);
  expect(new Set(names).size).toBe(1);
});
