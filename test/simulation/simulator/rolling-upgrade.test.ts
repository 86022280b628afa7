/** Tests upgrades, downgrades and failovers between the previous and the present release, in every kind of pair. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { presentCore } from '../../../src/simulator/world/versions.ts';
import { earlierCore } from './previous/release.ts';
import { skipWithoutEarlierCores } from './previous/skip.ts';
import { type PairKind, pairKinds, problemsOf, settleUs, startPair, upgradeNode } from './rolling-upgrade.ts';

beforeEach(skipWithoutEarlierCores);

/** Returns the release of the running daemon. `machine.version` is only the installed one. */
function runningOn({ daemon }: Machine): string {
  if (daemon?.core === presentCore) return 'present';
  return (['previous', '1.0.0'] as const).find((version) => daemon?.core === earlierCore(version)) ?? 'none';
}

describe.each(Object.keys(pairKinds) as PairKind[])('%s', (kind) => {
  it.each([
    ['an upgrade in place interrupts nothing', 'previous', 'present', true, [0, 1]],
    ['an upgrade in place from 1.0.0 interrupts nothing', '1.0.0', 'present', true, [0]],
    ['a downgrade in place interrupts nothing', 'present', 'previous', true, [0]],
    ['an upgrade with a shutdown of each node needs no fencing', 'previous', 'present', false, [1]],
  ] as const)('%s', (_, from, to, inPlace, firstNodes) => {
    for (const index of firstNodes) {
      const world = startPair(kind, [from, from]);
      const first = world.machines[index];
      expect(problemsOf(world)).toEqual([]);
      expect(world.machines.map(runningOn)).toEqual([from, from]);
      expect(upgradeNode(first, to, inPlace)).toEqual([]);
      expect([first, first.other].map(runningOn)).toEqual([to, from]);
      expect(upgradeNode(first.other, to, inPlace)).toEqual([]);
      expect(world.machines.map(runningOn)).toEqual([to, to]);
    }
  });

  it.each([
    ['present', 'previous'],
    ['previous', 'present'],
    ['1.0.0', 'present'],
  ] as const)('the %s release takes over from the %s one, which then rejoins', (survivor, lost) => {
    const world = startPair(kind, [lost, survivor]);
    const { groups, fencing } = world.setup;
    const missing = (): unknown[] => groups.filter(({ key }) => world.truth.ofGroup(1, key).length === 0);
    const effects = new Set<string>();
    world.watchEffects(({ type }) => effects.add(type));
    expect(world.machines.map(runningOn)).toEqual([lost, survivor]);
    expect(missing()).not.toEqual([]);
    world.machines[0].crash();
    world.runUntil(world.nowUs + settleUs);
    expect(missing()).toEqual([]);
    expect(effects.has('fence')).toBe(fencing !== undefined);
    world.machines[0].powerOn();
    world.runUntil(world.nowUs + settleUs);
    expect(problemsOf(world)).toEqual([]);
  });
});
