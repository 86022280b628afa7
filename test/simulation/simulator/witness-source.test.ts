/** Tests in the simulator that a pair keeps to one witness server through reboots and changes of the release. */
import { beforeEach, describe, expect, it } from 'vitest';
import { protectionOf } from '../../../src/core/node/status/protection.ts';
import { leaseLeftUs } from '../../../src/simulator/checkers/definitions.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import type { World } from '../../../src/simulator/world/world.ts';
import { notRunning } from './last-survivor.ts';
import { whyNoEarlierCores } from './previous/release.ts';
import { settleUs, startPair, upgradeNode } from './rolling-upgrade.ts';

function settle(world: World): void {
  world.runUntil(world.nowUs + settleUs);
  expect(world.violation).toBeUndefined();
}

const verdicts = ({ machines }: World): string[] =>
  machines.map(({ daemon }) => protectionOf(daemon!.engine.node).state);

function leasesAfterSplit(world: World): boolean[] {
  for (const path of world.network.paths.flat()) path.cut = true;
  settle(world);
  return world.machines.map((machine) => leaseLeftUs(machine) > 0);
}

function expectTakeover({ world, other }: Machine): void {
  other.crash();
  other.hasPowerSupply = false;
  settle(world);
  expect(notRunning(world, other.other)).toEqual([]);
}

/** Leaves a record on server 1, and returns the pair to server 0. */
function visitOtherServer(world: World): void {
  for (const server of [1, 0]) {
    for (const { index } of world.machines) world.witness!.redirect(index, server);
    settle(world);
    expect(verdicts(world)).toEqual(['PROTECTED', 'PROTECTED']);
  }
}

describe.each([
  ['etcd', 'crm with a witness'],
  ['qnetd', 'haresources with a witness'],
] as const)('a pair with %s', (_witness, kind) => {
  it('takes no vote from another server, not even after a reboot', () => {
    const world = startPair(kind, ['present', 'present']);
    visitOtherServer(world);
    world.witness!.redirect(1, 1);
    expect(leasesAfterSplit(world)).toEqual([true, false]);
    world.machines[1].crash();
    world.machines[1].powerOn();
    expect(leasesAfterSplit(world)).toEqual([true, false]);
  });

  it('notices that one node reaches a copy of the server', () => {
    const world = startPair(kind, ['present', 'present']);
    world.witness!.copyTo(1);
    world.witness!.redirect(1, 1);
    settle(world);
    expect(verdicts(world)).toEqual(['CANNOT FAIL OVER', 'CANNOT FAIL OVER']);
    expect(leasesAfterSplit(world).sort()).toEqual([false, true]);
  });

  it('uses a new server that only one node reaches', () => {
    const world = startPair(kind, ['present', 'present']);
    world.witness!.lostRequests[1]++;
    world.witness!.redirect(0, 1);
    settle(world);
    expectTakeover(world.machines[0]);
  });

  describe('that release 1.0.0 has enrolled', () => {
    beforeEach(({ skip }) => {
      const reason = whyNoEarlierCores();
      if (reason !== undefined) skip(reason);
    });

    it.each([0, 1] as const)('fails over to node %i in the middle of the upgrade', (index) => {
      const world = startPair(kind, ['1.0.0', '1.0.0']);
      expect(upgradeNode(world.machines[0], 'present', true)).toEqual([]);
      expectTakeover(world.machines[index]);
    });

    it('keeps its witness through the upgrade, and then accepts no other', () => {
      const world = startPair(kind, ['1.0.0', '1.0.0']);
      visitOtherServer(world);
      for (const machine of world.machines) {
        expect(upgradeNode(machine, 'present', true)).toEqual([]);
        expect(verdicts(world)).toEqual(['PROTECTED', 'PROTECTED']);
      }
      world.witness!.redirect(1, 1);
      expect(leasesAfterSplit(world)).toEqual([true, false]);
    });

    it('follows a new server after one node has returned to that release', () => {
      const world = startPair(kind, ['present', 'present']);
      expect(upgradeNode(world.machines[0], '1.0.0', true)).toEqual([]);
      visitOtherServer(world);
      expectTakeover(world.machines[1]);
    });
  });
});
