/**
 * The simulator's checker for the generation part of S16 (no replay). A generation numbers one run of a daemon. A node
 * must never accept an older generation of its peer after a newer one, even across its own restarts, nor one that the
 * peer has not reached.
 */
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';

export function createGenerationChecker(): Checker {
  const highest = [0, 0];
  /** The highest of the generations that a sick disk has not taken. It counts until the machine boots. */
  const noted = [0, 0];
  return {
    stepped(world, { machine, engine }) {
      // `peer.generation` is the generation that this node currently accepts. `highest` has the highest so far, by
      // node.
      const { peer } = engine.transport;
      const node = machine.index;
      if (machine.disk.note === undefined) noted[node] = 0;
      if (peer === undefined || peer.heard === 'never') return;
      // A corrupted or restored disk has lost the stored generation of the peer, which excuses accepting an older one.
      if (isExcused('S16: a node that lost its record accepts an older generation', machine.disk.takeForgotPeer())) {
        world.count('older peer generation after bit rot');
        highest[node] = noted[node] = 0;
      }
      const least = Math.max(highest[node]!, machine.version === 'present' ? noted[node]! : 0);
      if (peer.generation < least)
        world.violate('S16', `${machine.name}: accepts generation ${peer.generation} of the peer after ${least}`);
      const memory = machine.disk.note?.generation === peer.generation ? noted : highest;
      memory[node] = Math.max(memory[node]!, peer.generation);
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
