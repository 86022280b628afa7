/** A node boots while the disk of its peer hangs, fails or is full. */
import { describe, expect, it } from 'vitest';
import type { World } from '../../../src/simulator/world/world.ts';
import { type PairKind, pairKinds, problemsOf, startPair } from './rolling-upgrade.ts';
import { act } from './scenario.ts';

/** Performs the steps at once, and lets the given time pass. */
function play(world: World, seconds: number, ...steps: string[]): void {
  for (const step of steps) act(world, step.split(' '));
  world.runUntil(world.nowUs + seconds * 1_000_000);
}

const kinds = Object.keys(pairKinds) as PairKind[];
const roles = [
  ['node1', 'node2'],
  ['node2', 'node1'],
] as const;
const cases = ['hangs', 'fails', 'fills'].flatMap((fault) =>
  ['stop', 'off'].flatMap((end) => roles.map(([sick, booted]) => ({ fault, end, sick, booted }))),
);

describe.each(kinds)('%s', (kind) => {
  it.each(cases)('$booted joins after "$end" while the disk of $sick $fault', ({ fault, end, sick, booted }) => {
    const world = startPair(kind, ['present', 'present']);
    play(world, 30, `${sick} disk-${fault}`, `${booted} ${end}`);
    play(world, 15, `${booted} off`, `${booted} on`);
    expect(problemsOf(world)).toEqual([]);
    const { lease } = world.machines.find(({ name }) => name === booted)!.daemon!.engine.node;
    if (kind.includes('witness')) expect(lease?.ability).toBe('watchdog');
  });

  it.each(['stop', 'off'])('the next daemon knows that the peer has returned after "%s"', (end) => {
    const world = startPair(kind, ['present', 'present']);
    play(world, 30, `node2 ${end}`);
    play(world, 15, 'node1 disk-fails', 'node2 off', 'node2 on');
    expect(problemsOf(world)).toEqual([]);
    play(world, 0.5, 'node1 kill-daemon', 'node1 disk-works', 'cut', 'node1 start-daemon');
    const { node, lease } = world.machines[0].daemon!.engine;
    expect([node.fencing.proof, node.peer.presence, lease.record.holdsCession]).toEqual([undefined, 'never', false]);
  });
});
