/** Tests the send limits with a node machine that sends endlessly. */
import { describe, expect, it } from 'vitest';
import { messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { messageIn, ms, Pair } from '../harness.ts';

const settled = (): Pair => new Pair().start('node1', 'node2').run(ms(500));

function report(pair: Pair, version: number, status: 'init' | 'dead' = 'init'): void {
  const fields = [{ name: 'pbrep', value: String(version) }];
  pair.give('node1', { type: 'advertise', nowUs: pair.nowUs, status, deadtimeMs: 300, fields, immediately: true });
}

function flood(pair: Pair, messages: number): void {
  for (let number = 0; number < messages; number++) pair.send('node1', messageOf('x', { n: String(number) }));
}

const logged = (pair: Pair): string[] =>
  pair.members.node1.effects.flatMap((effect) => (effect.type === 'log' ? [effect.message.code] : []));

describe('the rate of sending', () => {
  it('lets a burst of 300 through at once, delays 256 more in order, and drops the rest with one log line', () => {
    const pair = settled();
    flood(pair, 1000);
    pair.run(ms(1));
    expect(pair.delivered('node2', 'x', 'n')).toHaveLength(300);
    pair.run(ms(1000));
    expect(pair.delivered('node2', 'x', 'n')).toHaveLength(400);
    pair.run(ms(3000));
    expect(pair.delivered('node2', 'x', 'n').map(Number)).toEqual(Array.from({ length: 556 }, (_, at) => at));
    expect(logged(pair)).toEqual(['message-not-sent']);
  });

  it('never delays a keepalive', () => {
    const pair = settled();
    const [from, startUs] = [pair.recorded.length, pair.nowUs];
    flood(pair, 1000);
    pair.run(ms(2000));
    const keepalives = pair.recorded
      .slice(from)
      .filter((delivery) => delivery.from === 'node1' && textOf(messageIn(delivery.bytes), 't') === 'status');
    expect(keepalives.map(({ nowUs }) => nowUs - startUs)).toEqual(
      Array.from({ length: 20 }, (_, at) => ms(100 * (at + 1))),
    );
  });

  it('merges changes of the report, and sends the latest within 10 ms', () => {
    const pair = settled();
    for (let version = 1; version <= 2000; version++) report(pair, version);
    pair.run(ms(11));
    expect(pair.delivered('node2', 'status', 'pbrep').slice(-2)).toEqual(['300', '2000']);
  });

  it('starves neither messages nor reports while both keep coming, and reports that once', () => {
    const pair = settled();
    for (let version = 1; version <= 7000; version++) {
      report(pair, version);
      if (version % 100 === 0) flood(pair, 1);
      pair.run(ms(5));
    }
    pair.run(ms(30));
    expect(pair.delivered('node2', 'x', 'n')).toHaveLength(70);
    expect(pair.delivered('node2', 'status', 'pbrep').at(-1)).toBe('7000');
    expect(logged(pair)).toEqual(['send-rate-limited']);
  });

  it('does not hold back the last messages of a node that leaves', () => {
    const pair = settled();
    flood(pair, 400);
    report(pair, 1, 'dead');
    pair.send('node1', messageOf('shutdone', { st: 'dead' }));
    expect(pair.run(ms(1)).delivered('node2', 'shutdone', 'st')).toEqual(['dead']);
  });

  it('drops waiting messages when the peer becomes a new incarnation', () => {
    const pair = settled();
    flood(pair, 556);
    pair.run(ms(1));
    pair.give('node2', { type: 'rejoin', nowUs: pair.nowUs, generation: 101 });
    pair.run(ms(4000));
    expect(pair.heard('node1', 'peerHeard')).toHaveLength(2);
    expect(pair.delivered('node2', 'x', 'n')).toHaveLength(300);
  });

  it('bounds requests for retransmission when every second message is lost', () => {
    const pair = settled();
    let sent = 0;
    pair.network = ({ from, bytes }) => {
      const type = textOf(messageIn(bytes), 't');
      return type === 'NS_rexmit' || (from === 'node1' && type === 'x' && ++sent % 2 === 0) ? [] : [100];
    };
    flood(pair, 300);
    pair.run(ms(2000));
    const requests = pair.members.node2.state.accounts.counters['retransmit-requests'];
    expect(requests).toBeGreaterThan(150);
    expect(requests).toBeLessThanOrEqual(300);
  });
});
