import { describe, expect, it } from 'vitest';
import { textOf } from '../../../../../src/core/transport/codec/message.ts';
import { createTransport, type TransportOptions } from '../../../../../src/core/transport/machine.ts';
import { type Delivery, linkA, linkB, messageIn, ms, optionsFor, Pair, typesOf } from '../harness.ts';

const addresses = { node1: '192.0.2.1', node2: '192.0.2.2' };
const other = { node1: 'node2', node2: 'node1' } as const;

/** Returns a pair that is connected on its links and has exchanged its addresses. */
function pair(changes: Partial<TransportOptions> = {}): Pair {
  const both = new Pair({ detour: true, ...changes });
  for (const name of ['node1', 'node2'] as const) tellAddress(both, name);
  return both.start('node1', 'node2').run(ms(1000));
}

function tellAddress(both: Pair, name: 'node1' | 'node2'): void {
  const fields = [{ name: 'pbaddr', value: `694 ${addresses[name]}` }];
  const { nowUs } = both;
  both.give(name, { type: 'advertise', nowUs, status: 'active', deadtimeMs: 300, fields, immediately: false });
}

const onDetour = (both: Pair, from: 'node1' | 'node2'): Delivery[] =>
  both.recorded.filter((delivery) => delivery.from === from && delivery.to !== undefined);
const detourOf = ({ bytes }: Delivery): string | undefined => textOf(messageIn(bytes), 'pbdetour');

describe('when no configured link works', () => {
  it('a peer that replies at its own address stays up, and the node learns which links are down', () => {
    const both = pair();
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    both.run(ms(3000));
    for (const name of ['node1', 'node2'] as const) {
      expect(both.heard(name, 'peerSilent')).toEqual([]);
      expect(both.heard(name, 'detour').map(({ event }) => event)).toMatchObject([{ alone: true, links: [linkA] }]);
    }
  });

  it('continues exactly until a link works again', () => {
    const both = pair();
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    both.run(ms(1000));
    both.network = () => [100];
    both.run(ms(500));
    const count = onDetour(both, 'node1').length;
    both.run(ms(2000));
    expect(onDetour(both, 'node1')).toHaveLength(count);
    expect(both.heard('node1', 'detour').map(({ event }) => event)).toMatchObject([{ alone: true }, { alone: false }]);
  });

  it('sends a request to every address of the peer within half the deadtime', () => {
    const both = pair({
      timing: { keepaliveMs: 100, deadtimeMs: 300, warntimeMs: 290, initdeadMs: 600, deadpingMs: 300 },
    });
    const cutUs = both.nowUs;
    both.network = () => [];
    both.run(ms(250));
    const [first] = onDetour(both, 'node1');
    expect(first?.to).toBe('192.0.2.2:694');
    expect(first!.nowUs - cutUs).toBeLessThanOrEqual(ms(151));
  });

  it('a dead peer is detected no later than without the detour', () => {
    const silentAfter = (detour: boolean): number => {
      const both = pair({ detour });
      const diedUs = both.nowUs;
      both.pause('node2');
      both.run(ms(1000));
      return both.heard('node1', 'peerSilent')[0]!.atUs - diedUs;
    };
    expect(silentAfter(true)).toBe(silentAfter(false));
  });

  it('no request is sent while one of two links works', () => {
    const both = pair({ links: [linkA, linkB] });
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    both.run(ms(2000));
    expect(onDetour(both, 'node1')).toEqual([]);
  });

  it('the node that still receives replies on the path of the request', () => {
    const both = pair();
    // node2 hears nothing on the link, and node1 has an address that cannot be reached from there.
    both.network = ({ from, link, to }) =>
      (from === 'node1' && link === linkA) || (from === 'node1' && to === `${addresses.node2}:694`) ? [] : [100];
    both.run(ms(3000));
    expect(both.heard('node2', 'peerSilent')).toEqual([]);
    const answers = onDetour(both, 'node1');
    expect(answers.length).toBeGreaterThan(10);
    expect(new Set(answers.map(detourOf))).toEqual(new Set(['answer']));
    expect(new Set(answers.map(({ to }) => to))).toEqual(new Set(['node2:694']));
  });

  it('neither node sends requests if one has the detour turned off', () => {
    const both = pair({ detour: false });
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    both.run(ms(1000));
    expect(onDetour(both, 'node1')).toEqual([]);
    expect(both.heard('node1', 'peerSilent')).toHaveLength(1);
  });

  it('a peer that is restarted behind the cut is found again', () => {
    const both = pair();
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    both.run(ms(1000));
    both.members.node2.state = createTransport(optionsFor('node2', { generation: 101, detour: true }));
    tellAddress(both, 'node2');
    both.start('node2');
    both.run(ms(1000));
    expect(both.members.node1.state.peer?.generation).toBe(101);
    expect(both.members.node2.state.peer?.heard).toBe('up');
    expect(both.members.node1.state.peer?.heard).toBe('up');
  });
});

