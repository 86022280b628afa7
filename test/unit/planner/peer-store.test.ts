import { describe, expect, it } from 'vitest';
import { PeerStore } from '../../../src/planner/peer-store.ts';

function withSilentPeer() {
  const timers = new Set<() => void>();
  const greetings: Uint8Array[] = [];
  const store = { state: { precedenceSinceSync: { fenced: false, quorum: false, held: 0 } }, handle: () => undefined };
  const later = (_: number, run: () => void) => {
    timers.add(run);
    return () => void timers.delete(run);
  };
  const peer = new PeerStore(store as never, true, (body) => greetings.push(body), later);
  const sees = (peerIncarnation: string, isStrong = true) =>
    peer.setPeerStatus({ peerIncarnation, isStrong, hasFenced: false, held: 0 });
  const greetsAgain = (): number => {
    const before = greetings.length;
    for (const run of [...timers]) if (timers.delete(run)) run();
    return greetings.length - before;
  };
  return { peer, sees, greetsAgain, greetings };
}

describe('the store of the peer', () => {
  it('gets a hello until it replies, and no extra ones after a restart', () => {
    const { peer, sees, greetsAgain, greetings } = withSilentPeer();
    for (const incarnation of ['1', '2', '3']) sees(incarnation);
    expect([greetsAgain(), greetsAgain()]).toEqual([1, 1]);
    peer.receive(greetings[0]!);
    expect(greetsAgain()).toBe(0);
  });

  it.each([
    ['has gone', '', true],
    ['has a weak key', '1', false],
  ])('gets no more hellos when its node %s', (_, incarnation, isStrong) => {
    const { sees, greetsAgain } = withSilentPeer();
    sees('1');
    sees(incarnation, isStrong);
    expect(greetsAgain()).toBe(0);
  });
});
