import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { messageOf } from '../../../src/core/transport/codec/message.ts';
import { linkedPair } from '../../support/peer-channel.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const topics = [
  ...(['pgsetup', 'readiness', 'requests', 'sync', 'unitguard', 'watchdog'] as const).map(
    (one) => ['pbhistory', one] as const,
  ),
  ...(['delivered', 'failures', 'troubles'] as const).map((one) => ['pbcib', one] as const),
];

it.each(topics)('sends a message of the type %s for the topic %s, as release 1.2.0 does', (type, topic) => {
  const [one, two] = linkedPair('');
  const received: string[] = [];
  for (const name of topics.flat()) two.channel.listen(name, (value) => received.push(`${name} ${value}`));
  one.channel.send(topic, 'value', { data: 'more' });
  expect(one.sent).toEqual([messageOf(type, { [topic]: 'value', data: 'more' })]);
  expect(received).toEqual([`${topic} value`]);
});

it('gives the history and the store only the messages without a topic of their type', () => {
  const [{ channel }] = linkedPair('');
  const received: string[] = [];
  for (const type of ['pbhistory', 'pbcib'] as const) channel.listen(type, () => received.push(type));
  channel.receive(messageOf('pbhistory', { unitguard: '1 on applied' }));
  channel.receive(messageOf('pbhistory', { have: '1', constructor: '' }));
  channel.receive(messageOf('pbcib', { data: '', sync: '' }));
  expect(received).toEqual(['pbhistory', 'pbcib']);
});

it.each([{ presence: 'silent' }, { product: 'heartbeat' }])(
  'neither notifies nor calls a peer with %o',
  async (state) => {
    const [one] = linkedPair('');
    Object.assign(one.peer, state);
    one.channel.notify('delivered', 'value');
    const answer = await one.channel.call(1000, (id) => one.channel.send('sync', id));
    expect([answer, one.sent]).toEqual([undefined, []]);
  },
);

it.each([
  ['has restarted', { generation: 2 }, 500],
  ['is lost', { presence: 'silent' }, 500],
  ['does not answer', {}, 60_000],
])('ends a call if the peer %s', async (_, change, afterMs) => {
  const [one] = linkedPair('');
  const ended = vi.fn();
  void one.channel.call(60_000, () => {}).then(ended);
  Object.assign(one.peer, change);
  await vi.advanceTimersByTimeAsync(afterMs);
  expect([ended.mock.calls, vi.getTimerCount()]).toEqual([[[undefined]], 0]);
});

it('limits the waiting calls, and gives each its own answer', async () => {
  const [{ channel }] = linkedPair('');
  const ids: string[] = [];
  const calls = Array.from({ length: 300 }, () => channel.call(1000, (id) => ids.push(id)));
  expect(ids).toHaveLength(256);
  for (const id of ids.toReversed()) channel.answered(id, id);
  expect((await Promise.all(calls)).filter(Boolean)).toEqual(ids);
  expect(await channel.call(1000, (id) => channel.answered(id, 'again'))).toBe('again');
});
