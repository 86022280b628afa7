/** Tests in the simulator, under all its checkers, a pair that falls back from its witness on its fence devices. */
import { describe, expect, it } from 'vitest';
import { usPerSecond } from '../../../src/core/base/types.ts';
import { protectionOf } from '../../../src/core/node/status/protection.ts';
import { leaseLeftUs } from '../../../src/simulator/checkers/definitions.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { restartInPlace } from '../../../src/simulator/world/restart-in-place.ts';
import type { World } from '../../../src/simulator/world/world.ts';
import { notRunning } from './last-survivor.ts';
import { whyNoEarlierCores } from './previous/release.ts';
import { type PairKind, startPair, upgradeNode } from './rolling-upgrade.ts';
import { cutLinks } from './witness-trials.ts';

const withEtcd = 'haresources with fencing and a witness';
const withQnetd = 'crm with fencing and a witness';
const byDevices = ['protection-fenced', 'protection-fenced'];
const byWitness = ['protection-witness', 'protection-witness'];

function wait(world: World, seconds = 25): void {
  world.runUntil(world.nowUs + seconds * usPerSecond);
  expect(world.violation).toBeUndefined();
}

const reasons = ({ machines }: World): string[] => machines.map(({ daemon }) => protectionOf(daemon!.engine.node).code);
const leases = ({ machines }: World): boolean[] => machines.map((machine) => leaseLeftUs(machine) > 0);
const serves = (machine: Machine): boolean => machine.powered && notRunning(machine.world, machine).length === 0;

function fallenBack(kind: PairKind, cutOff: readonly number[] = [0, 1]): World {
  const world = startPair(kind, ['present', 'present']);
  for (const index of cutOff) world.witness!.lostRequests[index] = 1;
  wait(world);
  expect(reasons(world)).toEqual(byDevices);
  return world;
}

const restoreWitness = ({ witness }: World): void => void witness!.lostRequests.fill(0);

/** Returns a list that collects the stops of resources and the beginnings and ends of fallbacks. */
function watch(world: World): string[] {
  const seen: string[] = [];
  world.addChecker({
    stopped: (_, node, { written }) => seen.push(`${written} stops on ${node}`),
    effect: (_, __, effect) =>
      effect.type === 'log' && effect.message.code.startsWith('witness-fallback') && seen.push(effect.message.code),
  });
  return seen;
}

describe.each([withEtcd, withQnetd] as const)('%s', { timeout: 0 }, (kind) => {
  it.each([[0, 1], [0], [1]].flatMap((cutOff) => [0, 1].map((lost) => [lost, cutOff] as const)))(
    'survives the loss of node %j after the nodes %j have lost the witness',
    (lost, cutOff) => {
      const world = fallenBack(kind, cutOff);
      const machine = world.machines[lost]!;
      machine.crash();
      const seen = watch(world);
      wait(world);
      expect([serves(machine.other), seen]).toEqual([true, []]);
    },
  );

  it('returns to a witness that has lost its data, stops nothing, and then needs no device', () => {
    const world = fallenBack(kind);
    const seen = watch(world);
    world.witness!.loseState();
    restoreWitness(world);
    wait(world);
    expect([reasons(world), seen]).toEqual([byWitness, ['witness-fallback-ended', 'witness-fallback-ended']]);
    world.fences.unreachable.add('fence0');
    world.machines[0].crash();
    wait(world, 60);
    expect(serves(world.machines[1])).toBe(true);
  });

  it('serves when one node returns from a power cut of both', () => {
    const world = fallenBack(kind);
    for (const machine of world.machines) machine.crash();
    world.machines[1].powerOn();
    wait(world);
    expect(serves(world.machines[1])).toBe(true);
  });

  it('stays with the devices through restarts of the daemons, a witness that flaps, and separate servers', () => {
    const world = fallenBack(kind, [0]);
    const seen = watch(world);
    const daemons = world.machines.map(({ daemon }) => daemon!);
    for (const daemon of daemons) {
      restartInPlace(daemon, 700);
      wait(world, 12);
    }
    expect(daemons.map(({ restart }) => restart)).toEqual(['done', 'done']);
    for (let round = 0; round < 6; round++) {
      world.witness!.lostRequests.fill(round % 2);
      wait(world, 7);
    }
    world.witness!.redirect(1, 1);
    restoreWitness(world);
    wait(world, 40);
    expect([reasons(world), seen]).toEqual([byDevices, []]);
  });

  it('keeps its leases beside release 1.1.0, also after a downgrade', ({ skip }) => {
    skip(whyNoEarlierCores() !== undefined, whyNoEarlierCores());
    const world = startPair(kind, ['present', '1.1.0']);
    const seen = watch(world);
    world.witness!.stop();
    wait(world);
    expect([leases(world), seen]).toEqual([[true, true], []]);
    expect(upgradeNode(world.machines[1], 'present', true)).toEqual([]);
    expect(reasons(world)).toEqual(byDevices);
    expect(upgradeNode(world.machines[1], '1.1.0', true)).toEqual([]);
    expect(leases(world)).toEqual([true, true]);
    world.witness!.start();
    wait(world);
    expect(reasons(world)).toEqual(byWitness);
  });
});

