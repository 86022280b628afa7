import { describe, expect, it } from 'vitest';
import {
  createTransport,
  step,
  type TransportState,
  transportDeadline,
} from '../../../../../src/core/transport/machine.ts';
import { arrive, type Delivery, linkA, ms, nodeEvents, optionsFor, Pair, uuids } from '../harness.ts';

/** A third machine on the same network, with a copy of node1's state directory. */
class Copy {
  readonly state: TransportState;
  readonly heard: string[] = [];
  readonly said: Uint8Array[] = [];
  readonly #pair: Pair;

  constructor(pair: Pair, generation: number) {
    this.#pair = pair;
    const persistedPeers = [{ node: pair.members.node2.state.options.localNode, uuid: uuids.node2, generation: 100 }];
    this.state = createTransport(optionsFor('node1', { generation, persistedPeers, entropy: 'of the copy' }));
    this.#do({ type: 'start', nowUs: pair.nowUs });
  }

  run(durationMs: number): this {
    const endUs = this.#pair.nowUs + ms(durationMs);
    while (this.#pair.nowUs < endUs) {
      const known = this.#pair.recorded.length;
      this.#pair.run(ms(10));
      for (const { from, bytes } of this.#pair.recorded.slice(known))
        if (from === 'node2')
          this.#do({ type: 'datagram', nowUs: this.#pair.nowUs, link: linkA, bytes, source: 'node2:694' });
      if ((transportDeadline(this.state) ?? 0) <= this.#pair.nowUs)
        this.#do({ type: 'timer', nowUs: this.#pair.nowUs });
    }
    return this;
  }

  #do(event: Parameters<typeof step>[1]): void {
    const effects = step(this.state, event);
    this.heard.push(...nodeEvents(effects).map(({ type }) => type));
    for (const effect of effects)
      if (effect.type === 'transmit') {
        this.said.push(effect.bytes);
        this.#pair.arrive('node2', {
          from: 'node1',
          link: linkA,
          bytes: effect.bytes,
        } satisfies Partial<Delivery> as Delivery);
      }
  }
}

describe('a copied machine', () => {
  for (const [words, generation] of [
    ['with a newer generation', 105],
    ['with the same generation', 100],
    ['with an older generation', 90],
  ] as const) {
    it(`${words} is not believed while the original talks, and both sides are told`, () => {
      const pair = new Pair().start('node1', 'node2').run(ms(500));
      const { incarnationId: life } = pair.members.node1.state;
      const copy = new Copy(pair, generation).run(2000);
      const { peer } = pair.members.node2.state;
      expect([peer?.generation, peer?.incarnationId, peer?.heard]).toEqual([100, life, 'up']);
      expect(pair.heard('node2', 'refusedPeer').at(-1)?.event).toMatchObject({ isDuplicate: true });
      expect(copy.heard).toContain('refusedHere');
      expect(copy.heard).not.toContain('peerHeard');
      expect(pair.heard('node2', 'peerSilent')).toEqual([]);
    });
  }
});

describe('a status that is rejected as outdated', () => {
  /** Returns the packets of node1's first incarnation, and a node2 that has accepted the second. */
  function recordings(): { pair: Pair; old: readonly Delivery[] } {
    const pair = new Pair().start('node1', 'node2').run(ms(1000));
    const old = pair.recorded.filter(({ from }) => from === 'node1');
    pair.members.node1.state = createTransport(optionsFor('node1', { generation: 101, entropy: 'of the second life' }));
    pair.start('node1').run(ms(1000));
    return { pair, old };
  }

  it('does not prove a live sender if it is a replay of a reply to an earlier rejection', () => {
    const pair = new Pair().start('node1', 'node2').run(ms(500));
    const copy = new Copy(pair, 90).run(1000);
    pair.run(ms(2000));
    const before = pair.heard('node2', 'refusedPeer').length;
    expect(before).toBeGreaterThan(0);
    for (const bytes of copy.said) pair.arrive('node2', { from: 'node1', link: linkA, bytes });
    expect(pair.heard('node2', 'refusedPeer')).toHaveLength(before);
  });

  it('is answered even if its restored sender has accepted a replay of our earlier incarnation', () => {
    const pair = new Pair().start('node1', 'node2').run(ms(1000));
    const { node1, node2 } = pair.members;
    const [firstWord] = pair.recorded.filter(({ from }) => from === 'node2');
    node2.state = createTransport(optionsFor('node2', { generation: 101, entropy: 'of the second life' }));
    pair.start('node2').run(ms(1000));
    node1.state = createTransport(optionsFor('node1', { generation: 90, entropy: 'of the backup' }));
    pair.start('node1').arrive('node1', firstWord!);
    pair.run(ms(3000));
    expect(node1.state.peer).toMatchObject({ generation: 100, accepted: true });
    expect(pair.heard('node1', 'refusedHere').at(-1)?.event).toMatchObject({ invited: 101 });
  });

  it('does not prove a live sender if it is a replay', () => {
    const { pair, old } = recordings();
    pair.pause('node1');
    for (const delivery of old) {
      arrive(pair.members.node2.state, delivery, pair.nowUs);
      pair.run(ms(50));
    }
    expect(pair.heard('node2', 'refusedPeer')).toEqual([]);
    expect(pair.heard('node2', 'peerSilent')).toHaveLength(1);
  });
});

describe('a node that was restarted a moment ago', () => {
  it('is accepted after two missing keepalives, and is not mistaken for a second machine', () => {
    const pair = new Pair().start('node1', 'node2').run(ms(1000));
    const { node1, node2 } = pair.members;
    node1.state = createTransport(optionsFor('node1', { generation: 101, entropy: 'of the second life' }));
    pair.start('node1').run(ms(1000));
    expect(node2.state.peer).toMatchObject({ generation: 101, heard: 'up' });
    expect(pair.heard('node1', 'refusedHere')).toEqual([]);
    expect(pair.heard('node2', 'refusedPeer')).toEqual([]);
  });
});

describe('a generation far ahead of every clock', () => {
  it('is not written to disk, and does not lock out a later generation', () => {
    const pair = new Pair().start('node1').run(ms(500));
    const { node1 } = pair.members;
    pair.members.node2.state = createTransport(optionsFor('node2', { generation: 100 }));
    node1.state = createTransport(optionsFor('node1', { generation: 2 ** 40, entropy: 'of somebody with the key' }));
    pair.start('node1', 'node2').run(ms(1000));
    expect(pair.members.node2.state.peer?.generation).toBe(2 ** 40);
    const asked = pair.members.node2.effects.filter(({ type }) => type === 'persistPeerGeneration');
    expect(asked.at(-1)).toMatchObject({ unwritten: true, generation: 2 ** 40 });
    node1.state = createTransport(optionsFor('node1', { generation: 101, entropy: 'of node1 itself' }));
    pair.run(ms(1000)).start('node1').run(ms(1000));
    expect(pair.members.node2.state.peer).toMatchObject({ generation: 101, heard: 'up' });
  });
});