describe('the links are not reported as down while the peer is alive', () => {
  it('if the last packet of a peer that then ends took the detour', () => {
    const both = pair();
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    both.run(ms(190));
    both.pause('node2');
    both.run(ms(1000));
    expect(both.members.node1.state.peer?.detour.lastHeardUs).toBeGreaterThan(0);
    expect(both.heard('node1', 'peerSilent')).toHaveLength(1);
    expect(both.heard('node1', 'detour')).toEqual([]);
  });

  it('if a peer restarts within the deadtime, and its generation waits for a slow disk', () => {
    const both = pair();
    both.persistDelayUs.node1 = ms(500);
    both.members.node2.state = createTransport(optionsFor('node2', { generation: 101, detour: true }));
    tellAddress(both, 'node2');
    both.start('node2').run(ms(2000));
    expect(both.members.node1.state.peer).toMatchObject({ generation: 101, heard: 'up' });
    expect(both.heard('node1', 'detour')).toEqual([]);
  });
});

describe('an attacker on the detour', () => {
  /** Returns the requests that node1 sends while it receives nothing. */
  function questions(): { both: Pair; asked: Delivery[] } {
    const both = pair();
    both.network = () => [];
    both.run(ms(250));
    // The status of node2 has grown since node1 last received it.
    const fields = [{ name: 'pbmore', value: 'x'.repeat(900) }];
    const { nowUs } = both;
    both.give('node2', { type: 'advertise', nowUs, status: 'active', deadtimeMs: 300, fields, immediately: false });
    return { both, asked: onDetour(both, 'node1').filter((delivery) => detourOf(delivery) === 'ask') };
  }

  it('gets one reply to a replayed request, and no more bytes than it sent', () => {
    const { both, asked } = questions();
    const [question] = asked;
    const answersOf = () =>
      both
        .give('node2', {
          type: 'datagram',
          nowUs: both.nowUs,
          link: linkA,
          bytes: question!.bytes,
          source: '203.0.113.9:9',
        })
        .flatMap((effect) => (effect.type === 'transmit' && effect.to !== undefined ? [effect] : []))
        .filter(({ to }) => to === '203.0.113.9:9');
    const answers = answersOf();
    expect(answers).toHaveLength(1);
    expect(answers[0]!.bytes.length).toBeLessThanOrEqual(question!.bytes.length);
    expect(answersOf()).toEqual([]);
  });

  it('without the key gets nothing', () => {
    const { both, asked } = questions();
    const bytes = asked[0]!.bytes.slice();
    bytes[40]! ^= 1;
    const effects = both.give('node2', {
      type: 'datagram',
      nowUs: both.nowUs,
      link: linkA,
      bytes,
      source: '203.0.113.9:9',
    });
    expect(effects.filter(({ type }) => type === 'transmit')).toEqual([]);
  });

  it('an answer is never answered', () => {
    const both = pair();
    both.network = ({ link }) => (link === linkA ? [] : [100]);
    const before = onDetour(both, other.node2).length;
    both.run(ms(1000));
    // Ten keepalives a second, each with one answer, and the one with which it began.
    expect(onDetour(both, 'node1').length - before).toBeLessThan(30);
    expect(typesOf(both.members.node1.effects)).not.toContain('peerSilent');
  });
});