describe('a node with etcd', { timeout: 0 }, () => {
  it('keeps the vote from a peer that is restored from a backup with its terms', () => {
    const world = startPair(withEtcd, ['present', 'present']);
    const [survivor, restored] = world.machines;
    const restore = (): void => {
      restored.crash();
      restored.disk.restoreBackup();
      restored.powerOn();
    };
    // The first restore makes the present contents the next backup.
    restore();
    wait(world, 40);
    world.witness!.lostRequests.fill(1);
    wait(world);
    restored.crash();
    cutLinks(world);
    restoreWitness(world);
    wait(world);
    restore();
    wait(world, 60);
    expect([serves(survivor), reasons(world)[1]]).toEqual([true, 'protection-alone-outvoted']);
  });

  it('does not serve alone after a boot if its peer was the last survivor', () => {
    const world = fallenBack(withEtcd);
    const [stale, survivor] = world.machines;
    stale.crash();
    cutLinks(world);
    restoreWitness(world);
    wait(world);
    expect(serves(survivor)).toBe(true);
    for (const machine of world.machines) machine.crash();
    stale.powerOn();
    wait(world, 60);
    expect(serves(stale)).toBe(false);
  });

  it('does not rely on devices that have failed together with the witness', () => {
    const world = startPair(withEtcd, ['present', 'present']);
    // A regular probe has just begun, and the next one may be an hour away.
    wait(world, 1);
    for (const { daemon } of world.machines)
      expect(daemon!.engine.node.timers.armed.delete('fence devices')).toBe(true);
    world.fences.unreachable.add('fence0');
    world.witness!.lostRequests.fill(1);
    wait(world, 60);
    expect(reasons(world)).not.toContain('protection-fenced');
  });

  /** Runs until the nodes have begun this many writes of their lease records since a change began. */
  function runIntoChange(world: World, writes: number): boolean {
    const seen = watch(world);
    let left = writes;
    world.addChecker({ effect: (_, __, { type }) => seen.length > 0 && type === 'persistLease' && left-- });
    const untilUs = world.nowUs + 25 * usPerSecond;
    while (left > 0 && world.nowUs < untilUs) world.runUntil(world.nowUs + 100);
    return left <= 0;
  }

  const accidents: Readonly<Record<string, (world: World) => void>> = {
    'a split': () => {},
    'a power cut of the first node': ({ machines }) => machines[0].crash(),
    'a power cut of the second node': ({ machines }) => machines[1].crash(),
  };

  it.each(['fallback', 'return'].flatMap((change) => Object.keys(accidents).map((accident) => [accident, change])))(
    'is the only one to serve after %s at each write of the %s',
    (accident, change) => {
      let writes = 1;
      for (; ; writes++) {
        const world = change === 'return' ? fallenBack(withEtcd) : startPair(withEtcd, ['present', 'present']);
        world.witness!.lostRequests.fill(change === 'return' ? 0 : 1);
        if (!runIntoChange(world, writes)) break;
        cutLinks(world);
        accidents[accident!]!(world);
        restoreWitness(world);
        wait(world, 30);
        expect(
          world.machines.some(({ powered }) => powered),
          `write ${writes}`,
        ).toBe(true);
        // The fenced node boots behind the split, and reaches the witness.
        for (const machine of world.machines) machine.powerOn();
        wait(world, 45);
        // Before the agreement, the loss of the witness and of a node is a documented wait.
        const counts = change === 'return' || accident === 'a split' ? [1] : [0, 1];
        expect(counts, `write ${writes}`).toContain(world.machines.filter(serves).length);
      }
      expect(writes).toBeGreaterThan(6);
    },
  );
});
