/**
 * The simulator's checker for the generation part of S16 (no replay). A generation numbers one run of a daemon. A node
 * must never accept an older generation of its peer after a newer one, even across its own restarts, nor one that the
 * peer has not reached.
 */
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';

export function createGenerationChecker(): Checker {
  const highest = [0, 0];
  return {
    stepped(world, { machine, engine }) {
      // `peer.generation` is the generation that this node currently accepts. `highest` has the highest so far, by
      // node.
      const { peer } = engine.transport;
      if (peer === undefined || peer.heard === 'never') return;
      const node = machine.index;
      // A corrupted or restored disk has lost the stored generation of the peer, which excuses accepting an older one.
      if (isExcused('S16: a node that lost its record accepts an older generation', machine.disk.takeForgotPeer())) {
        world.count('older peer generation after bit rot');
        highest[node] = 0;
      }
      if (peer.generation < highest[node]!)
        world.violate(
          'S16',
          `${machine.name}: accepts generation ${peer.generation} of the peer after ${highest[node]}`,
        );
      highest[node] = Math.max(highest[node]!, peer.generation);
      // The simulated disk knows the highest generation that a daemon on that machine has ever had.
      const real = machine.other.disk.generation;
      if (peer.generation > real)
        world.violate(
          'S16',
          `${machine.name}: accepts generation ${peer.generation} of a peer that has only reached ${real}`,
        );
    },
  };
}
