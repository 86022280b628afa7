/**
 * The simulator's checker for S5 (one survivor). In a partition both nodes want to fence each other, so exactly one of
 * them must wait for `fence_delay`.
 *
 * Both nodes decide from the same two reports, so they must reach opposite results, unless the state changed just
 * before the partition. The checker compares the two delays that the nodes log with `fencing-needed`. It does not
 * object if both are fenced anyway, because of a slow device or a short delay.
 *
 * A report is the list of group states that a node sends in every keepalive.
 */
import { usPerMs } from '../../core/base/types.ts';
import { stageOf } from '../../core/node/state.ts';
import type { World } from '../world/world.ts';
import { type Checker, isLog } from './checker.ts';
import { areBothMembers } from './contact.ts';
import { isExcused } from './exceptions.ts';

/** A node's decision to fence its peer, with the delay that it chose. */
interface FenceDecision {
  readonly atUs: number;
  readonly delayMs: number;
  /** The group states of both nodes when they last agreed. */
  readonly states: string;
  readonly agreedUs: number;
}

export function createOneSurvivorChecker(): Checker {
  const decisions: (FenceDecision | undefined)[] = [undefined, undefined];
  let states = '';
  /** The start and the end of the period in which the nodes agreed on unchanged states. */
  let sameSinceUs = 0;
  let agreedUs = 0;
  return {
    stepped(world) {
      if (world.setup.fencing === undefined || !areBothMembers(world)) return;
      const now = machineStatesOf(world);
      // A new period begins when a state changes, or when the nodes were not both members for two keepalive intervals,
      // because reports may have been missed meanwhile.
      if (now !== states || world.nowUs - agreedUs > 2 * world.setup.keepaliveMs * usPerMs) sameSinceUs = world.nowUs;
      states = now;
      agreedUs = world.nowUs;
    },
    effect(world, { machine, engine }, effect) {
      // With a witness, the vote replaces the delay (`lease.ts`).
      if (
        !isLog(effect, 'fencing-needed') ||
        isExcused('S5: a vote replaces the delay', world.witness !== undefined && engine.node.lease !== undefined)
      )
        return;
      const decision = { atUs: world.nowUs, delayMs: Number(effect.message.fields['delayMs']), states, agreedUs };
      decisions[machine.index] = decision;
      const theirs = decisions[1 - machine.index];
      // Both decisions must belong to the same loss of contact.
      const isOneSilence = theirs !== undefined && theirs.agreedUs === agreedUs && hasNotBooted(world, agreedUs);
      // With a configured `fence_delay` of 0, neither node is meant to wait.
      if (!isOneSilence || isExcused('S5: no delay is configured', engine.node.options.fencing!.delayMs === 0)) return;
      if (theirs.delayMs === 0 && decision.delayMs > 0) world.count('the peer fences first');
      // After this time, every earlier report has arrived and been processed.
      const settledUs = 3 * world.longestDeadtimeMs * usPerMs + world.longestDelayUs;
      if (
        isExcused(
          'S5: the state changed just before the partition',
          agreedUs - sameSinceUs < settledUs || stageOf(engine.node) !== 'member',
        )
      )
        return;
      if (decision.delayMs === 0 && theirs.delayMs === 0)
        world.violate('S5', `both nodes fence without a delay (${states})`);
      if (decision.delayMs > 0 && theirs.delayMs > 0) world.violate('S5', `both nodes wait for the other (${states})`);
    },
  };
}

/**
 * Returns whether neither daemon has restarted (`bootedUs`) or rejoined after a stall (`waitingSinceUs`) since
 * `sinceUs`, so that both still have the same reports.
 */
function hasNotBooted(world: World, sinceUs: number): boolean {
  return world.machines.every(
    ({ daemon }) => daemon !== undefined && daemon.bootedUs < sinceUs && daemon.waitingSinceUs < sinceUs,
  );
}

/** Returns the states of all groups on both nodes as one text, such as `running | stopped`. */
function machineStatesOf(world: World): string {
  return world.machines
    .map(({ daemon }) => daemon!.engine.node.groups.map((group) => String(group.snapshot.value)).join(' '))
    .join(' | ');
}
