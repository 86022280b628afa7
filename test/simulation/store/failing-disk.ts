/**
 * The last phase of a simulated round: one disk stays full or read-only, and nothing else fails.
 *
 * Short faults cannot show that a failing node blocks the healthy one, because a refused commit breaks no safety
 * invariant. Here every commit on the healthy node must succeed and become active on both nodes, and its content must
 * remain when the disk works again.
 */
import { activeVersion } from '../../../src/core/cib/store/state.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { tokenIn } from './checker.ts';
import type { StoreNode } from './node.ts';
import type { World } from './world.ts';

const secondUs = 1_000_000;
const rule = 'a sick disk blocks nothing';

export type Commit = (world: World, node: StoreNode, token: string, draw: Draw) => void;

export function runFailingDisk(world: World, seed: number, commit: Commit): void {
  const draw = new Draw(seed, 'sick disk');
  const failingNode = draw.pick(world.nodes);
  const healthy = world.peerOf(failingNode);
  const pass = (seconds: number): void => world.runUntil(world.nowUs + seconds * secondUs);
  const expectActive = (token: string): void => {
    for (const { name, state } of world.nodes) {
      const active = state && activeVersion(state);
      if (active === undefined || tokenIn(active.document) !== token)
        world.checker.object(rule, `${token} is not active on ${name}; the sick disk is that of ${failingNode.name}`);
    }
  };
  const hasDiverged = draw.chance(0.25);
  if (hasDiverged) commitApart(world, draw, commit);
  failingNode.failNext(draw.pick(['ENOSPC', 'EROFS'] as const), Number.POSITIVE_INFINITY);
  world.count(
    `fault lasting disk failure of the ${world.nodes[world.coordinator] === failingNode ? 'coordinator' : 'follower'}`,
  );
  if (hasDiverged) setNetwork(world, true);
  pass(3);
  // Sometimes more commits than the ring holds, because the version on the failing disk must still count as an
  // ancestor.
  const commits = draw.chance(0.1) ? 70 : draw.between(1, 4);
  let token = '';
  for (let number = 0; number < commits && world.checker.objections.length === 0; number++) {
    if (draw.chance(0.2)) commit(world, failingNode, `token-sick-${number}`, draw);
    pass(1);
    token = `token-healthy-${number}`;
    commit(world, healthy, token, draw);
    pass(1);
    if (!world.checker.isConfirmed(token)) world.checker.object(rule, `${healthy.name} did not commit ${token}`);
    expectActive(token);
  }
  failingNode.disk.failNext = undefined;
  pass(15);
  expectActive(token);
}

function commitApart(world: World, draw: Draw, commit: Commit): void {
  setNetwork(world, false);
  world.runUntil(world.nowUs + secondUs);
  for (const node of world.nodes) commit(world, node, `token-apart-${node.name}`, draw);
  world.runUntil(world.nowUs + secondUs);
}

function setNetwork(world: World, isUp: boolean): void {
  world.network.isUp = isUp;
  world.membershipChanged();
}
